/** Panel of the consistency lab. */

import './lab.css';
import { type ReactNode, useCallback, useDeferredValue, useId, useMemo, useState } from 'react';
import { lazyComponent, lazyImport } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import type { PanelProps } from '../../hooks/viewProps';
import type { CheckProgress, CheckRequest } from '../../sim/consistency/checker/incrementalChecker';
import { changeView } from '../../store/store';
import type { ObjectSource } from '../etcd/raftWorld';
import { useCutOverlay } from '../network/useCutOverlay';
import type { CheckFile } from './CheckHistory';
import { getSharedSpan } from './clientsLayout';
import { Lane, type StripCanvas } from './Lane';
import { LettersTable } from './LettersTable';
import { type Lang, labTexts } from './labTexts';
import { readLabObjects } from './laneSummary';
import { PacelcPlane } from './PacelcPlane';
import type { EstimateQuorum, MeasuredStaleness, QuorumQuery } from './pbsEstimate';
import { saveHistory } from './saveHistory';

export interface CapPanelProps {
  readonly objects: ObjectSource;
  /** `lab/etcd`, `lab/etcd/n1`, or `event/118` for a client operation. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  /** Name of the workload's first key, which the nodes' values belong to. */
  readonly register: string;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  readonly tableView: boolean;
  readonly onTableView: (on: boolean) => void;
  /** Available width in CSS pixels. The panel chooses its own height. */
  readonly width: number;
  /** Opens the scenario for a corner of the CAP triangle or PACELC tree; null hides that index. */
  readonly onOpen?: ((scenarioId: string) => void) | null;
  /** Computes estimates for the quorum explorer; null hides the explorer. */
  readonly estimate?: EstimateQuorum | null;
  readonly measured?: MeasuredStaleness | null;
  /**
   * False during the first render, which draws only nodes and client results. Comparisons and
   * explanations follow.
   */
  readonly showsDetails?: boolean;
  /** Renders an overlay on each store's row of nodes, such as the partition tool. */
  readonly renderOverlay?: ((canvas: StripCanvas) => ReactNode) | null;
  /** Checks a recorded history; null hides that section. */
  readonly check?: CheckFile | null;
  /** Saves a lane's client history up to the cursor; null hides the button. */
  readonly onSave?: ((lane: string) => void) | null;
}

// Loaded when their sections are opened.
const loadChecker = lazyImport(() => import('../../player/historyCheckClient'));
const CapIndex = lazyComponent(() => import('./CapIndex'));
const CheckHistory = lazyComponent(() => import('./CheckHistory'));
const PbsExplorer = lazyComponent(() => import('./PbsExplorer'));

/** Scale on a projector, so that no text is smaller than 18 px. */
const PROJECTOR_SCALE = 1.5;

/**
 * Shows the stores of one branch. The explorer, checker and index are hidden while two branches are
 * compared.
 */
export default function LabPanel({ instant, size, variant, side, isHalf }: PanelProps) {
  const { store, session } = useOrrery();
  const { selection, onSelect } = usePanelSelection(side, true);
  const register = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.lab?.workload.keys[0] ?? 'x',
  );
  const { lang, tableView } = useOrreryState(({ view }) => view);
  const overlay = useCutOverlay(side);
  const showsDetails = useDeferredValue(true, false);
  const estimate = useCallback(
    (request: QuorumQuery) => session.query('quorum', request),
    [session],
  );
  const onPick = useCallback(
    (name: string | null) => {
      onSelect(name);
      // A link's actions are in the network panel.
      if (name?.startsWith('link/') === true) changeView(store, { dock: 'inspect' });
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
      renderOverlay={overlay}
      showsDetails={showsDetails}
      {...(!isHalf &&
        side === 'own' && { onOpen: openScenario, estimate, check: startLazyCheck, onSave })}
    />
  );
}

/** Starts the checker's worker once its code has loaded. */
function startLazyCheck(
  request: CheckRequest,
  onProgress: (progress: CheckProgress) => void,
): () => void {
  let cancel: (() => void) | null = null;
  let isCanceled = false;
  void loadChecker().then(({ startCheck }) => {
    if (!isCanceled) cancel = startCheck(request, onProgress);
  });
  return () => {
    isCanceled = true;
    cancel?.();
  };
}

function openScenario(id: string): void {
  // An iframe shares its session history with the parent page.
  window.location[parent === window ? 'assign' : 'replace'](`#/s/${id}`);
}

/**
 * The CAP and PACELC lab: several stores under the same partition and workload, and what their
 * clients observed.
 */
