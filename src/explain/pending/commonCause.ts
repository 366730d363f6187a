/** Finds a cause that affects all nodes alike. */

import { findClosestMatch } from '../../sim/base/text/suggest';
import { createNodeFilter } from '../../sim/control-plane/scheduler/framework/algorithm';
import { findUntoleratedTaint } from '../../sim/control-plane/scheduler/plugins/taintToleration';
import type {
  NodeInfo,
  NodeReview,
  PluginRefusal,
  SchedulingReview,
} from '../../sim/control-plane/scheduler/types';
import { selectorMatches, toRequirements } from '../../sim/kube/api/labelSelectors';
import { toMilliValue } from '../../sim/kube/api/quantity';
import {
  findDefaultClassName,
  getExplicitStorageClass,
  getStorageClassName,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../sim/kube/api/storage';
import type { Pod } from '../../sim/kube/api/types';
import type { ExplanationValues } from '../../sim/kube/contract/explanation';
import { formatResourceAmount, shortenLabelKey } from '../refusalTexts';
import { getContainersWithPaths, getDaemonPodNode } from './capacityFixes';
import { type Dump, filterByKind, isKindComplete } from './dump';
import { toYamlLines } from './dumpText';
import { createEdit, formatEditsAsDiff, formatKubectlCommand } from './edits';
import { recognizeReason } from './failedMessage';
import { FILTER_STAGES, KNOWN_REASONS, type RecognizedReason } from './knownReasons';
import {
  classifyTaint,
  findAbsentLabels,
  formatRequirement,
  isNodeReservedForOthers,
} from './nodeSelectionFixes';
import type { SchedulingSearch } from './remedies';

/**
 * A problem that applies to every node. The smallest per-node change would only work around it, by
 * giving up the volume, zone or neighbor that the pod was meant to have.
 */
export interface CommonCause {
  /**
   * - `noClaim`: the pod's claim does not exist.
   * - `noClass`: the claim's StorageClass does not exist.
   * - `classless`: the claim names no class, and there is no default class.
   * - `unbound`: the claim is not bound for another reason.
   * - `noVolume`: no PersistentVolume has the claim's class.
   * - `unfit`: volumes of that class exist, but none is free and suitable.
   * - `excluded`: the scheduler profile's `addedAffinity` excludes every node.
   * - `unoffered`: no node has any of a requested resource.
   * - `tooLarge`: a request exceeds the allocatable amount of every node.
   * - `unit`: a CPU request probably lacks the suffix `m`.
   * - `nobody`: no pod matches a required pod affinity term.
   * - `closed`: every node that the pod could use is cordoned or tainted as unhealthy.
   * - `noLabel`: no node has a required label.
   * - `platform`: no node has the required operating system or architecture.
   * - `podLimit`: the node of a DaemonSet's pod is at its pod limit.
   * - `nodeGone`: the node of a DaemonSet's pod is not in the dump.
   */
  // biome-ignore format: a row
  readonly type: 'noClaim' | 'noClass' | 'unbound' | 'noVolume' | 'unfit' | 'excluded' | 'unoffered' | 'tooLarge' | 'unit' | 'nobody' | 'closed' | 'classless' | 'noLabel' | 'platform' | 'podLimit' | 'nodeGone';
  /** Values for the cause's sentences. */
  readonly values: ExplanationValues;
  /** Text to copy: a diff, a manifest or commands. */
  readonly lines: readonly string[];
  /** Nodes whose remedies fix this cause, and so are listed first. */
  readonly nodes: readonly string[];
}

type NodeRefusals = Pick<NodeReview, 'name' | 'refusals'>;

/**
 * Returns the common cause for a pod that all nodes reject, or null if each node has its own
 * reasons.
 */
export function findCommonCause(
  dump: Dump,
  search: SchedulingSearch,
  review: SchedulingReview,
): CommonCause | null {
  const { nodes } = review;
  if (review.refused !== null) return findClaimCause(dump, search.pod, review.refused);
  if (nodes.every((node) => hasReason(node, 'enforced'))) return createCause('excluded', {});
  const pinnedNode = getDaemonPodNode(search.pod);
  if (pinnedNode !== '') return findPinnedNodeCause(pinnedNode, nodes);
  return (
    findVolumeCause(dump, review) ??
    findSizeCause(review) ??
    findLabelCause(search) ??
    findPodAffinityCause(search, nodes) ??
    findUnavailableNodesCause(search, nodes)
  );
}

function createCause(
  type: CommonCause['type'],
  values: ExplanationValues,
  lines: readonly string[] = [],
): CommonCause {
  return { type, values, lines, nodes: [] };
}

function hasReason({ refusals }: NodeRefusals, id: RecognizedReason['id']): boolean {
  return refusals.some(({ reasons }) =>
    reasons.some((reason) => recognizeReason(reason).id === id),
  );
}

function getOperands({ refusals }: NodeRefusals, plugin: string): readonly ExplanationValues[] {
  return refusals.find((refusal) => refusal.plugin === plugin)?.operands ?? [];
}

/** Lists the first three names, which is all that fits in a headline. */
export function formatFirstFew(names: readonly string[]): string {
  return [...names.slice(0, 3), ...(names.length > 3 ? ['…'] : [])].join(', ');
}

function buildDescribeClaimCommand({ metadata }: Pod, claim: unknown): string {
  return formatKubectlCommand('describe', 'pvc', '-n', metadata.namespace ?? '', String(claim));
}

function findClaimCause(
  dump: Dump,
  pod: Pod,
  { reasons, operands }: PluginRefusal,
): CommonCause | null {
  const { id, name } = recognizeReason(reasons.join());
  const classes = filterByKind<StorageClass>(dump.objects, 'StorageClass');
  const names = classes.map(({ metadata }) => metadata.name);
  const defaultClass = findDefaultClassName(classes) ?? (names.length === 1 ? names[0] : undefined);
  const { namespace = '' } = pod.metadata;
  if (id === 'noClaim') {
    const spec = {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      ...(defaultClass && { storageClassName: defaultClass }),
    };
    const manifest = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace },
      spec,
    };
    return createCause('noClaim', { claim: name, namespace }, toYamlLines(manifest));
  }
  if (id !== 'unbound') return null;
  const values = operands.find(({ why }) => why === 'noClass') ?? operands[0] ?? {};
  const describeCommands = [buildDescribeClaimCommand(pod, values.claim)];
  const claim = filterByKind<PersistentVolumeClaim>(dump.objects, 'PersistentVolumeClaim').find(
    ({ metadata }) => metadata.name === values.claim && metadata.namespace === namespace,
  );
  // A default class would have been written into the claim, since 1.26 even retroactively.
  if (
    claim &&
    !claim.spec.volumeName &&
    getExplicitStorageClass(claim) === undefined &&
    !findDefaultClassName(classes)
  )
    return createCause(
      'classless',
      { ...values, others: formatFirstFew(names) },
      defaultClass
        ? formatEditsAsDiff([createEdit(claim, ['spec', 'storageClassName'], defaultClass)])
        : [formatKubectlCommand('get', 'sc'), ...describeCommands],
    );
  // Manually created volumes may share a class name that has no StorageClass.
  if (
    values.why !== 'noClass' ||
    !isKindComplete(dump, 'StorageClass') ||
    hasVolumeOfClass(dump, values.class)
  )
    return createCause('unbound', values, describeCommands);
  const suggestedClass = findClosestMatch(String(values.class), names) ?? defaultClass;
  const edit = {
    kind: 'PersistentVolumeClaim',
    key: `${namespace}/${values.claim}`,
    path: ['spec', 'storageClassName'],
    from: values.class,
    to: suggestedClass,
  };
  return createCause(
    'noClass',
    { ...values, others: formatFirstFew(names) },
    suggestedClass ? formatEditsAsDiff([edit]) : describeCommands,
  );
}

