/**
 * For each filter, suggests the smallest change that addresses one of its rejections. The filter is
 * run again afterward to verify it.
 */

import type { ExplanationValues } from '../../sim/explanation';
import { isSameJson } from '../../sim/kernel/json';
import { getObjectKey } from '../../sim/kube/api';
import { isRequirementMet, selectorMatches } from '../../sim/kube/labelSelectors';
import { toMilliValue, toWholeUnits } from '../../sim/kube/quantity';
import { isAtLeastRelease, type Release } from '../../sim/kube/release';
import type {
  Node,
  Pod,
  PodAffinityTerm,
  Requirement,
  Resources,
  Taint,
} from '../../sim/kube/types';
import { getPodPriority, withoutPod } from '../../sim/scheduler/framework/nodeCache';
import { getPodRequests, isScalarResource } from '../../sim/scheduler/framework/podRequests';
import type { ByPlugin } from '../../sim/scheduler/plugins';
import { UNSCHEDULABLE_TAINT } from '../../sim/scheduler/plugins/nodeUnschedulable';
import { findUntoleratedTaint } from '../../sim/scheduler/plugins/taintToleration';
import type { NodeInfo, PluginRefusal, Snapshot } from '../../sim/scheduler/types';
import { findClosestMatch } from '../../sim/suggest';
import { formatResourceAmount, shortenLabelKey } from '../refusalTexts';
import {
  applyEditsToObject,
  createEdit,
  type FieldEdit,
  type FieldPath,
  formatEditsAsDiff,
  formatKubectlCommand,
} from './edits';
import { recognizeReason } from './failedMessage';

/** One suggested change to the pod or the cluster. */

export interface SuggestedFix {
  // biome-ignore format: a row
  readonly type: 'uncordon' | 'tolerate' | 'recover' | 'label' | 'respell' | 'unselect' | 'accept' | 'port' | 'less' | 'without' | 'move' | 'honor' | 'minDomains' | 'skew' | 'anyway' | 'near' | 'apart' | 'theirs' | 'volume';
  readonly of: 'pod' | 'cluster';
  /** Values for the change's sentence. */
  readonly values: ExplanationValues;
  /** How much of a requirement it gives up: a fraction of a request, or 1 for a whole rule. */
  readonly amount: number;
  /**
   * It works but is rarely wanted: using the control plane, wasting a GPU node, or running without
   * a GPU or without the data.
   */
  readonly isLastResort: boolean;
  readonly edits: readonly FieldEdit[];
  /** Empty if the change is an edit to a manifest. */
  readonly commands: readonly string[];
  /** The diff of that manifest. */
  readonly diff: readonly string[];
}

/** One rejection by one node, after the changes so far. */
export interface RefusalContext {
  readonly pod: Pod;
  readonly node: Node;
  readonly info: NodeInfo;
  readonly snapshot: Snapshot;
  readonly release: Release;
  readonly refusal: PluginRefusal;
  /** Prefer labeling the node to changing the pod's selector. */
  readonly prefersLabel: boolean;
  /** Reruns the same filter after some edits, or with different pods on the node. */
  recheck(edits: readonly FieldEdit[], info?: NodeInfo): PluginRefusal | null;
  /** Caches a fix that is the same for many nodes. */
  memoize(key: string, make: () => SuggestedFix): SuggestedFix;
}

/**
 * A suggester returns null if no change to the pod or cluster helps, because the scheduler's
 * configuration rejects the node.
 */
export const FIX_SUGGESTERS: ByPlugin<
  'filter',
  ((ctx: RefusalContext) => SuggestedFix | null) | null
