/** Builds links from the page's state. */

import { lazyImport } from '../../../hooks/lazyModule';
import { ENGINE, type Link } from '../../../protocols/link/link';
import { listStepIds } from '../../../scenario/format/stepIds';
import { getLastLateActionTime } from '../../../scenario/run/runEnd';
import { getScenarioBranches } from '../../../store/branches';
import { findTrial, findVariation } from '../../../store/lessonSteps';
import { formatTrial } from '../../../store/linkedTrial';
import { getListedPanels } from '../../../store/panelSelectors';
import { formatSelection } from '../../../store/selection';
import { findRootWorkload } from '../../../store/selectors';
import type { Session } from '../../../store/services/session';
import { toLinkStory } from '../../../store/sharedStory';
import type { State, Store } from '../../../store/store';
import { getWhatIf, getWhatIfStepEnd } from '../../../store/whatIf';
import { getStepLabels } from '../playback/trackSegments';
import { formatPanelNames } from './linkResolution';

/** Packing imports every action definition, which home and lessons do not need. */
const loadPacking = lazyImport(() => import('../../../scenario/saved-work/packBranches'));

/**
 * Builds a link to the current state. Defaults are omitted, so an unchanged scenario has a short
 * link.
 */
export async function buildLink(state: State): Promise<Link> {
  const { place, run, instant, selection, view } = state;
  const { bookmarks } = state.marks;
  if (
    place.page === 'pending' ||
    place.page === 'build' ||
    place.page === 'labs' ||
    place.page === 'levels' ||
    place.page === 'hard-way' ||
    place.page === 'instructors' ||
    place.page === 'stories' ||
    place.page === 'own-app' ||
    place.page === 'exam'
  )
    return { route: { kind: place.page }, view: {} };
  if (place.page === 'course') return { route: { kind: 'course', topic: place.topic }, view: {} };
  if (place.page === 'lab')
    return { route: place.source, view: place.seed === undefined ? {} : { seed: place.seed } };
  if (place.page === 'talk') return { route: { kind: 'talk', payload: place.payload }, view: {} };
  if (place.page === 'assignment') return { route: place.address, view: {} };
  if ('chapter' in place) return { route: { kind: place.page, chapter: place.chapter }, view: {} };
  if (run === null || !('route' in place)) return { route: { kind: 'home' }, view: {} };
  const whatIf = getWhatIf(state);
  // The link to an experiment's run names the lesson and the setting.
  const { scenario, seed } = whatIf?.lesson ?? run.input;
  const commonParams = {
    // The document's generated names are the current ones by now.
    ...(place.route.kind === 'custom' && scenario.cluster.kube !== null && { engine: ENGINE }),
    ...(seed !== scenario.seed && { seed }),
    ...(place.explicit.lang && { lang: view.lang }),
    ...(place.explicit.theme && { theme: view.theme }),
  };
  const step = place.page === 'lesson' ? place.step : (whatIf?.step ?? 0);
  const stepId = listStepIds(scenario)[step];
  const trial = whatIf?.trial ?? findTrial(place);
  const varied = findVariation(place)?.free.join();
  const stepParams = {
    step: step + 1,
    ...(stepId !== undefined && { stepId }),
    ...(trial && { trial: formatTrial(scenario, trial) }),
    ...(varied && { varied }),
  };
  const editionParams = scenario.edition !== undefined && { edition: scenario.edition };
  const routeFields = {
    route: place.route,
    ...(scenario.isEarlierRevision && { needsRevision: true as const }),
    ...(scenario.isEarlierEdition && { needsEdition: true as const }),
  };
  if (place.page === 'lesson') {
    const namesStep = step > 0 || trial !== undefined;
    // A link to a lesson's start always opens today's edition. A frame's host also seeks steps.
    const namesEdition = namesStep || scenario.isEarlierEdition || view.role === 'embed';
    return {
      ...routeFields,
      view: { ...commonParams, ...(namesStep && stepParams), ...(namesEdition && editionParams) },
    };
  }
  const focus = formatSelection(selection);
  const story = place.page === 'stage' ? toLinkStory(state) : undefined;
  const workload = getPinnedWorkload(state);
  // At an event, the event count gives the exact position; between events only the time does.
  const isAtEvent = instant.event?.at === instant.at;
  const until = Math.max(
    run.input.until ?? 0,
    ...state.branches.list.map(({ actions }) => getLastLateActionTime(run.input.scenario, actions)),
  );
  return {
    ...routeFields,
    view: {
      t: instant.at,
      ...editionParams,
      ...(scenario.revision !== undefined && { revision: scenario.revision }),
      ...(isAtEvent && { k: instant.eventCount }),
      ...(until > 0 && { until }),
      ...commonParams,
      ...(whatIf && { ...stepParams, stepEnd: getWhatIfStepEnd(state) ?? 0 }),
      ...(whatIf?.notesSection && { notesSection: whatIf.notesSection }),
      ...('panels' in place &&
        place.panels && { panels: formatPanelNames(getListedPanels(state)) }),
      ...(view.tab !== '' && { tab: view.tab }),
      ...(view.request !== '' && { request: view.request }),
      ...(view.option !== '' && { option: view.option }),
      ...(view.dock === 'failures' && { failures: view.failures || '1' }),
      ...(workload !== '' && { workload }),
      ...(focus !== null && { focus }),
      ...((place.explicit.rate || view.rate !== scenario.rate) && { rate: view.rate }),
      ...(view.free && { free: true as const }),
      ...(await getBranchParams(state)),
      ...(story && { story }),
      ...(bookmarks.length > 0 && { bookmarks: bookmarks.map(({ at }) => at) }),
      ...(bookmarks.some(({ label }) => label !== '') && {
        bookmarkNames: bookmarks.map(({ label }) => label),
      }),
    },
  };
}

