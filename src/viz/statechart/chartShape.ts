/**
 * Groups a statechart's transitions into edges and measures its states and labels, as input for the
 * layout.
 */

import type { ChartStateView, ChartView } from '../../sim/kube/contract/contract';
import { measureText } from '../text';
import { wrapReason } from './chartStatus';

/** Options for arranging a statechart. */
export interface ChartArrangement {
  /**
   * 'initial' keeps the declared order of states, with the initial one on top. 'past' orders them
   * by history: the previous state, the active states, then the rest.
   */
  readonly top: 'initial' | 'past';
  /**
   * In labels with several guards, puts each guard after its event instead of below it, which is
   * shorter but wider.
   */
  readonly inlinesGuards: boolean;
}

/** A statechart's states and edges with their measured sizes. */
export interface ChartShape {
  /** States that have edges, and compound states with their children. */
  readonly linked: readonly StateShape[];
  /** States without edges at this instant. They are placed without ELK. */
  readonly isolated: readonly StateShape[];
  /** Edges between two different states, each with a label. */
  readonly routed: readonly TransitionBundle[];
}

/**
 * A state with its side decorations: the "any state" edge on the left, and its self-loop or initial
 * dot on the right.
 */
export interface StateShape {
  readonly path: string;
  readonly name: string;
  readonly parent: string;
  readonly isFrame: boolean;
  readonly anyStateEdge: TransitionBundle | null;
  readonly loop: TransitionBundle | null;
  readonly dot: 'left' | 'right' | null;
}

/** The transitions that share a source and a target. */
export interface TransitionBundle {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly pointsDownward: boolean;
  readonly lines: readonly LabelLine[];
  readonly hasInlineGuards: boolean;
  /** Size of the label. */
  readonly width: number;
  readonly height: number;
}

/**
 * One transition in a label: its event, its guard, and the widths of the rows that give the reason
 * it was taken.
 */
interface LabelLine {
  readonly id: string;
  readonly event: string;
  readonly guard: string;
  readonly reasonRowWidths: readonly number[];
}

export function measureChart(
  chart: ChartView,
  { top, inlinesGuards }: ChartArrangement,
  showsReason: boolean,
): ChartShape {
  const { states, transitions } = chart;
  // States are declared in the order in which they are visited, so most edges point down. With
  // `top: 'past'` they are ordered by history instead: previous, active, then the rest.
  const last = chart.transitions.find(({ id }) => id === chart.last?.transition);
  const getRank = ({ path, active }: ChartStateView) =>
    active ? 1 : path === last?.source ? 0 : 2;
  const order = (top === 'past' ? [...states].sort((a, b) => getRank(a) - getRank(b)) : states).map(
    ({ path }) => path,
  );
  const getBundleId = ({ source, target }: { source: string; target: string }) =>
    `${source}>${target}`;
  const bundles = [...new Set(transitions.map(getBundleId))].map((id): TransitionBundle => {
    const group = transitions.filter((transition) => getBundleId(transition) === id);
    const lines = group.map((transition): LabelLine => {
      const hasReason = showsReason && transition === last;
      const reasonRowWidths = hasReason
        ? wrapReason(chart.last?.because ?? '').map(measureReasonWidth)
        : [];
      const { event, guard } = transition;
      return { id: transition.id, event, guard: guard?.name ?? '', reasonRowWidths };
    });
    const { source = '', target = '' } = group[0] ?? {};
    const hasInlineGuards = inlinesGuards && lines.filter(({ guard }) => guard !== '').length > 1;
    return {
      id,
      source,
      target,
      pointsDownward: order.indexOf(source) < order.indexOf(target),
      lines,
      hasInlineGuards,
      width: Math.max(...lines.map((line) => measureLineWidth(line, hasInlineGuards))),
      height: lines.reduce(
        (sum, line) => sum + countLabelRows(line, hasInlineGuards) * LABEL_LINE_HEIGHT,
        0,
      ),
    };
  });
  const findBundle = (source: string, target: string) =>
    bundles.find((bundle) => bundle.source === source && bundle.target === target) ?? null;
  const routed = bundles.filter(({ source, target }) => source !== '' && source !== target);
  const stateShapes = states.map(({ path, parent, initial }): StateShape => {
    const loop = findBundle(path, path);
    return {
      path,
      name: path.slice(path.lastIndexOf('.') + 1),
      parent,
      isFrame: states.some((other) => other.parent === path),
      anyStateEdge: findBundle('', path),
      loop,
      dot: !initial ? null : loop === null ? 'right' : 'left',
    };
  });
  const isLinked = ({ path, parent, isFrame }: StateShape) =>
    isFrame ||
    parent !== '' ||
    routed.some(({ source, target }) => source === path || target === path);
  return {
    linked: stateShapes.filter(isLinked),
    isolated: stateShapes.filter((state) => !isLinked(state)),
    routed,
  };
}

