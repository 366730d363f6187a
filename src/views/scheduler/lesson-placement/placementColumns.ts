/** The arrangement for zones and spread constraints: nodes are columns in which pods stack up. */

import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import { podToleratesTaint } from '../../../sim/kube/api/helpers/taints';
import { ZONE_LABEL } from '../../../sim/kube/api/wellKnownNames';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { createLabelMark } from '../../../viz/kit/label';
import type { Paragraph } from '../../../viz/kit/note';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import {
  compareByAge,
  findFilterResult,
  hasTerminated,
  isHostOff,
  isUnscheduled,
  listNodePods,
  type PlacementContext,
} from './placementContext';
import { describeFilterResult } from './placementFilterResults';
import {
  buildNodeItem,
  buildNodeTags,
  buildPodItem,
  createNamedNodeMark,
  describeNode,
  layoutNote,
} from './placementItems';
import { layoutRules } from './placementRules';
import { formatCpu } from './placementTexts';
import { layoutTraffic } from './placementTraffic';

/** A zone, or a single node in a figure without zones. */
interface Domain extends Area {
  readonly name: string;
  readonly boxes: readonly (Area & { readonly node: PlacementNode })[];
}

const ZONE_HEADER_HEIGHT = 28;
const CELL_SIZES = [16, 12, 8];
const COUNT_HEIGHT = 22;

export function layoutColumns(ctx: PlacementContext, space: Area): Mark[] {
  const { isNarrow, allLayers, show, subject } = ctx;
  const [left, top] = isNarrow ? [0, 80] : [Math.max(140, 0.22 * space.width), 0];
  const reasonsHeight = show.has('reasons') ? (isNarrow ? 84 : 56) : 0;
  const field = area(
    space.x + left,
    space.y + top,
    space.width - left,
    space.height - top - reasonsHeight,
  );
  const pendingArea = isNarrow ? { ...space, height: top - 6 } : { ...space, width: left - 12 };
  const domains = arrangeDomains(ctx, field);
  const spread = allLayers.has('spread') ? getSpread(ctx) : undefined;
  const pods = spread?.pods ?? ctx.pods.filter((item) => !hasTerminated(item));
  const podAreas = stackPods(ctx, domains, pods);
  const rules = spread
    ? layoutConstraint(ctx, spread, pendingArea)
    : subject
      ? layoutRules(ctx, subject, pendingArea, pendingArea.width, subject.pod.metadata.name)
      : [];
  // Desired pods wait before they exist. Keyed by age, each then travels to its node.
  const count = Math.max(spread?.replicas ?? 0, pods.length);
  const waiting = Array.from({ length: count }, (_, i) => i).filter(
    (i) => !podAreas.has(pods[i]?.id ?? ''),
  );
  const rows = isNarrow ? 1 : Math.max(1, Math.floor((pendingArea.height - 71) / 29));
  const least = isNarrow ? 4 : waiting.length > 7 ? 2 : 1;
  const columns = clamp(
    Math.ceil(waiting.length / rows),
    least,
    Math.floor(pendingArea.width / 16),
  );
  const pitch = Math.min(112, (pendingArea.width + 2) / columns);
  const podMarks = Array.from({ length: count }, (_, i) => {
    const placed = pods[i];
    // The first pod to leave is last in line, so that no other has to move up.
    const place = waiting.length - 1 - waiting.indexOf(i);
    if (waiting.includes(i) && place >= rows * columns) return [];
    const y = pendingArea.y + (isNarrow ? 50 : 76) + Math.floor(place / columns) * 29;
    const slot =
      podAreas.get(placed?.id ?? '') ??
      area(pendingArea.x + (place % columns) * pitch, y, pitch - 2, 24);
    const pod = placed ? buildPodItem(ctx, placed) : buildDesiredPod(ctx, spread?.app ?? '', i);
    return fitPod(
      spread ? { ...pod, id: `replica ${i} ${JSON.stringify(spread.rule)}` } : pod,
      slot,
    );
  });
  return [
    ...domains.flatMap((domain) => layoutDomain(ctx, domain)),
    ...domains.flatMap((domain) => (spread ? layoutCount(ctx, domain, spread) : [])),
    ...rules,
    ...layoutTraffic(ctx, podAreas, field),
    ...podMarks.flat(),
    ...layoutFirstRejection(ctx, domains),
  ];
}