/** Builds the link to the paused moment, with its fingerprint. */
export async function buildFingerprintedLink(store: Store, { query }: Session): Promise<Link> {
  const state = store.getState();
  // A link to a lesson step needs no fingerprint.
  if (state.place.page !== 'stage' || state.run === null) return buildLink(state);
  const [link, { fingerprint }, { checksums }] = await Promise.all([
    buildLink(state),
    query('fingerprint', {}),
    query('traceChecksums', {}),
  ]);
  return {
    ...link,
    view: { ...link.view, fingerprint, engine: ENGINE, ...(checksums && { checksums }) },
  };
}

/** In a link to the current lesson, writes the step as the label that the page shows. */
export function withStepLabel(link: Link, { place, run }: State): Link {
  const lesson = getWhatIf({ place })?.lesson ?? run?.input;
  const { step, ...view } = link.view;
  const isCurrentRoute =
    'route' in place && JSON.stringify(place.route) === JSON.stringify(link.route);
  const stepLabel =
    step && lesson && isCurrentRoute ? getStepLabels(lesson.scenario)[step - 1] : undefined;
  return stepLabel === undefined ? link : { ...link, view: { ...view, number: stepLabel } };
}

/** Returns the workload that is drawn or chosen although something else is selected; '' if none. */
export function getPinnedWorkload(state: State): string {
  const selected = formatSelection(state.selection) ?? '';
  // The workload panel follows a selected pod to its workload, and the map's − and + do not.
  const isPinned = getListedPanels(state).includes('workload')
    ? !findRootWorkload(state.instant.objects, selected)
    : state.place.page === 'stage' && selected !== state.workload;
  return isPinned ? state.workload : '';
}

/**
 * Returns link parameters for the user's branches. The scenario's own branches and the default
 * branch are omitted.
 */
async function getBranchParams({
  run,
  branches,
  comparison,
}: State): Promise<Partial<Link['view']>> {
  const scenario = run?.input.scenario;
  if (scenario === undefined) return {};
  const scenarioBranches = new Map(
    getScenarioBranches(scenario, 'en').map(({ name, actions }) => [name, actions]),
  );
  const userBranches = branches.list.filter(
    ({ name, actions, parent }) => parent !== null && scenarioBranches.get(name) !== actions,
  );
  const packing = userBranches.length === 0 ? null : await loadPacking();
  const actions = packing?.packBranches(userBranches, scenarioBranches.size);
  const defaultBranch = scenarioBranches.size === 0 ? (userBranches.at(-1)?.name ?? 'A') : 'A';
  return {
    ...(actions !== undefined && { actions, engine: ENGINE }),
    ...((branches.current !== defaultBranch ||
      (scenarioBranches.size > 0 && comparison === null)) && {
      branch: branches.current,
    }),
    ...(comparison !== null && { beside: comparison.target }),
  };
}
