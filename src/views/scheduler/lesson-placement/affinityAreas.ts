/**
 * In the lessons' scheduling figure (the layer `areas`): outlines the topology domains, such as
 * nodes or zones, that a pod's affinity or anti-affinity to other pods requires, prefers, avoids or
 * forbids. A bin is a node's drawn column.
 */

import { groups } from 'd3-array';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { selectorMatches } from '../../../sim/kube/api/labelSelectors';
import type { Pod, PodAffinityTerm } from '../../../sim/kube/api/types';
import { type Area, area, areasOverlap, containsArea } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureMarks } from '../../../viz/stack';
import { createHatchMark } from './limitGauge';
import { getVerdictLayer, listNodePods, type PlacementContext } from './placementContext';
import { buildPodItem } from './placementItems';
import { describeVersion, isStuck } from './rolloutPods';
import { topologyTexts } from './topologyTexts';

const HEADER_HEIGHT = 28;
/** The height of a node's name and the status below it. */
const TALL_HEADER_HEIGHT = 40;
const TAG_ROW = { height: 20, margin: 3 };
/**
 * The part of the animation, from 0 to 1, in which a new pod's domain is outlined: after the pod
 * has reached its node.
 */
const AFTER_LANDING = [0.95, 1] as const;

interface AffinityRule {
  /**
   * `closed`: forbidden by the new pod's required anti-affinity. `blockedByExistingPod`: forbidden
   * by that of a pod which is already there.
   */
  readonly kind: 'closed' | 'blockedByExistingPod' | 'avoided' | 'required' | 'preferred';
  readonly term: PodAffinityTerm;
}

const isForbidden = (kind: AffinityRule['kind']): boolean =>
  kind === 'closed' || kind === 'blockedByExistingPod';
const isRequired = (kind: AffinityRule['kind']): boolean =>
  isForbidden(kind) || kind === 'required';

/**
 * Returns the strictest affinity term that applies to the pod. Only one is drawn, because the
 * outlines of several would overlap.
 */
function findRule({ pods }: PlacementContext, ruleOwner: Pod): AffinityRule | undefined {
  const { podAffinity: affinity, podAntiAffinity: antiAffinity } = ruleOwner.spec.affinity ?? {};
  const terms = [
    ['closed', antiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.[0]],
    ['required', affinity?.requiredDuringSchedulingIgnoredDuringExecution?.[0]],
    ['blockedByExistingPod', pods.flatMap(({ pod }) => listTermsAgainst(ruleOwner, pod))[0]],
    [
      'avoided',
      antiAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.[0]?.podAffinityTerm,
    ],
    ['preferred', affinity?.preferredDuringSchedulingIgnoredDuringExecution?.[0]?.podAffinityTerm],
  ] as const;
  return terms.flatMap(([kind, term]) => (term ? [{ kind, term }] : []))[0];
}

/** Lists the required anti-affinity terms of a scheduled `pod` that select `newPod`. */
function listTermsAgainst(newPod: Pod, pod: Pod): PodAffinityTerm[] {
  const terms = pod.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return terms && pod.spec.nodeName ? terms.filter((term) => selectsPod(term, pod, newPod)) : [];
}

/**
 * Whether the term selects a pod. A `namespaceSelector` is matched only against the namespace's
 * name.
 */
function selectsPod(term: PodAffinityTerm, ruleOwner: Pod, { metadata }: Pod): boolean {
  const { namespaces = [], namespaceSelector, labelSelector } = term;
  const { namespace = '' } = metadata;
  const isInScope =
    namespaces.length === 0 && namespaceSelector === undefined
      ? metadata.namespace === ruleOwner.metadata.namespace
      : namespaces.includes(namespace) ||
        selectorMatches(namespaceSelector, { 'kubernetes.io/metadata.name': namespace });
  return isInScope && selectorMatches(labelSelector, metadata.labels);
}