> = {
  NodeUnschedulable: suggestUncordon,
  TaintToleration: suggestToleration,
  NodeAffinity: (ctx) =>
    suggestRespelling(ctx) ??
    (ctx.prefersLabel ? suggestNodeLabel(ctx) : null) ??
    suggestLooserAffinity(ctx),
  NodePorts: suggestFreeingPort,
  NodeResourcesFit: suggestFreeingResources,
  VolumeRestrictions: (ctx) =>
    suggestMovingPods(ctx) ?? suggestMovingClaimHolder(ctx) ?? suggestDroppingVolume(ctx),
  NodeVolumeLimits: (ctx) => suggestMovingPods(ctx) ?? suggestDroppingVolume(ctx),
  VolumeBinding: suggestDroppingVolume,
  VolumeZone: suggestDroppingVolume,
  PodTopologySpread: suggestLooserSpread,
  InterPodAffinity: suggestSofterPodAffinity,
  // These never reject an unscheduled pod.
  NodeName: null,
  DynamicResources: null,
};

function createFix(
  type: SuggestedFix['type'],
  values: ExplanationValues,
  edits: readonly FieldEdit[],
  overrides: Partial<SuggestedFix> = {},
): SuggestedFix {
  const of = overrides.commands === undefined ? 'pod' : 'cluster';
  const diff =
    overrides.commands === undefined
      ? formatEditsAsDiff(edits.filter(({ key }) => key === edits[0]?.key))
      : [];
  return {
    type,
    of,
    values,
    amount: 1,
    isLastResort: false,
    edits,
    diff,
    commands: [],
    ...overrides,
  };
}

function buildTaintRemovals(node: Node, key: string): FieldEdit[] {
  return (node.spec.taints ?? [])
    .flatMap((taint, i) => (taint.key === key ? createEdit(node, ['spec', 'taints', i]) : []))
    .reverse();
}

function suggestUncordon({ node }: RefusalContext): SuggestedFix {
  const edits = [
    createEdit(node, ['spec', 'unschedulable']),
    ...buildTaintRemovals(node, UNSCHEDULABLE_TAINT.key),
  ];
  return createFix('uncordon', {}, edits, {
    commands: [formatKubectlCommand('uncordon', node.metadata.name)],
  });
}

export function classifyTaint({ key }: Taint) {
  return recognizeReason(`node(s) had untolerated taint {${key}: }`);
}

const SPECIAL_HARDWARE_PATTERN = /gpu|\btpu|nvidia|neuron|gaudi|fpga|accelerator/i;

/**
 * Whether the node is in the control plane, is being removed, or has special hardware that the pod
 * does not request.
 */
export function isNodeReservedForOthers(
  pod: Pod,
  taint: Taint,
  { allocatable }: NodeInfo,
): boolean {
  const { id } = classifyTaint(taint);
  if (id !== 'taint') return id === 'controlPlane' || id === 'leaving';
  const hasSpecialResource = (amounts: NodeInfo['allocatable']) =>
    Object.entries(amounts).some(
      ([name, amount]) => amount > 0 && (name === taint.key || SPECIAL_HARDWARE_PATTERN.test(name)),
    );
  if (
    !hasSpecialResource(allocatable) &&
    !SPECIAL_HARDWARE_PATTERN.test(`${taint.key}=${taint.value}`)
  )
    return false;
  const selectorsText = JSON.stringify([pod.spec.nodeSelector, pod.spec.affinity?.nodeAffinity]);
  return (
    !hasSpecialResource(getPodRequests(pod).requests) &&
    !SPECIAL_HARDWARE_PATTERN.test(selectorsText)
  );
}

function suggestToleration({ pod, node, info }: RefusalContext): SuggestedFix | null {
  const taint = findUntoleratedTaint(pod, node);
  if (taint === undefined) return null;
  const { key, value = '', effect } = taint;
  const { id } = classifyTaint(taint);
  // A pod that tolerates a dead node would be placed there and never run.
  if (id === 'unwell')
    return createFix('recover', { taint: shortenLabelKey(key) }, buildTaintRemovals(node, key), {
      commands: [formatKubectlCommand('describe', 'node', node.metadata.name)],
      amount: 2,
    });
  const toleration = value === '' ? { key, operator: 'Exists', effect } : { key, value, effect };
  const edit = createEdit(
    pod,
    ['spec', 'tolerations', pod.spec.tolerations?.length ?? 0],
    toleration,
  );
  const taintLabel = shortenLabelKey(value === '' ? key : `${key}=${value}`);
  return createFix('tolerate', { taint: taintLabel }, [edit], {
    isLastResort: id !== 'taint' || isNodeReservedForOthers(pod, taint, info),
    amount: id === 'taint' ? 1 : 2,
  });
}

