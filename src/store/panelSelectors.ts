/**
 * Selectors for which panel is shown: the user's choice, else the link's, else the scenario's.
 */

import type { MapPart, Panel } from '../scenario/format/panel';
import { findPanel, PANELS, type PanelName } from '../scenario/format/panels';
import type { Scenario } from '../scenario/format/types';
import type { ClusterSpec } from '../sim/kube/config/spec';
import type { LoadedRun } from './loadedRun';
import type { State, Store } from './store';
import { findFigurePanel, getStageFigure, getWhatIfLayers } from './whatIf';

type PanelState = Pick<State, 'place' | 'run' | 'view'>;

/** The panels on which a partition can be drawn. */
const CUTTABLE_PANELS: readonly string[] = ['raft', 'cap', 'network'];

/** The components that open into a picture. Their other tabs are behind Details. */
export const COMPONENT_PICTURES = {
  etcd: 'raft',
  scheduler: 'placement',
  apiserver: 'gates',
  'controller-manager': 'loops',
  'cloud-controller-manager': 'provider',
} as const;

export type PicturedComponent = keyof typeof COMPONENT_PICTURES;

function findAvailable(names: readonly PanelName[], cluster: ClusterSpec): Panel<PanelName>[] {
  return names
    .flatMap((name) => findPanel(name) ?? [])
    .filter((panel) => panel.isAvailable(cluster));
}

/** The run's own picture: the map, the ring of members or the stores. */
export function getHomePanelName({ kube, lab }: ClusterSpec): PanelName {
  return kube !== null ? 'cluster' : lab !== null ? 'cap' : 'raft';
}

/** The panels that the link lists, or else the scenario. */
export function getListedPanels({
  place,
  run,
}: Pick<State, 'place' | 'run'>): readonly PanelName[] {
  const linked = place.page === 'stage' ? place.panels : undefined;
  return linked ?? run?.input.scenario.panels ?? [];
}

/** Many selectors ask for the stage's panel in every frame. */
const stagePanels = new WeakMap<
  LoadedRun,
  Pick<State, 'place' | 'view'> & { readonly panel: Panel<PanelName> | null }
>();

/** The one panel on the stage. */
export function getStagePanel({ place, run, view }: PanelState): Panel<PanelName> | null {
  if (run === null) return null;
  const cached = stagePanels.get(run);
  if (cached?.place === place && cached.view === view) return cached.panel;
  const panel = chooseStagePanel({ place, run, view });
  stagePanels.set(run, { place, view, panel });
  return panel;
}

/**
 * Of several listed panels, it is the first that a link adds to the scenario's, then one inside
 * the map, then the first.
 */
function chooseStagePanel(
  state: PanelState & { readonly run: LoadedRun },
): Panel<PanelName> | null {
  const { cluster, panels } = state.run.input.scenario;
  const home = getHomePanelName(cluster);
  const listed = findAvailable(getListedPanels(state), cluster);
  const panel =
    listed.find(({ name }) => name !== home && !panels.includes(name)) ??
    listed.find(({ inside, figure }) => home === 'cluster' && (inside ?? figure)) ??
    listed[0];
  const figure = getStageFigure(state);
  const name = (figure === null ? panel?.name : findFigurePanel(figure)) ?? home;
  return findPanel(
    state.view.cutting === null || CUTTABLE_PANELS.includes(name) ? name : 'network',
  );
}

/** The pictures that the stage switches between, its own first. The map opens its components itself. */
export function listSwitchPanels(state: PanelState): readonly Panel<PanelName>[] {
  const shown = getStagePanel(state);
  if (state.run === null || shown === null || getOpenMapPanel(state) !== null) return [];
  const { cluster, panels, lab } = state.run.input.scenario;
  const besideMap: PanelName[] = lab?.opensOn ? [lab.opensOn] : [];
  if (!lab?.opensOn || cluster.kube?.controlPlane) besideMap.push('machines');
  if (lab && hasStageToItself(state, 'raft')) besideMap.push('raft');
  // The ring and the stores draw their own links.
  const listed = hasMap(state) ? besideMap : panels.filter((name) => name !== 'network');
  return findAvailable([...new Set([getHomePanelName(cluster), ...listed, shown.name])], cluster);
}

export function hasMap({ run }: Pick<State, 'run'>): boolean {
  return run?.input.scenario.cluster.kube != null;
}

