import './board.css';
import { memo, useCallback, useMemo, useState, useSyncExternalStore } from 'react';
import { sayRefusal } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { keyOf } from '../../../../kube/api';
import type { Pod } from '../../../../kube/types';
import { nameOfSelection } from '../../../../store/selection';
import { changeView, select } from '../../../../store/store';
import { useAsked, useOtherBranch } from '../../../../ui/asking';
import { printTime } from '../../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import { onResize } from '../../../../ui/pageLayout';
import { zoomAt } from '../../../../ui/size';
import type { PanelProps, Side } from '../../../../ui/viewProps';
import type { Board, Tried } from '../../board';
import { wordingOf } from '../../matrixView';
import { schedulerNameOf, type WrittenProfile } from '../../schedulerConfig';
import { ScoringForm } from '../ScoringForm';
import { boardTexts, podName } from './boardTexts';
import { Demands } from './Demands';
import { FailedMessage, useLink } from './FailedMessage';
import { Matrix } from './Matrix';
import { Packing } from './Packing';
import { Profiles } from './Profiles';
import { QueueStrip } from './QueueStrip';
import { Topology } from './Topology';

/** The scheduler's board: one pod, what each node is to it, and who else waits. Only this file knows the run. */

const TABS = ['matrix', 'scoring', 'queue', 'packing', 'topology', 'profiles'] as const;
type Tab = (typeof TABS)[number];
/** How finely countdowns hear of the clock, in microseconds. */
const TICK = 100_000;
/** From this width on the queue stands beside the rest. */
const WIDE = 940;

export default function BoardPanel({ instant, size, variant, side, isHalf }: PanelProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  const words = boardTexts[lang];
  const [wanted, choose] = useChosenPod();
  const [search, setSearch] = useState('');
  const board = useAsked('schedulingBoard', { pod: wanted, search }, side);
  const front = useOrreryState(({ view }) => TABS.find((one) => one === view.tab) ?? 'matrix');
  // Only the branch on the stage can be changed.
  const tab = front === 'scoring' && side === 'other' ? 'matrix' : front;
  const isWide =
    tab !== 'queue' &&
    tab !== 'scoring' &&
    size.width >= WIDE * (variant === 'projector' ? 1.5 : 1);
  return (
    <section
      className="board"
      aria-label={words.title}
      data-wide={isWide}
      data-busy={board === undefined}
    >
      {board?.pod === null && (
        <div className="board-main">
          <div className="board-head">
            <Tabs tab={tab} isHalf={isHalf} lang={lang} />
          </div>
          {tab === 'scoring' ? (
            <ScoringTab pod="" name={schedulerNameOf({})} side={side} lang={lang} />
          ) : (
            tab !== 'queue' && <p className="board-empty">{words.noPods}</p>
          )}
        </div>
      )}
      {board?.pod && (
        <PodBoard
          board={board}
          pod={board.pod}
          tab={tab}
          isHalf={isHalf}
          side={side}
          lang={lang}
          onChoose={choose}
          onSearch={setSearch}
        />
      )}
      {board && (isWide || tab === 'queue') && (
        <QueueStrip
          board={board}
          most={isWide ? 3 : undefined}
          now={Math.ceil(instant.at / TICK) * TICK}
          lang={lang}
          onChoose={choose}
        />
      )}
    </section>
  );
}

/** The pod that the page has selected last; it stays while something else is looked at. */
function useChosenPod() {
  const { store } = useOrrery();
  const selected = useOrreryState(
    ({ selection }) => /^pod\/(.+)$/.exec(nameOfSelection(selection) ?? '')?.[1],
  );
  const [kept, keep] = useState(selected ?? '');
  if (selected !== undefined && selected !== kept) keep(selected);
  // The inspector is not opened for it: it would lie over the answer.
  const choose = useCallback(
    (key: string) => select(store, { kind: 'entity', id: `pod/${key}` }),
    [store],
  );
  return [kept, choose] as const;
}