export function CapPanel(props: CapPanelProps) {
  const { objects, selection, onSelect, register, lang, variant, tableView, width } = props;
  const { onOpen = null, estimate = null, measured = null } = props;
  const { check = null, onSave = null, renderOverlay = null, showsDetails = true } = props;
  const texts = labTexts[lang];
  const { lanes, network } = useMemo(() => readLabObjects(objects), [objects]);
  const fullSpan = useMemo(() => getSharedSpan(lanes), [lanes]);
  const [showsCounts, setShowsCounts] = useState(false);
  const span = showsDetails ? fullSpan : null;
  if (lanes.length === 0) return <p className="hint-text">{texts.empty}</p>;
  const scale = variant === 'projector' ? PROJECTOR_SCALE : 1;
  const { columns, laneWidth, plane, planeWidth } = arrangeLanes(width, lanes.length, scale);
  const sharedProps = { lanes, scale, selection, tableView, lang, texts, onSelect };
  const hasMore = onOpen !== null || estimate !== null || check !== null;
  return (
    <div className={`cap ${variant} ${plane}`} lang={lang}>
      <div
        className="cap-lanes"
        style={{ gridTemplateColumns: `repeat(${columns}, ${laneWidth}px)` }}
      >
        {lanes.map((lane, position) => (
          <Lane
            key={lane.id}
            {...sharedProps}
            lane={lane}
            position={position}
            network={network}
            span={span}
            register={register}
            width={laneWidth}
            renderOverlay={renderOverlay}
            showsCounts={showsCounts}
            onShowCounts={setShowsCounts}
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
        {showsDetails && <PacelcPlane {...sharedProps} width={planeWidth} />}
        {showsDetails && <LettersTable {...sharedProps} />}
      </div>
      {hasMore && showsDetails && (
        <div className="cap-more">
          {onOpen !== null && (
            <CollapsibleSection title={texts.sections.note}>
              <CapIndex lang={lang} width={width} scale={scale} onOpen={onOpen} />
            </CollapsibleSection>
          )}
          {estimate !== null && (
            <CollapsibleSection title={texts.sections.pbs}>
              <PbsExplorer
                estimate={estimate}
                measured={measured}
                lang={lang}
                scale={scale}
                width={Math.min(width, 340 * scale)}
              />
            </CollapsibleSection>
          )}
          {check !== null && (
            <CollapsibleSection title={texts.sections.check}>
              <CheckHistory check={check} lang={lang} />
            </CollapsibleSection>
          )}
        </div>
      )}
    </div>
  );
}

/** A section that starts collapsed. Its content is not rendered until it is opened. */
function CollapsibleSection({ title, children }: { title: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  return (
    <section className="cap-section">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen((wasOpen) => !wasOpen)}
      >
        <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> {title}
      </button>
      <div id={id} hidden={!isOpen}>
        {isOpen && children}
      </div>
    </section>
  );
}

/** Positions of the lanes and the plane, in CSS pixels. */
interface LaneArrangement {
  /** Number of lanes per row; the others wrap. */
  readonly columns: number;
  readonly laneWidth: number;
  /** Whether the plane is to the right of the lanes or below them. */
  readonly plane: 'beside' | 'below';
  readonly planeWidth: number;
}

/** Width of the PACELC plane in reference pixels. */
const PLANE_WIDTH = 284;
export const LANE_GAP = 30;
/** The table by side does not fit in a narrower lane. */
const MIN_LANE_WIDTH = 300;
/** Keeps a single lane from stretching across the page. */
const MAX_LANE_WIDTH = 560;

/** `scale` is the drawing scale relative to reference pixels. */
export function arrangeLanes(width: number, laneCount: number, scale: number): LaneArrangement {
  const referenceWidth = width / scale;
  const widthBesidePlane = referenceWidth - PLANE_WIDTH - LANE_GAP;
  const countColumns = (availableWidth: number) =>
    Math.max(1, Math.floor((availableWidth + LANE_GAP) / (MIN_LANE_WIDTH + LANE_GAP)));
  const columnsBeside = Math.min(laneCount, countColumns(widthBesidePlane));
  // Lanes are compared side by side, so the plane goes next to them only if they all still fit in
  // one row or keep the same number of columns.
  const columnsBelow = balanceColumns(laneCount, countColumns(referenceWidth));
  const isBeside =
    widthBesidePlane >= MIN_LANE_WIDTH &&
    (columnsBeside === laneCount || columnsBeside === columnsBelow);
  const columns = isBeside ? columnsBeside : columnsBelow;
  const availableWidth = isBeside ? widthBesidePlane : referenceWidth;
  const laneWidth = Math.min(
    MAX_LANE_WIDTH,
    Math.floor((availableWidth - LANE_GAP * (columns - 1)) / columns),
  );
  return {
    columns,
    laneWidth: laneWidth * scale,
    plane: isBeside ? 'beside' : 'below',
    planeWidth: Math.min(PLANE_WIDTH * 1.25, isBeside ? PLANE_WIDTH : referenceWidth) * scale,
  };
}

/** Balances the rows, so that four lanes become two rows of two instead of three and one. */
function balanceColumns(laneCount: number, maxColumns: number): number {
  return Math.ceil(laneCount / Math.ceil(laneCount / maxColumns));
}
