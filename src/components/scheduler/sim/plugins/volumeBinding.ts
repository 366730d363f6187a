import * as v from 'valibot';
import { isSameJson } from '../../../../kernel/json';
import { keyOf } from '../../../../kube/api';
import { matches } from '../../../../kube/labelSelectors';
import { isSince } from '../../../../kube/release';
import {
  annotated,
  BIND_COMPLETED,
  type PersistentVolumeClaim as Claim,
  type ClaimUse,
  claimsOf,
  classOf,
  isMadeFor,
  matchFor,
  notMadeFor,
  reaches,
  SELECTED_NODE,
  type StorageClass,
  sizeAskedBy,
  sizeOf,
  unfitOf,
  type PersistentVolume as Volume,
  withClaim,
} from '../../../../kube/storage';
import type { KubeObject, Node, NodeSelectorTerm, Pod } from '../../../../kube/types';
import type { Values } from '../../../explanation';
import { integer } from '../../../values';
import type { Refusal, Snapshot } from '../../types';
import { type PluginFactory, type PreBinding, type PreBound, unresolvable } from '../framework';
import { argsFor } from '../pluginArgs';
import { FILTERS, type PluginDefinition, SCORES } from '../pluginDefinition';
import { claimIn, classIn, isDelayed, isOwnClaim, noClaim, volumeIn } from '../volumes';
import { unmetBy } from './nodeAffinity';

interface VolumeBindingArgs {
  readonly bindTimeoutSeconds?: number;
}

/**
 * A pod goes where its volumes are, or where the claims that have waited for it can get some; those it binds before
 * the pod (plugins/volumebinding).
 */
export const volumeBinding: PluginFactory<VolumeBindingArgs> = (
  release,
  { bindTimeoutSeconds = 600 } = {},
) => ({
  name: 'VolumeBinding',
  wokenBy: [
    {
      resource: 'StorageClass',
      actions: ['Add', 'Update'],
      hint: (_, { before, after }) =>
        !before ||
        !isSameJson(topologiesOf(before as StorageClass), topologiesOf(after as StorageClass)),
    },
    { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: isOwnClaim },
    { resource: 'PersistentVolume', actions: ['Add', 'Update'] },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
    { resource: 'CSINode', actions: ['Add'] },
  ],
  preFilter: (pod, snapshot) => {
    const uses = claimsOf(pod);
    if (uses.length === 0) return 'skip';
    const [refusal] = uses.flatMap((use) => unusable(use, pod, snapshot) ?? []);
    if (refusal !== undefined) return { refusal };
    const claims = claimsIn(snapshot, pod);
    const unbound = claims
      .filter((claim) => !isBound(claim) && !isDelayed(snapshot, claim))
      .map((claim) => ({
        why: classOf(claim) !== '' && !classIn(snapshot, claim) ? 'noClass' : 'unbound',
        claim: claim.metadata.name,
        class: classOf(claim),
      }));
    if (unbound.length > 0)
      return {
        refusal: unresolvable('pod has unbound immediate PersistentVolumeClaims', ...unbound),
      };
    const [bound, needs] = [claims.filter(isBound), needsOf(claims, snapshot)];
    const conflict = isSince(release, 33)
      ? "node(s) didn't match PersistentVolume's node affinity"
      : 'node(s) had volume node affinity conflict';
    return {
      filter: ({ node }) => {
        if (node === null) return null;
        const away = bound.flatMap((claim) => outOfReach(claim, node, snapshot));
        const { unmet } = planFor(needs, node);
        const reasons = [
          ...(away[0]?.why === 'elsewhere' ? [conflict] : []),
          ...(unmet.length > 0 ? [NONE_TO_BIND] : []),
          ...(away[0]?.why === 'lost' ? [NO_SUCH_VOLUME] : []),
        ];
        return reasons.length === 0
          ? null
          : { code: 'UnschedulableAndUnresolvable', reasons, operands: [...away, ...unmet] };
      },
    };
  },
  reserve: (pod, node, snapshot) => {
    const { taken, ordered } = planFor(needsOf(claimsIn(snapshot, pod), snapshot), node);
    return [
      ...[...taken].map(([volume, claim]) => withClaim(volume, claim)),
      ...ordered.map((claim) => annotated(claim, { [SELECTED_NODE]: node.metadata.name })),
    ];
  },
  preBind: (binding) => {
    const isLate = binding.waited >= bindTimeoutSeconds * 1_000_000;
    const said = isLate ? { error: 'context deadline exceeded' } : progressOf(binding);
    return typeof said === 'string' ? said : { error: `binding volumes: ${said.error}` };
  },
});

