/** The Activity tab: who did what up to the cursor, newest first. */

import './activity.css';
import { memo, useState } from 'react';
import type { FactGroup } from '../../../explain/facts/types';
import { describeFact, formatSentence } from '../../../explain/wording/describeFact';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useWordingContext } from '../../../hooks/useWordingContext';
import { explainEvent } from '../../../store/actions/diagnosis';
import { changeView } from '../../../store/store';
import { formatTime } from '../../../viz/axis';
import { SentenceText } from './SentenceText';
import { timelineTexts } from './texts';
import { useFeed } from './useFeed';

const BookmarksPanel = lazyComponent(() => import('./BookmarksPanel'));

const PAGE_ROWS = 30;
const NO_ROWS: readonly FactGroup[] = [];

export default function Activity() {
  const { store, labRules } = useOrrery();
  const { lang, marksOpen } = useOrreryState(({ view }) => view);
  const breakpoints = useOrreryState(({ marks }) => marks.breakpoints.length);
  const hasObjects = useOrreryState(({ run }) => Boolean(run?.input.scenario.cluster.kube));
  const texts = timelineTexts[lang];
  const [hasRoutine, setHasRoutine] = useState(false);
  const [limit, setLimit] = useState(PAGE_ROWS);
  const rows = useFeed(limit, hasRoutine);
  const renderToggle = (label: string, isOn: boolean, onClick: () => void) => (
    <button type="button" aria-pressed={isOn} onClick={onClick}>
      {label}
    </button>
  );
  return (
    <div className="activity">
      <div className="activity-options">
        {hasObjects && (
          <button
            type="button"
            aria-haspopup="dialog"
            onClick={() => changeView(store, { manifests: { kind: 'changes' } })}
          >
            {texts.changes}
          </button>
        )}
        {labRules === undefined && (
          <>
            {renderToggle(texts.routine, hasRoutine, () => setHasRoutine(!hasRoutine))}
            {renderToggle(texts.bookmarks(breakpoints), marksOpen, () =>
              changeView(store, { marksOpen: !marksOpen }),
            )}
          </>
        )}
      </div>
      {marksOpen && <BookmarksPanel />}
      <Feed rows={rows} limit={limit} onLimit={setLimit} />
    </div>
  );
}

interface FeedProps {
  readonly rows: readonly FactGroup[] | undefined;
  readonly limit: number;
  onLimit(limit: number): void;
}

const Feed = memo(function Feed({ rows, limit, onLimit }: FeedProps) {
  const { store, labRules } = useOrrery();
  const context = useWordingContext(rows ?? NO_ROWS);
  const texts = timelineTexts[context.lang];
  // A lab hides its setup, and the messages that say why something fails.
  const shown = rows?.filter(
    ({ at, actor, values }) =>
      labRules === undefined ||
      (at > labRules.start && actor !== 'scenario' && !values.message && !values.restarts),
  );
  return (
    <ol className="activity-feed" aria-label={texts.activity} aria-busy={rows === undefined}>
      {shown?.map((row) => {
        const sentence = describeFact(row, context);
        return (
          <li key={row.key} className={row.isRoutine && 'is-routine'} data-fact={row.kind}>
            <time>{formatTime(row.at)}</time>
            <p>
              <SentenceText sentence={sentence} />
            </p>
            {labRules === undefined && (
              <button
                type="button"
                aria-label={`${texts.why} ${formatSentence(sentence)}`}
                onClick={() => explainEvent(store, row.decision, row)}
              >
                {texts.why}
              </button>
            )}
          </li>
        );
      })}
      {shown?.length === 0 && <li>{texts.noActivity}</li>}
      {(rows?.[limit - 1]?.at ?? -1) >= (labRules?.start ?? 0) && (
        <li>
          <button type="button" onClick={() => onLimit(2 * limit)}>
            {texts.older}
          </button>
        </li>
      )}
    </ol>
  );
});