/** Drops the suffix before it shortens the name, and the name before it becomes unreadable. */
function fitPod(pod: PodItem, slot: Area): Mark {
  if (slot.height < 24 || slot.width < Math.min(80, measurePod({ ...pod, suffix: '' }).width))
    return createPodMark(pod, slot, { size: 'cell', width: Math.min(16, slot.height) });
  const options = { size: slot.height > 24 ? 'large' : 'medium', width: slot.width } as const;
  const isCramped = measurePod(pod, { size: options.size }).width > slot.width;
  return createPodMark(
    isCramped && pod.suffix.length > 1 ? { ...pod, suffix: '' } : pod,
    slot,
    options,
  );
}

function buildDesiredPod({ labels }: PlacementContext, workload: string, index: number): PodItem {
  const item = { id: '', entity: `wanted-${index}`, layer: 'waiting', label: labels.desiredPod };
  return { ...item, workload, suffix: '', tone: getWorkloadTone(workload), state: 'pending' };
}

/** The first Deployment's first spread constraint, with the pods that it counts. */
function getSpread({ deployments, pods }: PlacementContext) {
  const { replicas = 0, template } = deployments[0]?.spec ?? {};
  const rule = template?.spec.topologySpreadConstraints?.[0];
  const selector = Object.entries(rule?.labelSelector?.matchLabels ?? {});
  const matches = ({ pod }: PlacementPod) =>
    selector.every(([key, value]) => pod.metadata.labels?.[key] === value);
  const app = deployments[0]?.metadata.name ?? '';
  return { replicas, template, rule, app, pods: pods.filter(matches).sort(compareByAge) };
}
type Spread = ReturnType<typeof getSpread>;

/** Leaves space for the hosts that have not joined yet. */
function arrangeDomains(ctx: PlacementContext, field: Area): Domain[] {
  const { nodes, allLayers, isNarrow, kubelets } = ctx;
  const hasZones = allLayers.has('zones');
  const getName = ({ name, node }: PlacementNode) =>
    hasZones ? (node.metadata.labels?.[ZONE_LABEL] ?? '') : name;
  const names = [...new Set(nodes.map(getName))];
  const unjoined = Math.max(0, kubelets.length - nodes.length);
  const [gap, pad] = [isNarrow ? 4 : 12, hasZones ? (isNarrow ? 3 : 6) : 0];
  const pitch =
    (field.width + gap - (names.length + unjoined) * (gap + pad)) / (nodes.length + unjoined);
  const top = hasZones ? ZONE_HEADER_HEIGHT : 0;
  const below = allLayers.has('talk')
    ? 0.36 * field.height
    : allLayers.has('spread')
      ? COUNT_HEIGHT
      : 0;
  let { x } = field;
  return names.map((name) => {
    const start = x;
    const boxes = nodes
      .filter((node) => getName(node) === name)
      .map((node, i) => ({
        node,
        ...area(
          start + pad + i * pitch,
          field.y + top,
          pitch - pad,
          field.height - top - pad - below,
        ),
      }));
    x += boxes.length * pitch + pad + gap;
    return { ...field, name, boxes, x: start, width: x - gap - start };
  });
}

