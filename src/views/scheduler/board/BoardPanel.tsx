/**
 * The scheduler board: one pod, each node's result for it, and the queue. This is the only file of
 * the board that accesses the run.
 */

import './board.css';
import { memo, type ReactNode, useCallback, useMemo, useState, useSyncExternalStore } from 'react';
import { describeRefusal } from '../../../explain/refusalTexts';
import { getWindowSize, subscribeToResize } from '../../../hooks/pageLayout';
import { useOtherBranch, usePanelQuery } from '../../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getPageScale } from '../../../hooks/useSize';
import type { BranchSide, PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import { formatRunTime } from '../../../player/narration';
import { getObjectKey } from '../../../sim/kube/api';
import type { Pod } from '../../../sim/kube/types';
import type { AttemptRef, SchedulingBoard } from '../../../sim/scheduler/boardQueries';
import { unpackMessageParts } from '../../../sim/scheduler/matrixView';
import { getSchedulerName, type ProfileConfig } from '../../../sim/scheduler/schedulerConfig';
import { formatSelection } from '../../../store/selection';
import { changeView, select } from '../../../store/store';
import { measurePod, type PodItem } from '../../../viz/kit/pod';
import { PodChip } from '../../../viz/PodChip';
import { ScoringForm } from '../ScoringForm';
import { describeChosenPod } from './boardPods';
import { boardTexts, formatPodName } from './boardTexts';
import { FailedMessage, useMessageHighlight } from './FailedMessage';
import { Matrix } from './Matrix';
import { Packing } from './Packing';
import { Pipeline } from './Pipeline';
import { PodRequirements } from './PodRequirements';
import { Profiles } from './Profiles';
import { QueueStrip } from './QueueStrip';
import { Topology } from './Topology';

const TABS = ['matrix', 'scoring', 'queue', 'packing', 'topology', 'profiles'] as const;
type Tab = (typeof TABS)[number];
/** Resolution at which countdowns follow the clock. */
const COUNTDOWN_TICK_MICROS = 100_000;

export default function BoardPanel({ instant, variant, side, isHalf }: PanelProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = boardTexts[lang];
  const [chosenPod, choose] = useChosenPod();
  const [search, setSearch] = useState('');
  const board = usePanelQuery('schedulingBoard', { pod: chosenPod, search }, side);
  const requestedTab = useOrreryState(
    ({ view }) => TABS.find((name) => name === view.tab) ?? 'matrix',
  );
  // Only the active branch can be reconfigured.
  const tab = requestedTab === 'scoring' && side === 'other' ? 'matrix' : requestedTab;
  const scale = variant === 'projector' ? 1.5 : 1;
  const pipeline = useMemo(
    () =>
      board &&
      tab === 'matrix' &&
      !isHalf && <Pipeline board={board} scale={scale} lang={lang} onChoose={choose} />,
    [board, tab, isHalf, scale, lang, choose],
  );
  return (
    <section className="board" aria-label={labels.title} data-busy={board === undefined}>
      {board?.pod === null && (
        <div className="board-main">
          <div className="board-head">
            <Tabs tab={tab} isSideBySide={isHalf} lang={lang} />
          </div>
          {pipeline}
          {tab === 'scoring' ? (
            <ScoringTab pod="" name={getSchedulerName({})} side={side} lang={lang} />
          ) : (
            tab !== 'queue' && <p className="board-empty">{labels.noPods}</p>
          )}
        </div>
      )}
      {board?.pod && (
        <PodBoard
          board={board}
          pod={board.pod}
          tab={tab}
          isSideBySide={isHalf}
          side={side}
          lang={lang}
          onChoose={choose}
          onSearch={setSearch}
          pipeline={pipeline}
        />
      )}
      {board && tab === 'queue' && (
        <QueueStrip
          board={board}
          now={Math.ceil(instant.at / COUNTDOWN_TICK_MICROS) * COUNTDOWN_TICK_MICROS}
          lang={lang}
          onChoose={choose}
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

interface PodBoardProps {
  readonly board: SchedulingBoard;
  readonly pod: Pod;
  readonly tab: Tab;
  readonly pipeline: ReactNode;
  /** Whether the board is shown beside another branch. */
  readonly isSideBySide: boolean;
  readonly side: BranchSide;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
  readonly onSearch: (text: string) => void;
}

const PodBoard = memo(function PodBoard(props: PodBoardProps) {
  const { board, pod, tab, isSideBySide, side, lang, onChoose } = props;
  const { session } = useOrrery();
  const otherBranch = useOtherBranch(side);
  const labels = boardTexts[lang];
  // Unless an earlier attempt is pinned, the board follows each new one.
  const [pinnedEvent, setPinnedEvent] = useState<number>();
  const { attempts } = board;
  const pinnedIndex = attempts.findIndex(({ event }) => event === pinnedEvent);
  const index = pinnedIndex < 0 ? attempts.length - 1 : pinnedIndex;
  const attempt = ['matrix', 'scoring', 'profiles'].includes(tab) ? attempts[index] : undefined;
  const item = useMemo(() => describeChosenPod(board, pod), [board, pod]);
  const tabProps = { pod: getObjectKey(pod), side, lang };

  async function goTo({ event }: AttemptRef): Promise<void> {
    if (otherBranch !== undefined) await session.switchBranch(otherBranch.name);
    onChoose(getObjectKey(pod));
    setPinnedEvent(undefined);
    session.step({ step: event + 1 });
  }
  const renderStepButton = (to: number, label: string, sign: string) => (
    <button
      type="button"
      className="quiet"
      aria-label={label}
      // Not `disabled`, which would drop the focus at the last step.
      aria-disabled={attempts[to] === undefined}
      onClick={() => attempts[to] && setPinnedEvent(attempts.slice(0, -1)[to]?.event)}
    >
      {sign}
    </button>
  );

  return (
    <div className="board-main">
      <div className="board-head">
        <PodChooser {...props} />
        {attempt === undefined
          ? !isSideBySide &&
            tab !== 'queue' && <span className="hint-text">{labels.currentState}</span>
          : (!isSideBySide || attempts.length > 1) && (
              <span className="board-attempts">
                {attempts.length > 1 && renderStepButton(index - 1, labels.earlier, '‹')}
                {labels.attempt(index + 1, attempts.length)}
                {attempts.length > 1 && renderStepButton(index + 1, labels.later, '›')}
                <button type="button" className="link" onClick={() => void goTo(attempt)}>
                  {labels.goTo(formatRunTime(attempt.at))}
                </button>
              </span>
            )}
        <Tabs tab={tab} isSideBySide={isSideBySide} lang={lang} />
      </div>
      {props.pipeline}
      {!board.hasScheduler && !pod.spec.nodeName && (
        <p className="board-note">{labels.noScheduler(pod.spec.schedulerName ?? '')}</p>
      )}
      {attempts.length === 0 && pod.spec.nodeName && (
        <p className="board-note">{labels.alreadyBound(pod.spec.nodeName)}</p>
      )}
      {pod.status.phase === 'Failed' && pod.status.reason && (
        <p className="board-note">
          {labels.failedOnNode} <b className="mono">{pod.status.reason}</b>
          {' · '}
          <span className="mono">{pod.status.message}</span>
        </p>
      )}
      {tab === 'matrix' && (
        <MatrixTab
          {...tabProps}
          isBrief={isSideBySide}
          item={item}
          event={attempt?.event}
          previousEvent={attempts[index - 1]?.event}
        />
      )}
      {tab === 'scoring' && (
        <ScoringTab {...tabProps} event={attempt?.event} name={getSchedulerName(pod.spec)} />
      )}
      {tab === 'packing' && <PackingTab {...tabProps} onChoose={onChoose} />}
      {tab === 'topology' && <TopologyTab {...tabProps} />}
      {tab === 'profiles' && <ProfilesTab {...tabProps} event={attempt?.event} />}
    </div>
  );
});

const Tabs = memo(function Tabs({
  tab,
  isSideBySide,
  lang,
}: Pick<PodBoardProps, 'tab' | 'isSideBySide' | 'lang'>) {
  const { store } = useOrrery();
  const labels = boardTexts[lang];
  const selectTab = (name: string) => changeView(store, { tab: name === TABS[0] ? '' : name });
  return isSideBySide ? (
    <select aria-label={labels.view} value={tab} onChange={({ target }) => selectTab(target.value)}>
      {TABS.map((name) => (
        <option key={name} value={name}>
          {labels.tabs[name]}
        </option>
      ))}
    </select>
  ) : (
    <span className="board-tabs">
      {TABS.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === tab}
          onClick={() => selectTab(name)}
        >
          {labels.tabs[name]}
        </button>
      ))}
    </span>
  );
});

function PodChooser({ board: { choices, pods }, pod, lang, onChoose, onSearch }: PodBoardProps) {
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

interface TabProps {
  readonly pod: string;
  readonly side: BranchSide;
  readonly lang: Lang;
  /** The events of the shown attempt and of the one before it. */
  readonly event?: number | undefined;
  readonly previousEvent?: number | undefined;
}

/** Placeholder for a result that is loading (undefined) or has no nodes. */
function EmptyResult({ result, lang }: { readonly result: unknown; readonly lang: Lang }) {
  return (
    <p className="board-empty" data-busy={result === undefined}>
      {result != null && boardTexts[lang].noNodes}
    </p>
  );
}

/**
 * Returns the pixels available for rows: the window's height minus the page's bars and
 * `reservedHeight`.
 */
function useRowsHeight(reservedHeight: number): number {
  return useSyncExternalStore(subscribeToResize, () =>
    Math.max(260, getWindowSize().height / getPageScale() - 290 - reservedHeight),
  );
}

const MatrixTab = memo(function MatrixTab({
  pod,
  event,
  previousEvent,
  side,
  lang,
  isBrief,
  item,
}: TabProps & { readonly isBrief: boolean; readonly item: PodItem }) {
  const labels = boardTexts[lang];
  const height = useRowsHeight(330);
  const matrix = usePanelQuery(
    'schedulingMatrix',
    { pod, event, before: previousEvent },
    side,
    event !== undefined,
  );
  const messageParts = useMemo(() => unpackMessageParts(matrix?.wording ?? []), [matrix]);
  const highlight = useMessageHighlight(messageParts);
  const [outlined, setOutlined] = useState('');
  const { store } = useOrrery();
  // Selecting the node makes the toolbar show its actions.
  const onNode = useCallback(
    (name: string) => select(store, { kind: 'entity', id: `node/${name}` }),
    [store],
  );
  if (matrix == null) return <EmptyResult result={matrix} lang={lang} />;
  const { preemption, changes, gate, isAttempt, order } = matrix;
  return (
    <div className="board-attempt" data-brief={isBrief}>
      <div className="board-subject">
        {!isBrief && (
          <>
            <PodChip
              pod={item}
              size="large"
              width={Math.min(170, measurePod(item, { size: 'large' }).width)}
            />
            <PodRequirements
              pod={matrix.pod}
              previousPod={matrix.previousPod}
              lang={lang}
              onOutline={setOutlined}
            />
          </>
        )}
        {!isAttempt && (
          <p className="board-note">
            {gate !== null && <b>{describeRefusal(gate, lang)}. </b>}
            {labels.untried}
          </p>
        )}
        <p className="board-outcome">
          {messageParts.length === 0 && (
            <b>
              {labels.feasibleSummary(
                matrix.feasible,
                matrix.evaluated,
                isAttempt ? matrix.node : '',
              )}
            </b>
          )}
          {messageParts.length > 0 && isAttempt && <b className="board-failed">FailedScheduling</b>}{' '}
          {messageParts.length === 0 &&
            matrix.evaluated < order.length &&
            labels.notEvaluated(order.length - matrix.evaluated)}{' '}
          {matrix.tied.length > 1 && labels.tiedNodes(matrix.tied.length)}{' '}
          {changes !== null && labels.changesSince(changes)}
        </p>
      </div>
      <div className="board-main">
        {messageParts.length > 0 && <FailedMessage wording={messageParts} highlight={highlight} />}
        <ScoringError error={matrix.error} />
        {preemption !== null && (
          <p className="board-note" data-victims>
            {labels.preempts(preemption.node, matrix.pod.spec.priority ?? 0)}{' '}
            {preemption.victims
              .map(
                (victim) =>
                  `${formatPodName(getObjectKey(victim))} (${labels.priority(victim.spec.priority ?? 0)})`,
              )
              .join(', ')}
          </p>
        )}
        {order.length === 0 ? (
          <EmptyResult result={matrix} lang={lang} />
        ) : (
          <Matrix
            review={matrix}
            highlight={highlight}
            lang={lang}
            height={height}
            outlined={outlined}
            isBrief={isBrief}
            onNode={onNode}
            startsCollapsed
          />
        )}
      </div>
    </div>
  );
});

function ScoringError({ error }: { readonly error: string | undefined }) {
  return (
    error && (
      <p className="board-outcome" lang="en">
        <b className="board-failed">SchedulerError</b> <span className="mono">{error}</span>
      </p>
    )
  );
}

/**
 * Shows the profile called `name`, or else the first one, and previews how a change would affect
 * the pod's search.
 */
function ScoringTab({ name, ...tabProps }: TabProps & { readonly name: string }) {
  // Serialized to a string, because the scheduler's view is a new object in every frame.
  const serializedForm = useOrreryState(({ instant }) => {
    const profiles = [...instant.objects.values()]
      .filter((view) => view.kind === 'scheduler')
      .sort((a, b) => Number(b.isLeading) - Number(a.isLeading))
      .flatMap((view) =>
        view.configuration.profiles.map((profile) => ({ target: view.name, profile })),
      );
    return JSON.stringify(
      profiles.find(({ profile }) => getSchedulerName(profile) === name) ?? profiles[0] ?? null,
    );
  });
  const form: { target: string; profile: ProfileConfig } | null = JSON.parse(serializedForm);
  return (
    form && (
      <div className="board-scoring">
        <ScoringForm
          key={serializedForm}
          {...form}
          preview={(draft) => draft && <TrialPreview {...tabProps} profile={draft} />}
        />
      </div>
    )
  );
}

function TrialPreview({
  pod,
  event,
  profile,
  side,
  lang,
}: TabProps & { readonly profile: ProfileConfig }) {
  const labels = boardTexts[lang];
  const matrix = usePanelQuery(
    'schedulingTrial',
    { pod, event, profile },
    side,
    event !== undefined,
  );
  const highlight = useMessageHighlight(
    useMemo(() => unpackMessageParts(matrix?.wording ?? []), [matrix]),
  );
  if (!matrix?.order.length) return <EmptyResult result={matrix} lang={lang} />;
  return (
    <div className="board-trial">
      <p className="board-outcome" role="status">
        <b>{labels.previewResult(labels.choice(matrix.tied))}</b>
      </p>
      <ScoringError error={matrix.error} />
      <Matrix review={matrix} highlight={highlight} lang={lang} isBrief />
    </div>
  );
}

const PackingTab = memo(function PackingTab({
  pod,
  side,
  lang,
  onChoose,
}: TabProps & Pick<PodBoardProps, 'onChoose'>) {
  const height = useRowsHeight(120);
  const packing = usePanelQuery('schedulingPacking', { pod }, side);
  if (!packing?.boxes.ends.length) return <EmptyResult result={packing} lang={lang} />;
  return <Packing packing={packing} height={height} lang={lang} onChoose={onChoose} />;
});

const TopologyTab = memo(function TopologyTab({ pod, side, lang }: TabProps) {
  const [constraint, setConstraint] = useState(0);
  const [toggled, setToggled] = useState<readonly string[]>([]);
  const height = useRowsHeight(140);
  const toggle = useCallback(
    (path: string) =>
      setToggled((old) =>
        old.includes(path) ? old.filter((other) => other !== path) : [...old, path],
      ),
    [],
  );
  const topology = usePanelQuery('schedulingTopology', { pod, constraint, toggled }, side);
  if (!topology?.branches.ends.length) return <EmptyResult result={topology} lang={lang} />;
  return (
    <Topology
      topology={topology}
      height={height}
      lang={lang}
      onConstraint={setConstraint}
      onToggle={toggle}
    />
  );
});

const ProfilesTab = memo(function ProfilesTab({ pod, event, side, lang }: TabProps) {
  const [sides, setSides] = useState<readonly string[]>([]);
  const height = useRowsHeight(200);
  const comparison = usePanelQuery(
    'schedulingProfiles',
    { pod, event, sides },
    side,
    event !== undefined,
  );
  if (!comparison?.rows.ends.length) return <EmptyResult result={comparison} lang={lang} />;
  return <Profiles profiles={comparison} lang={lang} height={height} onProfilesChange={setSides} />;
});
