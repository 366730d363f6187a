/** Derives the classes and labels of a statechart's states and transitions at one instant. */

import type {
  ChartStateView,
  ChartTransitionView,
  ChartView,
} from '../../sim/kube/contract/contract';
import type { ChartTexts } from './texts';

/**
 * Keeps all states, but only the transitions that leave an active state or any state, plus the last
 * one taken.
 */
export function filterRelevantTransitions(chart: ChartView): ChartView {
  const active = new Set(chart.states.filter((state) => state.active).map(({ path }) => path));
  return {
    ...chart,
    transitions: chart.transitions.filter(
      ({ id, source }) => source === '' || active.has(source) || id === chart.last?.transition,
    ),
  };
}

/** The classes and labels of the statechart's parts at this instant, without geometry. */
export interface ChartStatus {
  readonly states: ReadonlyMap<string, StateStatus>;
  readonly transitions: ReadonlyMap<string, TransitionStatus>;
}

interface StateStatus {
  readonly isActive: boolean;
  readonly label: string;
}

interface TransitionStatus {
  readonly event: string;
  /** The guard and its result. `sign` is '' while the guard is not evaluated. */
  readonly guard: { readonly sign: '✓' | '✕' | ''; readonly name: string } | null;
  /**
   * Why the transition was taken, wrapped to the length of event names. Empty unless it was taken
   * last.
   */
  readonly reasonRows: readonly string[];
  readonly classes: string;
  readonly isSelected: boolean;
  readonly isFireable: boolean;
  readonly label: string;
}

/**
 * Guards are not evaluated during playback (`isPaused` is false), so their results are omitted
 * then.
 */
export function getChartStatus(
  chart: ChartView,
  selected: string | null,
  isPaused: boolean,
  labels: ChartTexts,
): ChartStatus {
  const active = new Set(chart.states.filter((state) => state.active).map(({ path }) => path));
  return {
    states: new Map(
      chart.states.map((state) => [
        state.path,
        { isActive: state.active, label: describeState(state, labels) },
      ]),
    ),
    transitions: new Map(
      chart.transitions.map((transition) => {
        const { id, source, event, guard, fireable } = transition;
        const enabled = transition.enabled && isPaused;
        const isLast = chart.last?.transition === id;
        const isSelected = selected === id;
        const isLive = source === '' || active.has(source);
        const holds = guardHolds(transition, chart);
        const showsGuardResult = isLast || (isPaused && (isLive || isSelected));
        return [
          id,
          {
            event,
            guard: guard && { sign: showsGuardResult ? (holds ? '✓' : '✕') : '', name: guard.name },
            reasonRows: isLast ? wrapReason(chart.last?.because ?? '') : [],
            classes: joinClassNames({
              enabled,
              live: isLive,
              refused: isPaused && isLive && guard !== null && !guard.holds,
              last: isLast,
              selected: isSelected,
            }),
            isSelected,
            isFireable: enabled && fireable,
            label: describeTransition(transition, { isLast, holds, enabled, labels }),
          },
        ];
      }),
    ),
  };
}

/**
 * The guard of the last transition counts as passed once its source state has been left, whatever
 * it would return now.
 */
export function guardHolds(
  { id, source, guard }: ChartTransitionView,
  { states, last }: ChartView,
): boolean {
  const isLive = source === '' || states.some(({ path, active }) => active && path === source);
  return guard !== null && (guard.holds || (last?.transition === id && !isLive));
}

/** The length of the longest event names. */
const MAX_ROW_CHARS = 17;

export function wrapReason(text: string): readonly string[] {
  const rows: string[] = [];
  for (const word of text.split(' ')) {
    const last = rows.at(-1);
    if (last === undefined || last.length + 1 + word.length > MAX_ROW_CHARS) rows.push(word);
    else rows[rows.length - 1] = `${last} ${word}`;
  }
  return rows;
}

function describeState({ path, active, initial }: ChartStateView, labels: ChartTexts): string {
  return [path, active && labels.active, initial && labels.initial].filter(Boolean).join(', ');
}

/**
 * Builds the accessible label, such as `follower, TIMER_FIRED to precandidate, guard mayPreVote
 * holds, enabled`.
 */
function describeTransition(
  { source, target, event, guard }: ChartTransitionView,
  options: {
    readonly isLast: boolean;
    readonly holds: boolean;
    readonly enabled: boolean;
    readonly labels: ChartTexts;
  },
): string {
  const { isLast, holds, enabled, labels } = options;
  return [
    labels.transition(source === '' ? labels.anyState : source, event, target),
    guard !== null && labels.guard(guard.name, holds),
    enabled ? labels.enabled : labels.disabled,
    isLast && labels.takenLast,
  ]
    .filter(Boolean)
    .join(', ');
}

function joinClassNames(flags: Readonly<Record<string, boolean>>): string {
  return Object.keys(flags)
    .filter((name) => flags[name])
    .join(' ');
}
