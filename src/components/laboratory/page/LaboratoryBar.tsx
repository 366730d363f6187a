import '../../../ui/styles/acting.css';
import './bar.css';
import { type ReactNode, useCallback, useEffect, useId, useMemo, useState } from 'react';
import type { Action } from '../../../actions/registry';
import type { Lang } from '../../../i18n/text';
import { obstacleToActing } from '../../../store/acting';
import { networkOf } from '../../../store/selectors';
import { Menu } from '../../../ui/Menu';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import type { Layout } from '../../../ui/pageLayout';
import { useToolbar } from '../../../ui/useToolbar';
import { typicalLatency } from '../../network/sim/latency';
import type { LinkView } from '../../network/types';
import type { LaneView } from '../laneView';
import { type ReadMode, readModesOf } from '../types';
import { readLab } from './sentences';
import { type Situation, situationsOf } from './situations';

type Sheet = 'cut' | 'machine' | 'reads' | 'knobs';
/** More than these do not fit into the row. */
const READS_IN_ROW = 2;

/** Everything that can be done to the laboratory's machines, in one row above its stores. */
export default function LabBar({ layout }: { layout: Layout }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const nodes = useOrreryState(({ run }) => run?.input.scenario.cluster.lab?.nodes ?? NOBODY);
  const isCut = useOrreryState(({ instant }) => (networkOf(instant.objects)?.cuts.length ?? 0) > 0);
  const status = useOrreryState(({ instant }) => statusOf(instant.objects.values()));
  const objects = useOrreryState(({ instant }) => instant.objects);
  const { lanes } = useMemo(() => readLab(objects), [objects]);
  const { session } = useOrrery();
  const obstacle = useOrreryState(obstacleToActing);
  const [open, setOpen] = useState<Sheet | null>(null);
  const { ref, handlers } = useToolbar();
  const sheet = (name: Sheet) => ({
    isOpen: open === name,
    onOpen: (isOpen: boolean) => setOpen((now) => (isOpen ? name : now === name ? null : now)),
  });
  const perform = (actions: readonly Action[]) => {
    setOpen(null);
    void session.act(actions);
  };
  const [first] = lanes;
  const sliders = first !== undefined && <Sliders first={first} words={words} />;
  const asked = askedLanes(lanes);
  const reads = asked.length > 0 && <Reads lanes={asked} words={words} />;
  // Two columns are too narrow for all of it, and a wall's tables need the rows.
  const hasRoom = layout === 'wide' || layout === 'article';
  const isOver = obstacle !== 'none';
  const button = (
    label: string,
    title: string,
    deed: Action | readonly Action[],
    isIdle = false,
  ) => (
    <button
      key={label}
      type="button"
      data-tool
      title={isOver ? words.atEnd : title}
      aria-disabled={isOver || isIdle}
      onClick={() => {
        if (!isOver && !isIdle) perform('do' in deed ? [deed] : deed);
      }}
    >
      {label}
    </button>
  );
  return (
    <div className="acting" data-acting>
      <div ref={ref} className="acting-tools" role="toolbar" aria-label={words.bar} {...handlers}>
        <Menu label={words.cut} title={words.cutTitle} {...sheet('cut')}>
          <ul className="menu-list">
            {situationsOf(nodes).map(({ kind, name, label, actions }) => (
              <li key={`${kind} ${label}`}>
                {button(
                  [name, words.situation[kind](label)].filter(Boolean).join('  '),
                  words.situationTitle[kind],
                  actions,
                )}
              </li>
            ))}
          </ul>
        </Menu>
        {button(words.heal, words.healTitle, { do: 'heal' }, !isCut)}
        <Menu label={words.machine} title={words.machineTitle} {...sheet('machine')}>
          <ul className="menu-list">
            {nodes.map((name) => {
              const now = status.split(' ')[nodes.indexOf(name)];
              return (
                <li key={name}>
                  {now === 'stopped'
                    ? button(words.restart(name), words.machineTitle, {
                        do: 'restart',
                        target: name,
                      })
                    : button(words.crash(name), words.machineTitle, {
                        do: 'crash',
                        target: name,
                        signal: 'KILL',
                      })}
                  {now === 'paused'
                    ? button(words.resume(name), words.machineTitle, { do: 'resume', target: name })
                    : button(
                        words.pause(name),
                        words.machineTitle,
                        { do: 'pause', target: name },
                        now === 'stopped',
                      )}
                </li>
              );
            })}
          </ul>
        </Menu>
        {!hasRoom ? (
          <Menu label={words.knobs} title={words.knobsTitle} {...sheet('knobs')}>
            <span className="lab-knobs">
              {sliders}
              {reads}
            </span>
          </Menu>
        ) : (
          <>
            <span className="acting-gap" />
            <span className="lab-knobs">
              {sliders}
              {asked.length <= READS_IN_ROW || layout === 'article' ? (
                reads
              ) : (
                <Menu label={words.readsMenu} title={words.readsTitle} {...sheet('reads')}>
                  {reads}
                </Menu>
              )}
            </span>
          </>
        )}
      </div>
    </div>
  );
}

