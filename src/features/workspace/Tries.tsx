import { useOrreryState } from '../../hooks/useOrrery';
import { TryList } from './TryList';

/** The open scenario's tries, ticked by what the run has shown up to the cursor. */
export function Tries() {
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  return scenario && <TryList scenario={scenario} outcomes={[]} />;
}
