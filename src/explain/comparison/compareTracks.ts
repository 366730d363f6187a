/**
 * Decides whether one aspect of a subject differs between two runs by more than chance, and in which
 * way. A "track" lists the subject's states over time in one run.
 */

import { greatest, groups, sum } from 'd3-array';
import { isSameJson } from '../../sim/base/kernel/json';
import type { Micros } from '../../sim/base/kernel/types';
import { getStateAt } from '../facts/states/stateLog';
import type { StateTrack } from '../facts/states/types';
import type { Aspect } from './aspects/aspect';
import { type BySide, getOpposite, mapSides, SIDES } from './difference';
import type { Side } from './types';

export interface Period {
  readonly since: Micros;
  readonly until: Micros;
}

export type TrackDifference = { readonly since: Micros } & (
  | {
      readonly kind: 'permanent';
      /** The first long period in which both runs have their final values. */
      readonly steady: Period;
      /** The failures from which a run has recovered, if the other run has had none. */
      readonly failures: BySide<readonly Period[]>;
    }
  /** The runs differ only for a while. A run without periods is described as it is at `showAt`. */
  | {
      readonly kind: 'temporary';
      readonly until: Micros;
      readonly showAt: Micros;
      readonly periods: BySide<readonly Period[]>;
      /** Whether the periods are failures, or else those of one value. */
      readonly isFailure: boolean;
    }
  /** Both runs reach the same value, but one does so much later. */
  | { readonly kind: 'delayed'; readonly until: Micros; readonly arrivals: BySide<Micros> }
);

type Temporary = TrackDifference & { readonly kind: 'temporary' };

interface Reading {
  readonly value: string;
  readonly isFailure: boolean;
}

/** A period in which neither run's reading changes. */
interface Segment extends Period, BySide<Reading> {
  readonly differs: boolean;
}

/** A shorter state is a step on the way to another, which no picture would show. */
export const MIN_STATE_MICROS = 200_000;
const STEADY_MICROS = 5_000_000;
/** Two long durations count as equal if they differ by at most this fraction of the longer one. */
const RELATIVE_TOLERANCE = 0.1;

export function compareTracks(
  tracks: BySide<StateTrack>,
  aspect: Aspect,
  compared: Period,
): TrackDifference | null {
  const segments = listSegments(tracks, aspect, compared);
  const last = segments.at(-1);
  if (last === undefined || !segments.some(({ differs }) => differs)) return null;
  const failures = mapSides((side) => joinSegments(segments.filter((it) => it[side].isFailure)));
  if (last.differs) {
    const since = segments.findLast(({ differs }) => !differs)?.until ?? compared.since;
    const steady = segments.find(
      (segment) =>
        segment.since >= since &&
        getLength(segment) >= STEADY_MICROS &&
        SIDES.every((side) => segment[side].value === last[side].value),
    );
    const recovered = mapSides((side) =>
      last[side].isFailure || failures[getOpposite(side)].some(isLasting)
        ? []
        : trimPeriods(failures[side]),
    );
    return { kind: 'permanent', since, steady: steady ?? last, failures: recovered };
  }
  if (aspect.transientImportance === undefined) return null;
  const failure = compareFailures(failures, segments, aspect);
  const passing = findPassingValue(segments, aspect);
  if (failure === null) return compareArrivals(segments, aspect) ?? passing;
  return passing && getLength(passing) > getLength(failure) ? passing : failure;
}

export function getLength({ since, until }: Period): Micros {
  return until - since;
}

/** Returns a time at which to show a state: soon after it begins, once its picture has settled. */
export function getDisplayTime(period: Period): Micros {
  return period.since + Math.min(1_000_000, Math.floor(getLength(period) / 2));
}

function isLasting(period: Period): boolean {
  return getLength(period) >= MIN_STATE_MICROS;
}

function overlap(a: Period, b: Period): boolean {
  return a.since < b.until && b.since < a.until;
}

function isApart(a: Micros, b: Micros, { tolerance, doubledTolerance }: Aspect): boolean {
  return (
    Math.abs(a - b) > Math.max(tolerance, RELATIVE_TOLERANCE * Math.max(a, b)) ||
    Math.abs(a - b) >= Math.max(doubledTolerance ?? Number.POSITIVE_INFINITY, Math.min(a, b))
  );
}

function listSegments(tracks: BySide<StateTrack>, aspect: Aspect, compared: Period): Segment[] {
  const read = (track: StateTrack, at: Micros): Reading => {
    const state = getStateAt(track, at);
    const first = getStateAt(track, compared.since - 1);
    const getLevel = (it: unknown) => (it === null ? 0 : (aspect.getLevel?.(it) ?? 0));
    const usualLevel = Math.min(getLevel(first), getLevel(getStateAt(track, compared.until)));
    return {
      value: state === null ? '' : aspect.getValue(state, first),
      isFailure: getLevel(state) < usualLevel || (state !== null && !!aspect.isFailure?.(state)),
    };
  };
  const times = [...tracks.own, ...tracks.other]
    .map(({ at }) => Math.max(at, compared.since))
    .filter((at) => at <= compared.until);
  const segments: Segment[] = [];
  for (const since of new Set(times.sort((a, b) => a - b))) {
    const { own, other } = mapSides((side) => read(tracks[side], since));
    const previous = segments.at(-1);
    if (previous && isSameJson([previous.own, previous.other], [own, other])) continue;
    if (previous) segments[segments.length - 1] = { ...previous, until: since };
    const isOneSided = aspect.needsBoth && (own.value === '' || other.value === '');
    const differs = own.value !== other.value && !isOneSided;
    segments.push({ since, until: compared.until, own, other, differs });
  }
  return segments;
}

