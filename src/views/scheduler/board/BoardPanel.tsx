/**
 * The opened scheduler: the choice of a pod and an attempt, and the tab that shows them.
 *
 * The filter table shows what one attempt knew, while the topology shows what is stored now.
 */

import './board.css';
import { memo, useCallback, useState } from 'react';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useIsCompared, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type {
  AttemptRef,
  SchedulingBoard,
} from '../../../sim/cluster/inspection/scheduler/boardQueries';
import { getSchedulerName } from '../../../sim/control-plane/scheduler/schedulerConfig';
import { getObjectKey } from '../../../sim/kube/api/api';
import type { Pod } from '../../../sim/kube/api/types';
import { formatSelection } from '../../../store/selection';
import { changeView, select } from '../../../store/store';
import { formatRunTime } from '../../../worker/lessons/narration';
import { MatrixTab, ProfilesTab, ScoringTab, TopologyTab } from './BoardTabs';
import { boardTexts, formatPodName } from './boardTexts';
import { QueueStrip } from './QueueStrip';

/** Any other value of `tab` opens the matrix. */
const TABS = ['matrix', 'scoring', 'queue', 'topology', 'profiles'] as const;
type Tab = (typeof TABS)[number];
/** Two views that share a tab link to each other. */
const SIBLINGS: Partial<Record<Tab, keyof typeof boardTexts.en.tabs>> = {
  matrix: 'topology',
  topology: 'matrix',
  scoring: 'profiles',
  profiles: 'scoring',
};
/** Resolution at which countdowns follow the clock. */
const COUNTDOWN_TICK_MICROS = 100_000;

export default function BoardPanel({ instant }: PanelProps) {
  const isCompared = useIsCompared();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = boardTexts[lang];
  const [chosenPod, onChoose] = useChosenPod();
  const [search, onSearch] = useState('');
  const board = usePanelQuery('schedulingBoard', { pod: chosenPod, search });
  const requested = useOrreryState(({ view }) => TABS.find((name) => name === view.tab));
  // Only the active branch can be reconfigured.
  const tab: Tab = requested === 'scoring' && isCompared ? 'matrix' : (requested ?? 'matrix');
  // Unless an earlier attempt is pinned, the board follows each new one.
  const [pinnedEvent, onPin] = useState<number>();
  if (board === undefined) return <section className="board" data-busy />;
  const { pod, attempts } = board;
  const pinnedIndex = attempts.findIndex(({ event }) => event === pinnedEvent);
  const index = pinnedIndex < 0 ? attempts.length - 1 : pinnedIndex;
  const tabProps = { pod: pod ? getObjectKey(pod) : '', event: attempts[index]?.event, lang };
  return (
    <section className="board" aria-label={labels.title}>
      {pod && <BoardHead {...{ board, pod, tab, index, lang, onChoose, onSearch, onPin }} />}
      {pod?.status.phase === 'Failed' && pod.status.reason && (
        <p className="board-note">
          {labels.failedOnNode} <b className="mono">{pod.status.reason}</b>
          {' · '}
          <span className="mono">{pod.status.message}</span>
        </p>
      )}
      {pod && !pod.spec.nodeName && !board.isSchedulerWorking && (
        <p className="board-note">
          {board.hasScheduler
            ? labels.noWorkingScheduler
            : labels.noSuchScheduler(getSchedulerName(pod.spec))}
        </p>
      )}
      {tab === 'matrix' && (
        <MatrixTab {...tabProps} isBrief={isCompared} previousEvent={attempts[index - 1]?.event} />
      )}
      {tab === 'scoring' && <ScoringTab {...tabProps} name={getSchedulerName(pod?.spec ?? {})} />}
      {tab === 'topology' && <TopologyTab {...tabProps} />}
      {tab === 'profiles' && <ProfilesTab {...tabProps} />}
      {tab === 'queue' && (
        <QueueStrip
          now={Math.ceil(instant.at / COUNTDOWN_TICK_MICROS) * COUNTDOWN_TICK_MICROS}
          {...{ board, lang, onChoose }}
        />
      )}
    </section>
  );
}

