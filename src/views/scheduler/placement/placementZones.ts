import { formatFactDuration } from '../../../player/narration';
import { getShortName } from '../../../sim/explanation';
import type { PodSpec } from '../../../sim/kube/types';
import { type KubeletView, ZONE_LABEL } from '../../../sim/kubelet/types';
import { podToleratesTaint } from '../../../sim/scheduler/framework/taints';
import type {
  PlacementNode,
  PlacementPod,
  PlacementView,
} from '../../../sim/scheduler/placementView';
import {
  type Area,
  estimateMarkTextWidth,
  fitMarkText,
  type Mark,
  type MarkText,
  wrapMarkText,
} from '../../../viz/marks';
import { isUnscheduled, type PlacementContext, POD_GAP } from './placementFrame';
import {
  describePlacementNode,
  formatCpu,
  getPodNameVariants,
  getPodRequirements,
  texts,
} from './placementTexts';

/**
 * Placement layouts in which topology matters: zones, the spread constraint, and pods that call
 * each other.
 */

/**
 * A layout with its own positions for nodes and pods. `under` is the y where the footer may start.
 */
export interface Arrangement {
  readonly marks: readonly Mark[];
  readonly under: number;
}

function getPlacementView({ instant }: PlacementContext): PlacementView | undefined {
  const view = instant.objects.get('placement');
  return view?.kind === 'placement' ? view : undefined;
}

/** Includes hosts that have not joined yet. */
export function getKubeletViews({ instant }: PlacementContext): KubeletView[] {
  return [...instant.objects.values()].filter((item) => item.kind === 'kubelet');
}

function isHostOff(ctx: PlacementContext, node: string | undefined): boolean {
  return getKubeletViews(ctx).some((item) => item.name === node && item.isOff);
}

export function centerText(
  { largeFontSize, smallFontSize }: PlacementContext,
  names: readonly string[],
  area: Area,
): MarkText[] {
  const position = { x: area.width / 2, y: area.height / 2, className: 'mono middle' };
  return fitMarkText(names, [largeFontSize, smallFontSize], area.width - POD_GAP, position);
}

export function layoutPodAt(ctx: PlacementContext, item: PlacementPod, area: Area): Mark {
  const { metadata, spec } = item.pod;
  const isPoweredOff = isHostOff(ctx, spec.nodeName);
  const description = texts[ctx.lang].pod(
    metadata.name,
    formatCpu(item.requests.cpu),
    spec.nodeName ?? '',
  );
  return {
    ...area,
    key: metadata.uid,
    className: `tenant${item.isNew ? ' fresh' : ''}${isPoweredOff || metadata.deletionTimestamp ? ' ending' : ''}`,
    layer: isUnscheduled(item) ? 'waiting' : 'pods',
    // Use a separate entity, because the pod's own view would still report it as healthy.
    target: isPoweredOff
      ? {
          entity: `dark-${metadata.name}`,
          label: `${description} ${zoneTexts[ctx.lang].unnoticed}`,
        }
      : { entity: item.id, label: description },
    texts: centerText(ctx, getPodNameVariants(item).slice(-1), area),
  };
}

export function layoutNodeAt(ctx: PlacementContext, node: PlacementNode, area: Area): Mark {
  const { smallFontSize, lang, isNarrow } = ctx;
  return {
    ...area,
    key: node.id,
    className: isHostOff(ctx, node.name) ? 'machine refusing' : 'machine',
    layer: 'nodes',
    target: { entity: node.id, label: describePlacementNode(node, undefined, lang) },
    texts: [
      {
        text: node.name,
        x: isNarrow ? 6 : 12,
        y: isNarrow ? 13 : 22,
        size: smallFontSize,
        className: 'mono',
      },
    ],
  };
}

type TextLine = readonly [text: string, size: number, look?: string];

/** Lays out lines of text downward from a corner, sized to fit them. */
export function layoutTextLines(
  mark: Pick<Mark, 'key' | 'layer' | 'x' | 'y' | 'target' | 'timeSpan'>,
  lines: readonly TextLine[],
): Mark {
  let height = 0;
  const words = lines.map(([text, size, className = '']) => {
    height += size * 1.4;
    return { text, size, className, x: 0, y: height - size * 0.7 };
  });
  const width = Math.max(0, ...lines.map((line) => estimateMarkTextWidth(...line)));
  return { ...mark, className: 'plain', width, height, texts: words };
}