const REQUIRED_AFFINITY = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED_AFFINITY = 'preferredDuringSchedulingIgnoredDuringExecution';
/** These labels describe what and where a host is. Overwriting them changes neither. */
const FACTUAL_LABEL_PATTERN =
  /^(metadata\.name$|((beta|node|topology|failure-domain\.beta)\.)?kubernetes\.io\/)/;

/** An image is built for one platform. */
const PLATFORM_LABEL_PATTERN = /^(beta\.)?kubernetes\.io\/(os|arch)$/;

/** Returns the labels that the pod requires and no node has, each with the values that exist. */
export function findAbsentLabels({ spec }: Pod, snapshot: Snapshot) {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  const term = ['spec', 'affinity', 'nodeAffinity', REQUIRED_AFFINITY, 'nodeSelectorTerms', 0];
  const requirements: { key: string; values: readonly string[]; path: FieldPath }[] = [
    ...Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({
      key,
      values: [value],
      path: ['spec', 'nodeSelector', key],
    })),
    // With alternative terms, no single one is required.
    ...((terms.length === 1 && terms[0]?.matchExpressions) || []).flatMap(
      ({ key, operator, values = [] }, i) =>
        operator === 'In'
          ? { key, values, path: [...term, 'matchExpressions', i, 'values', 0] }
          : [],
    ),
  ];
  return requirements.flatMap((requirement) => {
    const { key, values } = requirement;
    const existingValues = getLabelValues(snapshot, key);
    if (values.some((item) => existingValues.includes(item))) return [];
    const isPlatform = PLATFORM_LABEL_PATTERN.test(key);
    const isNear = (item: string) => findClosestMatch(values[0] ?? '', [item]) !== null;
    const first = isPlatform ? undefined : existingValues.find(isNear);
    // If several values are similar, as zones and hosts are, one of a series is missing, which is
    // not a typo.
    return {
      ...requirement,
      existingValues,
      isPlatform,
      near: first === existingValues.findLast(isNear) ? first : undefined,
    };
  });
}

const labelValuesCache = new WeakMap<Snapshot, Map<string, string[]>>();

function getLabelValues(snapshot: Snapshot, key: string): readonly string[] {
  const cache = labelValuesCache.get(snapshot) ?? new Map<string, string[]>();
  const values =
    cache.get(key) ??
    [
      ...new Set(
        [...snapshot.nodes.values()].flatMap(({ node }) => node?.metadata.labels?.[key] ?? []),
      ),
    ].sort();
  labelValuesCache.set(snapshot, cache.set(key, values));
  return values;
}

function suggestRespelling({ pod, node, snapshot }: RefusalContext): SuggestedFix | null {
  for (const { key, near, path } of findAbsentLabels(pod, snapshot))
    if (near !== undefined && near === node.metadata.labels?.[key])
      return createFix(
        'respell',
        { label: shortenLabelKey(`${key}=${near}`) },
        [createEdit(pod, path, near)],
        {
          amount: 0,
        },
      );
  return null;
}