const NONE_TO_BIND = "node(s) didn't find available persistent volumes to bind";
const NO_SUCH_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

function claimsIn(snapshot: Snapshot, pod: Pod): Claim[] {
  return claimsOf(pod).flatMap(({ key }) => claimIn(snapshot, key) ?? []);
}

/** By the binder's mark, whatever its phase says. */
function isBound({ spec, metadata }: Claim): boolean {
  return Boolean(spec.volumeName) && metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

function unusable({ key, name, template }: ClaimUse, pod: Pod, snapshot: Snapshot): Refusal | null {
  const claim = claimIn(snapshot, key);
  const it = `persistentvolumeclaim "${name}"`;
  const refused = (why: string, reason: string, more = {}) =>
    unresolvable(reason, { why, claim: name, ...more });
  if (claim === undefined)
    return template
      ? refused('noClaim', `waiting for ephemeral volume controller to create the ${it}`)
      : noClaim(name);
  const { volumeName: volume = '' } = claim.spec;
  if (claim.status?.phase === 'Lost')
    return refused('lost', `${it} bound to non-existent persistentvolume "${volume}"`, { volume });
  if (claim.metadata.deletionTimestamp !== undefined)
    return refused('deleting', `${it} is being deleted`);
  return template && !isMadeFor(claim, pod) ? refused('foreign', notMadeFor(claim, pod)) : null;
}

function outOfReach({ metadata, spec }: Claim, node: Node, snapshot: Snapshot): Values[] {
  const about = { claim: metadata.name, volume: spec.volumeName ?? '' };
  const volume = volumeIn(snapshot, spec.volumeName);
  if (volume === undefined) return [{ why: 'lost', ...about }];
  if (reaches(node, volume)) return [];
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return lacking(node, terms, { why: 'elsewhere', ...about });
}

/** One operand for each label that is not as the closest term wants it; one at least. */
function lacking(
  node: Node,
  nodeSelectorTerms: readonly NodeSelectorTerm[],
  about: Values,
): Values[] {
  const unmet = unmetBy(node, {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms },
  });
  return unmet.length === 0 ? [about] : unmet.map((one) => ({ ...about, ...one }));
}

/** A claim that has waited for its pod, with its class and the volumes of that. */
interface Need {
  readonly claim: Claim;
  readonly maker: StorageClass | undefined;
  readonly volumes: readonly Volume[];
  /** Those that would do if they were in reach. */
  readonly fitting: readonly Volume[];
}

/** The smallest chooses first. */
function needsOf(claims: readonly Claim[], snapshot: Snapshot): Need[] {
  return claims
    .filter((claim) => isDelayed(snapshot, claim))
    .sort((a, b) => sizeAskedBy(a) - sizeAskedBy(b))
    .map((claim) => {
      const all = [...snapshot.objects.persistentvolumes.values()] as Volume[];
      const volumes = all.filter((one) => classOf(one) === classOf(claim));
      const fitting = volumes.filter((one) => unfitOf(one, claim) === null);
      return { claim, maker: classIn(snapshot, claim), volumes, fitting };
    });
}

function topologiesOf({ allowedTopologies = [] }: StorageClass) {
  return allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map((one) => ({ ...one, operator: 'In' as const })),
  }));
}

/** Each claim takes a volume that there is; failing that, one is ordered (binder.go, FindPodVolumes). */
function planFor(needs: readonly Need[], node: Node) {
  const taken = new Map<Volume, Claim>();
  const ordered: Claim[] = [];
  const unmet: Values[] = [];
  for (const need of needs) {
    const { claim, maker, fitting } = need;
    const about = { claim: claim.metadata.name, class: classOf(claim) };
    const selected = claim.metadata.annotations?.[SELECTED_NODE];
    const free = selected === undefined ? fitting.filter((one) => !taken.has(one)) : [];
    const volume = matchFor(claim, free, (one) => reaches(node, one));
    if (volume !== null) taken.set(volume, claim);
    else if (selected !== undefined && selected !== node.metadata.name)
      unmet.push({ why: 'promised', ...about, node: selected });
    else if (maker === undefined || maker.provisioner === 'kubernetes.io/no-provisioner')
      unmet.push({ ...about, ...nearMiss(need, node) });
    else if (serves(maker, node)) ordered.push(claim);
    else unmet.push(...lacking(node, topologiesOf(maker), { why: 'topology', ...about }));
  }
  return { taken, ordered, unmet };
}