export function layoutAffinityAreas(ctx: PlacementContext, drawn: readonly Mark[]): Mark[] {
  const ruleOwner = ctx.subject?.pod;
  const rule = ruleOwner && findRule(ctx, ruleOwner);
  if (!ruleOwner || !rule) return [];
  const { kind, term } = rule;
  const texts = topologyTexts[ctx.lang];
  const topologyName = term.topologyKey.replace(/.*\//, '');
  const findBins = (nodes: readonly PlacementNode[]) =>
    drawn.filter(({ key }) => nodes.some(({ id }) => id === key));
  const allBins = findBins(ctx.nodes);
  const nodesArea = measureMarks(allBins);
  const obstacles = [
    ...allBins.map((bin) => ({ ...bin, height: measureHeader(bin) })),
    ...drawn.filter(({ className }) => /kit-(pod|tag)/.test(className)),
  ];
  const isMatchedByRule = (pod: Pod) =>
    kind === 'blockedByExistingPod'
      ? listTermsAgainst(ruleOwner, pod).some(({ topologyKey }) => topologyKey === term.topologyKey)
      : selectsPod(term, ruleOwner, pod);
  // If the nodes' filter results are hidden, these tags turn red to explain why the pod is
  // unschedulable.
  const isAtFault = isForbidden(kind) && isStuck(ctx) && getVerdictLayer(ctx.show) === undefined;
  const tone = isAtFault ? 'fail' : 'scheduler';
  const domains = groups(ctx.nodes, ({ node }) => node.metadata.labels?.[term.topologyKey]);
  return domains.flatMap(([value, nodes]) => {
    const peers = nodes
      .flatMap((node) => listNodePods(ctx, node))
      .filter(({ pod }) => isMatchedByRule(pod));
    if (value === undefined || peers[0] === undefined) return [];
    const names = peers.map(({ pod }) => pod.metadata.name).join(', ');
    const hint = kind === 'blockedByExistingPod' ? texts.existingPodHint : texts.domainHint;
    const label = `${hint(names, `${term.topologyKey}=${value}`)} ${texts.domainEffects[kind]}`;
    const peer = describeVersion(ctx, peers[0])?.shortName ?? buildPodItem(ctx, peers[0]).workload;
    const wordings = texts.domainTags[kind](peer, texts.domainNames[topologyName] ?? topologyName);
    return joinNeighbors(findBins(nodes), allBins).flatMap((bins, i) => {
      const id = `area-${value}-${i}`;
      const box = measureMarks(bins);
      const tags = wordings.map(
        (text): TagItem => ({ tone, isSolid: isRequired(kind), id, text, label }),
      );
      const above = {
        ...box,
        y: Math.max(nodesArea.y, box.y - TAG_ROW.height - 2 * TAG_ROW.margin),
      };
      const places = [above, { ...measureMarks(bins.slice(1)), y: box.y }, ...bins];
      const marks = [
        ...layoutArea(id, kind, box, Math.max(...bins.map(measureHeader))),
        ...placeTag(tags, places, obstacles).filter((tag) => containsArea(nodesArea, tag)),
      ];
      return peers.every(({ isNew }) => isNew)
        ? marks.map((mark): Mark => ({ ...mark, timeSpan: AFTER_LANDING }))
        : marks;
    });
  });
}

function measureHeader({ texts = [] }: Mark): number {
  const hasStatusLine = texts.some(({ text, y }) => text !== '' && y > HEADER_HEIGHT);
  return hasStatusLine ? TALL_HEADER_HEIGHT : HEADER_HEIGHT;
}

/** Splits the nodes into adjacent runs, so that no outline encloses a node of another domain. */
function joinNeighbors(bins: readonly Mark[], allBins: readonly Mark[]): Mark[][] {
  const others = allBins.filter((bin) => !bins.includes(bin));
  return groups(bins, (bin) => others.filter(({ x }) => x < bin.x).length).map(([, run]) => run);
}

function layoutArea(
  id: string,
  kind: AffinityRule['kind'],
  { x, y, width, height }: Area,
  header: number,
): Mark[] {
  const tone = 'scheduler';
  const inside = area(x, y + header, width, Math.max(0, height - header));
  const outline = area(x, y, width, height);
  return [
    ...(isForbidden(kind) ? [createHatchMark(`${id} ${width}`, tone, inside)] : []),
    createKitMark('label', { id: `outline-${id}` }, tone, outline, {
      body: {
        radius: 4,
        stroke: 'tone',
        strokeWidth: 3,
        ...(!isRequired(kind) && { dash: '7 5' }),
      },
    }),
  ];
}

/** The longest tag that fits at the top of a place, or below its header, without covering anything. */
function placeTag(
  tags: readonly TagItem[],
  places: readonly Area[],
  obstacles: readonly Area[],
): Mark[] {
  return [0, HEADER_HEIGHT, TALL_HEADER_HEIGHT]
    .flatMap((offset) =>
      places.map(({ x, y, width }) => area(x, y + offset + TAG_ROW.margin, width, TAG_ROW.height)),
    )
    .filter((row) => !obstacles.some((other) => areasOverlap(row, other)))
    .flatMap((row) =>
      tags.flatMap((tag) => {
        const spare = row.width - measureTag(tag).width;
        if (spare < 2 * TAG_ROW.margin) return [];
        return createTagMark(tag, { x: row.x + spare / 2, y: row.y });
      }),
    )
    .slice(0, 1);
}