/**
 * Unscheduled pods go left of the nodes, or above them on a phone. `footerHeight` is reserved
 * below.
 */
function splitPendingAndNodeAreas(
  { bounds, isNarrow }: PlacementContext,
  footerHeight: number,
): { lobby: Area; field: Area } {
  const side = isNarrow ? 0 : Math.max(208, bounds.width * 0.26);
  const space = bounds.height - (isNarrow ? 96 : 64) - footerHeight;
  const height = Math.min(360, space);
  const y = bounds.y + (isNarrow ? 96 : 52 + (space - height) / 3);
  return {
    field: { x: bounds.x + side, y, width: bounds.width - side, height },
    lobby: isNarrow
      ? { ...bounds, y: bounds.y + 6, height: 84 }
      : { x: bounds.x, y, width: side - 24, height },
  };
}

/** Nodes that share a label value. */
interface Domain {
  readonly name: string;
  readonly nodes: readonly PlacementNode[];
}

function groupNodesByDomain({ nodes }: PlacementContext, key: string): Domain[] {
  const getDomainName = ({ node }: PlacementNode) => node.metadata.labels?.[key];
  return [...new Set(nodes.flatMap((item) => getDomainName(item) ?? []))].map((name) => ({
    name,
    nodes: nodes.filter((item) => getDomainName(item) === name),
  }));
}

function layoutZone(ctx: PlacementContext, { name, nodes }: Domain, area: Area): Mark {
  const { lang, largeFontSize, isNarrow } = ctx;
  const labels = zoneTexts[lang];
  const isPoweredOff = nodes.every((item) => isHostOff(ctx, item.name));
  const line = { x: isNarrow ? 6 : 12, y: isNarrow ? 13 : 22, size: largeFontSize };
  const label = labels.zoneNodes(name, nodes.map((item) => item.name).join(', '));
  return {
    ...area,
    key: `zone ${name}`,
    className: isPoweredOff ? 'site dark' : 'site',
    layer: 'zones',
    target: {
      entity: `zone/${name}`,
      label: isPoweredOff ? `${label} ${labels.unnoticed}` : label,
    },
    texts: [
      { ...line, text: labels.zone(name), className: 'strong' },
      ...(isPoweredOff
        ? [{ ...line, text: labels.off, x: area.width - line.x, className: 'strong no right' }]
        : []),
    ],
  };
}

type SpreadConstraint = NonNullable<PodSpec['topologySpreadConstraints']>[number];
interface DomainStack extends Domain {
  readonly area: Area;
  readonly pods: readonly PlacementPod[];
  /** Positions count from the bottom, starting at 0. */
  readonly getSlot: (position: number) => Area;
}

/**
 * Stacks a Deployment's pods in each domain of its spread constraint, so that skew shows as height.
 */
