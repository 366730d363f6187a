import { useShallow } from 'zustand/react/shallow';
import { useOrreryState } from '../../hooks/useOrrery';
import { hasReachedOutcome } from '../../store/captions';
import type { State } from '../../store/store';
import { TryList } from './TryList';

/** The open scenario's tries, ticked by what the run has shown up to the cursor. */
export function Tries() {
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const outcomes = useOrreryState(useShallow(listReachedOutcomes));
  return scenario && <TryList scenario={scenario} outcomes={outcomes} />;
}

function listReachedOutcomes(state: State): string[] {
  const tries = state.run?.input.scenario.tries ?? [];
  return tries.map(({ outcome }) => outcome).filter((name) => hasReachedOutcome(state, name));
}
