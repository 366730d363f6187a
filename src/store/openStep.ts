import { findPanel } from '../scenario/panels';
import { showMainPanel } from './panelSelectors';
import { parseSelection } from './selection';
import type { Session } from './services/session';
import { getPresentTime } from './steps';
import { type Store, select } from './store';

interface StepContext {
  readonly store: Store;
  readonly session: Session;
  /** In a lab, the inside of a component would give the cause away. */
  readonly labRules?: unknown;
}

/** Opens a step's component at the step's moment. This only looks back: it starts no branch. */
export function openStep(
  { store, session, labRules }: StepContext,
  index: number,
  command = store.getState().steps.command,
): void {
  const opened = command?.steps[index];
  if (opened === undefined) return;
  const present = getPresentTime(store.getState());
  const { at, step, panel, selection } = opened.opens;
  session.look({ at, step });
  store.setState({ steps: { command, index, part: 0, present, opened } });
  if (labRules !== undefined) return;
  const name = findPanel(panel ?? '')?.name;
  if (name !== undefined) showMainPanel(store, name as Parameters<typeof showMainPanel>[1]);
  select(store, parseSelection(selection));
}
