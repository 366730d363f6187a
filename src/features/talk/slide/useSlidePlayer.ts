import { useEffect, useMemo } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getLabServices } from '../../labs/labRun';
import type { Slide } from '../story/types';
import { SlidePlayer } from './slidePlayer';
import { readSlideScenario } from './slideRun';
import { readSlideWork } from './slideWork';

/** Plays a slide in the labs' worker, from the work that `path` holds, and follows later links. */
export function useSlidePlayer(slide: Slide, path: string): SlidePlayer {
  const page = useOrrery();
  const player = useMemo(
    () => new SlidePlayer(getLabServices(page), slide, readSlideScenario(slide)),
    [page, slide],
  );
  // The same link takes a user back to its step. A phone gets it again with every message.
  const visit = useOrreryState(({ place, view }) =>
    view.role === 'follower' ? view.isLed : place,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs again for each visit
  useAsync(
    async (signal) => {
      const work = await readSlideWork(path, player.slide, player.scenario);
      if (!signal.aborted) await player.show(work);
    },
    [player, path, visit],
  );
  useEffect(() => () => player.close(), [player]);
  return player;
}
