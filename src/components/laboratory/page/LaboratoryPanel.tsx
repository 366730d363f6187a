import './laboratory.css';
import { type ReactNode, useCallback, useDeferredValue, useId, useMemo, useState } from 'react';
import { changeView } from '../../../store/store';
import { HatchPattern } from '../../../ui/Drawing';
import { later, part } from '../../../ui/later';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import type { ObjectSource } from '../../etcd/page/world';
import { useCutter } from '../../network/page/Cutter';
import type { CheckAsk, CheckNews } from '../checker/live';
import type { CheckFile } from './CheckHistory';
import { sharedSpan } from './clientsLayout';
import type { Estimate, Measured, QuorumAsk } from './estimate';
import { Lane } from './Lane';
import { LettersTable } from './LettersTable';
import { Plane } from './Plane';
import { saveHistory } from './saveHistory';
import { readLab } from './sentences';
import type { StripPaper } from './stripLayout';
import { texts as allTexts, type Lang } from './texts';

export interface CapPanelProps {
  readonly objects: ObjectSource;
  /** `lab/etcd`, `lab/etcd/n1`, or `event/118` for an operation of a client. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  /** Name of the workload's first key, which the nodes' values belong to. */
  readonly register: string;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  readonly tableView: boolean;
  readonly onTableView: (on: boolean) => void;
  /** CSS pixels that the panel may use; it is as tall as it needs to be. */
  readonly width: number;
  /** Opens the scenario that shows a corner of the note's triangle or tree; null = there is no index. */
  readonly onOpen?: ((scenarioId: string) => void) | null;
  /** Answers the quorum explorer; null = there is none. */
  readonly estimate?: Estimate | null;
  readonly measured?: Measured | null;
  /** Nodes and what their clients got come first; what compares and explains is drawn once they can be seen. */
  readonly isSeen?: boolean;
  /** Laid over each store's row of nodes, such as what cuts it. */
  readonly over?: ((paper: StripPaper) => ReactNode) | null;
  /** Judges a recorded history; null = there is no such section. */
  readonly check?: CheckFile | null;
  /** Saves what the clients of a lane sent and heard until now; null = nobody can. */
  readonly onSave?: ((lane: string) => void) | null;
}

// Fetched when they are opened.
const checker = later(() => import('../../../player/check'));
const NoteIndex = part(() => import('./NoteIndex'));
const CheckHistory = part(() => import('./CheckHistory'));
const PbsExplorer = part(() => import('./PbsExplorer'));

/** Everything is half as large again on a projector, so that nothing is smaller than 18 px. */
const PROJECTOR = 1.5;

/** The stores of a branch. Beside another one they are only looked at: explorer, checker and index stand alone. */
export default function Laboratory({ instant, size, variant, side, isHalf }: PanelProps) {
  const { store, session } = useOrrery();
  const { selection, onSelect } = usePicking(side, true);
  const register = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.lab?.workload.keys[0] ?? 'x',
  );
  const { lang, tableView } = useOrreryState(({ view }) => view);
  const over = useCutter(side);
  const isSeen = useDeferredValue(true, false);
  const estimate = useCallback((ask: QuorumAsk) => session.query('quorum', ask), [session]);
  const onPick = useCallback(
    (name: string | null) => {
      onSelect(name);
      // What can be done to a link stands in the network panel.
      if (name?.startsWith('link/') === true) changeView(store, { networkOpen: true });
    },
    [store, onSelect],
  );
  const onSave = useCallback(
    async (lane: string) => {
      const { run, instant } = store.getState();
      if (run === null) return;
      const scenario = run.input.scenario.id;
      await saveHistory(session.query, { scenario, lane, at: instant.at });
    },
    [session, store],
  );
  return (
    <CapPanel
      objects={instant.objects}
      selection={selection}
      onSelect={onPick}
      register={register}
      lang={lang}
      variant={variant}
      tableView={tableView}
      onTableView={(on) => changeView(store, { tableView: on })}
      width={size.width}
      over={over}
      isSeen={isSeen}
      {...(!isHalf && side === 'own' && { onOpen: openScenario, estimate, check, onSave })}
    />
  );
}

/** The checker's thread is begun when its code has come. */
function check(ask: CheckAsk, hear: (news: CheckNews) => void): () => void {
  let end: (() => void) | null = null;
  let isOver = false;
  void checker().then(({ startCheck }) => {
    if (!isOver) end = startCheck(ask, hear);
  });
  return () => {
    isOver = true;
    end?.();
  };
}

function openScenario(id: string): void {
  // A frame shares its history with the page around it.
  window.location[parent === window ? 'assign' : 'replace'](`#/s/${id}`);
}

