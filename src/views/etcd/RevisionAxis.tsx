/** The revision axis of the etcd browser, and its SVG drawing. */

import { getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import './store.css';
import { select } from 'd3-selection';
import type { KeyboardEvent } from 'react';
import { memo, useMemo } from 'react';
import type { EtcdView, StoreView } from '../../sim/etcd/storeViews';
import { Drawing } from '../../viz/Drawing';
import { filterChanged } from '../../viz/svg';
import type { AxisMarks, ValuePlate, WatchLaneMark, WriteMark } from './axisLayout';
import { AXIS_PADDING, layoutRevisionAxis, SLIDER_Y } from './axisLayout';
import { formatThousands } from './formatStore';
import type { StoreTexts } from './storeTexts';

interface RevisionAxisProps {
  readonly view: EtcdView;
  readonly store: StoreView;
  readonly width: number;
  readonly scale: number;
  readonly selection: string | null;
  readonly texts: StoreTexts;
  readonly onRevision: (revision: number) => void;
  readonly onSelect: (id: string | null) => void;
}

/** The slider that selects a revision, with the watches drawn along the same axis. */
export const RevisionAxis = memo(function RevisionAxis(props: RevisionAxisProps) {
  const { view, store, width, scale, selection, texts, onRevision, onSelect } = props;
  const marks = useMemo(
    () => layoutRevisionAxis({ view, store, width: width / scale, selection, texts }),
    [view, store, width, scale, selection, texts],
  );
  return (
    <div className="etcd-axis">
      <Drawing
        className="etcd-axis-drawing"
        caption={texts.axis}
        marks={marks}
        draw={drawRevisionAxis}
        scale={scale}
        onSelect={onSelect}
      />
      <RevisionSlider {...{ view, store, texts, onRevision }} />
    </div>
  );
});

export function RevisionSlider({
  view,
  store,
  texts,
  onRevision,
}: Pick<RevisionAxisProps, 'view' | 'store' | 'texts' | 'onRevision'>) {
  const { revision, newest, member } = view;
  const { compacted } = store;
  const isCompacted = revision < compacted;
  const valueTextParts = [
    texts.sliderValue(formatThousands(revision), formatThousands(newest)),
    isCompacted
      ? texts.sliderCompacted
      : revision > store.revision
        ? texts.sliderNotYetApplied(member)
        : '',
  ];
  return (
    <input
      type="range"
      min={1}
      max={newest}
      step={1}
      value={revision}
      disabled={newest <= 1}
      aria-label={texts.slider}
      aria-valuetext={valueTextParts.filter((part) => part !== '').join(', ')}
      onChange={(event) => onRevision(Number(event.currentTarget.value))}
      onKeyDown={(event) => {
        const next = getRevisionForKey(event, revision, newest);
        if (next === null) return;
        // The page binds these keys to other shortcuts.
        event.preventDefault();
        event.stopPropagation();
        if (next !== revision) onRevision(next);
      }}
    />
  );
}

/**
 * Returns the revision to which a key press moves the slider, or null if it is not a slider key.
 */
function getRevisionForKey(
  { key, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent,
  current: number,
  newest: number,
) {
  if (altKey || ctrlKey || metaKey || shiftKey) return null;
  const page = Math.max(1, Math.round(newest / 10));
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: current - 1,
    ArrowDown: current - 1,
    ArrowRight: current + 1,
    ArrowUp: current + 1,
    PageDown: current - page,
    PageUp: current + page,
    Home: 1,
    End: newest,
  };
  const next = steps[key];
  return next === undefined ? null : Math.min(newest, Math.max(1, next));
}

/** The line at the shown revision has a gap between these two positions for its number. */
const MARKS_BOTTOM_Y = 57;
const NUMBERS_BOTTOM_Y = 75;

/** Joins the marks of the axis and its lanes to SVG. */
export function drawRevisionAxis(svg: SVGSVGElement, marks: AxisMarks): void {
  const root = select(svg);
  drawUnreadableRanges(getOrCreateLayer(root, 'stretches'), marks);
  drawShownRevision(getOrCreateLayer(root, 'shown'), marks);
  drawNumbers(getOrCreateLayer(root, 'numbers'), marks);
  drawLanes(getOrCreateLayer(root, 'lanes'), marks.lanes);
  drawStrokes(getOrCreateLayer(root, 'strokes'), marks);
  drawWrites(getOrCreateLayer(root, 'writes'), marks);
}

function drawUnreadableRanges(
  root: Layer,
  { compactedRange, futureRange, ...marks }: AxisMarks,
): void {
  const { y, height } = marks.rangeBand ?? { y: null, height: marks.height };
  const top = y ?? 0;
  const ranges = [
    ...(compactedRange === null ? [] : [{ ...compactedRange, kind: 'past' }]),
    ...(futureRange === null ? [] : [{ ...futureRange, kind: 'beyond' }]),
  ];
  const groups = root
    .selectAll<SVGGElement, (typeof ranges)[number]>('g.stretch')
    .data(ranges, ({ kind }) => kind)
    .join((enter) => {
      const group = enter.append('g');
      group.append('rect').attr('class', 'plain');
      group.append('rect').attr('class', 'hatch');
      group.append('path').attr('class', 'edge');
      group.append('text').attr('y', 12);
      return group;
    })
    .call(setAttrs, { class: ({ kind }) => `stretch ${kind}` });
  for (const name of ['.plain', '.hatch'])
    groups.select(name).call(setAttrs, { x: ({ x }) => x, y, width: ({ width }) => width, height });
  groups.select('.edge').call(setAttrs, {
    d: ({ kind, x, width }) => `M${kind === 'past' ? x + width : x} ${top}V${top + height}`,
  });
  groups
    .select('text')
    .call(setAttrs, { x: ({ textX }) => textX, 'text-anchor': ({ anchor }) => anchor })
    .call(setTexts, ({ label }) => label);
}

function drawShownRevision(root: Layer, { shownX, height }: AxisMarks): void {
  root
    .selectAll('path.here')
    .data(shownX === null ? [] : [shownX])
    .join('path')
    .call(setAttrs, {
      class: 'here',
      d: (x) => `M${x} ${SLIDER_Y}V${MARKS_BOTTOM_Y}M${x} ${NUMBERS_BOTTOM_Y}V${height}`,
    });
}

function drawNumbers(root: Layer, { numbers }: AxisMarks): void {
  root
    .selectAll<SVGTextElement, AxisMarks['numbers'][number]>('text.number')
    .data(numbers, ({ text }) => text)
    .join('text')
    .call(setAttrs, { class: 'number', 'text-anchor': 'middle', x: ({ x }) => x, y: ({ y }) => y })
    .call(setTexts, ({ text }) => text);
}

function drawWrites(root: Layer, { writes }: AxisMarks): void {
  const joined = root
    .selectAll<SVGGElement, WriteMark>('g.write')
    .data(writes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group.append('rect').attr('class', 'hit-area');
      group.append('path').attr('class', 'body');
      group.append('title');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ kind, isShown }) => `write ${kind}${isShown ? ' shown' : ''}`,
    'data-entity': ({ id }) => id,
    'aria-pressed': ({ isShown }) => String(isShown),
    'aria-label': ({ label }) => label,
    transform: ({ x, y }) => `translate(${x} ${y})`,
  });
  groups.select('.hit-area').call(setAttrs, { x: -9, width: 18, y: -9, height: 18 });
  groups.select('.body').call(setAttrs, { d: getWritePath });
  groups.select('title').call(setTexts, ({ label }) => label);
  groups
    .selectAll<SVGTextElement, ValuePlate>('text')
    .data(({ valueLabel }) => (valueLabel === undefined ? [] : [valueLabel]))
    .join('text')
    .call(setAttrs, { 'text-anchor': 'middle', y: 5 })
    .call(setTexts, ({ text }) => text);
}