const NOBODY: readonly string[] = [];

/** Status of each machine as one word each; all lanes share their machines' fate. */
function statusOf(objects: Iterable<{ readonly kind: string }>): string {
  for (const object of objects) {
    if (object.kind !== 'lane') continue;
    // Only lanes are of this kind.
    return (object as LaneView).nodes.map(({ status }) => status).join(' ');
  }
  return '';
}

/** Round trips and rates that the sliders know, in microseconds. */
const TRIPS = [1_000, 2_000, 5_000, 10_000, 20_000, 40_000, 80_000, 160_000];
const RATES = [20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000];

/** How far the machines are from each other, and how often clients send; from the beginning of the run on. */
function Sliders({ first, words }: { first: LaneView; words: LabTexts }) {
  const trip = useOrreryState(({ instant }) =>
    roundTripOf(networkOf(instant.objects)?.links ?? []),
  );
  return (
    <>
      <StartSlider
        name="distance"
        label={words.distance}
        title={words.distanceTitle}
        stops={TRIPS}
        now={trip}
        say={(micros) => words.roundTrip(millis(micros))}
        actionOf={apart}
      />
      <StartSlider
        name="clients"
        label={words.clients}
        title={words.clientsTitle}
        stops={RATES}
        now={first.pace}
        say={(micros) => words.rate(first.recent.clients.length, millis(micros))}
        actionOf={paced}
      />
    </>
  );
}

/** The kinds of read of all stores that have several. */
function Reads({ lanes, words }: { lanes: readonly LaneView[]; words: LabTexts }) {
  return (
    <span className="lab-reads">
      <span aria-hidden="true">{words.readsIn}</span>
      {lanes.map((lane) => (
        <ReadsSelect key={lane.id} lane={lane} words={words} />
      ))}
    </span>
  );
}

/** Stores whose protocol has several kinds of read. */
function askedLanes(lanes: readonly LaneView[]): readonly LaneView[] {
  return lanes.filter(({ protocol }) => readModesOf(protocol.kind).length > 0);
}

function apart(trip: number) {
  return { do: 'network', latency: { kind: 'constant', value: trip / 2 } } as const;
}

function paced(every: number) {
  return { do: 'clients', every } as const;
}

function millis(micros: number): string {
  return String(micros / 1_000);
}

/** The longest round trip between two machines, without jitter. */
function roundTripOf(links: readonly Pick<LinkView, 'latency'>[]): number {
  return 2 * Math.max(0, ...links.map(({ latency }) => typicalLatency(latency)));
}