function hasVolumeOfClass({ objects }: Dump, name: unknown): boolean {
  return filterByKind<PersistentVolume>(objects, 'PersistentVolume').some(
    (volume) => getStorageClassName(volume) === name,
  );
}

/** Returns an operand whose `field` value appears in every node's list. */
function findSharedOperand(
  lists: readonly (readonly ExplanationValues[])[],
  field: string,
): ExplanationValues | undefined {
  return lists[0]?.find((first) =>
    lists.every((list) => list.some((operand) => operand[field] === first[field])),
  );
}

function findVolumeCause(dump: Dump, { pod, nodes }: SchedulingReview): CommonCause | null {
  const unmet = nodes.map((node) =>
    getOperands(node, 'VolumeBinding').filter(({ why }) => why === 'noVolume' || why === 'unfit'),
  );
  const values = findSharedOperand(unmet, 'claim');
  if (values === undefined) return null;
  const size = formatResourceAmount('memory', Number(values.request));
  const lines = [formatKubectlCommand('get', 'pv'), buildDescribeClaimCommand(pod, values.claim)];
  return createCause(
    hasVolumeOfClass(dump, values.class) ? 'unfit' : 'noVolume',
    { ...values, size },
    lines,
  );
}

function findPinnedNodeCause(node: string, nodes: readonly NodeRefusals[]): CommonCause | null {
  const pinned = nodes.find(({ name }) => name === node);
  if (pinned === undefined) return createCause('nodeGone', { node });
  const full = getOperands(pinned, 'NodeResourcesFit').find(({ resource }) => resource === 'pods');
  return full ? createCause('podLimit', { node, most: Number(full.allocatable) }) : null;
}

