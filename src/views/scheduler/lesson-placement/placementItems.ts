/** Turns the figure's pods, nodes, labels and taints into items of the kit. */

import {
  describeRefusal,
  formatResourceAmount,
  shortenLabelKey,
} from '../../../explain/refusalTexts';
import { withoutCordonTaint } from '../../../sim/cluster/inspection/scheduler/distinctRefusals';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview } from '../../../sim/control-plane/scheduler/types';
import { podToleratesTaint } from '../../../sim/kube/api/helpers/taints';
import type { Taint } from '../../../sim/kube/api/types';
import type { Point } from '../../../viz/geometry';
import { getStoredPodState, getWorkloadTone } from '../../../viz/kit/describePods';
import type { LabelItem } from '../../../viz/kit/label';
import { createNodeMark, type NodeItem } from '../../../viz/kit/node';
import { createNoteMark, type NoteItem, type Paragraph } from '../../../viz/kit/note';
import { createPodMark, type PodItem } from '../../../viz/kit/pod';
import { createTagMark, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { formatCpu } from '../node-columns/podBlock';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { comparisonTexts } from './comparisonTexts';
import {
  findFilterResult,
  getVerdictLayer,
  isHostOff,
  isUnscheduled,
  listNodePods,
  type PlacementContext,
  type Spread,
} from './placementContext';
import { formatAmount } from './resourceTexts';
import { describeStrength } from './rolloutPods';

/** A note without a height limit. */
export function layoutNote(
  { lines, ...item }: Omit<NoteItem, 'paragraphs'> & { readonly lines: readonly Paragraph[] },
  { x, y }: Point,
  width: number,
): Mark {
  return createNoteMark({ ...item, paragraphs: lines }, { x, y, width, height: Infinity });
}

/**
 * The key is the UID, so a pod travels to its node and a namesake does not travel back. Pods that
 * wait before they exist have no UID: those of `spread` are keyed by age, and with `limits` by name.
 */
export function getPodMarkKey({ spread, show }: PlacementContext, item: PlacementPod): string {
  if (show.has('limits')) return item.id;
  const index = spread?.pods.indexOf(item) ?? -1;
  return spread && index >= 0 ? getReplicaKey(spread, index) : item.pod.metadata.uid;
}

export function getReplicaKey({ rule }: Spread, index: number): string {
  return `replica ${index} ${JSON.stringify(rule)}`;
}

export function buildPodItem(ctx: PlacementContext, item: PlacementPod): PodItem {
  const { labels, show } = ctx;
  const { metadata, spec, status } = item.pod;
  const { workload = metadata.name, suffix = '' } = ctx.podNames.get(metadata.name) ?? {};
  const view = ctx.instant.objects.get(item.id);
  const state = getStoredPodState(item.pod, view?.kind === 'pod' ? view.printedStatus : '');
  const disruption = status.conditions?.find(({ type }) => type === 'DisruptionTarget')?.message;
  const label =
    disruption === undefined
      ? labels.pod(metadata.name, formatRequest(ctx, item), spec.nodeName ?? '')
      : labels.disrupted(metadata.name, disruption);
  return {
    id: getPodMarkKey(ctx, item),
    layer: isUnscheduled(item) || !show.has('pods') ? 'waiting' : 'pods',
    workload,
    suffix,
    tone: getWorkloadTone(workload),
    status: getPodNote(ctx, item),
    // A pod without power is an entity of its own, because its view still reports it as healthy.
    ...(isHostOff(ctx, spec.nodeName)
      ? {
          state: 'failing',
          entity: `dark-${metadata.name}`,
          label: `${label} ${schedulerLevelTexts[ctx.lang].outage}`,
        }
      : { state, entity: item.id, label }),
  };
}

/** The pod's request for the resource that the picture is about. */
export function formatRequest({ show }: PlacementContext, { requests }: PlacementPod): string {
  return show.has('memory')
    ? formatResourceAmount('memory', requests.memory ?? 0)
    : formatCpu(requests.cpu);
}

/** A generated name is `shop pk`, and `web-2` is spelled as the sentences spell it. */
export function getShortName({ podNames, show }: PlacementContext, { pod }: PlacementPod): string {
  const { name } = pod.metadata;
  const { workload = name, suffix = '' } = podNames.get(name) ?? {};
  if (name === `${workload}-${suffix}`) return name;
  // The sentences of an experiment, and those about taints, name only workloads.
  const isPlain = ['controls', 'taintMatch', 'evicted'].some((layer) => show.has(layer));
  return isPlain ? workload : `${workload} ${suffix}`.trim();
}

/** The one fact about a pod that the step is about. */
function getPodNote(ctx: PlacementContext, item: PlacementPod): string {
  const { show, labels, nodes } = ctx;
  const { metadata, spec } = item.pod;
  const priority =
    show.has('priorities') || show.has('memory') ? labels.priority(spec.priority ?? 0) : '';
  if (metadata.deletionTimestamp !== undefined) return `${priority && `${priority}, `}Terminating`;
  if (priority !== '') return priority;
  if (
    isUnscheduled(item) &&
    item.review?.node === '' &&
    (getVerdictLayer(show) || show.has('areas') || show.has('ceiling'))
  )
    return 'Pending';
  if (show.has('rollout')) return describeStrength(ctx, item);
  const taints = nodes.find(({ name }) => name === spec.nodeName)?.node.spec.taints ?? [];
  if (show.has('taintMatch') && ctx.review && isSpared(item, taints))
    return comparisonTexts[ctx.lang].stays;
  if (show.has('evicted') && isReplacement(ctx, item)) return comparisonTexts[ctx.lang].replacement;
  if (!show.has('tolerations')) return formatCpu(item.requests.cpu);
  const toleration = spec.tolerations?.find(({ key }) => taints.some((taint) => taint.key === key));
  return toleration === undefined ? '' : labels.tolerates(toleration.tolerationSeconds);
}

/** What the layers `capacity` and `selectors` compare with the nodes, besides the CPU request. */
export function describeRequirements(
  { show, labels }: PlacementContext,
  { pod, requests, isNew }: PlacementPod,
): string[] {
  if (show.has('capacity')) {
    const format = (resource: string) => formatAmount(resource, requests[resource] ?? 0);
    return [labels.memoryAndDisk(format('memory'), format('ephemeral-storage'))];
  }
  const selector = Object.entries(pod.spec.nodeSelector ?? {});
  if (!show.has('selectors') || !isNew || selector.length === 0) return [];
  return [selector.map(([key, value]) => `${shortenLabelKey(key)}: ${value}`).join(', ')];
}

function isReplacement({ evictions }: PlacementContext, { id, pod, isNew }: PlacementPod): boolean {
  const { namespace, generateName } = pod.metadata;
  if (!isNew || generateName === undefined) return false;
  return evictions.some(
    (item) => item.pod.startsWith(`${namespace}/${generateName}`) && id !== `pod/${item.pod}`,
  );
}

/** The pod does not tolerate its node's taints, but they apply only to new pods. */
export function isSpared({ pod, isNew }: PlacementPod, taints: readonly Taint[]): boolean {
  const effects = taints
    .filter((taint) => !podToleratesTaint(pod, taint))
    .map(({ effect }) => effect);
  return !isNew && effects.length > 0 && !effects.includes('NoExecute');
}

/** The stripe appears only once the step shows why the node is closed. */
export function buildNodeItem(ctx: PlacementContext, node: PlacementNode): NodeItem {
  const filterResult = findFilterResult(ctx, node);
  const isOff = isHostOff(ctx, node.name);
  return {
    id: node.id,
    name: node.name,
    layer: 'nodes',
    label: describeNode(ctx, node, filterResult),
    kubelet: isOff ? 'down' : 'running',
    isNotReady: isOff,
    isClosed:
      (ctx.show.has('taints') || ctx.show.has('taintMatch') || filterResult !== undefined) &&
      (node.node.spec.taints ?? []).some(({ effect }) => effect !== 'PreferNoSchedule'),
  };
}

function buildRequestBar(
  ctx: PlacementContext,
  node: PlacementNode,
): NonNullable<NodeItem['requests']> {
  return {
    text: `${(node.requested.cpu ?? 0) / 1_000}/${formatCpu(node.allocatable.cpu)}`,
    segments: listNodePods(ctx, node).map((item) => ({
      fraction: (item.requests.cpu ?? 0) / (node.allocatable.cpu || 1),
      tone: buildPodItem(ctx, item).tone,
    })),
  };
}

/** Lists every rejection with the plugin that found it. */
export function describeNode(
  { labels, lang }: PlacementContext,
  { name, allocatable, requested }: PlacementNode,
  filterResult: NodeReview | undefined,
): string {
  const resources = labels.requested(formatCpu(requested.cpu), formatCpu(allocatable.cpu));
  if (filterResult === undefined) return `${name}: ${resources}`;
  const reasons = withoutCordonTaint(filterResult.refusals).map(
    (refusal) => `${describeRefusal(refusal, lang)} (${refusal.plugin})`,
  );
  return `${name}: ${reasons.join('; ') || `${labels.passes} ${resources}`}`;
}

/** A node's own labels, the subject's image, and taints. Standard labels are left out. */
export function buildNodeTags(
  { show, labels, subject }: PlacementContext,
  { id, name, node: { metadata, spec, status } }: PlacementNode,
): TagItem[] {
  const image = subject?.pod.spec.containers[0]?.image ?? '';
  const tags: Omit<TagItem, 'id'>[] = [
    ...Object.entries(metadata.labels ?? {})
      .filter(([key]) => shortenLabelKey(key) === key)
      .map((pair) => ({ layer: 'labels', text: pair.join(': '), label: labels.label })),
    ...(status.images ?? [])
      .filter(({ names }) => names.includes(image))
      .map(() => ({
        layer: 'image',
        text: labels.imageTag,
        label: labels.hasImage(image),
        isCode: false,
      })),
    ...(spec.taints ?? []).map(({ key, value, effect }) => ({
      layer: effect === 'PreferNoSchedule' ? 'soft' : 'taints',
      text: `${shortenLabelKey(key)}${value ? `=${value}` : ''}:${effect}`,
      label: labels.effects[effect],
      icon: 'stripes' as const,
      isSolid: effect !== 'PreferNoSchedule',
    })),
  ];
  return tags
    .filter(({ layer = '' }) => show.has(layer))
    .map((tag, i) => ({
      isCode: true,
      ...tag,
      id: `${id} ${tag.text}`,
      entity: `tag-${name}-${i}`,
      label: `${tag.text}: ${tag.label}`,
    }));
}

/** The first node on one line, with its labels and pods, for a picture that is about the queue. */
export function layoutNodeLine(ctx: PlacementContext, width: number, fontSize: number): Mark[] {
  const [node] = ctx.nodes;
  if (node === undefined) return [];
  const unit = fontSize / 12;
  const { kubelet, ...item } = buildNodeItem(ctx, node);
  const origin = { x: 0, y: 0 };
  let x = (24 + measureText(node.name, 13, 'strong')) * unit;
  const content = [
    ...listNodePods(ctx, node).map((pod) =>
      createPodMark(buildPodItem(ctx, pod), origin, { fontSize }),
    ),
    ...buildNodeTags(ctx, node).map((tag) => createTagMark(tag, origin, fontSize)),
  ].flatMap((mark) => {
    const placed = { ...mark, layer: 'nodes', x, y: 16 * unit - mark.height / 2 };
    x += mark.width + 4 * unit;
    return x <= width ? [placed] : [];
  });
  const bar = x + 154 * unit <= width && { requests: buildRequestBar(ctx, node) };
  return [
    createNodeMark({ ...item, ...bar }, { ...origin, width, height: 32 * unit }, fontSize),
    ...content,
  ];
}

/** The time since the latest command, for steps whose point is that nothing happens. */
export function describeElapsedTime({ instant, labels }: PlacementContext): LabelItem | undefined {
  const kubectl = instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  if (command === undefined) return undefined;
  const text = labels.later(Math.floor((instant.at - command.since) / 1_000_000));
  return {
    id: 'later',
    layer: 'later',
    text,
    label: `${command.line}: ${text}`,
    style: 'right strong',
  };
}