function suggestNodeLabel({ pod, node, snapshot, refusal }: RefusalContext): SuggestedFix | null {
  const { key, operator, values, has } = refusal.operands[0] ?? {};
  if (
    typeof key !== 'string' ||
    FACTUAL_LABEL_PATTERN.test(key) ||
    (operator !== 'In' && operator !== 'Exists')
  )
    return null;
  // Do not copy a typo onto a node.
  if (findAbsentLabels(pod, snapshot).some((item) => item.key === key && item.near)) return null;
  const [value = ''] = String(values).split(',');
  const args = [`${key}=${value}`, ...(has === undefined ? [] : ['--overwrite'])];
  const edit = createEdit(node, ['metadata', 'labels', key], value);
  return createFix('label', { label: `${key}=${value}` }, [edit], {
    commands: [formatKubectlCommand('label', 'node', node.metadata.name, ...args)],
  });
}

function suggestLooserAffinity(ctx: RefusalContext): SuggestedFix | null {
  const { pod, node, refusal } = ctx;
  if (recognizeReason(refusal.reasons.join()).id === 'enforced') return suggestNodeLabel(ctx);
  const { name, labels = {} } = node.metadata;
  const loosen = (type: SuggestedFix['type'], key: string, label: string, edit: FieldEdit) =>
    createFix(
      type,
      { label, ...(PLATFORM_LABEL_PATTERN.test(key) && { platform: labels[key] ?? '?' }) },
      [edit],
      {
        isLastResort: key === 'metadata.name' || PLATFORM_LABEL_PATTERN.test(key),
      },
    );
  for (const [key, value] of Object.entries(pod.spec.nodeSelector ?? {}))
    if (labels[key] !== value)
      return loosen(
        'unselect',
        key,
        shortenLabelKey(`${key}=${value}`),
        createEdit(pod, ['spec', 'nodeSelector', key]),
      );
  const required = ['spec', 'affinity', 'nodeAffinity', REQUIRED_AFFINITY];
  const terms = pod.spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  const unmet = terms.map((term, t) => {
    const requirements = (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
      (term[list] ?? []).map((rule, i) => ({
        rule,
        has: list === 'matchExpressions' ? labels[rule.key] : name,
        path: [...required, 'nodeSelectorTerms', t, list, i],
      })),
    );
    return requirements
      .filter(({ rule, has }) => !isRequirementMet(rule, has))
      .map((item) => ({ ...item, isAlone: requirements.length === 1 }));
  });
  const first = unmet.filter((term) => term.length > 0).sort((a, b) => a.length - b.length)[0]?.[0];
  if (first === undefined)
    return createFix('unselect', { label: 'nodeAffinity' }, [createEdit(pod, required)]);
  const { rule, has, path, isAlone } = first;
  if (rule.operator === 'In' && has !== undefined && rule.key !== 'metadata.name') {
    const edit = createEdit(pod, [...path, 'values', rule.values?.length ?? 0], has);
    return loosen('accept', rule.key, shortenLabelKey(`${rule.key}=${has}`), edit);
  }
  // An empty term matches no node, and a term that matches every node makes its alternatives
  // pointless.
  return loosen(
    'unselect',
    rule.key,
    formatRequirement(rule),
    createEdit(pod, isAlone ? required : path),
  );
}

export function formatRequirement({ key, operator, values = [] }: Requirement): string {
  return `${shortenLabelKey(key)} ${operator} ${values.join(', ')}`.trim();
}

export function getContainersWithPaths({ spec }: Pod) {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, path: ['spec', list, i] })),
  );
}

function suggestFreeingPort(ctx: RefusalContext): SuggestedFix | null {
  const { pod, refusal } = ctx;
  const port = Number(refusal.operands[0]?.port);
  const portValues = { port, holder: `${refusal.operands[0]?.pod} (${ctx.info.name})` };
  const edits = getContainersWithPaths(pod).flatMap(({ container: { ports = [] }, path }) =>
    ports.flatMap(({ hostPort }, i) =>
      hostPort === port ? createEdit(pod, [...path, 'ports', i, 'hostPort']) : [],
    ),
  );
  if (pod.spec.hostNetwork !== true) return createFix('port', portValues, edits);
  // With hostNetwork, every container port is a host port.
  const hostNetworkOff = createEdit(pod, ['spec', 'hostNetwork']);
  return (
    suggestMovingPods(ctx, { port }) ??
    createFix('port', portValues, [hostNetworkOff, ...edits], { isLastResort: true })
  );
}