function findLabelCause({ pod, snapshot }: SchedulingSearch): CommonCause | null {
  const [absent] = findAbsentLabels(pod, snapshot);
  if (absent === undefined) return null;
  const { key, values, existingValues, isPlatform, near: nearValue } = absent;
  const causeValues = {
    key: shortenLabelKey(key),
    value: values.join('|'),
    others: formatFirstFew(existingValues),
    near: nearValue ?? '',
  };
  return {
    ...createCause(isPlatform && existingValues.length > 0 ? 'platform' : 'noLabel', causeValues),
    nodes: snapshot.order.filter(
      (name) => nearValue && snapshot.nodes.get(name)?.node?.metadata.labels?.[key] === nearValue,
    ),
  };
}

/** Returns a request that no node could satisfy even when empty. */
function findOversizedRequest(nodes: readonly NodeRefusals[]): ExplanationValues | undefined {
  const oversized = nodes.map((node) =>
    getOperands(node, 'NodeResourcesFit').filter(
      ({ request, allocatable }) => Number(request) > Number(allocatable),
    ),
  );
  const shortage = findSharedOperand(oversized, 'resource');
  return shortage?.resource === 'pods' ? undefined : shortage;
}

function findSizeCause({ pod, nodes }: SchedulingReview): CommonCause | null {
  const shortage = findOversizedRequest(nodes);
  if (shortage === undefined) return null;
  const resource = String(shortage.resource);
  const maxAllocatable = Math.max(...nodes.map(({ allocatable }) => allocatable[resource] ?? 0));
  const values = {
    resource: resource === 'cpu' ? 'CPU' : resource,
    request: formatResourceAmount(resource, Number(shortage.request)),
    most: formatResourceAmount(resource, maxAllocatable),
  };
  if (maxAllocatable === 0) return createCause('unoffered', values);
  const edits = getContainersWithPaths(pod).flatMap(({ container, path }) => {
    const cores = toMilliValue(container.resources?.requests?.cpu) / 1_000;
    // 8 or 64 cores may be intended, but 50, 250 and 500 are typical millicore values.
    const isMissingUnit =
      resource === 'cpu' &&
      cores % 50 === 0 &&
      cores <= maxAllocatable &&
      cores * 1_000 > maxAllocatable;
    return isMissingUnit
      ? createEdit(pod, [...path, 'resources', 'requests', 'cpu'], `${cores}m`)
      : [];
  });
  return edits[0]
    ? createCause('unit', { ...values, meant: String(edits[0].to) }, formatEditsAsDiff(edits))
    : createCause('tooLarge', values);
}

function findPodAffinityCause(
  { pod, snapshot }: SchedulingSearch,
  nodes: readonly NodeRefusals[],
): CommonCause | null {
  if (!nodes.every((node) => hasReason(node, 'seeks'))) return null;
  const placed = [...snapshot.nodes.values()].flatMap(({ pods }) => pods);
  const terms =
    pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const { labelSelector, namespaces = [], namespaceSelector } of terms) {
    // A pod whose affinity matches itself may be the first of its kind, so something else is wrong.
    if (labelSelector === undefined || selectorMatches(labelSelector, pod.metadata.labels))
      continue;
    const searchedNamespaces = namespaces.length > 0 ? namespaces : [pod.metadata.namespace ?? ''];
    const matching = placed.filter(({ metadata }) =>
      selectorMatches(labelSelector, metadata.labels),
    );
    if (
      matching.some(
        ({ metadata }) =>
          namespaceSelector || searchedNamespaces.includes(metadata.namespace ?? ''),
      )
    )
      continue;
    const label = toRequirements(labelSelector).map((rule) =>
      rule.operator === 'In' && rule.values?.length === 1
        ? `${rule.key}=${rule.values[0]}`
        : formatRequirement(rule),
    );
    if (label.length > 0)
      return createCause('nobody', {
        label: formatFirstFew(label),
        namespace: matching.length > 0 ? formatFirstFew(searchedNamespaces) : '',
      });
  }
  return null;
}