/** What kind of read the clients of one store ask for; nothing where its protocol has one kind only. */
function ReadsSelect({ lane, words }: { lane: LaneView; words: LabTexts }) {
  const { name, protocol } = lane;
  const modes = readModesOf(protocol.kind);
  const actionOf = useCallback(
    (mode: ReadMode) => ({ do: 'reads', lane: name, mode }) as const,
    [name],
  );
  const { wanted, want } = useAtStart(actionOf);
  if (!('reads' in protocol)) return null;
  return (
    <span
      className="lab-knob"
      data-knob={`reads ${name}`}
      title={words.readsTitle}
      data-busy={wanted !== null}
    >
      <span aria-hidden="true">{name}</span>
      <select
        data-tool
        aria-label={words.reads(name)}
        value={wanted ?? protocol.reads}
        onChange={(event) => {
          const mode = modes.find((one) => one === event.target.value);
          if (mode !== undefined) want(mode);
        }}
      >
        {modes.map((mode) => (
          <option key={mode}>{mode}</option>
        ))}
      </select>
    </span>
  );
}

/** A setting that takes one of some values, in microseconds, ascending. */
function StartSlider({
  name,
  label,
  title,
  stops,
  now,
  say,
  actionOf,
}: {
  /** For tests and styles. */
  readonly name: string;
  readonly label: ReactNode;
  readonly title: string;
  readonly stops: readonly number[];
  readonly now: number;
  readonly say: (value: number) => string;
  /** The same function each time. */
  readonly actionOf: (value: number) => Action;
}) {
  const id = useId();
  const { wanted, want } = useAtStart(actionOf);
  const shown = wanted ?? now;
  return (
    <span className="lab-knob" data-knob={name} title={title} data-busy={wanted !== null}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        data-tool
        type="range"
        min={0}
        max={stops.length - 1}
        value={stops.reduce((best, stop, i) => (shown >= stop ? i : best), 0)}
        aria-valuetext={say(shown)}
        // Its arrows are its own: they do not move along the run.
        onKeyDown={(event) => {
          if (event.key.startsWith('Arrow')) event.stopPropagation();
        }}
        onChange={(event) => {
          const stop = stops[Number(event.target.value)];
          if (stop !== undefined) want(stop);
        }}
      />
      <output htmlFor={id}>{say(shown)}</output>
    </span>
  );
}

/** The run is computed anew when the hand has rested for this long, in milliseconds. */
const REST = 200;

/**
 * A setting of the run: a deed at its beginning, so that what is measured before a cut changes with it. `wanted` =
 * where the hand has left it until the run is there.
 */
function useAtStart<T>(actionOf: (value: T) => Action): {
  readonly wanted: T | null;
  readonly want: (value: T) => void;
} {
  const { session } = useOrrery();
  const [wanted, want] = useState<T | null>(null);

  useEffect(() => {
    if (wanted === null) return;
    const timer = setTimeout(() => {
      void session
        .actAtStart([actionOf(wanted)])
        .then(() => want((newest) => (newest === wanted ? null : newest)));
    }, REST);
    return () => clearTimeout(timer);
    // What a value means does not change.
  }, [session, wanted, actionOf]);

  return { wanted, want };
}

interface LabTexts {
  readonly bar: string;
  readonly cut: string;
  readonly cutTitle: string;
  readonly situation: Readonly<Record<Situation['kind'], (label: string) => string>>;
  readonly situationTitle: Readonly<Record<Situation['kind'], string>>;
  readonly heal: string;
  readonly healTitle: string;
  readonly machine: string;
  readonly machineTitle: string;
  readonly crash: (name: string) => string;
  readonly restart: (name: string) => string;
  readonly pause: (name: string) => string;
  readonly resume: (name: string) => string;
  readonly distance: string;
  readonly distanceTitle: string;
  readonly roundTrip: (milliseconds: string) => string;
  readonly clients: string;
  readonly clientsTitle: string;
  readonly rate: (clients: number, milliseconds: string) => string;
  readonly knobs: string;
  readonly knobsTitle: string;
  readonly readsMenu: string;
  readonly readsIn: string;
  readonly reads: (lane: string) => string;
  readonly readsTitle: string;
  readonly atEnd: string;
}

