/**
 * Selectors for which panels are shown: the user's choice, else the link's, else the scenario's.
 */

import type { Panel } from '../scenario/panel';
import { findPanel, PANELS, type PanelName } from '../scenario/panels';
import type { State } from './store';

const NO_PANELS: readonly PanelName[] = [];

/** The panels that the link lists, or else the scenario. */
export function getListedPanels({
  place,
  run,
}: Pick<State, 'place' | 'run'>): readonly PanelName[] {
  const linked = place.page === 'stage' ? place.panels : undefined;
  return linked ?? run?.input.scenario.panels ?? NO_PANELS;
}

/** The listed panels, with the network panel opened or closed as the user chose. */
export function getOpenPanelNames(
  state: Pick<State, 'place' | 'run' | 'view'>,
): readonly PanelName[] {
  const listed = getListedPanels(state);
  const { networkOpen } = state.view;
  if (networkOpen === null || networkOpen === listed.includes('network')) return listed;
  return networkOpen ? [...listed, 'network'] : listed.filter((name) => name !== 'network');
}

/** Whether two panels are alternatives for the same slot. */
export function shareSlot(a: string, b: string): boolean {
  return (findPanel(a)?.alternatesWith ?? a) === (findPanel(b)?.alternatesWith ?? b);
}

export type PanelState = Pick<State, 'place' | 'run' | 'view'>;

/**
 * The open panels that this cluster supports, plus the network panel while a partition is being
 * drawn.
 */
export function getVisiblePanels(
  state: PanelState,
  panels: readonly Panel[] = PANELS,
): readonly Panel[] {
  const { run, view } = state;
  if (run === null) return [];
  const { cluster } = run.input.scenario;
  const supported = getOpenPanelNames(state)
    .flatMap((name) => findPanel(name, panels) ?? [])
    .filter((panel) => panel.isAvailable(cluster));
  // A link may list only panels for another kind of cluster.
  const available =
    supported.length > 0
      ? supported
      : panels.filter((panel) => panel.isAvailable(cluster)).slice(0, 1);
  const isForced = ({ name }: Panel) => name === 'network' && view.cutting !== null;
  const visible = view.maximized ? available.slice(0, 1) : available;
  return [...visible, ...panels.filter((panel) => isForced(panel) && !visible.includes(panel))];
}
