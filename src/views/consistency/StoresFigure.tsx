import './lab.css';
import './storesFigure.css';
import { useMemo } from 'react';
import type { FigureProps, NumbersTableBuilder } from '../../hooks/viewProps';
import { formatFactDuration } from '../../player/narration';
import type { LaneView, ReaderView } from '../../sim/consistency/laneView';
import { Drawing } from '../../viz/Drawing';
import { drawPlane } from './drawPlane';
import { drawStoreRow } from './drawStoreRow';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { labTexts } from './labTexts';
import { formatPercent, formatRoundedLatency, getLaneSides, readLabObjects } from './laneSummary';
import { layoutPlane } from './planeLayout';
import { layoutStoreRow } from './storeRowLayout';

/** Lesson figure of the lab's stores: one row each, under the same partition. */
export default function StoresFigure(props: FigureProps) {
  const { instant, bounds, variant, show, lang } = props;
  const { lanes, network } = useMemo(() => readLabObjects(instant.objects), [instant.objects]);
  const shownLanes = lanes.filter((lane) => isShown(lane, show));
  const objects = [...instant.objects.values()];
  const readers = objects.filter((object): object is ReaderView => object.kind === 'reader');
  const flights = objects.filter((object) => object.kind === 'flight');
  if (show.has('plane')) return <PlaneFigure {...props} lanes={shownLanes} />;
  return (
    <div className={`cap in-lesson ${variant}`} lang={lang} style={{ paddingTop: bounds.y }}>
      {shownLanes.map((lane, position) => (
        <StoreRow
          key={lane.id}
          {...props}
          at={instant.at}
          lane={lane}
          position={position}
          count={shownLanes.length}
          network={network}
          readers={readers.filter((reader) => reader.lane === lane.name)}
          inFlightMessages={flights.filter(({ from }) => from.startsWith(`${lane.id}/`))}
          texts={labTexts[lang]}
          figureTexts={STORE_FIGURE_TEXTS[lang]}
        />
      ))}
    </div>
  );
}

/**
 * The panel's plane at lesson size. A point that has moved since the first partition shows where it
 * came from.
 */
function PlaneFigure(props: FigureProps & { readonly lanes: readonly LaneView[] }) {
  const { instant, bounds, variant, selection, lang, onSelect } = props;
  const { axes, someStale } = STORE_FIGURE_TEXTS[lang];
  const scale = variant === 'article' ? 1.1 : 1.6;
  const lanes = props.lanes.map((lane): LaneView => {
    const { latency, answered, stale } = lane.point;
    const latencyView = instant.objects.get(`latency/${lane.name}`);
    // The point stays in place until there is a new measurement.
    const median = latencyView?.kind === 'latency' ? latencyView.median : null;
    const trail = latency === null || answered === null ? [] : [{ latency, answered }];
    return {
      ...lane,
      title: {
        ...lane.title,
        [lang]: `${lane.title[lang]}: ${formatRoundedLatency(median ?? latency ?? 0)}, ${formatPercent(answered ?? 0)}${stale ? ` ${someStale}` : ''}`,
      },
      point: { ...lane.point, latency: median ?? latency, trail },
    };
  });
  const marks = layoutPlane({
    lanes,
    view: 'pacelc',
    width: bounds.width / scale,
    height: (bounds.height - AXIS_TITLE_SPACE) / scale,
    selection,
    lang,
    texts: { ...labTexts[lang].plane, ...axes },
  });
  return (
    <div className={`cap points ${variant}`} style={{ padding: `${bounds.y}px ${bounds.x}px` }}>
      <p>{axes.answered}</p>
      <Drawing
        className="cap-scatter"
        caption={`${axes.answered}, ${axes.latency}`}
        marks={marks}
        draw={drawPlane}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}

/** Pixels for the vertical axis title above the plane, and for the margin below it. */
const AXIS_TITLE_SPACE = 64;

const ROW_LAYERS = ['first', 'second', 'third'];

/** A step may show only some of the stores, or only one of two read modes. */
function isShown({ protocol, order }: LaneView, show: ReadonlySet<string>): boolean {
  if (ROW_LAYERS.some((row) => show.has(row))) return show.has(ROW_LAYERS[order] ?? '');
  if (!show.has('strict') && !show.has('local')) return true;
  const isStrict = 'reads' in protocol && protocol.reads === 'linearizable';
  return show.has(isStrict ? 'strict' : 'local');
}

/** Returns a table of client results by store and side, which the figure has no space for. */
export const getStoreNumbers: NumbersTableBuilder = ({ instant, show, lang }) => {
  const figureTexts = STORE_FIGURE_TEXTS[lang];
  const lanes = readLabObjects(instant.objects).lanes.filter((lane) => isShown(lane, show));
  const { from = 0, to = 0 } = lanes[0]?.window ?? {};
  return {
    caption: figureTexts.tableCaption(formatFactDuration(to - from)),
    columns: figureTexts.columns,
    rows: lanes.flatMap((lane) =>
      getLaneSides(lane).map((side) => {
        const findRow = (f: 'read' | 'write') =>
          lane.rows.find((row) => row.side === side && row.f === f);
        const [reads, writes] = [findRow('read'), findRow('write')];
        const formatOutOf = ({ ok, offered } = { ok: 0, offered: 0 }) =>
          figureTexts.outOf(ok, offered);
        return [
          lane.title[lang],
          lane.nodes
            .filter((node) => node.side === side)
            .map(({ name }) => name)
            .join(' '),
          formatOutOf(reads),
          String(reads?.stale ?? 0),
          formatOutOf(writes),
        ];
      }),
    ),
  };
};

function StoreRow(props: Parameters<typeof layoutStoreRow>[0] & Pick<FigureProps, 'onSelect'>) {
  const { lane, show, lang, figureTexts, onSelect } = props;
  // Colors distinguish stores, so one store read in two modes keeps its color.
  return (
    <div
      className={`lane-${show.has('local') ? 0 : lane.order}${show.has('copies') ? ' confirmed' : ''}`}
    >
      <Drawing
        className="cap-strip"
        caption={figureTexts.caption(lane.title[lang])}
        marks={layoutStoreRow(props)}
        draw={drawStoreRow}
        scale={1}
        onSelect={onSelect}
      />
    </div>
  );
}
