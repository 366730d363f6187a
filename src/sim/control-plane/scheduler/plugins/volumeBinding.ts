/** The VolumeBinding plugin. */

import * as v from 'valibot';
import { isSameJson } from '../../../base/kernel/json';
import { getObjectKey } from '../../../kube/api/api';
import { matchesRequirements } from '../../../kube/api/labelSelectors';
import { hasChange } from '../../../kube/api/release';
import {
  BIND_COMPLETED_ANNOTATION,
  bindVolumeToClaim,
  type PersistentVolumeClaim as Claim,
  canNodeAccessVolume,
  findMatchingVolume,
  formatNotOwnerError,
  getCapacityBytes,
  getPodClaims,
  getRequestedBytes,
  getStorageClassName,
  getVolumeRejection,
  isClaimOwnedByPod,
  type PodClaimReference,
  SELECTED_NODE_ANNOTATION,
  type StorageClass,
  type PersistentVolume as Volume,
  withAnnotations,
} from '../../../kube/api/storage';
import type { KubeObject, Node, NodeSelectorTerm, Pod } from '../../../kube/api/types';
import { integer } from '../../../kube/config/valueSchemas';
import type { ExplanationValues } from '../../../kube/contract/explanation';
import {
  type PluginFactory,
  type PreBindInput,
  type PreBindResult,
  unresolvable,
} from '../framework/framework';
import { createArgsSchema } from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';
import {
  createMissingClaimRefusal,
  findClaim,
  findStorageClass,
  findVolume,
  isDelayedBinding,
  isEventForPodClaim,
} from '../framework/volumes';
import type { Refusal, Snapshot } from '../types';
import { getUnmetRequirements } from './nodeAffinity';

interface VolumeBindingArgs {
  readonly bindTimeoutSeconds?: number;
}

/**
 * Places a pod where its volumes are, or where its delayed claims can get volumes, and binds those
 * claims before the pod (plugins/volumebinding).
 */
export const volumeBinding: PluginFactory<VolumeBindingArgs> = (
  release,
  { bindTimeoutSeconds = 600 } = {},
) => ({
  name: 'VolumeBinding',
  eventsToRegister: [
    {
      resource: 'StorageClass',
      actions: ['Add', 'Update'],
      hint: (_, { before, after }) =>
        !before ||
        !isSameJson(
          getAllowedTopologies(before as StorageClass),
          getAllowedTopologies(after as StorageClass),
        ),
    },
    { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: isEventForPodClaim },
    { resource: 'PersistentVolume', actions: ['Add', 'Update'] },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
    { resource: 'CSINode', actions: ['Add'] },
  ],
  preFilter: (pod, snapshot) => {
    const claimUses = getPodClaims(pod);
    if (claimUses.length === 0) return 'skip';
    const [refusal] = claimUses.flatMap(
      (claimUse) => checkClaimUsable(claimUse, pod, snapshot) ?? [],
    );
    if (refusal !== undefined) return { refusal };
    const claims = findPodClaims(snapshot, pod);
    const unbound = claims
      .filter((claim) => !isBound(claim) && !isDelayedBinding(snapshot, claim))
      .map((claim) => ({
        why:
          getStorageClassName(claim) !== '' && !findStorageClass(snapshot, claim)
            ? 'noClass'
            : 'unbound',
        claim: claim.metadata.name,
        class: getStorageClassName(claim),
      }));
    if (unbound.length > 0)
      return {
        refusal: unresolvable('pod has unbound immediate PersistentVolumeClaims', ...unbound),
      };
    const [bound, delayedClaims] = [claims.filter(isBound), getDelayedClaims(claims, snapshot)];
    const conflict = hasChange(release, 'volumeAffinityMessage')
      ? "node(s) didn't match PersistentVolume's node affinity"
      : 'node(s) had volume node affinity conflict';
    return {
      filter: ({ node }) => {
        if (node === null) return null;
        const unreachable = bound.flatMap((claim) => checkBoundVolume(claim, node, snapshot));
        const { unmet } = findPodVolumes(delayedClaims, node);
        const reasons = [
          ...(unreachable[0]?.why === 'elsewhere' ? [conflict] : []),
          ...(unmet.length > 0 ? [NONE_TO_BIND] : []),
          ...(unreachable[0]?.why === 'lost' ? [NO_SUCH_VOLUME] : []),
        ];
        return reasons.length === 0
          ? null
          : { code: 'UnschedulableAndUnresolvable', reasons, operands: [...unreachable, ...unmet] };
      },
    };
  },
  reserve: (pod, node, snapshot) => {
    const { staticBindings, toProvision } = findPodVolumes(
      getDelayedClaims(findPodClaims(snapshot, pod), snapshot),
      node,
    );
    return [
      ...[...staticBindings].map(([volume, claim]) => bindVolumeToClaim(volume, claim)),
      ...toProvision.map((claim) =>
        withAnnotations(claim, { [SELECTED_NODE_ANNOTATION]: node.metadata.name }),
      ),
    ];
  },
  preBind: (binding) => {
    const isLate = binding.waited >= bindTimeoutSeconds * 1_000_000;
    const result = isLate ? { error: 'context deadline exceeded' } : checkBindings(binding);
    return typeof result === 'string' ? result : { error: `binding volumes: ${result.error}` };
  },
});

