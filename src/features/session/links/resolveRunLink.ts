/**
 * Turns a parsed link into the page to show and the run to open. The link may name a bundled
 * scenario, contain a scenario document, or point to a live run on a server.
 */

import { lazyImport } from '../../../hooks/lazyModule';
import { getLinkedDocument } from '../../../migrations/engine2Documents';
import { isEngine2, isUnverifiable, mayBeOlderLink } from '../../../migrations/linkAge';
import { listOlderActionTimes, needsMigration, type SavedRun } from '../../../migrations/savedRun';
import { ENGINE, type LinkViewState, type ParsedLink } from '../../../protocols/link/link';
import { isBeyondActionLimit } from '../../../scenario/format/actionLimit';
import type { Finding } from '../../../scenario/format/findings';
import { PANELS, type PanelName } from '../../../scenario/format/panels';
import type { Scenario } from '../../../scenario/format/types';
import { isSameJson } from '../../../sim/base/kernel/json';
import type {
  LinkAdjustment,
  LinkNoticeData,
  LinkNoticeProblem,
  RunRoute,
} from '../../../store/appLocation';
import { getCurrentBranch, getInitialBranchSet, ORIGINAL_BRANCH } from '../../../store/branches';
import { hasScenes } from '../../../store/lessonSteps';
import { withRunEnd } from '../../../store/runExtension';
import { parseSelection } from '../../../store/selection';
import type { Library } from '../../../store/services/library';
import type { OpenRunOptions } from '../../../store/services/session';
import { fromLinkStory, getStoryStart } from '../../../store/sharedStory';
import { restoreUndoHistory } from '../../../store/undoHistory';
import { readAppDocument } from './appDocuments';
import { clampLinkView } from './clampLink';
import {
  createBrokenNotice,
  createMissingNotice,
  getRequestedView,
  type LinkResolution,
  resolveHome,
  withVersionNote,
} from './linkResolution';

const loadScenarioReader = lazyImport(() => import('../../../scenario/read/readDocument'));
const loadBranchReader = lazyImport(() => import('../../../scenario/saved-work/unpackBranches'));
const loadVersionTarget = lazyImport(() => import('./versionTarget'));
const loadWorkerJobs = lazyImport(() => import('../../../worker/client/workerJobs'));
const loadExperimentLinks = lazyImport(() => import('./experimentLinks'));
const loadLiveRun = lazyImport(() => import('./liveRun'));

/** Whether the resolution reports a problem with the link, other than a note about its version. */
function hasLinkProblem({ place: { notice } }: LinkResolution): boolean {
  return (notice?.kind === 'version' ? notice.also : notice) !== null;
}

/** Resolves a link to a shipped scenario. `raw` is the link's text, which a notice quotes. */
export async function resolveBundled(
  route: Extract<RunRoute, { kind: 'scenario' }>,
  view: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
  library: Library,
): Promise<LinkResolution> {
  const mayBeOlder = mayBeOlderLink(route.id, view);
  const [scenario] = await Promise.all([library.find(route.id), mayBeOlder && loadVersionTarget()]);
  const isOtherRevision = view.revision !== undefined && view.revision !== scenario?.revision;
  // Progress that names no edition may be from any.
  const isOtherEdition =
    view.edition === undefined ? view.resumes : view.edition !== scenario?.edition;
  if (scenario !== null && !mayBeOlder && !isOtherRevision && !isOtherEdition) {
    const resolution = await resolveRun(route, scenario, view, problems, raw);
    // If the link is valid for the current scenario, the compatibility code is not loaded.
    if (!hasLinkProblem(resolution)) return resolution;
  }
  const target = await (await loadVersionTarget()).findLinkTarget(
    route.id,
    view,
    scenario,
    library,
  );
  if (target === null)
    return resolveHome(createMissingNotice(route.id, await library.list()), view);
  const resolution = await resolveRun(target.route, target.scenario, target.view, problems, raw);
  // A link to an earlier revision opens that revision's document in place of the shipped scenario.
  const revised = target.revised && {
    route: { kind: 'custom', document: target.revised } as const,
  };
  return withVersionNote(
    { ...resolution, place: { ...resolution.place, ...revised } },
    target.note,
  );
}