export function arrangeBySpread(ctx: PlacementContext): Arrangement {
  const { ever, isNarrow, lang } = ctx;
  const hasFooter = ever.has('message') || ever.has('reasons');
  const { lobby, field } = splitPendingAndNodeAreas(ctx, hasFooter ? 80 : 0);
  const { replicas = 0, template } = getPlacementView(ctx)?.deployments[0]?.spec ?? {};
  const rule = template?.spec.topologySpreadConstraints?.[0];
  const labels = Object.entries(rule?.labelSelector?.matchLabels ?? {});
  const pods = ctx.pods.filter(({ pod }) =>
    labels.every(([key, value]) => pod.metadata.labels?.[key] === value),
  );
  const stacks = buildStacks(ctx, field, pods);
  const [height, columns] = isNarrow ? [26, 6] : [40, 2];
  const stride = (lobby.width + POD_GAP) / columns;
  // Desired pods that do not exist yet also wait. Marks are keyed by index, so each animates to its
  // place.
  const podMarks = Array.from({ length: Math.max(replicas, pods.length) }, (_, i): Mark => {
    const item = pods[i];
    const stack = stacks.find((candidate) => item !== undefined && candidate.pods.includes(item));
    // The first pod to leave is drawn last, so that no other has to move up.
    const queueIndex = Math.max(replicas, pods.length) - 1 - i;
    const area = (item && stack?.getSlot(stack.pods.indexOf(item))) ?? {
      x: lobby.x + (queueIndex % columns) * stride,
      y: lobby.y + (isNarrow ? 56 : 112) + Math.floor(queueIndex / columns) * (height + POD_GAP),
      width: stride - POD_GAP,
      height,
    };
    const key = `copy ${i} ${JSON.stringify(rule)}`;
    if (item !== undefined) return { ...layoutPodAt(ctx, item, area), key };
    const is = { entity: `wanted-${i}`, label: zoneTexts[lang].wanted };
    const words = centerText(
      ctx,
      labels.map(([, value]) => value),
      area,
    );
    return { ...area, key, className: 'tenant fresh', layer: 'waiting', target: is, texts: words };
  });
  const marks = [
    ...stacks.flatMap((stack) => [...layoutStack(ctx, stack), ...layoutDomainResult(ctx, stack)]),
    ...(rule === undefined
      ? []
      : [
          layoutConstraint(ctx, lobby, rule),
          ...stacks.flatMap((stack) => layoutDomainCount(ctx, stack, rule)),
        ]),
    ...podMarks,
    ...layoutFirstRejection(ctx, stacks),
  ];
  return { marks, under: field.y + field.height };
}

function buildStacks(
  ctx: PlacementContext,
  field: Area,
  pods: readonly PlacementPod[],
): DomainStack[] {
  const { ever, isNarrow, nodes } = ctx;
  const domains = groupNodesByDomain(
    ctx,
    ever.has('zones') ? ZONE_LABEL : 'kubernetes.io/hostname',
  ).map((domain) => ({
    ...domain,
    pods: pods.filter(({ pod }) => domain.nodes.some(({ name }) => name === pod.spec.nodeName)),
  }));
  const [gap, pad, head] = isNarrow ? [4, 6, 56] : [16, 12, 96];
  const unjoinedCount = Math.max(0, getKubeletViews(ctx).length - nodes.length);
  const width = (field.width + gap) / (domains.length + unjoinedCount) - gap;
  const maxPods = Math.max(3, ...domains.map((item) => item.pods.length));
  const stride = Math.min(64, (field.height - head) / maxPods);
  return domains.map((domain, i) => {
    const x = field.x + i * (width + gap);
    const slot = (position: number) => ({
      x: x + pad,
      y: field.y + field.height - pad - (position + 1) * stride + POD_GAP,
      width: width - 2 * pad,
      height: stride - POD_GAP,
    });
    return { ...domain, area: { ...field, x, width }, getSlot: slot };
  });
}

function layoutStack(ctx: PlacementContext, stack: DomainStack): Mark[] {
  const { ever, lang, smallFontSize, isNarrow } = ctx;
  if (ever.has('zones')) return [layoutZone(ctx, stack, stack.area)];
  return stack.nodes.flatMap((node) => [
    layoutNodeAt(ctx, node, stack.area),
    ...(node.node.spec.taints ?? []).map(({ key, value, effect }, i): Mark => {
      // Not at the bottom, where it would look like a pod.
      const y = stack.area.y + (isNarrow ? 46 : 78) + i * (2 * smallFontSize + POD_GAP);
      const area = { ...stack.getSlot(0), y, height: 2 * smallFontSize };
      const text = `${key}${value ? `=${value}` : ''}:${effect}`;
      const position = { x: area.width / 2, y: area.height / 2, className: 'mono middle' };
      return {
        ...area,
        key: `${node.id} ${text}`,
        className: 'badge of-taints',
        layer: 'taints',
        target: {
          entity: `tag-${node.name}-${i}`,
          label: `${text}: ${texts[lang].effects[effect]}`,
        },
        texts: fitMarkText(
          [texts[lang].tainted(effect), effect],
          [smallFontSize],
          area.width,
          position,
        ),
      };
    }),
  ]);
}