function serves(maker: StorageClass, { metadata }: Node): boolean {
  const terms = topologiesOf(maker).map(({ matchExpressions }) => matchExpressions);
  return (
    terms.length === 0 || terms.some((term) => term.length > 0 && matches(term, metadata.labels))
  );
}

/** What is wrong with a volume that the node does have: a free one tells more than a taken one. */
function nearMiss({ claim, volumes }: Need, node: Node): Values {
  const here = volumes.filter((one) => reaches(node, one));
  const volume = here.find(({ spec }) => spec.claimRef === undefined) ?? here[0];
  const request = sizeAskedBy(claim);
  const unfit = volume && unfitOf(volume, claim);
  if (!volume || !unfit) return { why: 'noVolume', request };
  return { why: 'unfit', unfit, request, volume: volume.metadata.name, capacity: sizeOf(volume) };
}

/** Whether binder and provisioner have done their part (binder.go, checkBindings). */
function progressOf({ pod, isGone, node: name, written, snapshot }: PreBinding): PreBound {
  const node = snapshot.nodes.get(name)?.node;
  if (!node) return { error: `failed to get node "${name}": node "${name}" not found` };
  if (isGone) return { error: `pod does not exist any more: pod "${pod.metadata.name}" not found` };
  const all = written.map((one) =>
    one.kind === 'PersistentVolume'
      ? checkTaken(one as Volume, node, snapshot)
      : checkOrdered(one, node, snapshot),
  );
  return all.find((said) => said !== 'done') ?? 'done';
}

function isBehind(cached: KubeObject, written: KubeObject): boolean {
  return Number(cached.metadata.resourceVersion) < Number(written.metadata.resourceVersion);
}

function gone(what: string, kind: string, key: string): PreBound {
  return { error: `failed to check ${what}: could not find v1.${kind} "${key}"` };
}

function misplaced(volume: Volume, node: Node): PreBound {
  return {
    error: `pv "${keyOf(volume)}" node affinity doesn't match node "${keyOf(node)}": no matching NodeSelectorTerms`,
  };
}

function checkTaken(written: Volume, node: Node, snapshot: Snapshot): PreBound {
  const { namespace, name } = written.spec.claimRef ?? {};
  const key = `${namespace}/${name}`;
  const [volume, claim] = [volumeIn(snapshot, keyOf(written)), claimIn(snapshot, key)];
  if (volume === undefined) return gone('binding', written.kind, keyOf(written));
  if (claim === undefined) return gone('binding', 'PersistentVolumeClaim', key);
  if (isBehind(volume, written)) return 'waits';
  if (!reaches(node, volume)) return misplaced(volume, node);
  if (!volume.spec.claimRef?.uid) return { error: `ClaimRef got reset for pv "${keyOf(volume)}"` };
  return isBound(claim) ? 'done' : 'waits';
}

function checkOrdered(written: KubeObject, node: Node, snapshot: Snapshot): PreBound {
  const claim = claimIn(snapshot, keyOf(written));
  if (claim === undefined) return gone('provisioning pvc', written.kind, keyOf(written));
  if (isBehind(claim, written)) return 'waits';
  const { name, annotations } = claim.metadata;
  // A provisioner that cannot serve the node takes the annotation off.
  if (annotations === undefined)
    return { error: `selectedNode annotation reset for PVC "${name}"` };
  if (annotations[SELECTED_NODE] !== node.metadata.name)
    return { error: `provisioning failed for PVC "${name}"` };
  const volume = volumeIn(snapshot, claim.spec.volumeName);
  if (volume === undefined) return 'waits';
  if (!reaches(node, volume)) return misplaced(volume, node);
  return isBound(claim) ? 'done' : 'waits';
}

export const volumeBindingDefinition = {
  name: 'VolumeBinding',
  isDefault: true,
  points: [...FILTERS, ...SCORES, 'reserve', 'preBind'],
  optionalPoints: ['preScore'],
  create: volumeBinding,
  args: argsFor('VolumeBinding', { bindTimeoutSeconds: v.optional(integer(0, 86_400)) }),
} as const satisfies PluginDefinition;
