/** The activity feed: who did what up to the cursor, newest first. */

import { memo, useMemo, useState } from 'react';
import {
  describeActivity,
  formatSentence,
  type WordingContext,
} from '../../explain/activity/describeActivity';
import type { FeedRow } from '../../explain/activity/types';
import { lazyComponent } from '../../hooks/lazyModule';
import { useBranchKey, useIsPaused, useLatestQuery } from '../../hooks/queryHooks';
import { useOrreryState } from '../../hooks/useOrrery';
import { useWordingContext } from '../../hooks/useWordingContext';
import { formatTime } from '../../viz/axis';
import { SentenceText } from './SentenceText';
import { timelineTexts } from './texts';

const WhyDialog = lazyComponent(() => import('./WhyDialog'));

const PAGE_ROWS = 30;
/** Time between queries during playback. */
const POLL_MS = 150;
const NO_ROWS: readonly FeedRow[] = [];

interface FeedProps {
  readonly hasRoutine: boolean;
  /** Shows the raw events that led to an event. */
  onShowEvents(event: number): void;
}

export const Feed = memo(function Feed({ hasRoutine, onShowEvents }: FeedProps) {
  const [asked, setAsked] = useState<FeedRow | null>(null);
  const [limit, setLimit] = useState(PAGE_ROWS);
  const step = useOrreryState(({ instant }) => instant.step);
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const key = `${useBranchKey()} ${isLoading} ${step} ${limit} ${hasRoutine}`;
  const answer = useLatestQuery('feed', { limit, hasRoutine }, key, useIsPaused() ? 0 : POLL_MS);
  // After a step back, the previous answer must not show the future.
  const futureCount = answer?.filter(({ event }) => event >= step).length ?? 0;
  const signature = useMemo(() => JSON.stringify(answer), [answer]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: most answers equal the previous one.
  const rows = useMemo(() => answer?.slice(futureCount), [signature, futureCount]);
  return (
    <>
      <FeedList rows={rows} limit={limit} onLimit={setLimit} onWhy={setAsked} />
      {asked !== null && (
        <WhyDialog row={asked} onClose={() => setAsked(null)} onShowEvents={onShowEvents} />
      )}
    </>
  );
});

interface FeedListProps {
  onWhy(row: FeedRow): void;
  /** Undefined until the first answer. */
  readonly rows: readonly FeedRow[] | undefined;
  readonly limit: number;
  onLimit(limit: number): void;
}

const FeedList = memo(function FeedList({ rows, limit, onLimit, onWhy }: FeedListProps) {
  const context = useWordingContext(rows ?? NO_ROWS);
  const texts = timelineTexts[context.lang];
  return (
    <ol className="tl-feed" aria-label={texts.activity} aria-busy={rows === undefined}>
      {rows?.map((row) => (
        <Row key={row.key} row={row} context={context} onWhy={onWhy} />
      ))}
      {rows?.length === 0 && <li className="tl-feed-note">{texts.noActivity}</li>}
      {rows?.length === limit && (
        <li className="tl-feed-note">
          <button type="button" onClick={() => onLimit(2 * limit)}>
            {texts.older}
          </button>
        </li>
      )}
    </ol>
  );
});

interface RowProps extends Pick<FeedListProps, 'onWhy'> {
  readonly row: FeedRow;
  readonly context: WordingContext;
}

function Row({ row, context, onWhy }: RowProps) {
  const texts = timelineTexts[context.lang];
  const sentence = describeActivity(row, context);
  const text = formatSentence(sentence);
  return (
    <li className={row.isRoutine ? 'is-routine' : undefined} data-activity={row.kind}>
      <span className="tl-feed-time">{formatTime(row.at)}</span>
      <p title={text}>
        <SentenceText sentence={sentence} />
      </p>
      <button
        type="button"
        className="tl-why"
        aria-label={`${texts.why} ${text}`}
        aria-haspopup="dialog"
        onClick={() => onWhy(row)}
      >
        {texts.why}
      </button>
    </li>
  );
}