function layoutConstraint(
  { lang, largeFontSize, smallFontSize, isNarrow }: PlacementContext,
  { x, y }: Area,
  rule: SpreadConstraint,
): Mark {
  const labels = zoneTexts[lang];
  const { maxSkew, nodeTaintsPolicy: policy, topologyKey } = rule;
  const is = { entity: 'rule', label: labels.ruleHint(topologyKey, maxSkew) };
  return layoutTextLines({ key: `rule ${maxSkew} ${policy}`, layer: 'spread', x, y, target: is }, [
    ...(isNarrow ? [] : [[labels.rule, smallFontSize, 'quiet'] as const]),
    [labels.ahead(maxSkew), largeFontSize],
    [`maxSkew: ${maxSkew}`, smallFontSize, 'mono'],
    ...(policy ? [[`nodeTaintsPolicy: ${policy}`, smallFontSize, 'mono strong own'] as const] : []),
  ]);
}

function layoutDomainCount(
  ctx: PlacementContext,
  { name, nodes, pods, area, getSlot }: DomainStack,
  rule: SpreadConstraint,
): Mark[] {
  const { lang, largeFontSize, isNarrow } = ctx;
  const labels = zoneTexts[lang];
  const template = getPlacementView(ctx)?.deployments[0]?.spec.template;
  if (template === undefined) return [];
  const isTainted = ({ node }: PlacementNode) =>
    node.spec.taints?.some(
      (item) => item.effect !== 'PreferNoSchedule' && !podToleratesTaint(template, item),
    );
  // Terminating pods are skipped, as in countPodsMatchSelector.
  const count = pods.filter(({ pod }) => pod.metadata.deletionTimestamp === undefined).length;
  const isExcluded = rule.nodeTaintsPolicy === 'Honor' && nodes.every(isTainted);
  const is = {
    entity: `count-${name}`,
    label: isExcluded ? labels.honorHint : labels.counted(count),
  };
  const position = { x: getSlot(0).x, y: area.y + (isNarrow ? 22 : 40) };
  return [
    layoutTextLines({ ...position, key: `count ${name}`, layer: 'counts', target: is }, [
      isExcluded
        ? [labels.leftOut, largeFontSize, 'strong own']
        : [labels.pods(count), largeFontSize],
    ]),
  ];
}

/** A domain is feasible if one of its nodes is. The numbers are those that the filter compared. */
function layoutDomainResult(
  ctx: PlacementContext,
  { name, nodes, pods, getSlot }: DomainStack,
): Mark[] {
  const { subject, review, lang, largeFontSize, smallFontSize } = ctx;
  const labels = zoneTexts[lang];
  const verdict = review?.nodes
    .filter((item) => nodes.some((node) => node.name === item.name))
    .sort((a, b) => a.refusals.length - b.refusals.length)[0];
  const node = nodes.find((item) => item.name === verdict?.name);
  if (verdict === undefined || node === undefined) return [];
  const [refusal] = verdict.refusals;
  const { count, least } = (refusal?.plugin === 'PodTopologySpread' && refusal.operands[0]) || {};
  const is = { entity: `verdict-${name}`, label: describePlacementNode(node, verdict, lang) };
  const isSkewed = typeof count === 'number';
  // A free slot is shown only while a pod is unscheduled.
  if (!isSkewed && !(subject !== null && isUnscheduled(subject))) return [];
  const position = getSlot(isSkewed ? count - 1 : pods.length);
  const labelVariants = isSkewed
    ? labels.against(count, Number(least))
    : [refusal ? labels.closed : texts[lang].fits];
  const [sign, tone] = refusal === undefined ? ['✓', 'yes'] : ['✗', 'no'];
  const middle = { x: position.width / 2, y: position.height / 2, className: `middle ${tone}` };
  const textVariants = labelVariants.map((text) => `${sign} ${text}`);
  return [
    {
      ...position,
      key: `verdict ${name}`,
      className: refusal === undefined ? 'trial' : 'trial over',
      layer: 'verdicts',
      target: is,
      texts: fitMarkText(
        [...textVariants, sign],
        [largeFontSize, smallFontSize],
        position.width - POD_GAP,
        middle,
      ),
    },
  ];
}

