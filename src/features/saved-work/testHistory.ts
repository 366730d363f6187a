/** What the browser keeps of earlier self-tests. */

import { useStored } from '../../hooks/useStored';
import { type Stored, storageKey } from '../../store/storage/keys';

const NO_HISTORY: Stored<'selfTests'> = { missed: [], latest: {} };

export function useTestHistory() {
  const [history = NO_HISTORY, write] = useStored(storageKey('selfTests'));
  return [history, write] as const;
}
