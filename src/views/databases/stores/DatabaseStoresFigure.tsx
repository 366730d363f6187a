import { useState } from 'react';
import type { FigureProps, NumbersTableBuilder } from '../../../hooks/viewProps';
import type { LaneView } from '../../../sim/databases/laneView';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { area } from '../../../viz/geometry';
import { getMinLabelSize } from '../../../viz/labelSize';
import { highlightMarks } from '../../../viz/marks';
import { formatFactDuration } from '../../../worker/lessons/narration';
import { consistencyTexts } from '../consistencyTexts';
import {
  formatPercent,
  formatRoundedLatency,
  getLaneSides,
  readConsistencyObjects,
} from '../laneSummary';
import { layoutPlane } from '../planeLayout';
import { layoutStoresWithChoices } from '../requests/layoutStoresWithChoices';
import { getCapLabel, getPacelcClass } from './figureCaptions';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { layoutSiteLesson } from './layoutSiteLesson';
import { isLaneShown, layoutStoresFigure } from './layoutStoresFigure';
import { PAGER_ENTITY } from './storePages';
import { useSiteGestures } from './useSiteGestures';

/** Lesson figure of the consistency cluster's stores, or of their points on the PACELC plane. */
export default function DatabaseStoresFigure(props: FigureProps) {
  const { size, show, lang, selection, onSelect } = props;
  const { caption, axes } = STORE_FIGURE_TEXTS[lang];
  const { gestures, onHandle } = useSiteGestures();
  const [turns, setTurns] = useState(0);
  const isPlane = show.has('plane');
  const { marks, scale } = layoutLayers({ ...props, ...gestures }, turns);
  const [width, height] = [size.width / scale, size.height / scale];
  return (
    <Drawing
      className="stores-figure"
      caption={isPlane ? `${axes.answered}, ${axes.latency}` : caption}
      marks={{ width, height, marks: highlightMarks(marks, selection) }}
      draw={drawMarks}
      scale={scale}
      onSelect={(id) => (id === PAGER_ENTITY ? setTurns(turns + 1) : onSelect(id))}
      onHandle={onHandle}
      onControl={props.onControl}
    />
  );
}

function layoutLayers(props: FigureProps, turns: number) {
  const { show } = props;
  if (['classes', 'requests', 'controls'].some((layer) => show.has(layer)))
    return layoutSiteLesson(props);
  if (show.has('plane')) return layoutLessonPlane(props);
  return show.has('choices') ? layoutStoresWithChoices(props) : layoutStoresFigure(props, turns);
}

/** A point that has moved since the first partition shows where it came from. */
function layoutLessonPlane({ instant, bounds, variant, show, lang }: FigureProps) {
  const figureTexts = STORE_FIGURE_TEXTS[lang];
  const { axes, someStale } = figureTexts;
  const shown = readConsistencyObjects(instant.objects).lanes.filter((lane) =>
    isLaneShown(lane, show),
  );
  const lanes = shown.map((lane): LaneView => {
    const { latency, answered, stale } = lane.point;
    const latencyView = instant.objects.get(`latency/${lane.name}`);
    // The point stays in place until there is a new measurement.
    const median = (latencyView?.kind === 'latency' ? latencyView.median : null) ?? latency;
    const trail = latency === null || answered === null ? [] : [{ latency, answered }];
    const facts = `${formatRoundedLatency(median ?? 0)}, ${formatPercent(answered ?? 0)}`;
    const letters = show.has('letters')
      ? (getPacelcClass(lane) ?? getCapLabel(lane, figureTexts))
      : '';
    const title = `${lane.title[lang]}: ${letters || `${facts}${stale ? ` ${someStale}` : ''}`}`;
    return {
      ...lane,
      title: { ...lane.title, [lang]: title },
      point: { ...lane.point, latency: median, trail },
    };
  });
  const fontSize = Math.max(
    getMinLabelSize(bounds, variant),
    13,
    Math.min(variant === 'projector' ? 26 : 20, bounds.width / 40),
  );
  const marks = layoutPlane({
    // Names are placed in this order, and the highest point has the least room around it.
    lanes: lanes.toSorted((a, b) => (b.point.answered ?? 0) - (a.point.answered ?? 0)),
    view: 'pacelc',
    bounds: area(bounds.x, bounds.y + fontSize, bounds.width, bounds.height - fontSize),
    fontSize,
    lang,
    texts: { ...consistencyTexts[lang].plane, ...axes },
  });
  return { marks, scale: 1 };
}

/** Returns a table of client results by store and side, which the figure has no space for. */
export const getStoreNumbers: NumbersTableBuilder = ({ instant, show, lang }) => {
  const figureTexts = STORE_FIGURE_TEXTS[lang];
  const lanes = readConsistencyObjects(instant.objects).lanes.filter((lane) =>
    isLaneShown(lane, show),
  );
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
