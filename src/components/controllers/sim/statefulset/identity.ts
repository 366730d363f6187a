import { isSameJson } from '../../../../kernel/json';
import { pathOf } from '../../../../kube/api';
import type { Answer } from '../../../../kube/client/apiClient';
import type {
  ControllerRevision,
  KubeObject,
  OwnerReference,
  Pod,
  StatefulSet,
} from '../../../../kube/types';
import { REVISION_HASH } from '../controllerRevisions';
import { known, RESOURCES } from '../machinery/caches';
import { aggregated, referenceOf, updating } from '../machinery/owning';
import { ask, type Sync, type SyncContext } from '../machinery/syncing';

/**
 * What belongs to a number: a pod's name and its claims (pkg/controller/statefulset, stateful_pod_control.go and
 * stateful_set_utils.go). What is done here gives its error; '' = none.
 */

type SetJob = Pick<SyncContext, 'caches' | 'report'>;
const CLAIMS = 'persistentvolumeclaims';
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

export function parentAndOrdinal(name: string) {
  const [, parent = '', ordinal = -1] = /^(.*)-(\d+)$/.exec(name) ?? [];
  return { parent, ordinal: Number(ordinal) < 2 ** 31 ? Number(ordinal) : -1 };
}

export function ordinalOf({ metadata }: Pod): number {
  return parentAndOrdinal(metadata.name).ordinal;
}

export function isWanted({ spec }: StatefulSet, pod: Pod): boolean {
  const place = ordinalOf(pod) - (spec.ordinals?.start ?? 0);
  return place >= 0 && place < spec.replicas;
}

export function claimName(template: string, set: string, ordinal: number): string {
  return `${template}-${set}-${ordinal}`;
}

/** A pod that is still to be created: it has no phase. */
export function podOf(set: StatefulSet, revision: ControllerRevision, ordinal: number): Pod {
  const { metadata, spec } = (revision.data as StatefulSet).spec.template; // a patch of the set
  const { namespace, name: parent } = set.metadata;
  const { serviceName: subdomain } = set.spec;
  const name = `${parent}-${ordinal}`;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name,
      generateName: `${parent}-`,
      namespace,
      labels: { ...metadata?.labels, [REVISION_HASH]: revision.metadata.name },
      ownerReferences: [referenceOf(set)],
    },
    spec: { ...spec, hostname: name, ...(subdomain && { subdomain }) },
    status: {},
  };
  return withStorage(set, withIdentity(pod as unknown as Pod)); // the server adds the rest
}

function withIdentity(pod: Pod): Pod {
  const { name, labels } = pod.metadata;
  if (labels?.[POD_NAME] === name) return pod;
  const own = { [POD_NAME]: name, 'apps.kubernetes.io/pod-index': String(ordinalOf(pod)) };
  return { ...pod, metadata: { ...pod.metadata, labels: { ...labels, ...own } } };
}

function withStorage(set: StatefulSet, pod: Pod): Pod {
  const { volumes = [] } = pod.spec;
  const own = (set.spec.volumeClaimTemplates ?? []).map(({ metadata: { name } }) => ({
    name,
    persistentVolumeClaim: { claimName: claimName(name, set.metadata.name, ordinalOf(pod)) },
  }));
  const isThere = own.every(({ name, persistentVolumeClaim: { claimName } }) =>
    volumes.some(
      (one) => one.name === name && Object(one.persistentVolumeClaim).claimName === claimName,
    ),
  );
  const others = volumes.filter(({ name }) => !own.some((one) => one.name === name));
  return isThere ? pod : { ...pod, spec: { ...pod.spec, volumes: [...own, ...others] } };
}

function claimsOf({ caches }: SetJob, { metadata, spec }: StatefulSet, pod: Pod) {
  return (spec.volumeClaimTemplates ?? []).map((template) => {
    const name = claimName(template.metadata.name, metadata.name, ordinalOf(pod));
    return { template, name, claim: known(caches, CLAIMS, `${metadata.namespace}/${name}`) };
  });
}

function said(
  job: SetJob,
  set: StatefulSet,
  verb: 'Create' | 'Update' | 'Delete',
  pod: Pod,
  error: string,
): string {
  const what = `${verb.toLowerCase()} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`;
  if (error === '') job.report(set, 'Normal', `Successful${verb}`, `${what} successful`);
  else job.report(set, 'Warning', `Failed${verb}`, `${what} failed error: ${error}`);
  return error;
}