function findBlockingTaint({ pod, snapshot }: SchedulingSearch, { name, refusals }: NodeRefusals) {
  const info = snapshot.nodes.get(name);
  const taint =
    refusals.some(({ plugin }) => plugin === 'TaintToleration') &&
    info?.node &&
    findUntoleratedTaint(pod, info.node);
  return taint
    ? {
        key: taint.key,
        reason: classifyTaint(taint),
        isForOthers: isNodeReservedForOthers(pod, taint, info),
      }
    : null;
}

/** Checks whether all nodes that the pod's selector and volumes allow are out of service. */
function findUnavailableNodesCause(
  search: SchedulingSearch,
  nodes: readonly NodeRefusals[],
): CommonCause | null {
  const accepted = nodes.filter(
    ({ refusals }) =>
      !refusals.some(({ plugin }) => /^(NodeAffinity|VolumeBinding|VolumeZone)$/.test(plugin)),
  );
  const descriptions: string[] = [];
  for (const node of accepted) {
    const taint = findBlockingTaint(search, node);
    // `unwell` is a taint that Kubernetes sets for a node's state, such as `not-ready`.
    if (taint?.reason.id === 'unwell')
      descriptions.push(`${node.name} (${shortenLabelKey(taint.key)})`);
    else if (hasReason(node, 'cordoned')) descriptions.push(`${node.name} (cordoned)`);
    else return null;
  }
  if (descriptions.length === 0) return null;
  return {
    ...createCause('closed', { count: descriptions.length, nodes: formatFirstFew(descriptions) }),
    nodes: accepted.map(({ name }) => name),
  };
}

/**
 * Returns the reason given by the nodes closest to accepting the pod. Used for pod lists, where
 * computing remedies would take too long.
 */
export function getQuickDiagnosis(search: SchedulingSearch): {
  reason: RecognizedReason | null;
  isTooLarge: boolean;
} {
  const { profile, pod, snapshot } = search;
  const filters = profile
    .filter(({ plugin }) => plugin.preFilter ?? plugin.filter)
    .map((profileEntry) => createNodeFilter([profileEntry], pod, snapshot));
  const nodes = snapshot.order.map((name) => ({
    name,
    refusals: filters.flatMap((runFilter) => runFilter(snapshot.nodes.get(name) as NodeInfo) ?? []), // `order` contains only known nodes
  }));
  const pinnedNode = getDaemonPodNode(pod);
  return {
    reason: findNearestNodeReason(
      search,
      nodes.filter(({ name }) => pinnedNode === '' || name === pinnedNode),
    ),
    isTooLarge: Number(findOversizedRequest(nodes)?.allocatable) > 0,
  };
}

function findNearestNodeReason(
  search: SchedulingSearch,
  nodes: readonly NodeRefusals[],
): RecognizedReason | null {
  const unavailable = findUnavailableNodesCause(search, nodes)?.nodes;
  const distances = nodes.map((node) => {
    if (unavailable?.includes(node.name)) return 0;
    const hasNone = getOperands(node, 'NodeResourcesFit').some(
      ({ allocatable }) => allocatable === 0,
    );
    const losesData = node.refusals.some(({ plugin }) => /^Volume(Binding|Zone)$/.test(plugin));
    const drawbacks = [hasNone, losesData, findBlockingTaint(search, node)?.isForOthers].filter(
      Boolean,
    );
    return drawbacks.length * search.profile.length + node.refusals.length;
  });
  const minDistance = Math.min(...distances);
  const nearestNodes = nodes.filter((_, i) => distances[i] === minDistance);
  const reasonTexts = nearestNodes.flatMap(({ refusals }) => refusals[0]?.reasons ?? []);
  // Among equally close nodes, prefer the most frequent reason from nodes of the right kind, or
  // else the reason from the latest filter.
  const getWeight = (text: string) => {
    const { stage, isFixedByEviction } = KNOWN_REASONS[recognizeReason(text).id];
    return isFixedByEviction
      ? FILTER_STAGES.length + reasonTexts.filter((reasonText) => reasonText === text).length
      : FILTER_STAGES.indexOf(stage ?? 'pod');
  };
  const [text] = [...new Set(reasonTexts)].sort((a, b) => getWeight(b) - getWeight(a));
  const rejectingNode = nearestNodes.find(({ refusals }) => refusals[0]?.reasons[0] === text);
  const taint = rejectingNode && findBlockingTaint(search, rejectingNode);
  // Newer releases do not name the taint in the message.
  if (taint && taint.reason.id !== 'taint') return taint.reason;
  return text === undefined ? null : recognizeReason(text);
}
