import { useEffect } from 'react';
import { type Orrery, useOrrery } from '../../hooks/useOrrery';
import { followLiveRequests } from './liveRequests';
import { StepPlayer } from './stepPlayer';

const players = new WeakMap<Orrery['session'], StepPlayer>();

export function getStepPlayer({ store, session }: Pick<Orrery, 'store' | 'session'>): StepPlayer {
  const player = players.get(session) ?? new StepPlayer(store, session);
  players.set(session, player);
  return player;
}

/** Lets actions unfold into their steps while the calling component is mounted. */
export function useStepPlayer(): void {
  const { store, session } = useOrrery();
  useEffect(() => getStepPlayer({ store, session }).start(), [store, session]);
  useEffect(
    () => followLiveRequests(store, session, getStepPlayer({ store, session })),
    [store, session],
  );
}