function stackPods(
  ctx: PlacementContext,
  domains: readonly Domain[],
  pods: readonly PlacementPod[],
) {
  const stacks = domains
    .flatMap(({ boxes }) => boxes)
    .map((box) => ({
      box,
      stack: listNodePods(ctx, box.node).filter((item) => pods.includes(item)),
    }));
  const depth = Math.max(
    ctx.allLayers.has('spread') ? 3 : 1,
    ...stacks.map(({ stack }) => stack.length),
  );
  const areas = new Map<string, Area>();
  for (const { box, stack } of stacks) {
    const inset = box.width < 100 ? 3 : 8;
    const available = (box.height - 58) / depth;
    const pitch = available >= 51 && box.width >= 128 ? 51 : Math.min(29, available + 8);
    const height = pitch > 29 ? 46 : Math.min(24, pitch - 2);
    const left = inset + (buildNodeItem(ctx, box.node).isClosed ? 8 : 0);
    // A stack that would reach the node's name becomes rows of cells.
    const isTall = depth * pitch > box.height - 26;
    const room = { width: box.width - left - inset, height: box.height - 34 };
    const cell =
      CELL_SIZES.find(
        (it) => Math.floor(room.width / it) * Math.floor(room.height / it) >= depth,
      ) ?? 4;
    const columns = Math.max(1, Math.floor(room.width / cell));
    for (const [i, { id }] of stack.entries()) {
      if (isTall) {
        const top = box.y + box.height - 6 - (Math.floor(i / columns) + 1) * cell;
        areas.set(id, area(box.x + left + (i % columns) * cell, top, cell, cell));
        continue;
      }
      const y = box.y + box.height - 6 - height - i * pitch;
      areas.set(id, area(box.x + left, y, box.width - left - inset, height));
    }
  }
  return areas;
}

/** A node that is off shows only that tag. */
function listColumnTags(ctx: PlacementContext, node: PlacementNode): TagItem[] {
  return buildNodeItem(ctx, node).isNotReady
    ? [{ id: `off ${node.id}`, text: ctx.labels.off, tone: 'fail', isSolid: true }]
    : buildNodeTags(ctx, node);
}

function layoutDomain(ctx: PlacementContext, domain: Domain): Mark[] {
  const { labels, allLayers, show } = ctx;
  const names = domain.boxes.map(({ node }) => node.name);
  const isOff = names.every((name) => isHostOff(ctx, name));
  const zone = createFrameMark(
    {
      id: `zone/${domain.name}`,
      kind: 'zone',
      layer: 'zones',
      title: labels.zone(domain.name),
      label: labels.zoneNodes(domain.name, names.join(', ')) + (isOff ? ` ${labels.outage}` : ''),
    },
    domain,
  );
  const nodeMarks = domain.boxes.flatMap(({ node, ...box }) => {
    const { label, ...item } = buildNodeItem(ctx, node);
    // Without the `nodes` layer a node is part of its zone, which takes the clicks.
    const target = allLayers.has('nodes') && label ? { label } : { layer: 'zones' };
    const marks = [createNamedNodeMark({ ...item, ...target }, box)];
    const indent = item.isClosed ? 14 : 8;
    const inside = area(box.x + indent, box.y + 28, box.width - indent - 3, 0);
    const free = labels.free(formatCpu((node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0)));
    let { y } = inside;
    for (const tag of listColumnTags(ctx, node)) {
      const { icon, isCode, ...plain } = tag;
      const isLong = measureTag(tag).width > inside.width;
      const shown = isLong ? { ...plain, text: tag.text.replace(/.*:(?=\S)/, '') } : tag;
      marks.push(createTagMark(shown, { ...inside, y }, 12, inside.width));
      y += 23;
    }
    if (show.has('free') && !item.isNotReady)
      marks.push(
        layoutNote(
          { id: `free ${node.id}`, layer: 'free', lines: [[free, 'quiet']] },
          { ...inside, y },
          inside.width,
        ),
      );
    return marks;
  });
  return [zone, ...nodeMarks];
}

function layoutConstraint(
  { labels }: PlacementContext,
  { rule }: Spread,
  pendingArea: Area,
): Mark[] {
  if (rule === undefined) return [];
  const { maxSkew, nodeTaintsPolicy: policy, topologyKey } = rule;
  const lines: Paragraph[] = [
    [labels.spreadRule, 'quiet'],
    [`maxSkew: ${maxSkew}`, 'mono strong'],
    [policy ? `nodeTaintsPolicy: ${policy}` : '', 'mono strong tone'],
  ];
  const item = { id: `rule ${maxSkew} ${policy}`, entity: 'rule', layer: 'spread', lines };
  const label = labels.spreadHint(topologyKey, maxSkew);
  return [layoutNote({ ...item, label, tone: 'scheduler' }, pendingArea, pendingArea.width)];
}

