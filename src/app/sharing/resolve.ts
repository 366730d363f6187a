import { nearest } from '../../components/suggest';
import type { LinkProblem, LinkView, ParsedLink } from '../../link/link';
import type { UnpackedBranch } from '../../scenario/packedBranches';
import { PANELS, type PanelName, panelOf } from '../../scenario/panels';
import type { Scenario } from '../../scenario/types';
import { currentBranch, openingForest, original } from '../../store/branches';
import type { Clamp, Notice, NoticedProblem, Place, StageRoute } from '../../store/place';
import { selectionOfName } from '../../store/selection';
import type { CatalogueEntry, Library } from '../../store/services/library';
import type { Opening } from '../../store/services/session';
import { hasScenes } from '../../store/steps';
import type { View } from '../../store/view';
import { later } from '../../ui/later';
import { clamp } from './clamps';
import type { LiveRun } from './liveRun';

/** From what a link says to what is to be shown. Never throws and never leads to nothing. */

const reader = later(() => import('../../scenario/read'));
const branchReader = later(() => import('../../scenario/packedBranches'));
const liveRuns = later(() => import('./liveRun'));

export interface Resolution {
  readonly place: Place;
  readonly view: Partial<View>;
  /** null = there is no run to open. */
  readonly opening: Opening | null;
  /** Tells how the run goes on elsewhere; absent = it is played here alone. */
  readonly live?: LiveRun;
}

export async function resolve(
  parsed: ParsedLink,
  raw: string,
  library: Library,
): Promise<Resolution> {
  const { route, view } = parsed.link;
  const problems = parsed.problems.map(noticed);
  const notice = brokenNotice(problems, raw);
  switch (route.kind) {
    case 'gallery':
      return gallery(notice, view);
    case 'pending':
      return { place: { page: 'pending', notice }, view: asked(view), opening: null };
    case 'build': {
      const text = route.isNewLesson ? '' : route.text;
      const handed = text !== undefined && { handed: { name: '', text } };
      return {
        place: { page: 'build', notice },
        view: { ...asked(view), ...handed },
        opening: null,
      };
    }
    case 'unknown':
      return gallery(notice ?? missing(route.path, await library.list()), view);
    case 'live':
      return live(route, view, problems, raw);
    case 'custom':
      return custom(route, view, problems, raw);
    case 'scenario': {
      const scenario = await library.find(route.id);
      if (scenario === null) return gallery(missing(route.id, await library.list()), view);
      return stage(route, scenario, view, problems, raw);
    }
  }
}

async function custom(
  route: Extract<StageRoute, { kind: 'custom' }>,
  view: LinkView,
  problems: readonly NoticedProblem[],
  raw: string,
): Promise<Resolution> {
  const { readDocument } = await reader();
  const read = readDocument(route.document);
  if ('scenario' in read) return stage(route, read.scenario, view, problems, raw);
  const found = read.findings.map(
    ({ message, remedy }): NoticedProblem => ({
      kind: 'invalid',
      part: 'scenario',
      detail: `${message}; ${remedy}`,
    }),
  );
  return gallery(brokenNotice([...problems, ...found], raw), view);
}

/** The run that the page's own server plays: it opens where that stands now, and goes on with it. */
async function live(
  { token }: Extract<ParsedLink['link']['route'], { kind: 'live' }>,
  view: LinkView,
  problems: readonly NoticedProblem[],
  raw: string,
): Promise<Resolution> {
  const [{ connect }, { readDocument }] = await Promise.all([liveRuns(), reader()]);
  const source = await connect(token);
  const { document, seed, deeds, now } = source.begun;
  const read = readDocument(document);
  if (!('scenario' in read)) throw new Error('a server plays scenarios that can be read');
  const route = { kind: 'live', token, document } as const;
  const { place, ...shown } = await stage(
    route,
    read.scenario,
    { ...view, free: true },
    problems,
    raw,
  );
  const run = { ...original, actions: deeds };
  return {
    place,
    view: shown.view,
    opening: shown.opening && {
      ...shown.opening,
      input: { scenario: read.scenario, seed, actions: deeds, now },
      forest: { list: [run], current: run.name },
      beside: null,
      moment: { at: Math.min(view.t ?? now, now) },
    },
    live: source,
  };
}

