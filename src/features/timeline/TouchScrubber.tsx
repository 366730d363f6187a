/**
 * The time slider under a live picture, such as the home page's. It runs from the moment at which
 * the picture opened to the furthest one that the user has seen.
 */

import './transport.css';
import { useMemo, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import type { State } from '../../store/store';
import { scrubRun } from './gestures';
import { Scrubber } from './Scrubber';

const NONE: readonly never[] = [];

export function TouchScrubber() {
  const { store, session } = useOrrery();
  const { at, eventCount } = useOrreryState(({ instant }) => instant);
  const lang = useOrreryState(({ view }) => view.lang);
  const actions = useOrreryState(({ run }) => run?.input.actions ?? NONE);
  // A touch can come at the opening itself, and rewinding must still lead before it.
  const beforeFirstTouch = Math.max(0, (actions[0]?.at ?? Number.POSITIVE_INFINITY) - 1);
  const start = Math.min(at, beforeFirstTouch, useOrreryState(getOpeningTime));
  const [furthest, setFurthest] = useState({ actions, at });
  if (furthest.actions !== actions || at > furthest.at) setFurthest({ actions, at });
  const stop = Math.max(furthest.at, actions.at(-1)?.at ?? 0);
  // The slider stretches time around captions, so that even an election of 50 ms can be scrubbed.
  const captions = useOrreryState((state) => state.captions.list);
  const busyTimes = useMemo(() => captions.map((caption) => caption.at), [captions]);
  const bookmarks = useMemo(
    () => actions.filter((action, i) => action.at !== actions[i - 1]?.at),
    [actions],
  );
  const [box, size] = useSize<HTMLDivElement>();
  return (
    <div className="tl-line" ref={box}>
      <Scrubber
        {...{ at, eventCount, start, stop, lang, busyTimes, bookmarks }}
        width={size?.width || 1}
        computedUntil={stop}
        hidesFuture={false}
        milestones={NONE}
        onSeek={session.pauseAndSeek}
        onStep={(findTime) =>
          session.pauseAndSeek({ at: Math.max(start, findTime(store.getState().instant.at)) })
        }
        onScrub={(phase, to) => scrubRun(session, phase, to)}
      />
    </div>
  );
}

function getOpeningTime({ run }: State): number {
  const poster = run?.input.scenario.poster;
  return poster && 'at' in poster ? poster.at : (run?.lesson.openingCursor?.at ?? 0);
}