/** The laboratory of CAP and PACELC: the same cut and the same clients for several stores, and what they got. */
export function CapPanel(props: CapPanelProps) {
  const { objects, selection, onSelect, register, lang, variant, tableView, width } = props;
  const { onOpen = null, estimate = null, measured = null } = props;
  const { check = null, onSave = null, over = null, isSeen = true } = props;
  const texts = allTexts[lang];
  const { lanes, network } = useMemo(() => readLab(objects), [objects]);
  const all = useMemo(() => sharedSpan(lanes), [lanes]);
  const span = isSeen ? all : null;
  if (lanes.length === 0) return <p className="look">{texts.empty}</p>;
  const scale = variant === 'projector' ? PROJECTOR : 1;
  const { columns, laneWidth, plane, planeWidth } = arrange(width, lanes.length, scale);
  const shared = { lanes, scale, selection, tableView, lang, texts, onSelect };
  const hasMore = onOpen !== null || estimate !== null || check !== null;
  return (
    <div className={`cap ${variant} ${plane}`} lang={lang}>
      <svg width="0" height="0" aria-hidden="true" className="fills">
        <HatchPattern id="cap-hatch" />
      </svg>
      <div
        className="cap-lanes"
        style={{ gridTemplateColumns: `repeat(${columns}, ${laneWidth}px)` }}
      >
        {lanes.map((lane, position) => (
          <Lane
            key={lane.id}
            {...shared}
            lane={lane}
            position={position}
            network={network}
            span={span}
            register={register}
            width={laneWidth}
            over={over}
            onSave={onSave}
          />
        ))}
      </div>
      <div className="cap-side">
        <button
          type="button"
          className="cap-tool"
          data-turns-table
          aria-pressed={tableView}
          onClick={() => props.onTableView(!tableView)}
        >
          {tableView ? texts.drawing : texts.table}
        </button>
        {isSeen && <Plane {...shared} width={planeWidth} />}
        {isSeen && <LettersTable lanes={lanes} lang={lang} texts={texts} />}
      </div>
      {hasMore && isSeen && (
        <div className="cap-more">
          {onOpen !== null && (
            <Section title={texts.sections.note}>
              <NoteIndex lang={lang} width={width} scale={scale} onOpen={onOpen} />
            </Section>
          )}
          {estimate !== null && (
            <Section title={texts.sections.pbs}>
              <PbsExplorer
                estimate={estimate}
                measured={measured}
                lang={lang}
                scale={scale}
                width={Math.min(width, 340 * scale)}
              />
            </Section>
          )}
          {check !== null && (
            <Section title={texts.sections.check}>
              <CheckHistory check={check} lang={lang} />
            </Section>
          )}
        </div>
      )}
    </div>
  );
}

/** Something more, closed until it is asked for; what is inside is not even made before. */
function Section({ title, children }: { title: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  return (
    <section className="cap-section">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen((before) => !before)}
      >
        <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> {title}
      </button>
      <div id={id} hidden={!isOpen}>
        {isOpen && children}
      </div>
    </section>
  );
}

/** Who stands where, in CSS pixels. */
interface Arrangement {
  /** Lanes side by side; the others wrap. */
  readonly columns: number;
  readonly laneWidth: number;
  /** The plane to the right of the lanes, or under them. */
  readonly plane: 'beside' | 'below';
  readonly planeWidth: number;
}

/** The mock's plane, and the space between columns. */
const PLANE = 284;
export const GAP = 30;
/** With less a table by side does not fit any more. */
const LEAST = 300;
/** A single lane does not become a hall. */
const MOST = 560;

/** `scale` = how much larger than the reference everything is drawn. */
export function arrange(width: number, lanes: number, scale: number): Arrangement {
  const wide = width / scale;
  const beside = wide - PLANE - GAP;
  const inRow = (room: number) => Math.max(1, Math.floor((room + GAP) / (LEAST + GAP)));
  const columnsBeside = Math.min(lanes, inRow(beside));
  // Lanes are compared by position, so all in one row is worth more than the plane beside them; and with
  // the plane beside there must be at least two, or the lanes would be a tower.
  const columnsBelow = even(lanes, inRow(wide));
  const isBeside = beside >= LEAST && (columnsBeside === lanes || columnsBeside === columnsBelow);
  const columns = isBeside ? columnsBeside : columnsBelow;
  const room = isBeside ? beside : wide;
  const laneWidth = Math.min(MOST, Math.floor((room - GAP * (columns - 1)) / columns));
  return {
    columns,
    laneWidth: laneWidth * scale,
    plane: isBeside ? 'beside' : 'below',
    planeWidth: Math.min(PLANE * 1.25, isBeside ? PLANE : wide) * scale,
  };
}

/** Four in rows of three would leave one alone. */
function even(lanes: number, most: number): number {
  return Math.ceil(lanes / Math.ceil(lanes / most));
}