/** Shows the lesson's first rejection, with each fragment below the nodes that it counts. */
function layoutFirstRejection(ctx: PlacementContext, stacks: readonly DomainStack[]): Mark[] {
  const { lang, smallFontSize, bounds } = ctx;
  return (getPlacementView(ctx)?.firstRefusal?.wording ?? []).flatMap((part, i): Mark[] => {
    if (typeof part === 'string' || part.of !== 'filter') return [];
    const countedStacks = stacks.filter(({ nodes }) =>
      nodes.some(({ name }) => part.nodes.includes(name)),
    );
    const [first, last] = [countedStacks[0]?.area, countedStacks.at(-1)?.area];
    if (first === undefined || last === undefined) return [];
    const [x, y] = [first.x, first.y + first.height + 8];
    const width = last.x + last.width - x;
    const size = bounds.width < 900 ? smallFontSize : 16;
    const is = {
      entity: `reason-${i}`,
      label: texts[lang].counts(part.nodes.toSorted().join(', ')),
    };
    // Monospace text is 20% wider.
    const lines = wrapMarkText(part.text, size * 1.2, width).map(
      (text): TextLine => [text, size, 'mono'],
    );
    return [
      { key: `brace ${i}`, className: 'fuse', layer: 'reasons', x, y, width, height: 3 },
      layoutTextLines({ key: `reason ${i}`, layer: 'reasons', x, y: y + 6, target: is }, [
        ...(ctx.isNarrow ? [] : [[zoneTexts[lang].oldEvent, smallFontSize, 'quiet'] as const]),
        ...lines,
      ]),
    ];
  });
}

/** Draws zones around their nodes, and the routes of pod requests below the nodes. */
export function arrangeByZones(ctx: PlacementContext): Arrangement {
  const { isNarrow, nodes, pods, lang, largeFontSize, smallFontSize } = ctx;
  const { lobby, field } = splitPendingAndNodeAreas(ctx, ctx.ever.has('message') ? 80 : 0);
  const zones = groupNodesByDomain(ctx, ZONE_LABEL);
  const [pad, head, podHeight] = isNarrow ? [6, 26, 34] : [12, 44, 56];
  const zoneGap = field.width * (isNarrow ? 0.05 : 0.09);
  const stride = (field.width + zoneGap - zones.length * (zoneGap + pad)) / nodes.length;
  const height = Math.min(field.height * 0.46, 3 * podHeight);
  const podAreas = new Map<string, Area>();
  const marks: Mark[] = [];
  let { x } = field;
  for (const zone of zones) {
    marks.push(layoutZone(ctx, zone, { ...field, x, width: zone.nodes.length * stride + pad }));
    for (const node of zone.nodes) {
      const area = { x: x + pad, y: field.y + head, width: stride - pad, height };
      const free = texts[lang].free(
        formatCpu((node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0)),
      );
      marks.push(layoutNodeAt(ctx, node, area));
      if (!isHostOff(ctx, node.name))
        marks.push(
          layoutTextLines(
            { key: `free ${node.id}`, layer: 'free', x: area.x + pad, y: area.y + head * 0.85 },
            [[free, stride < 160 ? smallFontSize : largeFontSize]],
          ),
        );
      const nodePods = pods.filter(({ pod }) => pod.spec.nodeName === node.name);
      const podStride = (area.width - 2 * pad + POD_GAP) / nodePods.length;
      for (const [i, { id }] of nodePods.entries())
        podAreas.set(id, {
          x: area.x + pad + i * podStride,
          y: area.y + height - pad - podHeight,
          width: podStride - POD_GAP,
          height: podHeight,
        });
      x += stride;
    }
    x += pad + zoneGap;
  }
  for (const [i, { id }] of pods.filter(isUnscheduled).entries())
    podAreas.set(id, {
      x: lobby.x + i * POD_GAP,
      y: lobby.y + (isNarrow ? 46 : 80),
      width: stride - 3 * pad,
      height: podHeight,
    });
  marks.push(
    ...layoutRequirement(ctx, lobby),
    ...layoutPodTraffic(ctx, podAreas, field),
    ...pods.flatMap((item) => {
      const podArea = podAreas.get(item.id);
      return podArea === undefined ? [] : layoutPodAt(ctx, item, podArea);
    }),
  );
  return { marks, under: field.y + field.height };
}