/** Joins the segments that follow each other without a gap. */
function joinSegments(segments: readonly Period[]): Period[] {
  const periods: Period[] = [];
  for (const { since, until } of segments) {
    const open = periods.at(-1)?.until === since ? periods.pop() : undefined;
    periods.push({ since: open?.since ?? since, until });
  }
  return periods;
}

/** Returns the periods from the first that is `isCounted` to the last. */
function trimPeriods(periods: readonly Period[], isCounted = isLasting): readonly Period[] {
  const first = periods.findIndex(isCounted);
  return first < 0 ? [] : periods.slice(first, periods.findLastIndex(isCounted) + 1);
}

export function getSpan(periods: readonly Period[]): Period {
  return { since: periods[0]?.since ?? 0, until: periods.at(-1)?.until ?? 0 };
}

/** Finds the whole of the failures that one run has beyond those of the other. */
function compareFailures(
  failures: BySide<readonly Period[]>,
  segments: readonly Segment[],
  aspect: Aspect,
): Temporary | null {
  const totals = mapSides((side) => sum(failures[side], getLength));
  const side = totals.own >= totals.other ? 'own' : 'other';
  const opposite = getOpposite(side);
  const isCounted = (period: Period): boolean => aspect.countsBriefFailures ?? isLasting(period);
  const rivals = failures[opposite].filter(isCounted);
  // Equally long failures at different times are a matter of chance.
  const tolerance = aspect.doubledTolerance ?? aspect.tolerance;
  if (rivals.length > 0 && totals[side] - totals[opposite] < tolerance) return null;
  const end = getSpan(segments).until;
  const isShared = (period: Period, rival: Period): boolean =>
    overlap(period, rival) &&
    (rival.until === end ||
      getLength(rival) > getLength(period) ||
      !isApart(getLength(period), getLength(rival), aspect));
  const periods = trimPeriods(
    failures[side],
    (it) => isCounted(it) && it.until < end && !rivals.some((rival) => isShared(it, rival)),
  );
  const span = getSpan(periods);
  const clearest = greatest(
    segments.filter(
      (it) => it.differs && overlap(it, span) && it[side].isFailure && !it[opposite].isFailure,
    ),
    getLength,
  );
  if (clearest === undefined) return null;
  const others = trimPeriods(
    failures[opposite].filter((it) => overlap(it, span)),
    isCounted,
  );
  return { ...toTemporary(side, periods, others, clearest), isFailure: true };
}

function compareArrivals(segments: readonly Segment[], aspect: Aspect): TrackDifference | null {
  const from = getSpan(segments).since;
  const value = segments.at(-1)?.own.value;
  const arrivals = mapSides(
    (side) => segments.findLast((it) => it[side].value !== value)?.until ?? from,
  );
  const [early, late] = arrivals.own < arrivals.other ? SIDES : (['other', 'own'] as const);
  const [since, until] = [arrivals[early], arrivals[late]];
  if (since === from || !isApart(since - from, until - from, aspect)) return null;
  // If the slower run already had the final value, left it and returned, it was not late.
  if (segments.find((it) => it.since === since)?.[late].value === value) return null;
  return aspect.needsBoth && value === '' ? null : { kind: 'delayed', since, until, arrivals };
}

/** Finds the value that one run has for the longest time, of those that the other run never has. */
function findPassingValue(segments: readonly Segment[], aspect: Aspect): Temporary | null {
  const { tolerance, isCount } = aspect;
  const grows = (side: Side, value: string): boolean => {
    const next = segments[segments.findLastIndex((it) => it[side].value === value) + 1];
    return isCount === true && Number(next?.[side].value) > Number(value);
  };
  const candidates = SIDES.flatMap((side) =>
    groups(segments, (segment) => segment[side].value)
      .filter(([value]) => segments.every((it) => it[getOpposite(side)].value !== value))
      .filter(([value]) => !grows(side, value))
      .map(([, held]) => ({ side, held, differing: held.filter(({ differs }) => differs) })),
  );
  const longest = greatest(candidates, ({ differing }) => sum(differing, getLength));
  const clearest = greatest(longest?.differing ?? [], getLength);
  if (!longest || !clearest || getLength(clearest) <= tolerance) return null;
  return toTemporary(longest.side, trimPeriods(joinSegments(longest.held)), [], clearest);
}

function toTemporary(
  side: Side,
  periods: readonly Period[],
  others: readonly Period[],
  clearest: Period,
): Temporary {
  return {
    kind: 'temporary',
    ...getSpan(periods),
    isFailure: false,
    showAt: getDisplayTime(clearest),
    periods: mapSides((each) => (each === side ? periods : others)),
  };
}