const NONE_TO_BIND = "node(s) didn't find available persistent volumes to bind";
const NO_SUCH_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

function findPodClaims(snapshot: Snapshot, pod: Pod): Claim[] {
  return getPodClaims(pod).flatMap(({ key }) => findClaim(snapshot, key) ?? []);
}

/** Decided by the binder's annotation, regardless of the phase. */
function isBound({ spec, metadata }: Claim): boolean {
  return (
    Boolean(spec.volumeName) && metadata.annotations?.[BIND_COMPLETED_ANNOTATION] !== undefined
  );
}

function checkClaimUsable(
  { key, name, template }: PodClaimReference,
  pod: Pod,
  snapshot: Snapshot,
): Refusal | null {
  const claim = findClaim(snapshot, key);
  const claimLabel = `persistentvolumeclaim "${name}"`;
  const createRefusal = (why: string, reason: string, extraOperands = {}) =>
    unresolvable(reason, { why, claim: name, ...extraOperands });
  if (claim === undefined)
    return template
      ? createRefusal(
          'noClaim',
          `waiting for ephemeral volume controller to create the ${claimLabel}`,
        )
      : createMissingClaimRefusal(name);
  const { volumeName: volume = '' } = claim.spec;
  if (claim.status?.phase === 'Lost')
    return createRefusal(
      'lost',
      `${claimLabel} bound to non-existent persistentvolume "${volume}"`,
      { volume },
    );
  if (claim.metadata.deletionTimestamp !== undefined)
    return createRefusal('deleting', `${claimLabel} is being deleted`);
  return template && !isClaimOwnedByPod(claim, pod)
    ? createRefusal('foreign', formatNotOwnerError(claim, pod))
    : null;
}

function checkBoundVolume(
  { metadata, spec }: Claim,
  node: Node,
  snapshot: Snapshot,
): ExplanationValues[] {
  const operands = { claim: metadata.name, volume: spec.volumeName ?? '' };
  const volume = findVolume(snapshot, spec.volumeName);
  if (volume === undefined) return [{ why: 'lost', ...operands }];
  if (canNodeAccessVolume(node, volume)) return [];
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return describeUnmetTerms(node, terms, { why: 'elsewhere', ...operands });
}

/** Returns one operand for each label that fails the closest term, and always at least one. */
function describeUnmetTerms(
  node: Node,
  nodeSelectorTerms: readonly NodeSelectorTerm[],
  operands: ExplanationValues,
): ExplanationValues[] {
  const unmet = getUnmetRequirements(node, {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms },
  });
  return unmet.length === 0 ? [operands] : unmet.map((item) => ({ ...operands, ...item }));
}

/** A claim that waits for its first pod, with its class and that class's volumes. */
interface DelayedClaim {
  readonly claim: Claim;
  readonly storageClass: StorageClass | undefined;
  readonly volumes: readonly Volume[];
  /** The volumes that match the claim, ignoring node affinity. */
  readonly fitting: readonly Volume[];
}

/** The smallest claim chooses first. */
function getDelayedClaims(claims: readonly Claim[], snapshot: Snapshot): DelayedClaim[] {
  return claims
    .filter((claim) => isDelayedBinding(snapshot, claim))
    .sort((a, b) => getRequestedBytes(a) - getRequestedBytes(b))
    .map((claim) => {
      const allVolumes = [...snapshot.objects.persistentvolumes.values()] as Volume[];
      const volumes = allVolumes.filter(
        (volume) => getStorageClassName(volume) === getStorageClassName(claim),
      );
      const fitting = volumes.filter((volume) => getVolumeRejection(volume, claim) === null);
      return { claim, storageClass: findStorageClass(snapshot, claim), volumes, fitting };
    });
}

function getAllowedTopologies({ allowedTopologies = [] }: StorageClass) {
  return allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map((item) => ({ ...item, operator: 'In' as const })),
  }));
}

/** Each claim takes an existing volume, or else has one provisioned (binder.go, FindPodVolumes). */
function findPodVolumes(delayedClaims: readonly DelayedClaim[], node: Node) {
  const staticBindings = new Map<Volume, Claim>();
  const toProvision: Claim[] = [];
  const unmet: ExplanationValues[] = [];
  for (const delayedClaim of delayedClaims) {
    const { claim, storageClass, fitting } = delayedClaim;
    const operands = { claim: claim.metadata.name, class: getStorageClassName(claim) };
    const selected = claim.metadata.annotations?.[SELECTED_NODE_ANNOTATION];
    const free =
      selected === undefined ? fitting.filter((candidate) => !staticBindings.has(candidate)) : [];
    const volume = findMatchingVolume(claim, free, (candidate) =>
      canNodeAccessVolume(node, candidate),
    );
    if (volume !== null) staticBindings.set(volume, claim);
    else if (selected !== undefined && selected !== node.metadata.name)
      unmet.push({ why: 'promised', ...operands, node: selected });
    else if (
      storageClass === undefined ||
      storageClass.provisioner === 'kubernetes.io/no-provisioner'
    )
      unmet.push({ ...operands, ...describeNearMiss(delayedClaim, node) });
    else if (canProvisionFor(storageClass, node)) toProvision.push(claim);
    else
      unmet.push(
        ...describeUnmetTerms(node, getAllowedTopologies(storageClass), {
          why: 'topology',
          ...operands,
        }),
      );
  }
  return { staticBindings, toProvision, unmet };
}