export function* createClaims(job: SetJob, set: StatefulSet, pod: Pod): Sync<string> {
  const { namespace } = set.metadata;
  const errors: string[] = [];
  for (const { template, name, claim } of claimsOf(job, set, pod)) {
    if (claim?.metadata.deletionTimestamp !== undefined)
      errors.push(`pvc ${name} is being deleted`);
    if (claim !== null) continue;
    const labels = { ...template.metadata.labels, ...set.spec.selector.matchLabels };
    const body = { ...template, metadata: { ...template.metadata, name, namespace, labels } };
    const { code, error } = yield* ask({
      method: 'POST',
      path: pathOf(RESOURCES[CLAIMS], { namespace }),
      body,
    });
    const whose = `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`;
    if (error === '')
      job.report(set, 'Normal', 'SuccessfulCreate', `create Claim ${name} ${whose} success`);
    else errors.push(`failed to create PVC ${name}: ${error}`);
    if (error !== '' && code !== 409)
      job.report(
        set,
        'Warning',
        'FailedCreate',
        `create Claim ${name} for ${whose} failed error: ${error}`,
      );
  }
  return aggregated(errors);
}

/** It needs no expectations: a second pod of that name is refused. */
export function* createMember(job: SetJob, set: StatefulSet, pod: Pod): Sync<string> {
  const unclaimed = yield* createClaims(job, set, pod);
  if (unclaimed !== '') return said(job, set, 'Create', pod, unclaimed);
  const path = pathOf(RESOURCES.pods, { namespace: set.metadata.namespace });
  const { code, error } = yield* ask({ method: 'POST', path, body: pod });
  if (code === 409) return error;
  const unowned = yield* ownClaims(job, set, pod);
  return said(job, set, unowned === '' ? 'Create' : 'Update', pod, unowned || error);
}

export function* deleteMember(job: SetJob, set: StatefulSet, pod: Pod): Sync<Answer> {
  const answer = yield* ask({ method: 'DELETE', path: pathOf(RESOURCES.pods, pod.metadata) });
  said(job, set, 'Delete', pod, answer.error);
  return answer;
}

/** Gives a pod its label back, and its claims their owner. Other volumes the server refuses, each time. */
export function* mendMember(job: SetJob, set: StatefulSet, pod: Pod): Sync<string> {
  const mended = withStorage(set, withIdentity(pod));
  if (mended === pod && misowned(job, set, pod).length === 0) return '';
  const error =
    (mended.spec === pod.spec ? '' : yield* createClaims(job, set, pod)) ||
    (yield* ownClaims(job, set, pod)) ||
    (yield* ask(updating('pods', mended))).error;
  return said(job, set, 'Update', pod, error);
}

function names(reference: OwnerReference, { kind, metadata }: KubeObject): boolean {
  return reference.kind === kind && reference.name === metadata.name;
}

function isOfNamesake(claim: KubeObject | null, owner: KubeObject): boolean {
  return (claim?.metadata.ownerReferences ?? []).some(
    (one) => names(one, owner) && one.uid !== owner.metadata.uid,
  );
}

/** A claim is about to go with the last pod of this number. */
export function hasStaleClaim(job: SetJob, set: StatefulSet, pod: Pod): boolean {
  return (
    set.spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Delete' &&
    claimsOf(job, set, pod).some(({ claim }) => isOfNamesake(claim, pod))
  );
}

/** The controller deletes no claim: it names the owner with which the garbage collector takes it. Gives them corrected. */
function misowned(job: SetJob, set: StatefulSet, pod: Pod): KubeObject[] {
  const { whenScaled, whenDeleted } = set.spec.persistentVolumeClaimRetentionPolicy;
  const owner =
    whenScaled === 'Delete' && !isWanted(set, pod) ? pod : whenDeleted === 'Delete' ? set : null;
  return claimsOf(job, set, pod).flatMap(({ claim }) => {
    if (claim === null || isOfNamesake(claim, set) || isOfNamesake(claim, pod)) return [];
    const { ownerReferences: all = [] } = claim.metadata;
    const others = all.filter((one) => !names(one, set) && !names(one, pod));
    const own = owner === null || others.some((one) => one.controller) ? [] : [referenceOf(owner)];
    if (
      isSameJson(
        all.filter((one) => !others.includes(one)),
        own,
      )
    )
      return [];
    return { ...claim, metadata: { ...claim.metadata, ownerReferences: [...others, ...own] } };
  });
}

export function* ownClaims(job: SetJob, set: StatefulSet, pod: Pod): Sync<string> {
  for (const claim of misowned(job, set, pod)) {
    const { error } = yield* ask(updating(CLAIMS, claim));
    if (error !== '')
      return `could not update claim ${claim.metadata.name} for delete policy ownerRefs: ${error}`;
  }
  return '';
}
