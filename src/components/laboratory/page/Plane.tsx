import { select } from 'd3-selection';
import { useMemo, useState } from 'react';
import { Drawing } from '../../../ui/Drawing';
import { part } from '../../../ui/later';
import { attrs, changed, type Layer, layer, say } from '../../../ui/svg';
import type { LaneView } from '../laneView';
import { drawWords } from './drawStrip';
import {
  layoutPlane,
  missingWords,
  type PlaneMarks,
  type PointMark,
  type View,
} from './planeLayout';
import type { Shape } from './sentences';
import { LINE } from './sentences';
import type { CapTexts, Lang } from './texts';

export interface PlaneProps {
  readonly lanes: readonly LaneView[];
  readonly width: number;
  readonly scale: number;
  readonly selection: string | null;
  readonly tableView: boolean;
  readonly lang: Lang;
  readonly texts: CapTexts;
  readonly onSelect: (id: string | null) => void;
}

// Fetched with the first table that is asked for.
const PlaneTable = part(async () => ({ default: (await import('./PlaneTable')).PlaneTable }));

const TABS = ['plane', 'scatter'] as const;
const HEIGHT = 322;
const SCATTER = 216;

/** Where the stores stand: measured points, never stickers. */
export function Plane(props: PlaneProps) {
  const [tab, setTab] = useState<(typeof TABS)[number]>('plane');
  const { texts, tableView } = props;
  const { plane } = texts;
  return (
    <figure className="cap-plane" data-figure="pacelc">
      <figcaption>
        <h3>{plane.title}</h3>
        <div className="cap-plane-head">
          <p className="look">{plane.look}</p>
          {!tableView && (
            <div className="cap-tabs">
              {TABS.map((name) => (
                <button
                  key={name}
                  type="button"
                  aria-pressed={tab === name}
                  onClick={() => setTab(name)}
                >
                  {plane.tabs[name]}
                </button>
              ))}
            </div>
          )}
        </div>
      </figcaption>
      {tableView ? (
        <PlaneTable {...props} />
      ) : tab === 'plane' ? (
        <Scatter {...props} view="pacelc" height={HEIGHT} title={plane.answered} />
      ) : (
        <>
          <p className="label">{plane.scatterTitle.partition}</p>
          <Scatter {...props} view="partition" height={SCATTER} title={plane.fresh} />
          <p className="label">{plane.scatterTitle.healthy}</p>
          <Scatter {...props} view="healthy" height={SCATTER} title={plane.stale} />
        </>
      )}
    </figure>
  );
}

function Scatter(
  props: PlaneProps & {
    readonly view: View;
    readonly height: number;
    /** What the upright axis counts; it stands above it. */
    readonly title: string;
  },
) {
  const { lanes, view, width, height, scale, selection, lang, texts, title, onSelect } = props;
  const marks = useMemo(
    () =>
      layoutPlane({
        lanes,
        view,
        width: width / scale,
        height,
        selection,
        lang,
        texts: texts.plane,
      }),
    [lanes, view, width, height, scale, selection, lang, texts],
  );
  return (
    <>
      <p className="cap-axis">{title}</p>
      <Drawing
        className="cap-scatter"
        caption={`${title}, ${marks.xTitle}`}
        marks={marks}
        draw={drawPlane}
        scale={scale}
        onSelect={onSelect}
      />
      <ul className="cap-missing">
        {missingWords(lanes, view, lang, texts.plane).map((words) => (
          <li key={words}>{words}</li>
        ))}
      </ul>
    </>
  );
}

/** Joins the marks of a plane to SVG. */
export function drawPlane(svg: SVGSVGElement, marks: PlaneMarks): void {
  const root = select(svg);
  drawGrid(layer(root, 'grid'), marks);
  drawTrails(layer(root, 'trails'), marks.points);
  drawPoints(layer(root, 'points'), marks.points);
}

function drawGrid(root: Layer, { plot, xTicks, yTicks, xTitle }: PlaneMarks): void {
  const { left, right, top, bottom } = plot;
  root
    .selectAll<SVGPathElement, string>('path')
    .data([
      [
        ...xTicks.map(({ at }) => `M${at} ${top}V${bottom}`),
        ...yTicks.map(({ at }) => `M${left} ${at}H${right}`),
      ].join(''),
    ])
    .join('path')
    .call(attrs, { d: (path) => path });
  drawWords(
    root,
    'x',
    xTicks.map(({ at, text }) => ({ x: Math.min(at, right - 8), y: bottom + 17, text })),
  );
  drawWords(
    root,
    'y',
    yTicks.map(({ at, text }) => ({ x: left - 10, y: at + 4, text, anchor: 'end' })),
  );
  drawWords(root, 'title', [{ x: right, y: bottom + 36, text: xTitle, anchor: 'end' }]);
}

function drawTrails(root: Layer, points: readonly PointMark[]): void {
  const groups = root
    .selectAll<SVGGElement, PointMark>('g')
    .data(
      points.filter(({ trail }) => trail.length > 0),
      ({ id }) => id,
    )
    .join((enter) => {
      const group = enter.append('g');
      group.append('path');
      return group;
    })
    .call(attrs, { class: ({ position }) => `lane-${position}` });
  groups.select('path').call(attrs, {
    d: ({ trail, x, y }) => `M${[...trail, { x, y }].map((at) => `${at.x} ${at.y}`).join('L')}`,
  });
  groups
    .selectAll<SVGCircleElement, PointMark['trail'][number]>('circle')
    .data(({ trail }) => trail)
    .join('circle')
    .call(attrs, { r: 3, cx: ({ x }) => x, cy: ({ y }) => y });
}

function drawPoints(root: Layer, points: readonly PointMark[]): void {
  const all = root
    .selectAll<SVGGElement, PointMark>('g.point')
    .data(points, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('circle').attr('class', 'reach').attr('r', 16);
      group.append('path').attr('class', 'leader');
      group.append('path').attr('class', 'halo');
      group.append('path').attr('class', 'body');
      group.append('g').attr('class', 'words');
      return group;
    });
  const groups = changed(all).call(attrs, {
    class: ({ position, selected }) => `point lane-${position}${selected ? ' selected' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
  });
  groups.select('.leader').call(attrs, { d: ({ title }) => title.leader });
  for (const name of ['.reach', '.halo', '.body'])
    groups.select(name).call(attrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  for (const name of ['.halo', '.body'])
    groups.select(name).call(attrs, { d: ({ shape }) => OUTLINES[shape] });
  groups
    .select('.words')
    .call(attrs, {
      'text-anchor': ({ title }) => title.anchor,
      transform: ({ title }) => `translate(${title.x} ${title.y})`,
    })
    .selectAll<SVGTextElement, string>('text')
    .data(({ title }) => title.lines)
    .join('text')
    .call(attrs, { y: (_line, i) => i * LINE })
    .call(say, (line) => line);
}

/** Outlines around (0, 0) that look equally large. */
export const OUTLINES: Readonly<Record<Shape, string>> = {
  circle: 'M-7 0a7 7 0 1 0 14 0a7 7 0 1 0 -14 0z',
  square: 'M-6.5 -6.5h13v13h-13z',
  diamond: 'M0 -8.5l8.5 8.5l-8.5 8.5l-8.5 -8.5z',
  triangle: 'M0 -8.5l8 14h-16z',
};