/** Returns the most recently selected pod, which stays chosen while something else is selected. */
function useChosenPod() {
  const { store } = useOrrery();
  const selected = useOrreryState(
    ({ selection }) => /^pod\/(.+)$/.exec(formatSelection(selection) ?? '')?.[1],
  );
  const [lastSelected, setLastSelected] = useState(selected ?? '');
  if (selected !== undefined && selected !== lastSelected) setLastSelected(selected);
  // The inspector is not opened, because it would cover the result.
  const choose = useCallback(
    (key: string) => select(store, { kind: 'entity', id: `pod/${key}` }),
    [store],
  );
  return [lastSelected, choose] as const;
}

interface BoardHeadProps {
  readonly board: SchedulingBoard;
  readonly pod: Pod;
  readonly tab: Tab;
  /** Of the shown attempt. */
  readonly index: number;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
  readonly onSearch: (text: string) => void;
  readonly onPin: (event: number | undefined) => void;
}

const BoardHead = memo(function BoardHead(props: BoardHeadProps) {
  const { board, pod, tab, index, lang, onChoose, onPin } = props;
  const { store, session } = useOrrery();
  const labels = boardTexts[lang];
  const { attempts } = board;
  const attempt = tab === 'queue' || tab === 'topology' ? undefined : attempts[index];
  const sibling = SIBLINGS[tab];

  function goTo({ event }: AttemptRef): void {
    void session.enqueue(async (turn) => {
      onChoose(getObjectKey(pod));
      onPin(undefined);
      turn.pauseAndSeek({ eventCount: event + 1 });
    });
  }
  const renderStepButton = (to: number, label: string, sign: string) => (
    <button
      type="button"
      className="quiet"
      aria-label={label}
      // Not `disabled`, which would drop the focus at the last step.
      aria-disabled={attempts[to] === undefined}
      onClick={() => attempts[to] && onPin(attempts.slice(0, -1)[to]?.event)}
    >
      {sign}
    </button>
  );

  return (
    <div className="board-head">
      <PodChooser {...props} />
      {attempt && (
        <span className="board-attempts">
          {attempts.length > 1 && renderStepButton(index - 1, labels.earlier, '‹')}
          {labels.attempt(index + 1, attempts.length)}
          {attempts.length > 1 && renderStepButton(index + 1, labels.later, '›')}
          <button type="button" className="link" onClick={() => goTo(attempt)}>
            {labels.goTo(formatRunTime(attempt.at))}
          </button>
        </span>
      )}
      {sibling && (
        <button type="button" className="link" onClick={() => changeView(store, { tab: sibling })}>
          {labels.tabs[sibling]}
        </button>
      )}
    </div>
  );
});

function PodChooser({ board: { choices, pods }, pod, lang, onChoose, onSearch }: BoardHeadProps) {
  const labels = boardTexts[lang];
  const [search, setSearch] = useState('');
  const current = { key: getObjectKey(pod), node: pod.spec.nodeName ?? '' };
  const options = choices.first.some(({ key }) => key === current.key)
    ? choices.first
    : [current, ...choices.first];
  const hiddenCount = choices.count - choices.first.length;
  // A browser remeasures all options whenever one changes, and among many pods one always does. So
  // the full list is rendered only while in use.
  const [isInUse, setInUse] = useState(false);
  const shownOptions = hiddenCount === 0 || isInUse ? options : [current];
  return (
    <>
      <select
        className="mono"
        aria-label={labels.pod}
        value={current.key}
        onPointerDown={() => setInUse(true)}
        onFocus={() => setInUse(true)}
        onBlur={() => setInUse(false)}
        onChange={({ target }) => onChoose(target.value)}
      >
        {shownOptions.map(({ key, node }) => (
          <option key={key} value={key}>{`${formatPodName(key)} · ${node || 'Pending'}`}</option>
        ))}
        {hiddenCount > 0 && isInUse && <option disabled>{labels.more(hiddenCount)}</option>}
      </select>
      {(search !== '' || choices.first.length < pods) && (
        <input
          type="search"
          aria-label={labels.search}
          placeholder={labels.search}
          value={search}
          onChange={({ target }) => {
            setSearch(target.value);
            onSearch(target.value);
          }}
        />
      )}
    </>
  );
}
