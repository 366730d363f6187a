/**
 * Fits pods into an area of the map, so that each capsule names its app. As room runs out,
 * the pods lose their suffixes, then an app's pods become one capsule (`vote ×3`), and then the
 * least important become a count (`+4`).
 */

import { group } from 'd3-array';
import type { Lang } from '../../i18n/text';
import { type Area, area, type Point } from '../../viz/geometry';
import { createPodMark, measurePod, type PodItem, type PodState } from '../../viz/kit/pod';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { createFoldMark, FOLD_PREFIX, measureFold, splitByRank } from './folding/foldMark';
import { foldTexts } from './folding/foldTexts';
import { shortenName } from './folding/shortenName';
import { DELETE_SPACE, POD_GAP } from './layoutPods';
import type { MapModel } from './mapModel';
import { mapTexts } from './mapTexts';

type Pod = PodItem & { readonly isOld?: boolean };

/** One pod, or several of one app, version and state. */
interface Capsule {
  readonly pods: readonly [Pod, ...Pod[]];
  /** What follows the app's name, longest first. */
  readonly suffixes: readonly string[];
}

interface Form {
  readonly size: 'medium' | 'small';
  readonly hasDeleteSpace: boolean;
}

interface Apps {
  readonly names: readonly string[];
  /** The apps that receive the simulated users' requests. */
  readonly serving: readonly string[];
}

/** All that the pods' layout reads of the map. */
export interface PodsContext {
  readonly apps: Apps;
  readonly lang: Lang;
}

const ROOMY: Form = { size: 'medium', hasDeleteSpace: true };
const SMALL: Form = { size: 'small', hasDeleteSpace: true };
const TIGHT: Form = { size: 'small', hasDeleteSpace: false };
const HEIGHTS = { medium: 24, small: 19 };
const ROW_GAP = 3;
/** Keeps the letters clear of a delete button that stands on the capsule's edge. */
const EDGE_CROSS_SPACE = 1;
/** The last row may reach this far into the margin below the area. */
const OVERHANG = 5;
/** A name is shortened to make room for the count beside it, but not below this width. */
const MIN_NAME_WIDTH = 48;
/**
 * Pods with the highest rank are the first to be replaced by a count. A Ready pod that receives
 * traffic ranks one lower than listed here.
 */
const FOLD_RANKS: Readonly<Record<PodState, number>> = {
  failing: 0,
  notReady: 1,
  pending: 1,
  starting: 1,
  ready: 3,
  terminating: 2.5,
  succeeded: 4,
};

const appsCache = new WeakMap<MapModel, Apps>();

export function listApps(model: MapModel): Apps {
  const cached = appsCache.get(model);
  if (cached !== undefined) return cached;
  const getNames = (pods: readonly PodItem[]) => [...new Set(pods.map(({ workload }) => workload))];
  const apps = {
    names: getNames([...model.nodes.flatMap(({ pods }) => pods), ...model.scheduler.pending]),
    serving: getNames(model.usedServices?.flatMap(({ endpoints }) => endpoints) ?? []),
  };
  appsCache.set(model, apps);
  return apps;
}

export function countApps(model: MapModel): number {
  return listApps(model).names.length;
}

export function servesUsers(model: MapModel, { workload }: PodItem): boolean {
  return listApps(model).serving.includes(workload);
}

export function hasPodProblem({ state }: PodItem): boolean {
  return state === 'failing' || state === 'notReady';
}

/**
 * Lays out pods in `bounds`. `owner`, such as a node's name, makes the keys of the groups and the
 * count unique. If the count would leave no room for any capsule, it is drawn outside `bounds`,
 * with its top right corner at `spareCorner`.
 */
export function layoutNamedPods(
  context: PodsContext,
  owner: string,
  pods: readonly Pod[],
  bounds: Area,
  spareCorner?: Point,
): Mark[] {
  const texts = mapTexts[context.lang];
  const serves = (pod: Pod) => Number(context.apps.serving.includes(pod.workload));
  const ordered = pods.toSorted((a, b) => serves(b) - serves(a));
  const join = (pod: Pod, before: string, after = '') =>
    [before, pod.isOld ? texts.old : '', after].filter(Boolean).join(' ');
  const whole = ordered.map(
    (pod): Capsule => ({ pods: [pod], suffixes: [join(pod, pod.suffix), join(pod, '')] }),
  );
  const named = ordered.map((pod): Capsule => ({ pods: [pod], suffixes: [join(pod, '')] }));
  const alike = group(ordered, (pod) => `${pod.workload} ${pod.tone} ${pod.state} ${pod.isOld}`);
  const groups = [...alike.values()].flatMap(([first, ...others]): Capsule[] => {
    if (first === undefined) return [];
    const times = others.length > 0 ? `×${others.length + 1}` : '';
    return [{ pods: [first, ...others], suffixes: [join(first, '', times)] }];
  });
  const flow = (capsules: readonly Capsule[], form: Form, folded: readonly Pod[] = []) =>
    flowCapsules(context, { owner, capsules, folded }, bounds, form);
  const unfolded =
    flow(whole, ROOMY) ??
    flow(whole, SMALL) ??
    flow(whole, TIGHT) ??
    flow(named, SMALL) ??
    flow(named, TIGHT) ??
    flow(groups, SMALL) ??
    flow(groups, TIGHT);
  if (unfolded !== null) return unfolded;
  const getRank = ({ pods: [pod] }: Capsule) =>
    FOLD_RANKS[pod.state] - (pod.state === 'ready' ? serves(pod) : 0);
  let marks: Mark[] = [];
  for (let count = 0; count < groups.length; count += 1) {
    const { shown, folded } = splitByRank(groups, count, getRank);
    const rest = folded.flatMap((capsule) => capsule.pods);
    const next = flow(shown, SMALL, rest) ?? flow(shown, TIGHT, rest);
    if (next === null) break;
    marks = next;
  }
  if (marks.length > 1 || spareCorner === undefined) return marks;
  const { shown, folded } = splitByRank(groups, 1, getRank);
  const rest = folded.flatMap((capsule) => capsule.pods);
  const first = flow(shown, SMALL) ?? flow(shown, TIGHT);
  if (first === null) return marks;
  const at = { x: spareCorner.x - measureFold(`+${rest.length}`), y: spareCorner.y };
  return [...first, createCount(context, owner, rest, at)];
}

