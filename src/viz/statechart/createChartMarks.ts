/** Turns a laid-out statechart and its status at one instant into marks of the kit. */

import { createStageMark } from '../kit/component';
import { BASE_FONT_SIZE, createKitMark } from '../kit/kitMark';
import { createLabelMark } from '../kit/label';
import { createArrowMark } from '../kit/link';
import { buildCircle } from '../kit/paths';
import { type Mark, markText } from '../marks';
import type { ChartMarks, EdgeMark, Point, StateMark, TransitionMark } from './chartLayout';
import { GUARD_SIGN_WIDTH } from './chartShape';
import type { ChartStatus } from './chartStatus';

const tone = 'etcd';
/** The layout places a text by its baseline, and the kit by its center. */
const BASELINE_OFFSET = 0.35 * BASE_FONT_SIZE;
const LABEL_PADDING = 3;

export function createChartMarks(
  { states, edges }: ChartMarks,
  status: ChartStatus,
  { isPaused, anyState }: { readonly isPaused: boolean; readonly anyState: string },
): Mark[] {
  // Frames lie below their states, and the keyboard enters at the first mark.
  const getRank = ({ isFrame, path }: StateMark) =>
    isFrame ? 0 : status.states.get(path)?.isActive ? 1 : 2;
  return [
    ...states
      .toSorted((a, b) => getRank(a) - getRank(b))
      .flatMap((state) => createStateMarks(state, status)),
    ...edges.map((edge) => createEdgeMark(edge, status, isPaused)),
    ...edges.flatMap(({ id, anyStateLabel: at }) => {
      const label = { id: `any ${id}`, text: anyState, style: 'quiet' };
      return at === null ? [] : createLabelMark(label, { x: at.x, y: at.y - BASELINE_OFFSET });
    }),
    ...edges.flatMap(({ lines }) => lines.flatMap((line) => createTransitionMark(line, status))),
  ];
}

function createStateMarks(state: StateMark, status: ChartStatus): Mark[] {
  const { path, name, isFrame, initialArrow } = state;
  const { isActive = false, label = path } = status.states.get(path) ?? {};
  const activeLook = isFrame ? 'done' : 'active';
  const stage = createStageMark(
    { id: `state/${path}`, name, label, tone, state: isActive ? activeLook : 'ahead' },
    state,
  );
  const mark = {
    ...stage,
    ...(isFrame && { texts: [markText(name, 8, 10, BASE_FONT_SIZE, isActive ? 'tone' : 'quiet')] }),
    className: `${stage.className} state${isFrame ? ' frame' : ''}`,
    data: { 'state-path': path, active: String(isActive) },
  };
  const [start] = initialArrow;
  if (start === undefined) return [mark];
  const arrow = createArrowMark({ id: `initial/${path}`, route: initialArrow });
  const dot = buildCircle({ x: start.x - arrow.x, y: start.y - arrow.y }, 3.5);
  return [mark, { ...arrow, parts: [...(arrow.parts ?? []), { path: dot, fill: 'tone' }] }];
}

/** An edge looks like the most prominent of its transitions, and a click selects an enabled one. */
function createEdgeMark({ id, points, lines }: EdgeMark, status: ChartStatus, isPaused: boolean) {
  const [enabled, last] = ['enabled', 'last'].map((name) =>
    lines.find((line) => status.transitions.get(line.id)?.classes.includes(name)),
  );
  const arrow = createArrowMark({
    id: `edge/${id}`,
    route: points,
    cornerRadius: 5,
    tone: last ? tone : enabled ? 'ink' : 'muted',
    // Guards are not evaluated during playback, so no edge looks disabled then.
    isDashed: isPaused && !enabled && !last,
    ...(last && { weight: 'strong' }),
  });
  const { parts = [] } = arrow;
  return {
    ...arrow,
    parts: [...parts, { path: parts[0]?.path ?? '', strokeWidth: 12 }],
    target: { entity: (enabled ?? last ?? lines[0])?.id ?? '', label: '', isPointerOnly: true },
  };
}

function createTransitionMark(line: TransitionMark, status: ChartStatus): Mark[] {
  const { id, box } = line;
  const transition = status.transitions.get(id);
  if (transition === undefined) return [];
  const { event, guard, reasonRows, classes, isSelected, label } = transition;
  const bounds = { ...box, x: box.x - LABEL_PADDING, width: box.width + 2 * LABEL_PADDING };
  const place = (text: string, { x, y }: Point, style: string, indent = 0) =>
    markText(text, x + indent - bounds.x, y - BASELINE_OFFSET - bounds.y, BASE_FONT_SIZE, style);
  const isLast = classes.includes('last');
  const color = isLast ? 'tone' : classes.includes('enabled') ? '' : 'quiet';
  const texts = [place(event, line.event, `event mono ${color} ${isLast ? 'strong' : ''}`)];
  if (guard !== null && line.guard !== null)
    texts.push(
      place(guard.sign, line.guard, `mono strong ${color}`),
      place(guard.name, line.guard, `guard mono ${color}`, GUARD_SIGN_WIDTH),
    );
  texts.push(...line.reasonRows.map((at, i) => place(reasonRows[i] ?? '', at, color)));
  const mark = createKitMark('label', { id, label }, tone, bounds, {
    texts,
    body: isSelected ? { stroke: 'ink' } : {},
  });
  const className = `${mark.className} transition ${classes}`;
  return [{ ...mark, className, data: { transition: id } }];
}