/** Resolves a link that carries its scenario as a document. */
export async function resolveCustom(
  linked: Extract<RunRoute, { kind: 'custom' }>,
  view: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
): Promise<LinkResolution> {
  const route = { ...linked, document: getLinkedDocument(linked.document, view) };
  const { readDocument } = await loadScenarioReader();
  const parsedDocument = readDocument(route.document);
  if ('scenario' in parsedDocument) {
    const resolution = await resolveRun(route, parsedDocument.scenario, view, problems, raw);
    const needsNote = isEngine2(view) && resolution.place.notice?.kind !== 'version';
    return withVersionNote(resolution, needsNote ? { reason: 'olderLink' } : null);
  }
  const documentProblems = toInvalidProblems('scenario', parsedDocument.findings);
  return resolveHome(createBrokenNotice([...problems, ...documentProblems], raw), view);
}

/** Resolves the address of an own app's run, whose document is in this browser's storage. */
export async function resolveStoredApp(
  storedAs: string,
  view: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
): Promise<LinkResolution> {
  const document = await readAppDocument(storedAs);
  const route = { kind: 'custom', document, storedAs } as const;
  if (document !== undefined)
    return resolveCustom(route, { engine: ENGINE, ...view }, problems, raw);
  return { ...resolveHome(null, view), place: { page: 'own-app', notice: { kind: 'missingApp' } } };
}

/**
 * Resolves a link to a live run on the server that served this page. The run opens at the server's
 * current time, and keeps up with the server.
 */
export async function resolveLive(
  { token }: Extract<ParsedLink['link']['route'], { kind: 'live' }>,
  view: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
): Promise<LinkResolution> {
  const [{ connectToLiveRun }, { readDocument }] = await Promise.all([
    loadLiveRun(),
    loadScenarioReader(),
  ]);
  const liveRun = await connectToLiveRun(token);
  const { document, seed, actions, now } = liveRun.initial;
  const parsedDocument = readDocument(document);
  if (!('scenario' in parsedDocument)) throw new Error('a server plays scenarios that can be read');
  const route = { kind: 'live', token, document } as const;
  const { place, ...resolved } = await resolveCurrentRun(
    route,
    parsedDocument.scenario,
    { ...view, free: true },
    problems,
    raw,
  );
  const branch = { ...ORIGINAL_BRANCH, actions };
  return {
    place,
    view: resolved.view,
    openOptions: resolved.openOptions && {
      ...resolved.openOptions,
      input: { scenario: parsedDocument.scenario, seed, actions, now },
      branchSet: { list: [branch], current: branch.name },
      undoHistory: [],
      comparedBranchName: null,
      moment: { at: Math.min(view.t ?? now, now) },
    },
    live: liveRun,
  };
}

/** Like `resolveCurrentRun`, but the link or its document may name pods of an earlier release. */
async function resolveRun(
  route: RunRoute,
  scenario: Scenario,
  view: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
): Promise<LinkResolution> {
  const isCustom = route.kind === 'custom';
  const saved = { document: isCustom ? Object(route.document) : undefined, scenario, view };
  const [run] = await Promise.all([
    needsMigration(saved) ? loadWorkerJobs().then((jobs) => jobs.migrateInWorker(saved)) : saved,
    // The page fetches what it needs next while the worker converts.
    view.actions !== undefined && loadBranchReader(),
  ]);
  const migratedRoute = isCustom ? { ...route, document: run.document } : route;
  const resolve = (shown: Scenario, shownView: LinkViewState) =>
    resolveCurrentRun(migratedRoute, shown, shownView, problems, raw);
  const inExperiment =
    view.stepEnd !== undefined &&
    view.trial !== undefined &&
    (await (await loadExperimentLinks()).resolveExperimentLink(run.scenario, run.view, resolve));
  const resolution = inExperiment || (await resolve(run.scenario, run.view));
  const isRenamed = !isSameJson([run.document, run.view], [saved.document, view]);
  // A fingerprint leads to a notice of its own.
  const hasChanged = isRenamed && (view.fingerprint ?? view.check) === undefined;
  const isOlder = hasChanged || isUnverifiable(view);
  return withVersionNote(
    withOlderActions(resolution, run),
    isOlder ? { reason: 'olderLink' } : null,
  );
}