function createCount({ lang }: PodsContext, owner: string, pods: readonly Pod[], at: Point): Mark {
  const fold = {
    name: owner,
    ids: pods.map(({ id }) => id),
    count: pods.length,
    texts: [foldTexts[lang].morePods(pods.length)],
    problemCount: pods.filter(hasPodProblem).length,
    radius: HEIGHTS.small / 2,
  };
  return createFoldMark(
    fold,
    area(at.x, at.y, measureFold(`+${pods.length}`), HEIGHTS.small),
    lang,
  );
}

interface Content {
  readonly owner: string;
  readonly capsules: readonly Capsule[];
  readonly folded: readonly Pod[];
}

/** Places capsules from left to right, wrapping into rows. Returns null if they do not all fit. */
function flowCapsules(
  context: PodsContext,
  { owner, capsules, folded }: Content,
  bounds: Area,
  form: Form,
): Mark[] | null {
  const height = HEIGHTS[form.size];
  const [right, bottom] = [bounds.x + bounds.width, bounds.y + bounds.height + OVERHANG];
  const countWidth = folded.length > 0 ? measureFold(`+${folded.length}`) : 0;
  const isLastRow = (top: number) => top + 2 * height + ROW_GAP > bottom;
  let [x, y] = [bounds.x, bounds.y];
  const wrapFor = (width: number) => {
    if (x > bounds.x && x + width > right) [x, y] = [bounds.x, y + height + ROW_GAP];
  };
  const marks: Mark[] = [];
  for (const capsule of capsules) {
    let fitted = fitCapsule(context, capsule, bounds.width, form);
    if (fitted === null) return null;
    wrapFor(fitted.width);
    if (countWidth > 0 && capsule === capsules.at(-1) && isLastRow(y))
      fitted = fitCapsule(context, capsule, right - x - countWidth - POD_GAP, form, MIN_NAME_WIDTH);
    if (fitted === null || y + height > bottom) return null;
    const { item } = fitted;
    // If the row has room, its last capsule has its delete button inside instead of on its edge.
    const next = capsules[capsules.indexOf(capsule) + 1];
    const nextWidth = next ? fitCapsule(context, next, bounds.width, form)?.width : countWidth;
    const endsRow = !nextWidth || x + fitted.width + POD_GAP + nextWidth > right;
    const grows = endsRow && !form.hasDeleteSpace && capsule.pods.length === 1;
    const roomy = measurePod(item, form).width + DELETE_SPACE;
    const width = grows && x + roomy <= right ? roomy : fitted.width;
    const mark = createPodMark(
      toGroupItem(context, owner, capsule, item),
      { x, y },
      { size: form.size, width },
    );
    marks.push({
      ...mark,
      ...(item.state === 'terminating' && { className: `${mark.className} leaving` }),
      ...(capsule.pods.length > 1 && { standsFor: capsule.pods.map(({ id }) => id) }),
    });
    x += width + POD_GAP;
  }
  if (countWidth > 0) {
    wrapFor(countWidth);
    if (y + height > bottom) return null;
    marks.push(createCount(context, owner, folded, { x, y }));
  }
  return marks;
}

/**
 * Only the most compact layout shortens a name, because the letters matter more than the margin
 * around the delete button.
 */
function fitCapsule(
  { apps }: PodsContext,
  { pods, suffixes }: Capsule,
  maxWidth: number,
  form: Form,
  minNameWidth = MIN_NAME_WIDTH / 2,
): { item: PodItem; width: number } | null {
  const [pod] = pods;
  const crossSpace = form.hasDeleteSpace ? DELETE_SPACE : EDGE_CROSS_SPACE;
  const extra = pods.length === 1 ? crossSpace : 0;
  const measure = (item: PodItem) => measurePod(item, form).width;
  const items = suffixes.map((suffix) => ({ ...pod, suffix }));
  const [longest = pod, shortest = longest] = items;
  if (measure(longest) + extra <= maxWidth)
    return { item: longest, width: measure(longest) + extra };
  if (form.hasDeleteSpace) return null;
  const nameWidth = maxWidth - measure({ ...shortest, workload: '' }) - extra;
  if (nameWidth < Math.min(minNameWidth, measureText(pod.workload, 12, 'strong'))) return null;
  const item = {
    ...shortest,
    workload: shortenName(pod.workload, apps.names, nameWidth),
  };
  return {
    item,
    width: Math.min(maxWidth, measure(item) + (pods.length === 1 ? DELETE_SPACE : 0)),
  };
}

function toGroupItem(
  { lang }: PodsContext,
  owner: string,
  { pods }: Capsule,
  item: PodItem,
): PodItem {
  const [{ workload, tone, state, status, isOld }] = pods;
  if (pods.length === 1) return item;
  return {
    ...item,
    id: `${FOLD_PREFIX}${owner} ${workload} ${tone} ${state}${isOld ? ' old' : ''}`,
    label: `${foldTexts[lang].podsOf(workload, pods.length)}: ${status}`,
  };
}