function layoutRequirement(ctx: PlacementContext, { x, y }: Area): Mark[] {
  const { subject, lang, largeFontSize, smallFontSize } = ctx;
  const [requirement] = subject === null ? [] : getPodRequirements(subject, ctx);
  if (requirement === undefined) return [];
  const is = {
    entity: 'wish',
    label: `${requirement.items.join(', ')}: ${texts[lang].does[requirement.phase]}`,
  };
  return [
    layoutTextLines({ key: is.label, layer: 'rules', x, y, target: is }, [
      [`${subject?.pod.metadata.name}: ${requirement.title}`, smallFontSize, 'quiet'],
      ...requirement.items.map((item): TextLine => [item, largeFontSize]),
    ]),
  ];
}

type Point = Pick<Area, 'x' | 'y'>;

/**
 * Each route goes down from the client, across, and up to the peer. The label is the latest
 * round-trip time.
 */
function layoutPodTraffic(
  ctx: PlacementContext,
  podAreas: ReadonlyMap<string, Area>,
  field: Area,
): Mark[] {
  const { instant, pods, lang, largeFontSize } = ctx;
  const labels = zoneTexts[lang];
  const inFlightMessages = [...instant.objects.values()].filter((item) => item.kind === 'flight');
  const running = getKubeletViews(ctx).flatMap((item) => item.pods);
  return pods.flatMap(({ id, pod }): Mark[] => {
    const { name } = pod.metadata;
    const roundTrip = running.find((item) => item.id === id)?.answer;
    const message = inFlightMessages.find(
      ({ type, label }) => label.split('→')[type === 'PodAnswer' ? 1 : 0] === name,
    );
    const peerName =
      message?.label.split('→').find((end) => end !== name) ?? getShortName(roundTrip?.peer ?? '');
    const peer = pods.find((item) => item.pod.metadata.name === peerName);
    const [from, to] = [podAreas.get(id), podAreas.get(peer?.id ?? '')];
    if (from === undefined || to === undefined || isHostOff(ctx, pod.spec.nodeName)) return [];
    // A longer route runs lower and ends further out, so that routes do not cross.
    const reach = Math.abs(to.x - from.x) / field.width;
    const top = from.y + from.height;
    const y = top + (field.y + field.height - top) * Math.min(0.8, 0.15 + reach);
    const [start, end] = [from.x + from.width / 2, to.x + to.width * reach];
    const waypoints = [
      { x: start, y: top },
      { x: start, y },
      { x: end, y },
      { x: end, y: top },
    ];
    const segments = waypoints
      .slice(1)
      .map((point, i) => segmentBetween(waypoints[i] ?? point, point));
    const isLost = isHostOff(ctx, peer?.pod.spec.nodeName);
    const marks = segments.map(
      (segment, i): Mark => ({
        ...segment,
        key: `way ${id} ${i}`,
        className: isLost ? 'line even' : 'line',
        layer: 'talk',
      }),
    );
    if (roundTrip != null) {
      const took = formatFactDuration(roundTrip.took);
      const is = {
        entity: `way-${name}`,
        label: isLost ? labels.lost(peerName) : labels.took(name, peerName, took),
      };
      const line: TextLine = isLost
        ? [labels.noResponse, largeFontSize, 'strong no']
        : [took, largeFontSize, 'strong'];
      marks.push({
        ...layoutBadge(getPointAlong(segments, 0.5), line),
        key: `took ${id}`,
        target: is,
        timeSpan: [0.9, 1],
      });
    }
    if (message === undefined) return marks;
    const isResponse = message.type === 'PodAnswer';
    const share = Math.min(
      1,
      Math.max(0, (instant.at - message.sentAt) / (message.dueAt - message.sentAt || 1)),
    );
    const at = getPointAlong(segments, isResponse ? 1 - share : share);
    const text = isResponse ? labels.answer : labels.question;
    return [
      ...marks,
      { ...layoutBadge(at, [text, largeFontSize]), key: message.id, className: 'fresh' },
    ];
  });
}

