/** The sequence diagram of a pod or workload, shown in place of Explore's panels. */

import './follow.css';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { ObjectLife } from '../../../explain/object-changes/types';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import { useSize } from '../../../hooks/useSize';
import type { LayoutVariant } from '../../../scenario/format/panel';
import { getQuestionHorizon } from '../../../store/store';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import type { Mark } from '../../../viz/marks';
import { formatObjectId, stopFollowing } from './followObject';
import { followTexts } from './followTexts';
import { layoutSequence } from './layoutSequence';
import { buildSequenceRows } from './sequenceRows';

/** Time between queries while the run grows. */
const POLL_MS = 500;
/** The stage is narrower only for a moment, while the window changes to the phone's layout. */
const MIN_WIDTH = 120;
const PROJECTOR_SCALE = 1.5;

/** Returns the life in the computed part of the run, up to an open question. */
function useObjectLife(id: string, hasStatusWrites: boolean): ObjectLife | undefined {
  const until = useOrreryState((state) => {
    const { run, instant } = state;
    const computed = run === null || run.isComplete ? instant.end.at : run.computedUntil;
    return Math.min(computed, getQuestionHorizon(state) ?? computed);
  });
  return useRunQuery(
    'objectLife',
    { id, until, hasStatusWrites },
    {
      intervalMs: POLL_MS,
      // A long run is read only as far as it has been viewed.
      position: ({ run, instant }) => (run?.timeline.detailed ? Math.floor(instant.at / 1e6) : 0),
    },
  ).data;
}

export default function FollowView({ id, layout }: { id: string; layout: LayoutVariant }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = followTexts[lang];
  const [hasStatusWrites, setHasStatusWrites] = useState(false);
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const [sheet, size] = useSize<HTMLDivElement>();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);

  const life = useObjectLife(id, hasStatusWrites);
  const rows = useMemo(() => {
    const objects = [...store.getState().instant.objects.values()];
    const pods = objects.flatMap((object) => (object.kind === 'pod' ? object.name : []));
    return buildSequenceRows(life?.steps ?? [], lang, pods);
  }, [store, life, lang]);
  const scale = layout === 'projector' ? PROJECTOR_SCALE : 1;
  const width = (size?.width ?? 0) / scale;
  const diagram = useMemo(
    () =>
      width > MIN_WIDTH && rows.length > 0 ? layoutSequence(rows, { width, lang, expanded }) : null,
    [rows, width, lang, expanded],
  );
  const [chosenKey, setChosenKey] = useState('');
  const latest = useOrreryState(({ instant }) =>
    rows.findLastIndex(({ event }) => event < instant.eventCount),
  );
  // etcd can apply several writes in one event.
  const chosen = rows.findIndex(({ key }) => key === chosenKey);
  const current = rows[chosen]?.event === rows[latest]?.event ? chosen : latest;
  const body = useMemo(
    () =>
      diagram && {
        ...diagram,
        marks: diagram.rows.flatMap((marks, i) => (i === current ? markCurrent(marks) : marks)),
      },
    [diagram, current],
  );

  const name = formatObjectId(id);
  const title = texts.title(name);
  const remarks = [
    ...(life && life.shownPodCount < life.podCount
      ? [texts.somePods(life.shownPodCount, life.podCount)]
      : []),
    ...(life?.omittedWriteCount ? [texts.omitted(life.omittedWriteCount)] : []),
  ];

  function goToRow(key: string | null): void {
    const row = rows.find((candidate) => candidate.key === key);
    if (row === undefined) return;
    session.pauseAndSeek({ eventCount: row.event + 1 });
    setChosenKey(row.key);
    const keys = new Set(expanded);
    if (!keys.delete(row.key)) keys.add(row.key);
    setExpanded(keys);
  }

  return (
    <section
      className="follow"
      aria-labelledby="follow-title"
      data-busy={life === undefined ? '' : undefined}
    >
      <header>
        <button type="button" className="btn" onClick={() => stopFollowing(store)}>
          <span aria-hidden="true">←</span> {texts.back}
        </button>
        <h2 id="follow-title" ref={heading} tabIndex={-1}>
          {title}
        </h2>
        {life !== undefined && life.statusWriteCount > 0 && (
          <label>
            <input
              type="checkbox"
              checked={hasStatusWrites}
              onChange={({ target }) => setHasStatusWrites(target.checked)}
            />
            {texts.showStatus(life.statusWriteCount)}
          </label>
        )}
      </header>
      {life?.steps.length === 0 && <p role="status">{texts.empty}</p>}
      <div className="follow-scroll">
        <div ref={sheet} className="follow-sheet">
          {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
          {body !== null && (
            <>
              <div className="follow-lifelines" aria-hidden="true">
                <Drawing
                  className="follow-drawing"
                  caption=""
                  marks={body.header}
                  draw={drawMarks}
                  scale={scale}
                  onSelect={goToRow}
                />
              </div>
              <Drawing
                className="follow-drawing"
                caption={texts.caption(name)}
                marks={body}
                draw={drawMarks}
                scale={scale}
                onSelect={goToRow}
              />
            </>
          )}
        </div>
      </div>
    </section>
  );
}

/** Fills and outlines the latest row before the cursor. */
function markCurrent([button, ...others]: readonly Mark[]): Mark[] {
  if (button === undefined) return [];
  const body = { ...button.body, fill: 'panel', stroke: 'edge', strokeWidth: 1.5 } as const;
  return [{ ...button, body, className: `${button.className} is-current` }, ...others];
}
