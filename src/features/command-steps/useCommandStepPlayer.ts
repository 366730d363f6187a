/**
 * Creates and caches one `CommandStepPlayer` per session. That player shows the effects of a
 * command on the cluster step by step.
 */

import { useEffect } from 'react';
import { type Orrery, useOrrery } from '../../hooks/useOrrery';
import { CommandStepPlayer } from './commandStepPlayer';
import { followLiveRequests } from './liveRequests';

const players = new WeakMap<Orrery['session'], CommandStepPlayer>();

export function getCommandStepPlayer({
  store,
  session,
}: Pick<Orrery, 'store' | 'session'>): CommandStepPlayer {
  const player = players.get(session) ?? new CommandStepPlayer(store, session);
  players.set(session, player);
  return player;
}

/** While the calling component is mounted, each new action is played step by step. */
export function useCommandStepPlayer(): void {
  const { store, session } = useOrrery();
  useEffect(() => getCommandStepPlayer({ store, session }).start(), [store, session]);
  useEffect(
    () => followLiveRequests(store, session, getCommandStepPlayer({ store, session })),
    [store, session],
  );
}
