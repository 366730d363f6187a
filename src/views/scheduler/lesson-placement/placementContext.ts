/**
 * What every part of the placement figure is drawn from. Layouts work at the kit's base font size,
 * and the drawing is scaled as a whole.
 */

import { splitPodName } from '../../../explain/podNames';
import type { FigureProps } from '../../../hooks/viewProps';
import type { LayoutVariant } from '../../../scenario/format/panel';
import type {
  PlacementNode,
  PlacementPod,
  PlacementView,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview, SchedulingReview } from '../../../sim/control-plane/scheduler/types';
import type { KubeletView } from '../../../sim/nodes/host/kubeletTypes';
import type { Area } from '../../../viz/geometry';
import { type PodName, shortenPodNames } from '../../../viz/kit/describePods';
import { chooseScale } from '../../../viz/labelSize';
import { type PlacementTexts, texts } from './placementTexts';

export interface PlacementInput
  extends Pick<FigureProps, 'instant' | 'bounds' | 'show' | 'selection' | 'lang'> {
  /** The layers of all steps, which choose the arrangement. */
  readonly allLayers: ReadonlySet<string>;
  readonly controls?: FigureProps['controls'] | undefined;
}

export type PodGroup = readonly [PlacementPod, ...PlacementPod[]];

interface PlacementSubjects extends Omit<PlacementView, 'kind' | 'id'> {
  /** The pods in focus, grouped by owner: the newest, and those that wait or else the last placed. */
  readonly podGroups: readonly PodGroup[];
  /** The pod that filter results and scores refer to, or null. */
  readonly subject: PlacementPod | null;
  /** The result of scheduling `subject`: each node's filters and scores, and the chosen node. */
  readonly review: SchedulingReview | null;
}

export interface PlacementContext extends PlacementInput, PlacementSubjects {
  /** New pods go above the nodes instead of beside them. */
  readonly isNarrow: boolean;
  readonly labels: PlacementTexts;
  readonly podNames: ReadonlyMap<string, PodName>;
  /** Includes hosts that have not joined yet. */
  readonly kubelets: readonly KubeletView[];
  readonly spread: Spread | undefined;
}

/** The smallest canvases that hold a lesson. */
const WIDE_CANVAS = { width: 620, height: 282 };
const NARROW_CANVAS = { width: 350, height: WIDE_CANVAS.height };
/** An experiment needs the width for its controls, or shares a phone's height with them. */
const EXPERIMENT_CANVAS = {
  withControls: { ...WIDE_CANVAS, width: 600 },
  alone: { ...NARROW_CANVAS, height: 230 },
};
/** A larger picture first gives the nodes this height, and then enlarges the type. */
const ROOMY_HEIGHT = 360;
/** 20 px type, which is still smaller than the lesson's narration. */
const MAX_SCALE = 20 / 12;

/** For legible type, the figure gives up its wide arrangement. */
export function getPlacementScale(
  bounds: Area,
  variant: LayoutVariant = 'study',
  { show, controls }: Partial<Pick<PlacementInput, 'show' | 'controls'>> = {},
): number {
  const { width, height } = bounds;
  const preferred = Math.min(MAX_SCALE, width / WIDE_CANVAS.width, height / ROOMY_HEIGHT);
  const smallest = show?.has('controls')
    ? EXPERIMENT_CANVAS[controls ? 'withControls' : 'alone']
    : NARROW_CANVAS;
  return chooseScale(bounds, variant, preferred, smallest);
}

export function scaleBounds({ x, y, width, height }: Area, scale: number): Area {
  return { x: x / scale, y: y / scale, width: width / scale, height: height / scale };
}

export const isUnscheduled = ({ pod }: PlacementPod): boolean => !pod.spec.nodeName;

/** Object timestamps have one-second resolution. */
const TIMESTAMP_RESOLUTION_MICROS = 1_000_000;

export function getPlacementSubjects(
  { objects }: FigureProps['instant'],
  show?: ReadonlySet<string>,
): PlacementSubjects {
  const view = objects.get('placement');
  const {
    nodes = [],
    pods = [],
    deployments = [],
    firstRefusal = null,
    evictions = [],
  } = view?.kind === 'placement' ? view : {};
  const byOwner = new Map<string, PodGroup>();
  const newPods = pods.filter(({ isNew }) => isNew).sort(choosePodOrder(show));
  for (const item of newPods) {
    const { ownerReferences, name } = item.pod.metadata;
    // In an experiment, `db-1` and `db-2` belong together even without an owner.
    const owner = show?.has('controls')
      ? splitPodName(name).workload
      : (ownerReferences?.[0]?.uid ?? item.id);
    const group = byOwner.get(owner);
    byOwner.set(owner, group ? [...group, item] : [item]);
  }
  const since = (newPods.at(-1)?.createdAt ?? 0) - TIMESTAMP_RESOLUTION_MICROS;
  const latestDecision = newPods.some(isUnscheduled)
    ? null
    : Math.max(0, ...newPods.map(({ decisionEvent }) => decisionEvent));
  const latestGroups = [...byOwner.values()].filter((group) =>
    group.some(
      (item) =>
        isUnscheduled(item) || item.createdAt >= since || item.decisionEvent === latestDecision,
    ),
  );
  // An experiment stays with its first pods, even if it causes others.
  const followsAll = show !== undefined && (comparesWorkloads(show) || show.has('schedulers'));
  const firstGroups = [...byOwner.values()].slice(0, followsAll ? undefined : 1);
  const podGroups = show?.has('controls') ? firstGroups : latestGroups;
  const byLatestAttempt = podGroups.flat().sort((a, b) => b.decisionEvent - a.decisionEvent);
  const subject = byLatestAttempt.find(isUnscheduled) ?? byLatestAttempt[0] ?? null;
  const review = subject?.review ?? null;
  return { nodes, pods, deployments, firstRefusal, evictions, podGroups, subject, review };
}

