import type { Panel } from '../scenario/panel';
import { PANELS, type PanelName, panelOf } from '../scenario/panels';
import type { State } from './store';

/** Which panels are shown: what the viewer opened or closed, else the link, else the scenario. */

const NONE: readonly PanelName[] = [];

/** What the link or else the scenario names. */
export function namedPanels({ place, run }: Pick<State, 'place' | 'run'>): readonly PanelName[] {
  const linked = place.page === 'stage' ? place.panels : undefined;
  return linked ?? run?.input.scenario.panels ?? NONE;
}

/** The named ones, with the network as the viewer has it. */
export function shownPanels(state: Pick<State, 'place' | 'run' | 'view'>): readonly PanelName[] {
  const named = namedPanels(state);
  const { networkOpen } = state.view;
  if (networkOpen === null || networkOpen === named.includes('network')) return named;
  return networkOpen ? [...named, 'network'] : named.filter((name) => name !== 'network');
}

/** Whether two panels have the same place, in which they take turns. */
export function sharePlace(one: string, other: string): boolean {
  return (panelOf(one)?.insteadOf ?? one) === (panelOf(other)?.insteadOf ?? other);
}

export type Staged = Pick<State, 'place' | 'run' | 'view'>;

/** The shown ones that this cluster has something for; whoever cuts sees the network. */
export function stagedPanels(state: Staged, panels: readonly Panel[] = PANELS): readonly Panel[] {
  const { run, view } = state;
  if (run === null) return [];
  const { cluster } = run.input.scenario;
  const shown = shownPanels(state)
    .flatMap((name) => panelOf(name, panels) ?? [])
    .filter((panel) => panel.offered(cluster));
  // A link may name what only another kind of cluster has.
  const found =
    shown.length > 0 ? shown : panels.filter((panel) => panel.offered(cluster)).slice(0, 1);
  const isAsked = ({ name }: Panel) => name === 'network' && view.cutting !== null;
  const kept = view.maximized ? found.slice(0, 1) : found;
  return [...kept, ...panels.filter((panel) => isAsked(panel) && !kept.includes(panel))];
}