export const texts: Readonly<Record<Lang, LabTexts>> = {
  en: {
    bar: 'What can be done to the machines of all stores',
    cut: 'Cut',
    cutTitle: 'Cut the network for every store at once',
    situation: {
      same: () => 'all near, 1 ms there and back',
      cross: (label) => `${label}, 80 ms there and back`,
      cut: (label) => label,
      flap: (label) => `${label} comes and goes`,
    },
    situationTitle: {
      same: 'Nothing is cut; every machine is near every other',
      cross: 'Nothing is cut; regions are far from each other',
      cut: 'Cut the network for every store at once',
      flap: 'Out for 1.5 s, back for 1.5 s, until the network is healed',
    },
    heal: 'Heal the network',
    healTitle: 'All machines reach each other again',
    machine: 'Machines',
    machineTitle: 'Stop, start, freeze or thaw a machine',
    crash: (name) => `Stop ${name}`,
    restart: (name) => `Start ${name}`,
    pause: (name) => `Freeze ${name}`,
    resume: (name) => `Thaw ${name}`,
    distance: 'Round trip',
    distanceTitle: 'How long a message and its answer take, from the beginning of the run on',
    roundTrip: (milliseconds) => `${milliseconds} ms`,
    clients: 'Clients',
    clientsTitle: 'How often each client sends an operation, from the beginning of the run on',
    rate: (clients, milliseconds) => `${clients}, one op per ${milliseconds} ms`,
    knobs: 'Settings',
    knobsTitle: 'What holds from the beginning of the run on',
    readsMenu: 'Reads',
    readsIn: 'Reads in',
    reads: (lane) => `Reads in ${lane}`,
    readsTitle: 'What kind of read clients ask for, from the beginning of the run on',
    atEnd: 'The run is over: go back to act',
  },
  ko: {
    bar: '모든 저장소의 머신에 할 수 있는 일',
    cut: '끊기',
    cutTitle: '모든 저장소의 네트워크를 한꺼번에 끊기',
    situation: {
      same: () => '모두 가까움, 왕복 1 ms',
      cross: (label) => `${label}, 왕복 80 ms`,
      cut: (label) => label,
      flap: (label) => `${label} 연결이 끊겼다 이어졌다`,
    },
    situationTitle: {
      same: '끊긴 곳 없이 모든 머신이 서로 가까워요',
      cross: '끊긴 곳 없이 지역끼리 멀리 떨어져 있어요',
      cut: '모든 저장소의 네트워크를 한꺼번에 끊기',
      flap: '네트워크를 이을 때까지 1.5초 끊기고 1.5초 이어지기를 되풀이해요',
    },
    heal: '네트워크 잇기',
    healTitle: '모든 머신이 다시 서로 닿게 하기',
    machine: '머신',
    machineTitle: '머신 정지, 시작, 얼리기, 녹이기',
    crash: (name) => `${name} 정지`,
    restart: (name) => `${name} 시작`,
    pause: (name) => `${name} 얼리기`,
    resume: (name) => `${name} 녹이기`,
    distance: '왕복 시간',
    distanceTitle: '메시지와 답이 걸리는 시간, 실행 처음부터',
    roundTrip: (milliseconds) => `${milliseconds} ms`,
    clients: '클라이언트',
    clientsTitle: '클라이언트마다 연산을 보내는 간격, 실행 처음부터',
    rate: (clients, milliseconds) => `${clients}개, ${milliseconds} ms마다 하나`,
    knobs: '설정',
    knobsTitle: '실행 처음부터 적용되는 값',
    readsMenu: '읽기',
    readsIn: '읽기',
    reads: (lane) => `${lane} 읽기`,
    readsTitle: '클라이언트가 요청하는 읽기 종류, 실행 처음부터',
    atEnd: '실행이 끝났어요. 되돌아가야 할 수 있어요',
  },
};
