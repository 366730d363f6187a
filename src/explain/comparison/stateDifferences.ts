/** Lists the states that differ between two runs, and words each side's. */

import { greatest, groups, sum } from 'd3-array';
import { isSameJson } from '../../sim/base/kernel/json';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import { getStateAt } from '../facts/states/stateLog';
import type { StateFact, StateKind, StateTrack } from '../facts/states/types';
import type { Sentence } from '../wording/sentences';
import type { Aspect, Description } from './aspects/aspect';
import { ASPECTS } from './aspects/aspects';
import {
  compareTracks,
  getDisplayTime,
  getLength,
  getSpan,
  MIN_STATE_MICROS,
  type Period,
  type TrackDifference,
} from './compareTracks';
import {
  type BySide,
  type Difference,
  type DifferenceDescription,
  type FollowedPair,
  getOpposite,
  mapSides,
  SIDES,
  type Statement,
} from './difference';
import { buildSentence, describeDuration } from './texts';
import type { Side } from './types';

/** A temporary difference of at least this duration ranks as high as a permanent one. */
const LONG_MICROS = 15 * SECOND;
/** A permanent difference is shown once its subject stops changing, or after this delay at most. */
const MAX_SHOW_DELAY_MICROS = 30 * SECOND;
/** The time that pods and their owners need to update their status after a node turns NotReady. */
const NOTICE_MICROS = SECOND;
const SHOW_MARGIN_MICROS = 200_000;

/** One aspect of one subject. */
interface Compared {
  readonly pair: FollowedPair;
  readonly aspect: Aspect;
  readonly subject: string;
  readonly tracks: BySide<StateTrack>;
}

export function listStateDifferences(pair: FollowedPair): Difference[] {
  return (Object.keys(ASPECTS) as StateKind[]).flatMap((kind) => {
    const all = mapSides((side) => pair[side].states.getTracks(kind));
    const unequal = [...new Set([...all.own.keys(), ...all.other.keys()])]
      .map((subject) => ({ subject, tracks: mapSides((side) => all[side].get(subject) ?? []) }))
      .filter(({ tracks }) => !isSameJson(tracks.own, tracks.other));
    return ASPECTS[kind].flatMap((aspect) => {
      if (!aspect.isMerged)
        return unequal.flatMap((it) => findDifferences({ pair, aspect, ...it }));
      const tracks = mapSides((side) => mergeTracks([...all[side].values()], aspect));
      return findDifference({ pair, aspect, subject: '', tracks });
    });
  });
}

function findDifferences(compared: Compared): Difference[] {
  const { aspect, tracks } = compared;
  const parts = aspect.split?.(
    [...tracks.own, ...tracks.other].flatMap(({ state }) => state ?? []),
  );
  return (parts ?? [aspect]).flatMap((part) => findDifference({ ...compared, aspect: part }));
}

/** Returns a track that has the state of some failing subject, for as long as there is one. */
function mergeTracks(tracks: readonly StateTrack[], aspect: Aspect): StateTrack {
  const failing = new Map<StateTrack, unknown>();
  return tracks
    .flatMap((track) => track.map((fact) => ({ ...fact, track })))
    .sort((a, b) => a.at - b.at)
    .map(({ at, state, track }): StateFact => {
      if (state !== null && aspect.isFailure?.(state)) failing.set(track, state);
      else failing.delete(track);
      return { at, state: failing.values().next().value ?? null };
    });
}

function findDifference(compared: Compared): Difference | [] {
  const { pair, aspect, subject, tracks } = compared;
  const found = compareTracks(tracks, aspect, { since: pair.from, until: pair.end });
  if (found === null) return [];
  const isPermanent = found.kind === 'permanent';
  const periods = found.kind === 'temporary' ? [found.periods.own, found.periods.other] : [];
  const isBrief = getDuration(found) < LONG_MICROS;
  const importance = isBrief ? (aspect.transientImportance ?? 0) : aspect.importance;
  // At equal importance, a permanent difference ranks first, and then the earliest one.
  const order = (isPermanent ? 0.5 : 0) - (found.since - pair.from) / pair.end / 4;
  return {
    ...aspect,
    importance: importance + order,
    actions: (isBrief && aspect.actions) || [],
    subject,
    mayDisappear: isPermanent,
    ...(periods.length > 0 && { endsAt: Math.max(...periods.flat().map(({ until }) => until)) }),
    describe: () => describeDifference(compared, found),
  };
}

function getDuration(found: TrackDifference): Micros {
  if (found.kind === 'permanent') return Number.POSITIVE_INFINITY;
  if (found.kind === 'delayed') return getLength(found);
  return Math.max(...SIDES.map((side) => sum(found.periods[side], getLength)));
}