function suggestFreeingResources(ctx: RefusalContext): SuggestedFix | null {
  const { pod, refusal } = ctx;
  const reductions = refusal.operands.map((shortage) => suggestSmallerRequest(pod, shortage));
  const needsEviction = reductions.some((item) => item?.type !== 'less');
  // Moving pods cannot free more than the node's allocatable amount.
  const oversized = reductions.find(
    (item) => Number(item?.values.request) > Number(item?.values.allocatable),
  );
  return oversized ?? (needsEviction ? suggestMovingPods(ctx) : null) ?? reductions[0] ?? null;
}

/** Cuts the largest requests first, until the total fits. */
function suggestSmallerRequest(pod: Pod, shortage: ExplanationValues): SuggestedFix | null {
  const resource = String(shortage.resource);
  if (resource === 'pods') return null;
  const free = Math.max(0, Number(shortage.allocatable) - Number(shortage.used));
  const parse = resource === 'cpu' ? toMilliValue : toWholeUnits;
  const page = /^hugepages-(.*)/.exec(resource)?.[1];
  const step =
    toWholeUnits(page) || (/^(memory|ephemeral-storage)$/.test(resource) && free >= MIB ? MIB : 1);
  const holders: { path: FieldPath; container: { readonly resources?: Resources } }[] = [
    ...getContainersWithPaths(pod),
    { container: pod.spec, path: ['spec'] },
  ];
  const requests = holders.map(({ container }) => parse(container.resources?.requests?.[resource]));
  const buildEdits = (caps: readonly number[]) =>
    holders.flatMap(({ container, path }, i) => {
      const cap = (caps[i] ?? 0) * step;
      if (cap >= (requests[i] ?? 0)) return [];
      // For resources that cannot be overcommitted, limit and request must be equal.
      const isBoth =
        isScalarResource(resource) && container.resources?.limits?.[resource] !== undefined;
      return (isBoth ? ['requests', 'limits'] : ['requests']).map((list) =>
        createEdit(
          pod,
          [...path, 'resources', list, resource],
          formatResourceAmount(resource, cap),
        ),
      );
    });
  const getTotalRequest = (caps: readonly number[]) => {
    const next = applyEditsToObject(pod, buildEdits(caps)) ?? pod;
    // Containers may not request more than their pod does.
    const variants = next.spec.resources
      ? [next, { ...next, spec: { ...next.spec, resources: {} } }]
      : [next];
    return Math.max(...variants.map((item) => getPodRequests(item).requests[resource] ?? 0));
  };
  const maxCap = Math.floor(free / step);
  const fits = (cap: number) => getTotalRequest(requests.map(() => cap)) <= free;
  // Usually cutting only the largest request is enough, and no search is needed.
  const guess = Math.floor((Math.max(...requests) - Number(shortage.request) + free) / step);
  const level =
    guess >= 0 && fits(guess) && !fits(guess + 1) ? guess : findHighest(0, maxCap, fits);
  let caps = requests.map(() => level);
  // An init container runs alone, so it may keep more than containers that run together.
  if (buildEdits(caps).length > 1)
    for (const i of requests.keys())
      caps = caps.with(
        i,
        findHighest(level, maxCap, (cap) => getTotalRequest(caps.with(i, cap)) <= free),
      );
  const remainingRequest = getTotalRequest(caps);
  if (remainingRequest > free) return null;
  const less = Number(shortage.request) - remainingRequest;
  return createFix(
    remainingRequest === 0 ? 'without' : 'less',
    { ...shortage, less },
    buildEdits(caps),
    {
      amount: less / Number(shortage.request),
      isLastResort: remainingRequest === 0,
    },
  );
}

const MIB = 1024 * 1024;