export function countLabelRows(
  { guard, reasonRowWidths }: LabelLine,
  hasInlineGuards: boolean,
): number {
  return (guard === '' || hasInlineGuards ? 1 : 2) + reasonRowWidths.length;
}

/** A guard's name is preceded by its ✓ or ✕ sign. */
function measureLineWidth(
  { event, guard, reasonRowWidths }: LabelLine,
  hasInlineGuards: boolean,
): number {
  const guardWidth = guard === '' ? 0 : GUARD_SIGN_WIDTH + measureMonoText(guard);
  const inlineWidth =
    hasInlineGuards && guardWidth > 0 ? measureMonoText(event) + SPACE_WIDTH + guardWidth : 0;
  return Math.max(inlineWidth, measureMonoText(event), guardWidth, ...reasonRowWidths);
}

/**
 * Rounds up to a multiple of four characters, so that a different number in the same message does
 * not change the layout.
 */
function measureReasonWidth({ length }: string): number {
  return measureMonoText('0'.repeat(4 * Math.ceil(length / 4)));
}

export function measureMonoText(text: string): number {
  return Math.ceil(measureText(text, FONT_SIZE, 'mono'));
}

/** Returns the space that a state needs at its sides. */
export function measureStateSides({ anyStateEdge, loop, dot }: StateShape) {
  return {
    left:
      (anyStateEdge === null ? 0 : measureAnyStateEdge(anyStateEdge)) +
      (dot === 'left' ? INITIAL_ARROW_LENGTH + 4 : 0),
    right:
      (loop === null ? 0 : LOOP_WIDTH + loop.width) +
      (dot === 'right' ? INITIAL_ARROW_LENGTH + 4 : 0),
    // The "any state" edge has text above and below its arrow, which meets the state at mid-height.
    height: Math.max(
      STATE_HEIGHT,
      loop?.height ?? 0,
      anyStateEdge === null ? 0 : 2 * (Math.max(anyStateEdge.height, LABEL_LINE_HEIGHT) + 2),
    ),
  };
}

export function measureStateWidth({ name }: StateShape): number {
  return measureMonoText(name) + 2 * STATE_PADDING;
}

export function measureAnyStateEdge({ width }: TransitionBundle): number {
  return Math.max(MIN_ANY_STATE_EDGE_LENGTH, width) + ANY_STATE_ARROWHEAD_LENGTH;
}

const FONT_SIZE = 12;
export const SPACE_WIDTH = measureText(' ', FONT_SIZE, 'mono');
/** Space for the sign in front of a guard. */
export const GUARD_SIGN_WIDTH = 2 * SPACE_WIDTH;
export const LABEL_LINE_HEIGHT = 14;
export const STATE_HEIGHT = 22;
const STATE_PADDING = 9;
/** How far a self-loop extends from its state. */
export const LOOP_WIDTH = 15;
export const INITIAL_ARROW_LENGTH = 16;
/** The arrow must be long enough for the "any state" text below it. */
const MIN_ANY_STATE_EDGE_LENGTH = 62;
const ANY_STATE_ARROWHEAD_LENGTH = 10;