function describeDifference(compared: Compared, found: TrackDifference): DifferenceDescription {
  const { pair, aspect } = compared;
  const { since } = found;
  if (found.kind === 'temporary') {
    const { until, periods } = found;
    const showAt = aspect.kind === 'pods' ? findNoticedTime(compared, found) : found.showAt;
    const statements = mapSides((side) => {
      const now = stateMoment(compared, side, showAt);
      return periods[side].length > 0
        ? {
            ...statePeriods(compared, side, periods[side], found.isFailure),
            highlights: now.highlights,
          }
        : now;
    });
    return { statements, since, until, showAt };
  }
  if (found.kind === 'delayed') {
    const showAt = getDisplayTime(found);
    const statements = mapSides((side) => {
      const at = found.arrivals[side];
      const time = describeDuration(at - pair.from);
      const clause = buildSentence('after', {
        clause: describeState(compared, side, at).clause,
        time,
      });
      const { highlights } = stateMoment(compared, side, showAt);
      return { clause, highlights, claims: [{ side, claim: clause.claim, at }] };
    });
    return { statements, since, until: found.until, showAt };
  }
  const showAt = findSettledTime(compared, found.steady);
  const statements = mapSides((side) => {
    const last = stateMoment(compared, side, showAt);
    if (!aspect.reportsFailureFirst || found.failures[side].length === 0) return last;
    const first = statePeriods(compared, side, found.failures[side], true);
    const clause = buildSentence('sequence', { first: first.clause, last: last.clause });
    return { clause, highlights: last.highlights, claims: [...first.claims, ...last.claims] };
  });
  return { statements, since, until: null, showAt };
}

/**
 * Delays `showAt` until just after a lost node is marked NotReady, because its pods look ready in
 * most figures until then.
 */
function findNoticedTime(
  { pair, aspect, tracks }: Compared,
  { showAt, until }: { showAt: Micros; until: Micros },
): Micros {
  const read = (at: Micros) =>
    SIDES.map((side) => getStateAt(tracks[side], at)).map((it) => it && aspect.getValue(it, null));
  const noticed = SIDES.flatMap((side) => [...pair[side].states.getTracks('node').values()].flat())
    .filter(({ at, state }) => state?.condition === 'nodeNotReady' && at > showAt)
    .map(({ at }) => at + NOTICE_MICROS)
    .filter((at) => at < until && isSameJson(read(at), read(showAt)));
  return noticed.length > 0 ? Math.min(...noticed) : showAt;
}

/**
 * Returns a time just after the subject's last change of any aspect. For example, a scheduled pod is
 * shown only once it runs on its node.
 */
function findSettledTime({ aspect, tracks }: Compared, { since, until }: Period): Micros {
  const changeTimes = [...tracks.own, ...tracks.other]
    .map(({ at }) => at)
    .filter((at) => at < until && at <= since + MAX_SHOW_DELAY_MICROS);
  const settlesAt = Math.max(since, ...changeTimes) + (aspect.showDelay ?? SHOW_MARGIN_MICROS);
  return Math.max(since, Math.min(settlesAt, until - 1));
}

/** A subject that is gone from both runs is named as it was when it first appeared. */
function findSubject({ tracks }: Compared, side: Side, at: Micros): unknown {
  return (
    getStateAt(tracks[side], at) ??
    getStateAt(tracks[getOpposite(side)], at) ??
    [...tracks.own, ...tracks.other].find(({ state }) => state !== null)?.state
  );
}

function describeState(compared: Compared, side: Side, at: Micros): Description {
  const { pair, aspect, tracks } = compared;
  return aspect.describe(getStateAt(tracks[side], at), {
    other: getStateAt(tracks[getOpposite(side)], at),
    subject: findSubject(compared, side, at),
    first: getStateAt(tracks[side], pair.from - 1),
  });
}

function addCause(clause: Sentence, cause: Sentence | undefined): Sentence {
  return cause ? buildSentence('because', { clause, cause }) : clause;
}

function stateMoment(compared: Compared, side: Side, at: Micros): Statement {
  const { highlights, ...parts } = describeState(compared, side, at);
  const clause = addCause(parts.clause, parts.cause);
  return { clause, highlights, claims: [{ side, claim: clause.claim, at }] };
}

/**
 * Says what holds in some periods, and for how long in all. If no one clause covers them, such as in
 * a shortage with several levels, it takes the aspect's general one.
 */
function statePeriods(
  compared: Compared,
  side: Side,
  periods: readonly Period[],
  isFailure: boolean,
): Omit<Statement, 'highlights'> {
  const { aspect, tracks } = compared;
  const pieces = periods.flatMap(({ since, until }) => {
    const starts = [
      since,
      ...tracks[side].map(({ at }) => at).filter((at) => at > since && at < until),
    ];
    return starts.map((at, i) => ({ since: at, until: starts[i + 1] ?? until }));
  });
  const alike = groups(pieces, ({ since }) => {
    const { clause, cause } = describeState(compared, side, since);
    return addCause(clause, cause).en;
  }).map(([, group]) => group);
  const usual = greatest(alike, (group) => sum(group, getLength)) ?? pieces;
  const at = getDisplayTime(greatest(usual, getLength) ?? getSpan(periods));
  const isVarying = sum(pieces, getLength) - sum(usual, getLength) >= MIN_STATE_MICROS;
  const general =
    isFailure && isVarying && aspect.describeAnyFailure?.(findSubject(compared, side, at));
  const held = general ? pieces : usual;
  const { clause, cause } = general ? { clause: general } : describeState(compared, side, at);
  const { since, until } = getSpan(held);
  const duration = sum(held, getLength);
  const key = until - since - duration >= MIN_STATE_MICROS ? 'forTotal' : 'for';
  const timed =
    until - since < MIN_STATE_MICROS
      ? buildSentence('briefly', { clause })
      : buildSentence(key, { clause, time: describeDuration(duration) });
  const whole = addCause(timed, cause);
  return { clause: whole, claims: [{ side, claim: whole.claim, at, span: [since, until] }] };
}