/** Whether the step shows the points of a waiting pod that has its node in `next`. */
export function isBindingScoredPod(
  { instant, show }: PlacementInput,
  next: PlacementInput['instant']['objects'],
): boolean {
  if (!show.has('terms') || show.has('spread')) return false;
  const { subject, review } = getPlacementSubjects(instant, show);
  if (subject === null || !isUnscheduled(subject) || !review?.node) return false;
  const { pods } = getPlacementSubjects({ ...instant, objects: next }, show);
  return pods.some((item) => item.id === subject.id && !isUnscheduled(item));
}

export function compareByAge(a: PlacementPod, b: PlacementPod): number {
  return a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1);
}

/** The order in which a scheduler takes pods of one priority. */
export function compareByArrival(a: PlacementPod, b: PlacementPod): number {
  return a.createRevision - b.createRevision || compareByAge(a, b);
}

/** An experiment shows its whole queue, which must empty from the front. */
function choosePodOrder(show: ReadonlySet<string> | undefined) {
  return show?.has('controls') ? compareByArrival : compareByAge;
}

export function createPlacementContext(input: PlacementInput): PlacementContext {
  const subjects = getPlacementSubjects(input.instant, input.show);
  return {
    ...input,
    ...subjects,
    show: addImpliedLayers(input.show),
    isNarrow: input.bounds.width < WIDE_CANVAS.width - 1,
    spread: input.allLayers.has('spread') ? getSpread(subjects, input.show) : undefined,
    labels: texts[input.lang],
    podNames: shortenPodNames(subjects.pods.map(({ pod }) => pod.metadata.name)),
    kubelets: [...input.instant.objects.values()].filter((view) => view.kind === 'kubelet'),
  };
}

/** `needs` and `capacity` compare a pod with what each node has, so they show that too. */
function addImpliedLayers(show: ReadonlySet<string>): ReadonlySet<string> {
  if (show.has('needs')) return new Set([...show, 'pods', 'labels']);
  return show.has('capacity') ? new Set([...show, 'pods']) : show;
}

/** Makes the verdicts and scores refer to this pod. */
export function focusOnPod(
  ctx: PlacementContext,
  subject: PlacementPod | undefined,
): PlacementContext {
  return subject ? { ...ctx, subject, review: subject.review } : ctx;
}

/** Each of these layers draws the row of verdicts. */
const VERDICT_LAYERS = ['verdicts', 'terms', 'capacity', 'selectors', 'rope', 'asked', 'rollout'];

export function getVerdictLayer(layers: ReadonlySet<string>): string | undefined {
  return VERDICT_LAYERS.find((layer) => layers.has(layer));
}

/** The step sets the requests or selectors of each new workload against the nodes. */
export function comparesWorkloads(show: ReadonlySet<string>): boolean {
  return show.has('capacity') || show.has('selectors');
}

/** Whether the step shows the nodes' scores, and which node gets the subject. */
export function isDecided({ show, subject }: PlacementContext): boolean {
  return show.has('sums') || show.has('totals') || Boolean(subject?.pod.spec.nodeName);
}

/** The first Deployment's first spread constraint, with the pods that it counts. */
function getSpread({ deployments, pods }: PlacementSubjects, show: ReadonlySet<string>) {
  const { replicas = 0, template } = deployments[0]?.spec ?? {};
  const rule = template?.spec.topologySpreadConstraints?.[0];
  const selector = Object.entries(rule?.labelSelector?.matchLabels ?? {});
  const matches = ({ pod }: PlacementPod) =>
    selector.every(([key, value]) => pod.metadata.labels?.[key] === value);
  const app = deployments[0]?.metadata.name ?? '';
  return { replicas, template, rule, app, pods: pods.filter(matches).sort(choosePodOrder(show)) };
}
export type Spread = ReturnType<typeof getSpread>;

/** The lesson is about where pods are, by zone or by a spread constraint. */
export function hasDomains({ allLayers }: PlacementInput): boolean {
  return allLayers.has('spread') || allLayers.has('zones');
}

/** The lesson compares the first node's usage with its requests. */
export function hasUsage(input: PlacementInput): boolean {
  return input.allLayers.has('use') && !hasDomains(input);
}

/** The lesson has a queue for each scheduler. */
export function hasSchedulers(input: PlacementInput): boolean {
  return input.allLayers.has('schedulers') && !hasDomains(input) && !hasUsage(input);
}

export function isHostOff({ kubelets }: PlacementContext, node: string | undefined): boolean {
  return kubelets.some(({ name, isOff }) => name === node && isOff);
}

/** A terminated pod uses no resources. */
export function hasTerminated({ pod: { status } }: PlacementPod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed';
}

export function listNodePods({ pods }: PlacementContext, { name }: PlacementNode): PlacementPod[] {
  return pods.filter((item) => item.pod.spec.nodeName === name && !hasTerminated(item));
}

/** The node's result in the subject's latest attempt, if the step shows it. */
export function findFilterResult(
  { review, show }: PlacementContext,
  node: PlacementNode,
): NodeReview | undefined {
  return show.has('verdicts') ? review?.nodes.find(({ name }) => name === node.name) : undefined;
}