function canProvisionFor(storageClass: StorageClass, { metadata }: Node): boolean {
  const terms = getAllowedTopologies(storageClass).map(({ matchExpressions }) => matchExpressions);
  return (
    terms.length === 0 ||
    terms.some((term) => term.length > 0 && matchesRequirements(term, metadata.labels))
  );
}

/**
 * Explains why a volume reachable from the node does not match. A free volume is more informative
 * than a bound one.
 */
function describeNearMiss({ claim, volumes }: DelayedClaim, node: Node): ExplanationValues {
  const reachable = volumes.filter((candidate) => canNodeAccessVolume(node, candidate));
  const volume = reachable.find(({ spec }) => spec.claimRef === undefined) ?? reachable[0];
  const request = getRequestedBytes(claim);
  const unfit = volume && getVolumeRejection(volume, claim);
  if (!volume || !unfit) return { why: 'noVolume', request };
  return {
    why: 'unfit',
    unfit,
    request,
    volume: volume.metadata.name,
    capacity: getCapacityBytes(volume),
  };
}

/** Checks whether the binder and the provisioner have finished (binder.go, checkBindings). */
function checkBindings({
  pod,
  isGone,
  node: name,
  written,
  snapshot,
}: PreBindInput): PreBindResult {
  const node = snapshot.nodes.get(name)?.node;
  if (!node) return { error: `failed to get node "${name}": node "${name}" not found` };
  if (isGone) return { error: `pod does not exist any more: pod "${pod.metadata.name}" not found` };
  const results = written.map((object) =>
    object.kind === 'PersistentVolume'
      ? checkStaticBinding(object as Volume, node, snapshot)
      : checkProvisioning(object, node, snapshot),
  );
  return results.find((result) => result !== 'done') ?? 'done';
}

function isCacheStale(cached: KubeObject, written: KubeObject): boolean {
  return Number(cached.metadata.resourceVersion) < Number(written.metadata.resourceVersion);
}

function notFoundError(subject: string, kind: string, key: string): PreBindResult {
  return { error: `failed to check ${subject}: could not find v1.${kind} "${key}"` };
}

function nodeAffinityError(volume: Volume, node: Node): PreBindResult {
  return {
    error: `pv "${getObjectKey(volume)}" node affinity doesn't match node "${getObjectKey(node)}": no matching NodeSelectorTerms`,
  };
}

function checkStaticBinding(written: Volume, node: Node, snapshot: Snapshot): PreBindResult {
  const { namespace, name } = written.spec.claimRef ?? {};
  const key = `${namespace}/${name}`;
  const [volume, claim] = [findVolume(snapshot, getObjectKey(written)), findClaim(snapshot, key)];
  if (volume === undefined) return notFoundError('binding', written.kind, getObjectKey(written));
  if (claim === undefined) return notFoundError('binding', 'PersistentVolumeClaim', key);
  if (isCacheStale(volume, written)) return 'waits';
  if (!canNodeAccessVolume(node, volume)) return nodeAffinityError(volume, node);
  if (!volume.spec.claimRef?.uid)
    return { error: `ClaimRef got reset for pv "${getObjectKey(volume)}"` };
  return isBound(claim) ? 'done' : 'waits';
}

function checkProvisioning(written: KubeObject, node: Node, snapshot: Snapshot): PreBindResult {
  const claim = findClaim(snapshot, getObjectKey(written));
  if (claim === undefined)
    return notFoundError('provisioning pvc', written.kind, getObjectKey(written));
  if (isCacheStale(claim, written)) return 'waits';
  const { name, annotations } = claim.metadata;
  // A provisioner that cannot serve the node removes the annotation.
  if (annotations === undefined)
    return { error: `selectedNode annotation reset for PVC "${name}"` };
  if (annotations[SELECTED_NODE_ANNOTATION] !== node.metadata.name)
    return { error: `provisioning failed for PVC "${name}"` };
  const volume = findVolume(snapshot, claim.spec.volumeName);
  if (volume === undefined) return 'waits';
  if (!canNodeAccessVolume(node, volume)) return nodeAffinityError(volume, node);
  return isBound(claim) ? 'done' : 'waits';
}

export const volumeBindingDefinition = {
  name: 'VolumeBinding',
  isDefault: true,
  points: [...FILTER_POINTS, ...SCORE_POINTS, 'reserve', 'preBind'],
  optionalPoints: ['preScore'],
  create: volumeBinding,
  args: createArgsSchema('VolumeBinding', { bindTimeoutSeconds: v.optional(integer(0, 86_400)) }),
} as const satisfies PluginDefinition;