function withOlderActions(resolution: LinkResolution, saved: SavedRun): LinkResolution {
  const { place, openOptions } = resolution;
  // The scenario's own branches come first.
  const linked = openOptions?.branchSet.list.slice(1 + saved.scenario.branches.length) ?? [];
  const actions = linked.flatMap((branch) => branch.actions);
  const olderActionTimes = listOlderActionTimes(saved, actions);
  return place.page === 'stage' && olderActionTimes.length > 0
    ? { ...resolution, place: { ...place, olderActionTimes } }
    : resolution;
}

/** Resolves a link whose names are today's. */
async function resolveCurrentRun(
  route: RunRoute,
  scenario: Scenario,
  requestedView: LinkViewState,
  problems: readonly LinkNoticeProblem[],
  raw: string,
): Promise<LinkResolution> {
  const { branches, findings } = await readBranches(requestedView, scenario);
  const initialBranchSet = getInitialBranchSet(
    scenario,
    requestedView.lang ?? 'en',
    branches,
    undefined,
  );
  const { view, trial, variation, adjustments } = await clampLinkView(
    requestedView,
    scenario,
    initialBranchSet,
  );
  const branchSet = { ...initialBranchSet, current: view.branch ?? initialBranchSet.current };
  // Each problem names the link parameter that it is in: `a` for actions, and `p` for panels.
  const actionProblems = toInvalidProblems('a', findings);
  const { panels, unknownNames } = parsePanelNames(view.panels ?? []);
  const panelProblems = unknownNames.map(
    (name): LinkNoticeProblem => ({
      kind: 'invalid',
      part: 'p',
      detail: `there is no panel ${name}; write raft or net`,
    }),
  );
  // Which settings the link specifies explicitly.
  const explicit = {
    lang: view.lang !== undefined,
    theme: view.theme !== undefined,
    rate: view.rate !== undefined,
  };
  const notice = createRunNotice(
    [...problems, ...panelProblems, ...actionProblems],
    raw,
    adjustments,
  );
  const { actions } = getCurrentBranch(branchSet);
  const input = { scenario, seed: view.seed ?? scenario.seed, actions };
  const step = (view.step ?? 1) - 1;
  // A link from Explore names no step, and an older link to a what-if only begins with a touch.
  const isWhatIf =
    hasScenes(scenario) &&
    view.step !== undefined &&
    (view.stepEnd !== undefined || actions[0]?.isTouch === true);
  const whatIf = isWhatIf && {
    lesson: { ...input, actions: [] },
    step,
    // A link that is written without running the lesson has `whatif=0s`.
    endsAt: view.stepEnd || undefined,
    notesSection: view.notesSection,
  };
  const isLesson = hasScenes(scenario) && !isWhatIf && !needsExplore(requestedView);
  // A lesson has no narration after the scenario's `until`, so a link to a later time opens as a
  // free run by default, unless its branch has actions.
  const isPastLesson =
    scenario.lesson.length > 0 && actions.length === 0 && (view.t ?? 0) > scenario.until;
  // A free run is shown without the lesson's narration and questions.
  const isFree = view.free ?? isPastLesson;
  const story = view.story && fromLinkStory(view.story, branchSet);
  const storyStart = story && (view.k ?? view.t) === undefined ? getStoryStart(story) : undefined;
  return {
    place: isLesson
      ? {
          page: 'lesson',
          route,
          explicit,
          step,
          ...(trial && { trial }),
          ...(variation && { variation }),
          notice,
        }
      : {
          page: 'stage',
          route,
          explicit,
          ...(panels.length > 0 && { panels }),
          ...(whatIf && { whatIf }),
          notice,
        },
    view: {
      ...getRequestedView(view),
      rate: view.rate ?? scenario.rate,
      free: isFree,
      tab: view.tab ?? '',
      request: view.request ?? '',
      option: view.option ?? '',
      ...(view.failures !== undefined && { failures: view.failures }),
      setting: '',
    },
    linkedAt: view.t,
    ...(view.check && { check: { ...view.check, engine: view.engine ?? '' } }),
    openOptions: {
      input: withRunEnd(input, view.until, isFree),
      branchSet,
      undoHistory: restoreUndoHistory(branchSet, scenario.branches.length),
      bookmarks: (view.bookmarks ?? []).map((at, i) => ({
        at,
        label: view.bookmarkNames?.[i] ?? '',
      })),
      // If the scenario defines its own branches and the link selects none, the first of them, `B`,
      // is shown for comparison.
      comparedBranchName:
        view.beside ??
        (scenario.branches.length > 0 && view.branch === undefined && !isWhatIf ? 'B' : null),
      expectedFingerprint: getExpectedFingerprint(view),
      story: story && { ...story, isWaiting: storyStart !== undefined },
      moment: storyStart ? { at: storyStart - 1 } : getInitialSeekTarget(view, scenario),
      // A lesson starts with nothing selected, because a selection opens an explanation.
      selection: parseSelection(
        view.followed ??
          view.focus ??
          (isLesson || isWhatIf || view.stepEnd !== undefined || view.workload
            ? null
            : scenario.focus),
      ),
      workload: view.workload,
    },
  };
}