interface PodBoardProps {
  readonly board: Board;
  readonly pod: Pod;
  readonly tab: Tab;
  /** Beside another branch. */
  readonly isHalf: boolean;
  readonly side: Side;
  readonly lang: Lang;
  readonly onChoose: (key: string) => void;
  readonly onSearch: (text: string) => void;
}

const PodBoard = memo(function PodBoard(props: PodBoardProps) {
  const { board, pod, tab, isHalf, side, lang, onChoose } = props;
  const { session } = useOrrery();
  const other = useOtherBranch(side);
  const words = boardTexts[lang];
  // Unless an earlier attempt is looked at, the board goes on to each new one.
  const [earlier, setEarlier] = useState<number>();
  const { attempts } = board;
  const found = attempts.findIndex(({ event }) => event === earlier);
  const index = found < 0 ? attempts.length - 1 : found;
  const tried = ['matrix', 'scoring', 'profiles'].includes(tab) ? attempts[index] : undefined;
  const asked = { pod: keyOf(pod), side, lang };

  async function goTo({ event }: Tried): Promise<void> {
    if (other !== undefined) await session.switchBranch(other.name);
    onChoose(keyOf(pod));
    setEarlier(undefined);
    session.step({ step: event + 1 });
  }
  const stepper = (to: number, label: string, sign: string) => (
    <button
      type="button"
      className="quiet"
      aria-label={label}
      // Not `disabled`: the focus would be lost with the last step.
      aria-disabled={attempts[to] === undefined}
      onClick={() => attempts[to] && setEarlier(attempts.slice(0, -1)[to]?.event)}
    >
      {sign}
    </button>
  );

  return (
    <div className="board-main">
      <div className="board-head">
        <Chooser {...props} />
        {tried === undefined
          ? !isHalf && tab !== 'queue' && <span className="look">{words.asItIsNow}</span>
          : (!isHalf || attempts.length > 1) && (
              <span className="board-attempts">
                {attempts.length > 1 && stepper(index - 1, words.earlier, '‹')}
                {words.attempt(index + 1, attempts.length)}
                {attempts.length > 1 && stepper(index + 1, words.later, '›')}
                <button type="button" className="link" onClick={() => void goTo(tried)}>
                  {words.goTo(printTime(tried.at))}
                </button>
              </span>
            )}
        <Tabs tab={tab} isHalf={isHalf} lang={lang} />
      </div>
      {!board.hasScheduler && !pod.spec.nodeName && (
        <p className="board-note">{words.ofNobody(pod.spec.schedulerName ?? '')}</p>
      )}
      {attempts.length === 0 && pod.spec.nodeName && (
        <p className="board-note">{words.cameBound(pod.spec.nodeName)}</p>
      )}
      {pod.status.phase === 'Failed' && pod.status.reason && (
        <p className="board-note">
          {words.failedThere} <b className="mono">{pod.status.reason}</b>
          {' · '}
          <span className="mono">{pod.status.message}</span>
        </p>
      )}
      {tab === 'matrix' && (
        <MatrixTab
          {...asked}
          isBrief={isHalf}
          event={tried?.event}
          before={attempts[index - 1]?.event}
        />
      )}
      {tab === 'scoring' && (
        <ScoringTab {...asked} event={tried?.event} name={schedulerNameOf(pod.spec)} />
      )}
      {tab === 'packing' && <PackingTab {...asked} onChoose={onChoose} />}
      {tab === 'topology' && <TopologyTab {...asked} />}
      {tab === 'profiles' && <ProfilesTab {...asked} event={tried?.event} />}
    </div>
  );
});

const Tabs = memo(function Tabs({
  tab,
  isHalf,
  lang,
}: Pick<PodBoardProps, 'tab' | 'isHalf' | 'lang'>) {
  const { store } = useOrrery();
  const words = boardTexts[lang];
  const show = (one: string) => changeView(store, { tab: one === TABS[0] ? '' : one });
  return isHalf ? (
    <select aria-label={words.view} value={tab} onChange={({ target }) => show(target.value)}>
      {TABS.map((one) => (
        <option key={one} value={one}>
          {words.tabs[one]}
        </option>
      ))}
    </select>
  ) : (
    <span className="board-tabs">
      {TABS.map((one) => (
        <button key={one} type="button" aria-pressed={one === tab} onClick={() => show(one)}>
          {words.tabs[one]}
        </button>
      ))}
    </span>
  );
});