/**
 * A put is a filled square and a deletion is a cross. If there is space, the value itself is shown.
 */
function getWritePath({ kind, valueLabel }: WriteMark): string {
  if (valueLabel !== undefined) return getPlatePath(0, 0, valueLabel);
  return kind === 'put' ? 'M-3.5 -3.5h7v7h-7z' : 'M-3.5 -3.5l7 7m0 -7l-7 7';
}

function getPlatePath(x: number, y: number, { width, height }: ValuePlate): string {
  const r = height / 2;
  const side = width - height;
  return `M${x - side / 2} ${y - r}h${side}a${r} ${r} 0 0 1 0 ${height}h${-side}a${r} ${r} 0 0 1 0 ${-height}Z`;
}

/**
 * Dense writes are drawn as two paths, because hundreds of separate marks would take most of a
 * frame.
 */
function drawStrokes(root: Layer, { strokes }: AxisMarks): void {
  const paths =
    strokes === null
      ? []
      : (['puts', 'deletes'] as const).map((kind) => ({ kind, y: strokes.y, at: strokes[kind] }));
  root
    .selectAll<SVGPathElement, (typeof paths)[number]>('path')
    .data(paths, ({ kind }) => kind)
    .join('path')
    .call(setAttrs, {
      class: ({ kind }) => `strokes ${kind}`,
      d: ({ at, y }) => at.map((x) => `M${x.toFixed(1)} ${y - 4}v8`).join(''),
    });
}

