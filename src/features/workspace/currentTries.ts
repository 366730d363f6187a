import type { Scenario } from '../../scenario/types';
import { getOpenedPart } from '../../store/panelSelectors';
import type { State } from '../../store/store';
import { COMPONENT_TRIES } from './componentTries';

/** The tries on screen: those of the opened component, or else the scenario's. */
export function getSuggestions(
  state: State,
): Pick<Scenario, 'tries' | 'relatedLesson'> | undefined {
  const part = getOpenedPart(state);
  return part === null || part === 'node' ? state.run?.input.scenario : COMPONENT_TRIES[part];
}