/**
 * Parses the link's actions into branches. The parser imports every action definition, so it is
 * loaded only for links that have actions.
 */
async function readBranches({ actions: packed, until }: LinkViewState, scenario: Scenario) {
  if (packed === undefined) return { branches: [], findings: [] };
  const { unpackBranches } = await loadBranchReader();
  return unpackBranches(packed, scenario, until);
}

/**
 * Returns the fingerprint by which `verifyLink` checks that the run still gives the same result, or
 * null if the link has none.
 */
function getExpectedFingerprint({
  fingerprint,
  engine,
  checksums,
  actions,
  k,
  t,
}: LinkViewState): OpenRunOptions['expectedFingerprint'] {
  return fingerprint === undefined
    ? null
    : {
        fingerprint,
        engine: engine ?? '',
        checksums: checksums ?? '',
        eventCount: k,
        at: t,
        hasActions: actions !== undefined,
      };
}

/**
 * Returns the moment at which the run opens. The event count `k` takes precedence over the time `t`
 * (but see `verifyLink`), and `t` over the lesson step. Without any of them a lesson opens at its
 * first step.
 */
export function getInitialSeekTarget(
  { k, t, step }: LinkViewState,
  { lesson }: Pick<Scenario, 'lesson'>,
): OpenRunOptions['moment'] {
  if (k !== undefined) return { eventCount: k };
  if (t !== undefined) return { at: t };
  // `poster` is the moment that the scenario names as its opening picture.
  if (lesson.length === 0) return 'poster';
  // A step number past the last step means the lesson's summary, which uses the last step's moment.
  return { lessonStep: Math.min((step ?? 1) - 1, lesson.length - 1) };
}

/**
 * Whether the link has parameters that only the workspace (Explore) can show, and a lesson's page
 * cannot, such as a time, actions or panels.
 */
function needsExplore({
  t,
  k,
  actions,
  free,
  panels,
  tab,
  branch,
  beside,
  bookmarks,
  followed,
}: LinkViewState): boolean {
  return [t, k, actions, free, panels, tab, branch, beside, bookmarks, followed].some(
    (value) => value !== undefined,
  );
}

function createRunNotice(
  problems: readonly LinkNoticeProblem[],
  raw: string,
  adjustments: readonly LinkAdjustment[],
): LinkNoticeData | null {
  if (problems.length > 0) return { kind: 'broken', problems, raw, adjustments };
  return adjustments.length > 0 ? { kind: 'adjusted', adjustments } : null;
}

function toInvalidProblems(part: string, findings: readonly Finding[]): LinkNoticeProblem[] {
  return findings.map(({ path, message, fix }) => ({
    kind: isBeyondActionLimit({ path }) ? 'actionLimit' : 'invalid',
    part,
    detail: `${message}; ${fix}`,
  }));
}

/** Links name panels by their short names (`p=raft,net`); full names are accepted too. */
const PANELS_BY_LINK_NAME: ReadonlyMap<string, PanelName> = new Map(
  PANELS.flatMap((panel) => [
    [panel.name, panel.name],
    [panel.linkName ?? panel.name, panel.name],
  ]),
);

/** Returns the named panels without duplicates, and the names that this version does not know. */
function parsePanelNames(names: readonly string[]): {
  readonly panels: readonly PanelName[];
  readonly unknownNames: readonly string[];
} {
  return {
    panels: [...new Set(names.flatMap((name) => PANELS_BY_LINK_NAME.get(name) ?? []))],
    unknownNames: names.filter((name) => !PANELS_BY_LINK_NAME.has(name)),
  };
}
