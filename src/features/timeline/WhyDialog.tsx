/** The answer to "Why?": a row of the feed, and the earlier rows that led to it. */

import './why.css';
import { useMemo } from 'react';
import { Modal } from '../../components/Modal';
import { describeActivity } from '../../explain/activity/describeActivity';
import type { FeedRow } from '../../explain/activity/types';
import { useRunQuery } from '../../hooks/useRunQuery';
import { useWordingContext } from '../../hooks/useWordingContext';
import { formatTime } from '../../viz/axis';
import { SentenceText } from './SentenceText';

/** A longer chain shows its nearest causes and its origin. */
const MAX_ROWS = 8;

export const whyTexts = {
  en: {
    title: 'Why did this happen?',
    because: 'because',
    origin: (count: number) => `which goes back to (steps left out: ${count})`,
    noCause: 'No earlier activity in the feed explains this.',
    showEvents: 'Show the raw events',
    close: 'Close',
  },
  ko: {
    title: '왜 이런 일이 생겼을까요?',
    because: '그 이유는',
    origin: (count: number) => `${count}단계를 더 거슬러 올라가면`,
    noCause: '활동 목록에는 이보다 앞선 원인이 없어요.',
    showEvents: '원본 이벤트 보기',
    close: '닫기',
  },
};

interface WhyDialogProps {
  readonly row: FeedRow;
  onClose(): void;
  onShowEvents(event: number): void;
}

export default function WhyDialog({ row, onClose, onShowEvents }: WhyDialogProps) {
  const request = { event: row.event, kind: row.kind };
  const causes = useRunQuery('activityCauses', request, { position: null }).data;
  const omitted = Math.max(0, (causes?.length ?? 0) + 1 - MAX_ROWS);
  const rows = useMemo(
    () => [row, ...(causes ?? [])].toSpliced(MAX_ROWS - 1, omitted),
    [row, causes, omitted],
  );
  const context = useWordingContext(rows);
  const texts = whyTexts[context.lang];
  return (
    <Modal className="why-dialog" labelledBy="why-title" onClose={onClose}>
      {(close) => (
        <>
          <h2 id="why-title" tabIndex={-1} data-first-focus>
            {texts.title}
          </h2>
          <ol aria-busy={causes === undefined} aria-live="polite">
            {rows.map((item, i) => {
              const sentence = describeActivity(item, context);
              return (
                <li key={item.key} className={`tone-${sentence.actor.tone}`}>
                  {i > 0 && (
                    <small>
                      {omitted > 0 && i === MAX_ROWS - 1
                        ? texts.origin(omitted)
                        : texts.because}{' '}
                    </small>
                  )}
                  <p>
                    <SentenceText sentence={sentence} />
                  </p>
                  <time>{formatTime(item.at)}</time>
                </li>
              );
            })}
          </ol>
          {causes?.length === 0 && <p className="why-none">{texts.noCause}</p>}
          <footer>
            <button
              type="button"
              className="btn"
              onClick={() => {
                close();
                onShowEvents(row.decision);
              }}
            >
              {texts.showEvents}
            </button>
            <button type="button" className="btn" onClick={close}>
              {texts.close}
            </button>
          </footer>
        </>
      )}
    </Modal>
  );
}
