/**
 * Finds what a cluster dump lacks, and which of the scheduler's recorded reasons cannot be checked
 * without it.
 */

import {
  DEFAULT_SCHEDULER,
  getSchedulerName,
} from '../../sim/control-plane/scheduler/schedulerConfig';
import type { SchedulingReview } from '../../sim/control-plane/scheduler/types';
import { getObjectKey } from '../../sim/kube/api/api';
import { getRequiredFeatures } from '../../sim/kube/api/declaredFeatures';
import { isFeatureEnabled, isNewerThanKnown } from '../../sim/kube/api/release';
import {
  getStorageClassName,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../sim/kube/api/storage';
import type { Node, Pod } from '../../sim/kube/api/types';
import { getVolumeClaimName } from './capacityFixes';
import {
  type Dump,
  filterByKind,
  hasUnreadableObjects,
  isHandwritten,
  isKindComplete,
} from './dump';
import { parseFailedMessage } from './failedMessage';
import { type FilterStage, KNOWN_REASONS, type RecognizedReason } from './knownReasons';
import { isDescribed } from './paste/describedObjects';
import type { SchedulingSearch } from './remedies';

/** Something that the dump does not allow checking. */
export type DumpGap =
  | 'volumes'
  | 'ownClaims'
  | 'attach'
  | 'namespaces'
  | 'devices'
  | 'admission'
  | 'pods'
  | 'describedPod'
  | 'describedNode'
  | 'broken'
  | 'configuration'
  | 'rules'
  | 'budgets'
  | 'owners'
  | 'release'
  | 'newerRelease'
  | 'gang'
  | 'features'
  | 'comparisons';
/**
 * These gaps affect only the chosen node, the victims or the wording. All others may hide a
 * rejection.
 */
export const HARMLESS_GAPS: readonly DumpGap[] = [
  'budgets',
  'owners',
  'release',
  'newerRelease',
  'comparisons',
];

export function findProfile({ profiles }: Dump, { spec }: Pod) {
  return profiles.find((profile) => getSchedulerName(profile) === spec.schedulerName);
}

/**
 * A claim missing from the dump is not necessarily missing from the cluster. Returns the same pod
 * if all volumes can be checked.
 */
export function withoutUncheckableVolumes(dump: Dump, pod: Pod): Pod {
  const { objects, kinds } = dump;
  const isRecorded = (id: RecognizedReason['id'], name = '') =>
    getRecordedReasons(pod).some((reason) => reason.id === id && reason.name === name);
  const isKnown = (volume: Readonly<Record<string, unknown>>) => {
    const name = getVolumeClaimName(pod, volume);
    if (name === undefined) return true;
    const claims = filterByKind<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim');
    const claim = claims.find((item) => getObjectKey(item) === `${pod.metadata.namespace}/${name}`);
    if (claim === undefined)
      return (
        isRecorded('noClaim', name) ||
        (isKindComplete(dump, 'PersistentVolumeClaim') &&
          !('ephemeral' in volume && isHandwritten(pod)))
      );
    const findNamed = (kind: string, objectName: string) =>
      objects.find((object) => object.kind === kind && object.metadata.name === objectName);
    const { volumeName } = claim.spec;
    if (volumeName)
      return (
        isKindComplete(dump, 'PersistentVolume') ||
        findNamed('PersistentVolume', volumeName) !== undefined
      );
    const storageClass = findNamed('StorageClass', getStorageClassName(claim)) as
      | StorageClass
      | undefined;
    // No controller has processed a handwritten claim yet.
    if (storageClass?.volumeBindingMode !== 'WaitForFirstConsumer')
      return (
        !isHandwritten(claim) &&
        (storageClass !== undefined ||
          getStorageClassName(claim) === '' ||
          isKindComplete(dump, 'StorageClass') ||
          isRecorded('unbound'))
      );
    if (
      storageClass.provisioner !== 'kubernetes.io/no-provisioner' ||
      kinds.has('PersistentVolume')
    )
      return true;
    // kubectl prints nothing for a kind without objects. A dump with claims and classes is assumed
    // to include volumes, unless a bound claim shows that some are missing.
    if (hasUnreadableObjects(dump) || claims.some(({ status }) => status?.phase === 'Bound'))
      return false;
    return isRecorded('noVolume') || !(isHandwritten(claim) || isHandwritten(storageClass));
  };
  const { volumes = [] } = pod.spec;
  if (volumes.every(isKnown)) return pod;
  const checkedVolumes = volumes.map((volume) =>
    isKnown(volume) ? volume : { name: volume.name, emptyDir: {} },
  );
  return { ...pod, spec: { ...pod.spec, volumes: checkedVolumes } };
}

export function usesUnknownScheduler(dump: Dump, pod: Pod): boolean {
  return (
    (pod.spec.schedulerName || DEFAULT_SCHEDULER) !== DEFAULT_SCHEDULER &&
    findProfile(dump, pod) === undefined
  );
}

/** The filter stages in which each gap may hide a rejection. */
export const STAGES_HIDDEN_BY_GAP: Partial<Record<DumpGap, readonly FilterStage[]>> = {
  volumes: ['pod', 'disks', 'attach', 'volumes', 'zone'],
  namespaces: ['company'],
  devices: ['pod', 'devices'],
  features: ['features'],
  pods: ['ports', 'room', 'disks', 'attach', 'company'],
  describedPod: ['named', 'labels', 'ports', 'spread', 'company'],
  describedNode: ['ports', 'disks', 'spread', 'company'],
  broken: ['ports', 'room', 'disks', 'attach', 'spread', 'company'],
};

/** Returns a reason in the pod's own condition that this dump can neither confirm nor rule out. */
export function findUncheckedReason(dump: Dump, pod: Pod, gaps: readonly DumpGap[]) {
  return getRecordedReasons(pod).find(({ id }) => {
    if (id === 'gated' || id === 'noNodes') return false;
    if (id === 'unknown' || id === 'storage' || KNOWN_REASONS[id].isNotModeled) return true;
    // The pod may need a feature that is not known here.
    if (id === 'features' && getRequiredFeatures(pod.spec).length === 0) return true;
    if (id === 'enforced') return findProfile(dump, pod) === undefined;
    if (id === 'attach' && !dump.kinds.has('CSINode')) return true;
    return gaps.some((gap) =>
      STAGES_HIDDEN_BY_GAP[gap]?.some((stage) => stage === KNOWN_REASONS[id].stage),
    );
  });
}

/**
 * A message that is not a list of reasons, such as a binding error, counts as one unknown reason.
 */
export function getRecordedReasons(
  pod: Pod,
): readonly (RecognizedReason & { readonly reason: string })[] {
  const reason = getRecordedMessage(pod);
  return reason === ''
    ? []
    : (parseFailedMessage(reason)?.fragments ?? [{ id: 'unknown', name: '', reason }]);
}

export function getRecordedMessage({ status }: Pod): string {
  const condition = status.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.status === 'False' ? (condition.message ?? '') : '';
}

/** The scheduler's rules and messages are complete from this release. */
const OLDEST_COMPLETE_MINOR = 32;

export function findGaps(
  dump: Dump,
  pod: Pod,
  { release }: SchedulingSearch,
  review?: SchedulingReview,
): DumpGap[] {
  const { kinds, objects } = dump;
  const { spec, metadata } = pod;
  const pods = filterByKind<Pod>(objects, 'Pod');
  const isReal = filterByKind<Node>(objects, 'Node').some(({ status }) => status.nodeInfo?.bootID);
  const isChecked = withoutUncheckableVolumes(dump, pod) === pod;
  const hasClaims =
    spec.volumes?.some((item) => getVolumeClaimName(pod, item) !== undefined) === true;
  const usesNamespaceLabels = ({ spec: { affinity } }: Pod) =>
    [affinity?.podAffinity, affinity?.podAntiAffinity]
      .flatMap((rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
      .flatMap(({ namespaceSelector: { matchLabels = {}, matchExpressions = [] } = {} }) => [
        ...Object.keys(matchLabels),
        ...matchExpressions.map(({ key }) => key),
      ])
      .some((key) => key !== 'kubernetes.io/metadata.name');
  const hasGap: Readonly<Record<DumpGap, boolean>> = {
    volumes: !isChecked,
    ownClaims: dump.templates.some((item) => item.pod === pod && item.hasOwnClaims),
    attach: isChecked && hasClaims && isReal && !kinds.has('CSINode'),
    namespaces: !kinds.has('Namespace') && [pod, ...pods].some(usesNamespaceLabels),
    devices: 'resourceClaims' in spec,
    admission:
      isHandwritten(pod) &&
      (Boolean(spec.runtimeClassName) ||
        (Boolean(spec.priorityClassName) && spec.priority === undefined)),
    // A real node also runs kube-system pods, so a single namespace means that pods are missing.
    pods: isReal && new Set(pods.map((item) => item.metadata.namespace)).size < 2,
    describedPod: isDescribed(pod),
    describedNode:
      filterByKind<Node>(objects, 'Node').some(isDescribed) &&
      Boolean(
        spec.affinity?.podAffinity ||
          spec.affinity?.podAntiAffinity ||
          spec.topologySpreadConstraints ||
          spec.priority ||
          spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)),
      ),
    broken: hasUnreadableObjects(dump),
    configuration: dump.configurationProblemCount > 0 && findProfile(dump, pod) === undefined,
    rules: usesUnknownScheduler(dump, pod),
    budgets: review?.preemption != null && !kinds.has('PodDisruptionBudget'),
    owners:
      review?.nodes.some(({ score }) => score !== null) === true &&
      metadata.ownerReferences !== undefined &&
      spec.topologySpreadConstraints === undefined &&
      !(kinds.has('ReplicaSet') && kinds.has('Service')),
    release: release.minor < OLDEST_COMPLETE_MINOR,
    newerRelease: isNewerThanKnown(release),
    gang: (spec.schedulingGroup ?? spec.workloadRef) !== undefined,
    features:
      getRequiredFeatures(spec).length > 0 && !isFeatureEnabled(release, 'NodeDeclaredFeatures'),
    comparisons:
      isHandwritten(pod) &&
      spec.tolerations?.some(({ operator }) => operator === 'Gt' || operator === 'Lt') === true,
  };
  return (Object.keys(hasGap) as DumpGap[]).filter((gap) => hasGap[gap]);
}
