import { memo, type ReactNode } from 'react';
import { sayRefusal } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { keyOf } from '../../../../kube/api';
import type { Board, Lane, Some, Waiting } from '../../board';
import { boardTexts, podName } from './boardTexts';

const LANES = ['inFlight', 'active', 'backoff', 'unschedulable', 'gated'] as const;

interface QueueProps {
  readonly board: Board;
  /** Virtual microseconds. */
  readonly now: number;
  /** Pods that a lane names; absent = all that the board knows. */
  readonly most?: number | undefined;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
}

/** Who waits where, for how long still, and for what. */
export const QueueStrip = memo(function QueueStrip({
  board,
  now,
  most,
  lang,
  onChoose,
}: QueueProps) {
  const words = boardTexts[lang];
  const shown = board.pod && keyOf(board.pod);

  function lane<T extends { readonly key: string }>(
    name: Lane | 'unowned',
    { first: known, count }: Some<T>,
    say: (one: T, before: T | undefined) => ReactNode,
  ) {
    const first = known.slice(0, most);
    return (
      <li key={name} data-queue={name} data-empty={count === 0}>
        <b>{words.lanes[name]}</b> {count}
        {first.map((one, i) => (
          <div key={one.key} className="board-waiting">
            <button
              type="button"
              className="mono"
              aria-pressed={one.key === shown}
              onClick={() => onChoose(one.key)}
            >
              {podName(one.key)}
            </button>
            {say(one, first[i - 1])}
          </div>
        ))}
        {count > first.length && <p>{words.more(count - first.length)}</p>}
      </li>
    );
  }

  function waits(name: Lane, one: Waiting, before: Waiting | undefined): ReactNode {
    const { until, since, gate } = one;
    if (name === 'inFlight' || name === 'active')
      return <p>{one.phase || words.priority(one.priority)}</p>;
    const whole = ((until ?? since) - since) / 1e6;
    const left = Math.max(0, Math.min(whole, ((until ?? now) - now) / 1e6));
    if (name === 'backoff')
      return (
        until !== null && (
          <p>
            <span className="board-countdown">
              <span style={{ width: `${(100 * left) / (whole || 1)}%` }} />
            </span>
            {words.backsOff(left.toFixed(1), whole.toFixed(1), one.attempts)}
          </p>
        )
      );
    const wakes = sayWakings(one, lang);
    return (
      <>
        {gate !== null && <p>{sayRefusal(gate, lang)}</p>}
        <p>
          {before && sayWakings(before, lang) === wakes ? words.wakesAlike : words.wakes(wakes)}
        </p>
        {until !== null && <p>{words.atTheLatest(Math.ceil(left))}</p>}
      </>
    );
  }

  return (
    <div className="board-queues">
      {board.queues.map(({ scheduler, isWorking, lanes }) => (
        <div key={scheduler}>
          <p className="label">{words.queueOf(scheduler)}</p>
          {!isWorking && <p className="board-note">{words.idle}</p>}
          <ul>
            {LANES.map((name) =>
              lane(name, lanes[name], (one, before) => waits(name, one, before)),
            )}
          </ul>
        </div>
      ))}
      {board.unowned.count > 0 && (
        <ul>
          {lane('unowned', board.unowned, ({ schedulerName }) => (
            <p>schedulerName: {schedulerName}</p>
          ))}
        </ul>
      )}
    </div>
  );
});

/** A line for each resource, `node: added, resized`. Kinds without a word keep their names. */
function sayWakings({ wokenBy }: Waiting, lang: Lang): string {
  const word = (name: string) => boardTexts[lang].events[name] ?? name;
  return Object.entries(wokenBy)
    .map(([resource, actions]) => `\n· ${word(resource)}: ${actions.map(word).join(', ')}`)
    .join('');
}
