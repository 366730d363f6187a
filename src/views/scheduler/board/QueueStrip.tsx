/** The board's view of the scheduling queue. */

import { memo, type ReactNode } from 'react';
import { describeRefusal } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type {
  QueueLane,
  SchedulingBoard,
  TruncatedList,
  WaitingPod,
} from '../../../sim/cluster/inspection/scheduler/boardQueries';
import { getObjectKey } from '../../../sim/kube/api/api';
import { PodChip } from '../../../viz/PodChip';
import { createPodDescriber } from './boardPods';
import { boardTexts, formatPodName } from './boardTexts';

const LANES = ['inFlight', 'active', 'backoff', 'unschedulable', 'gated'] as const;

interface QueueProps {
  readonly board: SchedulingBoard;
  /** Simulated time in microseconds. */
  readonly now: number;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
}

/** Shows which pods wait in each sub-queue, for how long, and for what. */
export const QueueStrip = memo(function QueueStrip({ board, now, lang, onChoose }: QueueProps) {
  const labels = boardTexts[lang];
  const getPod = createPodDescriber(board);
  const selectedKey = board.pod && getObjectKey(board.pod);

  function renderLane<T extends { readonly key: string }>(
    name: QueueLane | 'unowned',
    { first: pods, count }: TruncatedList<T>,
    renderDetail: (pod: T, previous: T | undefined) => ReactNode,
  ) {
    return (
      <li key={name} data-queue={name} data-empty={count === 0}>
        <b>{labels.lanes[name]}</b> {count}
        {pods.map((pod, i) => (
          <div key={pod.key} className="board-waiting">
            <button
              type="button"
              title={formatPodName(pod.key)}
              aria-pressed={pod.key === selectedKey}
              onClick={() => onChoose(pod.key)}
            >
              <PodChip pod={getPod(pod.key)} />
            </button>
            {renderDetail(pod, pods[i - 1])}
          </div>
        ))}
        {count > pods.length && <p>{labels.more(count - pods.length)}</p>}
      </li>
    );
  }

  function renderWaitDetail(
    name: QueueLane,
    pod: WaitingPod,
    previous: WaitingPod | undefined,
  ): ReactNode {
    const { until, since, gate } = pod;
    if (name === 'inFlight' || name === 'active')
      return <p>{pod.phase || labels.priority(pod.priority)}</p>;
    const totalSeconds = ((until ?? since) - since) / 1e6;
    const secondsLeft = Math.max(0, Math.min(totalSeconds, ((until ?? now) - now) / 1e6));
    if (name === 'backoff')
      return (
        until !== null && (
          <p>
            <span className="board-countdown">
              <span style={{ width: `${(100 * secondsLeft) / (totalSeconds || 1)}%` }} />
            </span>
            {labels.backoffRemaining(secondsLeft.toFixed(1), totalSeconds.toFixed(1), pod.attempts)}
          </p>
        )
      );
    const requeueEvents = formatRequeueEvents(pod, lang);
    return (
      <>
        {gate !== null && <p>{describeRefusal(gate, lang)}</p>}
        <p>
          {previous && formatRequeueEvents(previous, lang) === requeueEvents
            ? labels.requeuedBySame
            : labels.requeuedBy(requeueEvents)}
        </p>
        {until !== null && <p>{labels.atTheLatest(Math.ceil(secondsLeft))}</p>}
      </>
    );
  }

  return (
    <div className="board-queues">
      {board.queues.map(({ scheduler, isWorking, lanes }) => (
        <div key={scheduler}>
          <p className="label">{labels.queueTitle(scheduler)}</p>
          {!isWorking && <p className="board-note">{labels.idle}</p>}
          <ul>
            {LANES.map((name) =>
              renderLane(name, lanes[name], (pod, previous) =>
                renderWaitDetail(name, pod, previous),
              ),
            )}
          </ul>
        </div>
      ))}
      {board.unowned.count > 0 && (
        <ul>
          {renderLane('unowned', board.unowned, ({ schedulerName }) => (
            <p>schedulerName: {schedulerName}</p>
          ))}
        </ul>
      )}
    </div>
  );
});

/**
 * Formats one line per resource, such as `node: added, resized`. Kinds without a translation keep
 * their names.
 */
function formatRequeueEvents({ eventsToRegister }: WaitingPod, lang: Lang): string {
  const translate = (name: string) => boardTexts[lang].events[name] ?? name;
  return Object.entries(eventsToRegister)
    .map(
      ([resource, actions]) => `\n· ${translate(resource)}: ${actions.map(translate).join(', ')}`,
    )
    .join('');
}