/**
 * Binary search for the highest integer in a range that satisfies a monotonic predicate. Returns
 * the lowest if none does.
 */
function findHighest(from: number, to: number, predicate: (value: number) => boolean): number {
  if (predicate(to)) return to;
  let [low, high] = [from, Math.min(to, 2 ** 50)];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (predicate(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** pkg/apis/scheduling/types.go. */
const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000;

/** Static and DaemonSet pods would return to the same node, and the cluster needs critical pods. */
function isMovable(pod: Pod): boolean {
  const { ownerReferences = [], annotations = {} } = pod.metadata;
  return (
    getPodPriority(pod) < SYSTEM_CRITICAL_PRIORITY &&
    !('kubernetes.io/config.mirror' in annotations) &&
    !ownerReferences.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
  );
}

function isOwnerless({ metadata }: Pod): boolean {
  return !metadata.ownerReferences?.some(({ controller }) => controller);
}

/** Returns the node that a DaemonSet created this pod for, or '' for any other pod. */
export function getDaemonPodNode({ metadata, spec }: Pod): string {
  if (!metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet')) return '';
  const [term] = spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  return term?.matchFields?.find(({ operator }) => operator === 'In')?.values?.[0] ?? '';
}

/**
 * Removes all movable pods, then puts back the important and small ones while the pod still fits.
 */
function suggestMovingPods(
  { info, refusal, recheck }: RefusalContext,
  portValues: ExplanationValues = {},
): SuggestedFix | null {
  const resource = String(refusal.operands.at(-1)?.resource);
  const getRequest = (item: Pod) => getPodRequests(item).requests[resource] ?? 0;
  const movable = info.pods
    .filter(isMovable)
    .sort(
      (a, b) =>
        Number(isOwnerless(a)) - Number(isOwnerless(b)) ||
        getPodPriority(a) - getPodPriority(b) ||
        getRequest(b) - getRequest(a),
    );
  const isEnough = (removed: readonly Pod[]) =>
    recheck([], removed.reduce(withoutPod, info)) === null;
  const singlePod = movable.find((item) => isEnough([item]));
  if (singlePod !== undefined) return createMoveFix([singlePod], portValues);
  if (!isEnough(movable)) return null;
  let removed = movable.slice(
    0,
    1 + findHighest(0, movable.length, (count) => !isEnough(movable.slice(0, count))),
  );
  for (const item of removed.toReversed()) {
    const fewer = removed.filter((other) => other !== item);
    if (isEnough(fewer)) removed = fewer;
  }
  return createMoveFix(removed, portValues);
}

function createMoveFix(pods: readonly Pod[], portValues: ExplanationValues = {}): SuggestedFix {
  const ownerless = pods.filter(isOwnerless).map(({ metadata }) => metadata.name);
  const values = {
    ...portValues,
    lost: ownerless.join(', '),
    count: pods.length,
    pod: pods[0]?.metadata.name ?? '',
  };
  return createFix(
    'move',
    values,
    pods.map((item) => createEdit(item, [])),
    {
      amount: 1 + pods.length + ownerless.length,
      commands: pods.map(({ metadata }) =>
        formatKubectlCommand('delete', 'pod', '-n', metadata.namespace ?? '', metadata.name),
      ),
    },
  );
}

/** Returns the name of a volume's claim, or undefined if it has none. */
export function getVolumeClaimName(
  { metadata }: Pod,
  volume: Readonly<Record<string, unknown>>,
): string | undefined {
  if (volume.ephemeral !== undefined) return `${metadata.name}-${volume.name}`;
  // It was decoded as a Volume.
  return (volume.persistentVolumeClaim as { readonly claimName: string } | undefined)?.claimName;
}

function getPlacedPods({ nodes }: Snapshot): Pod[] {
  return [...nodes.values()].flatMap(({ pods }) => pods);
}

/** Handles a ReadWriteOncePod claim that is held by a pod on another node. */
function suggestMovingClaimHolder({ pod, snapshot, recheck }: RefusalContext): SuggestedFix | null {
  const getClaimNames = (item: Pod) =>
    (item.spec.volumes ?? []).flatMap((volume) => getVolumeClaimName(item, volume) ?? []);
  const podClaims = getClaimNames(pod);
  const holder = getPlacedPods(snapshot).find(
    (item) =>
      item.metadata.namespace === pod.metadata.namespace &&
      isMovable(item) &&
      getClaimNames(item).some((name) => podClaims.includes(name)) &&
      recheck([createEdit(item, [])]) === null,
  );
  return holder === undefined ? null : createMoveFix([holder]);
}

const LOCAL_VOLUME_TYPES = [
  'emptyDir',
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'hostPath',
];

/** A volume cannot move, so on this node the pod runs without it or not at all. */
function suggestDroppingVolume({ pod, recheck }: RefusalContext): SuggestedFix | null {
  const candidates = (pod.spec.volumes ?? []).flatMap((volume, i) =>
    LOCAL_VOLUME_TYPES.some((volumeType) => volumeType in volume)
      ? []
      : {
          volume,
          edit: createEdit(pod, ['spec', 'volumes', i], { name: volume.name, emptyDir: {} }),
        },
  );
  const found =
    candidates.find(
      (item) =>
        recheck(candidates.filter((other) => other !== item).map(({ edit }) => edit)) !== null,
    ) ?? candidates[0];
  if (found === undefined) return null;
  const claim = getVolumeClaimName(pod, found.volume) ?? String(found.volume.name);
  return createFix('volume', { claim }, [found.edit], { isLastResort: true, amount: 2 });
}

function suggestLooserSpread({
  pod,
  node,
  refusal,
  release,
  recheck,
}: RefusalContext): SuggestedFix | null {
  const { missing, domain, count, least, maxSkew } = refusal.operands[0] ?? {};
  const constraints = pod.spec.topologySpreadConstraints ?? [];
  const constraint = constraints.find(
    (item) =>
      item.whenUnsatisfiable === 'DoNotSchedule' &&
      (missing === undefined
        ? item.maxSkew === maxSkew && node.metadata.labels?.[item.topologyKey] === domain
        : item.topologyKey === missing),
  );
  if (constraint === undefined) return null;
  const path = ['spec', 'topologySpreadConstraints', constraints.indexOf(constraint)];
  const setField = (field: string, to?: unknown) => [createEdit(pod, [...path, field], to)];
  const key = shortenLabelKey(constraint.topologyKey);
  if (missing !== undefined) {
    // A topology key may appear only once per whenUnsatisfiable value.
    const hasSameKey = constraints.some(
      (item) => item !== constraint && item.topologyKey === constraint.topologyKey,
    );
    return createFix(
      'anyway',
      { key },
      hasSameKey ? [createEdit(pod, path)] : setField('whenUnsatisfiable', 'ScheduleAnyway'),
    );
  }
  // These fixes keep the spread as even as intended. The policies are enabled by default since
  // 1.26.
  const policies = isAtLeastRelease(release, 26) ? ['nodeTaintsPolicy', 'nodeAffinityPolicy'] : [];
  const gentleFixes = [
    ...policies.map((policy) =>
      createFix('honor', { policy }, setField(policy, 'Honor'), { amount: 0 }),
    ),
    createFix('minDomains', { key }, setField('minDomains')),
  ];
  const skew = Number(count) - Number(least);
  return (
    gentleFixes.find(({ edits }) => recheck(edits)?.operands[0]?.domain !== domain) ??
    createFix('skew', { key, skew }, setField('maxSkew', skew))
  );
}

type PodAffinityKind = 'podAffinity' | 'podAntiAffinity';

function getRequiredTerms({ spec }: Pod, rules: PodAffinityKind): readonly PodAffinityTerm[] {
  return spec.affinity?.[rules]?.[REQUIRED_AFFINITY] ?? [];
}

/** Turns a required term into a preferred one. Returns no edits if the pod has no such term. */
function buildSofteningEdits(pod: Pod, rules: PodAffinityKind, term: PodAffinityTerm): FieldEdit[] {
  const index = getRequiredTerms(pod, rules).findIndex((item) => isSameJson(item, term));
  if (index < 0) return [];
  const path = ['spec', 'affinity', rules];
  const end = pod.spec.affinity?.[rules]?.[PREFERRED_AFFINITY]?.length ?? 0;
  return [
    createEdit(pod, [...path, REQUIRED_AFFINITY, index]),
    createEdit(pod, [...path, PREFERRED_AFFINITY, end], { weight: 100, podAffinityTerm: term }),
  ];
}

function suggestSofterPodAffinity({
  pod,
  snapshot,
  refusal,
  recheck,
  memoize,
}: RefusalContext): SuggestedFix | null {
  const { missing, domain, pod: name } = refusal.operands[0] ?? {};
  const [topologyKey = ''] = String(missing ?? domain).split('=');
  const key = shortenLabelKey(topologyKey);
  const { id } = recognizeReason(refusal.reasons.join());
  const getTermsForKey = (owner: Pod, rules: PodAffinityKind) =>
    getRequiredTerms(owner, rules).filter((item) => item.topologyKey === topologyKey);
  if (id === 'seeks') {
    const fixes = [
      ...getTermsForKey(pod, 'podAffinity'),
      ...getRequiredTerms(pod, 'podAffinity'),
    ].map((term) =>
      createFix(
        'near',
        { key: shortenLabelKey(term.topologyKey) },
        buildSofteningEdits(pod, 'podAffinity', term),
      ),
    );
    return (
      fixes.find(({ edits }) => !isSameJson(recheck(edits)?.reasons, refusal.reasons)) ??
      fixes[0] ??
      null
    );
  }
  // Anti-affinity is symmetric, so running replicas with the same rule would still repel the pod.
  const softenAntiAffinity = (holder: Pod, term: PodAffinityTerm) =>
    memoize(JSON.stringify([holder === pod, holder.metadata.namespace, term]), () => {
      const others = getPlacedPods(snapshot)
        .filter(
          (item) =>
            item.metadata.namespace === holder.metadata.namespace &&
            selectorMatches(term.labelSelector, pod.metadata.labels),
        )
        .map((item) => ({
          otherPod: item,
          edits: buildSofteningEdits(item, 'podAntiAffinity', term),
        }))
        .filter(({ edits }) => edits.length > 0);
      const edits = others.flatMap((other) => other.edits);
      if (holder !== pod)
        return createFix(
          'theirs',
          { pod: getObjectKey(others[0]?.otherPod ?? holder), others: others.length },
          edits,
          { of: 'cluster', amount: 2 },
        );
      const getTemplateHash = (item: Pod) => item.metadata.labels?.['pod-template-hash'];
      const older = others.filter(
        ({ otherPod }) =>
          getTemplateHash(pod) && getTemplateHash(otherPod) !== getTemplateHash(pod),
      ).length;
      return createFix('apart', { key, others: others.length, older }, [
        ...buildSofteningEdits(pod, 'podAntiAffinity', term),
        ...edits,
      ]);
    });
  const fixes: SuggestedFix[] = [];
  // The filter names the other pod without its namespace.
  for (const { pods } of snapshot.nodes.values())
    for (const other of pods) {
      if (other.metadata.name !== name) continue;
      const [holder, target] = id === 'shuns' ? [pod, other] : [other, pod];
      for (const term of getTermsForKey(holder, 'podAntiAffinity'))
        if (selectorMatches(term.labelSelector, target.metadata.labels))
          fixes.push(softenAntiAffinity(holder, term));
    }
  return fixes.find(({ edits }) => !isSameJson(recheck(edits), refusal)) ?? fixes[0] ?? null;
}