/** A domain's count is below it, and its filter result above its pods. */
function layoutCount(ctx: PlacementContext, domain: Domain, spread: Spread): Mark[] {
  const { labels, subject } = ctx;
  const { template, rule } = spread;
  if (template === undefined || rule === undefined) return [];
  const nodes = domain.boxes.map(({ node }) => node);
  // Terminating pods are skipped, as in countPodsMatchSelector.
  const count = nodes
    .flatMap((node) => listNodePods(ctx, node))
    .filter((item) => spread.pods.includes(item) && !item.pod.metadata.deletionTimestamp).length;
  const isExcluded =
    rule.nodeTaintsPolicy === 'Honor' &&
    nodes.every(({ node }) =>
      node.spec.taints?.some(
        (taint) => taint.effect !== 'PreferNoSchedule' && !podToleratesTaint(template, taint),
      ),
    );
  const countMark = createLabelMark(
    {
      id: `count-${domain.name}`,
      layer: 'counts',
      tone: 'scheduler',
      text: isExcluded ? labels.notCounted : labels.pods(count),
      label: isExcluded ? labels.honorHint : labels.counted(count),
      style: isExcluded ? 'middle strong tone' : 'middle strong',
    },
    { x: domain.x + domain.width / 2, y: domain.y + domain.height - 12 },
  );
  // A domain is feasible if one of its nodes is.
  const [best] = domain.boxes
    .flatMap((box) =>
      [findFilterResult(ctx, box.node) ?? []].flat().map((filterResult) => ({ box, filterResult })),
    )
    .sort((a, b) => a.filterResult.refusals.length - b.filterResult.refusals.length);
  const [refusal] = best?.filterResult.refusals ?? [];
  const { count: here, least } =
    (refusal?.plugin === 'PodTopologySpread' && refusal.operands[0]) || {};
  const isSkewed = typeof here === 'number';
  if (best === undefined || !(isSkewed || (subject && isUnscheduled(subject)))) return [countMark];
  const { box, filterResult } = best;
  const { icon, tone, title } = describeFilterResult(ctx, filterResult);
  const text = `${icon === 'check' ? '✓' : '✕'} ${isSkewed ? labels.skew(here, Number(least)) : title}`;
  const indent = buildNodeItem(ctx, box.node).isClosed ? 14 : 8;
  const result = layoutNote(
    {
      id: `verdict-${domain.name}`,
      layer: 'verdicts',
      tone,
      label: describeNode(ctx, box.node, filterResult),
      lines: [[text, tone === 'muted' ? 'strong quiet' : 'strong tone']],
    },
    { x: box.x + indent, y: box.y + 30 + 23 * listColumnTags(ctx, box.node).length },
    box.width - indent - 3,
  );
  return [countMark, result];
}

/** Shows the lesson's first rejection, with each fragment below the nodes that it counts. */
function layoutFirstRejection(ctx: PlacementContext, domains: readonly Domain[]): Mark[] {
  return (ctx.firstRefusal?.messageParts ?? []).flatMap((part, i): Mark[] => {
    if (typeof part === 'string' || part.of !== 'filter') return [];
    const counted = domains.filter(({ boxes }) =>
      boxes.some(({ node }) => part.nodes.includes(node.name)),
    );
    const [first, last] = [counted[0], counted.at(-1)];
    if (first === undefined || last === undefined) return [];
    const width = last.x + last.width - first.x;
    const label = ctx.labels.counts(part.nodes.toSorted().join(', '));
    const mark = layoutNote(
      { id: `reason-${i}`, layer: 'reasons', label, lines: [[part.text, 'mono']] },
      { x: first.x, y: first.y + first.height + 4 },
      width,
    );
    return [
      { ...mark, parts: [{ path: `M0 -10v6H${width}v-6`, stroke: 'fail', strokeWidth: 1.5 }] },
    ];
  });
}