function Chooser({ board: { choices, pods }, pod, lang, onChoose, onSearch }: PodBoardProps) {
  const words = boardTexts[lang];
  const [search, setSearch] = useState('');
  const own = { key: keyOf(pod), node: pod.spec.nodeName ?? '' };
  const all = choices.first.some(({ key }) => key === own.key)
    ? choices.first
    : [own, ...choices.first];
  const more = choices.count - choices.first.length;
  // A browser measures all options whenever one changes, and among many pods one always does.
  const [isInUse, setInUse] = useState(false);
  const offered = more === 0 || isInUse ? all : [own];
  return (
    <>
      <select
        className="mono"
        aria-label={words.pod}
        value={own.key}
        onPointerDown={() => setInUse(true)}
        onFocus={() => setInUse(true)}
        onBlur={() => setInUse(false)}
        onChange={({ target }) => onChoose(target.value)}
      >
        {offered.map(({ key, node }) => (
          <option key={key} value={key}>{`${podName(key)} · ${node || 'Pending'}`}</option>
        ))}
        {more > 0 && isInUse && <option disabled>{words.more(more)}</option>}
      </select>
      {(search !== '' || choices.first.length < pods) && (
        <input
          type="search"
          aria-label={words.search}
          placeholder={words.search}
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
  readonly side: Side;
  readonly lang: Lang;
  /** Of the attempt that is shown, and of the one before it. */
  readonly event?: number | undefined;
  readonly before?: number | undefined;
}

/** In place of an answer that is on its way (undefined), or that has no nodes. */
function Nothing({ answer, lang }: { readonly answer: unknown; readonly lang: Lang }) {
  return (
    <p className="board-empty" data-busy={answer === undefined}>
      {answer != null && boardTexts[lang].noNodes}
    </p>
  );
}

/** Pixels for rows: the window's, without the page's bars and what stands `around` the rows. */
function useRoom(around: number): number {
  return useSyncExternalStore(onResize, () =>
    Math.max(260, window.innerHeight / zoomAt(document.body) - 290 - around),
  );
}

const MatrixTab = memo(function MatrixTab({
  pod,
  event,
  before,
  side,
  lang,
  isBrief,
}: TabProps & { readonly isBrief: boolean }) {
  const words = boardTexts[lang];
  const height = useRoom(290);
  const matrix = useAsked('schedulingMatrix', { pod, event, before }, side, event !== undefined);
  const wording = useMemo(() => wordingOf(matrix?.wording ?? []), [matrix]);
  const link = useLink(wording);
  const [outlined, outline] = useState('');
  const { store } = useOrrery();
  // The toolbar then offers what can be done to it.
  const onNode = useCallback(
    (name: string) => select(store, { kind: 'entity', id: `node/${name}` }),
    [store],
  );
  if (matrix == null) return <Nothing answer={matrix} lang={lang} />;
  const { preemption, changes, gate, isTried, order } = matrix;
  return (
    <>
      {!isBrief && <Demands pod={matrix.pod} was={matrix.was} lang={lang} onOutline={outline} />}
      {!isTried && (
        <p className="board-note">
          {gate !== null && <b>{sayRefusal(gate, lang)}. </b>}
          {words.untried}
        </p>
      )}
      <p className="board-outcome">
        {wording.length === 0 && (
          <b>{words.found(matrix.feasible, matrix.asked, isTried ? matrix.node : '')}</b>
        )}
        {wording.length > 0 && isTried && <b className="board-failed">FailedScheduling</b>}{' '}
        {wording.length === 0 &&
          matrix.asked < order.length &&
          words.unasked(order.length - matrix.asked)}{' '}
        {matrix.tied.length > 1 && words.chance(matrix.tied.length)}{' '}
        {changes !== null && words.since(changes)}
      </p>
      {wording.length > 0 && <FailedMessage wording={wording} link={link} />}
      <ScoringError error={matrix.error} />
      {preemption !== null && (
        <p className="board-note" data-victims>
          {words.preempts(preemption.node, matrix.pod.spec.priority ?? 0)}{' '}
          {preemption.victims
            .map((one) => `${podName(keyOf(one))} (${words.priority(one.spec.priority ?? 0)})`)
            .join(', ')}
        </p>
      )}
      {order.length === 0 ? (
        <Nothing answer={matrix} lang={lang} />
      ) : (
        <Matrix
          review={matrix}
          link={link}
          lang={lang}
          height={height}
          outlined={outlined}
          isBrief={isBrief}
          onNode={onNode}
        />
      )}
    </>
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

/** The profile of that `name`, else the first that there is, and what a change would make of the pod's search. */
function ScoringTab({ name, ...asked }: TabProps & { readonly name: string }) {
  // As text: a scheduler's view is another one in every frame.
  const found = useOrreryState(({ instant }) => {
    const all = [...instant.objects.values()]
      .filter((one) => one.kind === 'scheduler')
      .sort((a, b) => Number(b.isLeading) - Number(a.isLeading))
      .flatMap((one) =>
        one.configuration.profiles.map((profile) => ({ target: one.name, profile })),
      );
    return JSON.stringify(
      all.find(({ profile }) => schedulerNameOf(profile) === name) ?? all[0] ?? null,
    );
  });
  const form: { target: string; profile: WrittenProfile } | null = JSON.parse(found);
  return (
    form && (
      <div className="board-scoring">
        <ScoringForm
          key={found}
          {...form}
          preview={(draft) => draft && <Trial {...asked} profile={draft} />}
        />
      </div>
    )
  );
}

function Trial({
  pod,
  event,
  profile,
  side,
  lang,
}: TabProps & { readonly profile: WrittenProfile }) {
  const words = boardTexts[lang];
  const matrix = useAsked('schedulingTrial', { pod, event, profile }, side, event !== undefined);
  const link = useLink(useMemo(() => wordingOf(matrix?.wording ?? []), [matrix]));
  if (!matrix?.order.length) return <Nothing answer={matrix} lang={lang} />;
  return (
    <div className="board-trial">
      <p className="board-outcome" role="status">
        <b>{words.trial(words.takes(matrix.tied))}</b>
      </p>
      <ScoringError error={matrix.error} />
      <Matrix review={matrix} link={link} lang={lang} isBrief />
    </div>
  );
}

const PackingTab = memo(function PackingTab({
  pod,
  side,
  lang,
  onChoose,
}: TabProps & Pick<PodBoardProps, 'onChoose'>) {
  const height = useRoom(120);
  const packing = useAsked('schedulingPacking', { pod }, side);
  if (!packing?.boxes.ends.length) return <Nothing answer={packing} lang={lang} />;
  return <Packing packing={packing} height={height} lang={lang} onChoose={onChoose} />;
});

const TopologyTab = memo(function TopologyTab({ pod, side, lang }: TabProps) {
  const [constraint, setConstraint] = useState(0);
  const [toggled, setToggled] = useState<readonly string[]>([]);
  const height = useRoom(140);
  const toggle = useCallback(
    (path: string) =>
      setToggled((old) =>
        old.includes(path) ? old.filter((one) => one !== path) : [...old, path],
      ),
    [],
  );
  const topology = useAsked('schedulingTopology', { pod, constraint, toggled }, side);
  if (!topology?.branches.ends.length) return <Nothing answer={topology} lang={lang} />;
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
  const height = useRoom(200);
  const both = useAsked('schedulingProfiles', { pod, event, sides }, side, event !== undefined);
  if (!both?.rows.ends.length) return <Nothing answer={both} lang={lang} />;
  return <Profiles profiles={both} lang={lang} height={height} onSides={setSides} />;
});