async function stage(
  route: StageRoute,
  scenario: Scenario,
  asks: LinkView,
  problems: readonly NoticedProblem[],
  raw: string,
): Promise<Resolution> {
  const { branches, findings } = await readBranches(asks.actions, scenario);
  const grown = openingForest(scenario, asks.lang ?? 'en', branches, undefined);
  const { view, clamps } = await clamp(asks, scenario, grown);
  const forest = { ...grown, current: view.branch ?? grown.current };
  const found = findings.map(
    ({ message, remedy }): NoticedProblem => ({
      kind: 'invalid',
      part: 'a',
      detail: `${message}; ${remedy}`,
    }),
  );
  const { panels, strange } = readPanels(view.panels ?? []);
  const unknown = strange.map(
    (name): NoticedProblem => ({
      kind: 'invalid',
      part: 'p',
      detail: `there is no panel ${name}; write raft or net`,
    }),
  );
  const explicit = {
    lang: view.lang !== undefined,
    theme: view.theme !== undefined,
    rate: view.rate !== undefined,
  };
  const notice = stageNotice([...problems, ...unknown, ...found], raw, clamps);
  const isLesson = hasScenes(scenario) && !looksCloser(asks);
  return {
    place: isLesson
      ? { page: 'lesson', route, explicit, step: (view.step ?? 1) - 1, notice }
      : { page: 'stage', route, explicit, ...(panels.length > 0 && { panels }), notice },
    view: {
      ...asked(view),
      rate: view.rate ?? scenario.rate,
      free: view.free ?? false,
      tab: view.tab ?? '',
      request: view.request ?? '',
      option: view.option ?? '',
      setting: '',
    },
    opening: {
      input: {
        scenario,
        seed: view.seed ?? scenario.seed,
        actions: currentBranch(forest).actions,
      },
      forest,
      bookmarks: (view.bookmarks ?? []).map((at, i) => ({
        at,
        label: view.bookmarkNames?.[i] ?? '',
      })),
      beside:
        view.beside ?? (scenario.branches.length > 0 && view.branch === undefined ? 'B' : null),
      proof: proofOf(view),
      moment: momentOf(view, scenario),
      // A lesson's picture says nothing before it is asked.
      selection: selectionOfName(view.focus ?? (isLesson || view.workload ? null : scenario.focus)),
      workload: view.workload,
    },
  };
}

type Unpacked = {
  readonly branches: readonly UnpackedBranch[];
  readonly findings: readonly { readonly message: string; readonly remedy: string }[];
};

/** The reader of actions knows every verb; it is fetched only for links that carry some. */
async function readBranches(packed: unknown, scenario: Scenario): Promise<Unpacked> {
  if (packed === undefined) return { branches: [], findings: [] };
  const { unpackBranches } = await branchReader();
  return unpackBranches(packed, scenario);
}

/** What a link says that its moment looks like; null = nothing. */
function proofOf({ fingerprint, engine, way, k, t }: LinkView): Opening['proof'] {
  return fingerprint === undefined
    ? null
    : { fingerprint, engine: engine ?? '', way: way ?? '', step: k, at: t };
}

/** `k` wins over `t`, `t` over the lesson step; a link that names no moment opens the lesson at its beginning. */
export function momentOf(
  { k, t, step }: LinkView,
  { lesson }: Pick<Scenario, 'lesson'>,
): Opening['moment'] {
  if (k !== undefined) return { step: k };
  if (t !== undefined) return { at: t };
  if (lesson.length === 0) return 'poster';
  // The end of a lesson stands at the instant of its last step.
  return { lessonStep: Math.min((step ?? 1) - 1, lesson.length - 1) };
}

/** What only Explore can show: a moment of one's own, things that were done, panels by name. */
function looksCloser({
  t,
  k,
  actions,
  free,
  panels,
  tab,
  branch,
  beside,
  bookmarks,
}: LinkView): boolean {
  return [t, k, actions, free, panels, tab, branch, beside, bookmarks].some(
    (one) => one !== undefined,
  );
}

function asked({ lang, theme }: LinkView): Partial<View> {
  return { ...(lang !== undefined && { lang }), ...(theme !== undefined && { theme }) };
}

function gallery(notice: Notice | null, view: LinkView): Resolution {
  return { place: { page: 'gallery', notice }, view: asked(view), opening: null };
}

function missing(id: string, entries: readonly CatalogueEntry[]): Notice {
  const ids = entries.map((entry) => entry.id);
  const near = nearest(id, ids);
  const inside = ids.filter((each) => each.includes(id) || id.includes(each));
  return { kind: 'missing', id, near: [...new Set([...(near === null ? [] : [near]), ...inside])] };
}

function stageNotice(
  problems: readonly NoticedProblem[],
  raw: string,
  clamps: readonly Clamp[],
): Notice | null {
  if (problems.length > 0) return { kind: 'broken', problems, raw, clamps };
  return clamps.length > 0 ? { kind: 'adjusted', clamps } : null;
}

function brokenNotice(problems: readonly NoticedProblem[], raw: string): Notice | null {
  return problems.length === 0 ? null : { kind: 'broken', problems, raw };
}

function noticed({ kind, part, message }: LinkProblem): NoticedProblem {
  return { kind, part, detail: message };
}

/** Panels as links write them, `p=raft,net`; the long name is read as well. */
const read: ReadonlyMap<string, PanelName> = new Map(
  PANELS.flatMap((panel) => [
    [panel.name, panel.name],
    [panel.short ?? panel.name, panel.name],
  ]),
);

export function writePanels(names: readonly PanelName[]): string[] {
  return names.map((name) => panelOf(name)?.short ?? name);
}

/** Panels that a link names, each once, and what this version has no panel for. */
function readPanels(names: readonly string[]): {
  readonly panels: readonly PanelName[];
  readonly strange: readonly string[];
} {
  return {
    panels: [...new Set(names.flatMap((name) => read.get(name) ?? []))],
    strange: names.filter((name) => !read.has(name)),
  };
}