/** The picture that tries are about, or the ring on which a guide opens, is in no card and fits any box. */
export function hasStageToItself({ run }: Pick<State, 'run'>, name: PanelName): boolean {
  const { panels, tries, lab } = run?.input.scenario ?? {};
  return name === panels?.[0] && (tries !== undefined || (name === 'raft' && !!lab?.parts));
}

/** Whether the stage has the run's own picture, or the one that its tries are about. */
export function showsOwnPicture(state: PanelState): boolean {
  const name = getStagePanel(state)?.name;
  if (state.run === null || name === undefined || getStageFigure(state) !== null) return true;
  return (
    name === getHomePanelName(state.run.input.scenario.cluster) || hasStageToItself(state, name)
  );
}

/** The panel in the map's open card, or null if no card is open. */
export function getOpenMapPanel(state: PanelState): Panel | null {
  const { place, run } = state;
  if (getStageFigure(state) !== null) return null;
  if (!hasMap(state) || (place.page === 'stage' && place.showsPicture === true)) return null;
  const main = getStagePanel(state);
  if (main === null || run === null || hasStageToItself(state, main.name)) return null;
  return isMapTab(main, run.input.scenario) ? main : null;
}

/** A lab's scheduler opens on its filter results, and a lesson with the placement figure keeps that. */
function isMapTab({ name, inside }: Panel, { lab, figure }: Scenario): boolean {
  // Their switches would get around a lab's rules.
  if (['gates', 'loops', 'provider'].includes(name)) return !lab;
  return inside !== undefined && (name !== 'placement' || (!lab && figure !== 'placement'));
}

/** The part of the map that is open. A lab has none, because the small map would reveal causes. */
export function getOpenedPart(state: PanelState): MapPart | null {
  return state.run?.input.scenario.lab ? null : (getOpenMapPanel(state)?.inside ?? null);
}

/** The component whose frame is open, with its picture or its details. */
export function getOpenedComponent(state: PanelState): PicturedComponent | null {
  const part = getOpenedPart(state);
  return part === 'node' ? null : part;
}

/** The open component, if it shows its picture rather than its details. */
export function getPicturedComponent(state: PanelState): PicturedComponent | null {
  const part = getOpenedComponent(state);
  return part && getStagePanel(state)?.name === COMPONENT_PICTURES[part] ? part : null;
}

/** The panel whose statechart or table is beside the stage. Details keeps that of its picture. */
export function getAccompaniedPanel(state: PanelState): PanelName | undefined {
  if (getStageFigure(state) !== null && !getWhatIfLayers(state).includes('statechart'))
    return undefined;
  const component = getOpenedComponent(state);
  return component ? COMPONENT_PICTURES[component] : getStagePanel(state)?.name;
}

/** A component's picture comes first. */
export function listMapTabs(part: MapPart, scenario: Scenario): Panel<PanelName>[] {
  const isPicture = ({ name }: Panel) => Object.values<string>(COMPONENT_PICTURES).includes(name);
  return PANELS.filter(
    (panel) =>
      panel.inside === part && panel.isAvailable(scenario.cluster) && isMapTab(panel, scenario),
  ).sort((a, b) => Number(isPicture(b)) - Number(isPicture(a)));
}

/** Puts a panel on the stage, at its first tab. `cluster` closes the open card. */
export function showMainPanel(store: Store, name: PanelName, showsPicture = false): void {
  store.setState((state) => {
    const { place } = state;
    if (place.page !== 'stage') return state;
    const view = { ...state.view, tab: '' };
    // The home page's own address cannot name a panel.
    const { isHome: _, ...page } = place;
    return { place: { ...page, panels: [name], showsPicture }, view };
  });
}

export function showsCharts(state: PanelState): boolean {
  return getStagePanel(state)?.name === 'charts';
}

/** Returns to the picture that the scenario would have opened on without the charts. */
export function closeCharts(store: Store): void {
  const scenario = store.getState().run?.input.scenario;
  const isLabOnMachines =
    !!scenario?.lab && !scenario.lab.parts && !!scenario.cluster.kube?.controlPlane;
  const hasMachines = isLabOnMachines || scenario?.panels.includes('machines') === true;
  showMainPanel(store, scenario?.lab?.opensOn ?? (hasMachines ? 'machines' : 'cluster'));
}

/** Opens a part of the map at its first tab. */
export function openMapPart(store: Store, part: MapPart): void {
  const scenario = store.getState().run?.input.scenario;
  const [first] = scenario === undefined ? [] : listMapTabs(part, scenario);
  if (first !== undefined) showMainPanel(store, first.name);
}