function layoutBadge({ x, y }: Point, [text, size, className = '']: TextLine): Omit<Mark, 'key'> {
  const [width, height] = [estimateMarkTextWidth(text, size) + size, size * 1.5];
  const words = [{ text, x: width / 2, y: height / 2, size, className: `${className} middle` }];
  return {
    x: x - width / 2,
    y: y - height / 2,
    width,
    height,
    className: 'badge',
    layer: 'talk',
    texts: words,
  };
}

export function segmentBetween({ x, y }: Point, to: Point): Area {
  return { x, y, width: to.x - x, height: to.y - y };
}

function getPointAlong(segments: readonly Area[], share: number): Point {
  const getLength = ({ width, height }: Area) => Math.abs(width) + Math.abs(height);
  let remaining = share * segments.reduce((sum, segment) => sum + getLength(segment), 0);
  let point = { x: 0, y: 0 };
  for (const segment of segments) {
    const part = Math.min(1, remaining / (getLength(segment) || 1));
    if (part >= 0)
      point = { x: segment.x + segment.width * part, y: segment.y + segment.height * part };
    remaining -= getLength(segment);
  }
  return point;
}

export const zoneTexts = {
  en: {
    zone: (name: string) => `zone ${name}`,
    zoneNodes: (name: string, nodes: string) => `Zone ${name} has ${nodes}.`,
    off: 'off',
    unnoticed: 'The power is gone. It takes the control plane most of a minute to notice.',
    wanted: 'The Deployment wants this pod. It is about to be created.',
    rule: 'spread rule',
    ahead: (skew: number) => `at most ${skew} ahead`,
    ruleHint: (key: string, skew: number) =>
      `Pods are counted by ${key}. With the new one, a count may exceed the lowest by ${skew}.`,
    pods: (count: number) => `${count} ${count === 1 ? 'pod' : 'pods'}`,
    counted: (count: number) => `The rule counts ${count} here, whether or not a pod can go here.`,
    leftOut: 'not counted',
    honorHint: 'With nodeTaintsPolicy: Honor, a node whose taint keeps the pod away is left out.',
    against: (count: number, least: number) => [
      `${count} against ${least}`,
      `${count} to ${least}`,
    ],
    closed: 'closed',
    oldEvent: 'it said',
    question: 'question',
    answer: 'answer',
    took: (pod: string, peer: string, took: string) =>
      `${pod} asked ${peer} and had the answer ${took} later.`,
    noResponse: 'no answer',
    lost: (peer: string) => `The machine of ${peer} is off: nobody is there to answer.`,
  },
  ko: {
    zone: (name: string) => `존 ${name}`,
    zoneNodes: (name: string, nodes: string) => `존 ${name}의 노드: ${nodes}.`,
    off: '꺼짐',
    unnoticed: '전원이 나갔어요. 컨트롤 플레인이 알아채는 데는 1분 가까이 걸려요.',
    wanted: '디플로이먼트가 원하는 파드예요. 곧 만들어져요.',
    rule: '분산 규칙',
    ahead: (skew: number) => `차이는 ${skew}개까지`,
    ruleHint: (key: string, skew: number) =>
      `${key}별로 파드를 세요. 새 파드를 더해도 가장 적은 곳보다 ${skew}개까지만 많을 수 있어요.`,
    pods: (count: number) => `파드 ${count}개`,
    counted: (count: number) => `파드가 올 수 있든 없든 규칙은 여기를 ${count}개로 세요.`,
    leftOut: '세지 않음',
    honorHint: 'nodeTaintsPolicy: Honor에서는 테인트로 파드를 막는 노드를 세지 않아요.',
    against: (count: number, least: number) => [
      `두면 ${count} 대 ${least}`,
      `${count} 대 ${least}`,
    ],
    closed: '닫힘',
    oldEvent: '그때의 이유',
    question: '질문',
    answer: '답',
    took: (pod: string, peer: string, took: string) =>
      `${pod}에서 ${peer}에 묻고 ${took} 뒤에 답을 받았어요.`,
    noResponse: '답 없음',
    lost: (peer: string) => `${peer}의 머신이 꺼져서 답할 쪽이 없어요.`,
  },
};