/**
 * Draws one lane per watch: its command, the revisions it received, and any error that ended it.
 */
function drawLanes(root: Layer, lanes: readonly WatchLaneMark[]): void {
  const joined = root
    .selectAll<SVGGElement, WatchLaneMark>('g.lane')
    .data(lanes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group.append('title');
      group.append('rect').attr('class', 'hit-area');
      group.append('path').attr('class', 'rule');
      group.append('path').attr('class', 'notified');
      group.append('path').attr('class', 'bar');
      group.append('path').attr('class', 'start');
      group.append('path').attr('class', 'dots');
      group.append('path').attr('class', 'cross');
      group.append('text').attr('class', 'title');
      group.append('text').attr('class', 'words');
      group.append('text').attr('class', 'progress').attr('text-anchor', 'end');
      group.append('g').attr('class', 'error');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ isOpen, selected, cancelX }) =>
      ['lane', isOpen ? 'open' : '', cancelX === null ? '' : 'canceled', selected ? 'selected' : '']
        .filter((name) => name !== '')
        .join(' '),
    'data-entity': ({ id }) => id,
    'aria-pressed': ({ selected }) => String(selected),
    'aria-label': ({ label }) => label,
  });
  groups.select('title').call(setTexts, ({ label }) => label);
  groups.select('.hit-area').call(setAttrs, {
    y: ({ top }) => top + 1,
    width: ({ width }) => width,
    height: ({ top, bottom }) => bottom - top - 2,
  });
  groups.select('.rule').call(setAttrs, { d: ({ top, width }) => `M0 ${top}H${width}` });
  groups.select('.notified').call(setAttrs, {
    d: ({ reportedBar, y }) =>
      reportedBar === null ? null : `M${reportedBar.x1} ${y}H${reportedBar.x2}`,
  });
  groups
    .select('.bar')
    .call(setAttrs, { d: ({ bar, y }) => (bar === null ? null : `M${bar.x1} ${y}H${bar.x2}`) });
  groups.select('.start').call(setAttrs, {
    d: ({ start, cancelX, y }) =>
      start === null || cancelX !== null ? null : `M${start} ${y - 5}V${y + 5}`,
  });
  groups.select('.dots').call(setAttrs, {
    d: ({ dots, valueLabels, y }) =>
      (
        valueLabels?.map((plate) => getPlatePath(plate.x, y, plate)) ??
        dots.map((x) => `M${x - 3} ${y - 3}h6v6h-6z`)
      ).join(''),
  });
  groups.each(function drawReceivedValues({ valueLabels = [], y }) {
    select(this)
      .selectAll<SVGTextElement, ValuePlate>('text.received')
      .data(valueLabels)
      .join('text')
      .call(setAttrs, { class: 'received', 'text-anchor': 'middle', x: ({ x }) => x, y: y + 5 })
      .call(setTexts, ({ text }) => text);
  });
  groups.select('.cross').call(setAttrs, {
    d: ({ cancelX, y }) => (cancelX === null ? null : `M${cancelX - 4.5} ${y - 4.5}l9 9m0 -9l-9 9`),
  });
  groups
    .select('.title')
    .call(setAttrs, { y: ({ textY }) => textY })
    .call(setTexts, ({ title }) => title);
  groups
    .select('.words')
    .call(setAttrs, { x: ({ commandX }) => commandX, y: ({ textY }) => textY })
    .call(setTexts, ({ command }) => command);
  groups
    .select('.progress')
    .call(setAttrs, { x: ({ width }) => width - 2 * AXIS_PADDING - 4, y: ({ textY }) => textY })
    .call(setTexts, ({ progress }) => progress);
  groups
    .select('.error')
    .call(setAttrs, { transform: ({ errorX, errorY }) => `translate(${errorX} ${errorY})` })
    .selectAll<SVGTextElement, { readonly line: string; readonly y: number }>('text')
    .data(({ error, lineHeight }) => error.map((line, i) => ({ line, y: i * lineHeight })))
    .join('text')
    .call(setAttrs, { y: ({ y }) => y })
    .call(setTexts, ({ line }) => line);
}
