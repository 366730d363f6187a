/**
 * The periods in which an etcd member was follower, candidate or leader, for the election timeline.
 */
import type {
  CampaignsView,
  MemberOutage,
  OutageTimer,
  RoleChange,
} from '../../../sim/control-plane/etcd/viewTypes';

export interface RoleSpan extends RoleChange {
  readonly end: number;
  /** A candidate's votes, with its own. A vote that arrives after the span does not count. */
  readonly votes: number;
  /**
   * True if the member was a leader and stepped down, or was a candidate in a term that elected no
   * leader.
   */
  readonly hasFailed: boolean;
}

/** A member's roles from the start of the run until `now`. */
export function listRoleSpans(view: CampaignsView, member: string, now: number): RoleSpan[] {
  const past = view.changes.filter(({ at }) => at <= now);
  const start: RoleChange = { member, at: 0, role: 'follower', term: 0 };
  const changes = [start, ...past.filter((change) => change.member === member)];
  return changes.map((change, i) => {
    const next = changes[i + 1];
    const end = next?.at ?? now;
    const votes = view.messages.filter(
      ({ says: messageType, to, term, dueAt }) =>
        messageType === 'yes' && to === member && term === change.term && dueAt <= end,
    );
    const hasLeader = past.some(({ role, term }) => role === 'leader' && term === change.term);
    const hasFailed =
      next !== undefined &&
      (change.role === 'leader' || (change.role === 'candidate' && !hasLeader));
    return { ...change, end, votes: 1 + votes.length, hasFailed };
  });
}

export type PastOutage = MemberOutage & { readonly end: number };

/** The outages that have begun by `now`. One that still lasts ends there. */
export function listPastOutages({ outages }: CampaignsView, now: number): PastOutage[] {
  return outages
    .filter(({ at }) => at <= now)
    .map((outage) => ({ ...outage, end: Math.min(now, outage.end ?? now) }));
}

/** A timer's bar, which is filled up to `ranUntil` and has an outline up to `end`. */
export type PastTimer = OutageTimer & { readonly ranUntil: number };

/** The timers that have begun by `now`. A bar ends early if its lane is needed for another. */
export function listPastTimers(view: CampaignsView, now: number): PastTimer[] {
  const others = [
    ...view.timers,
    ...view.outages,
    ...view.changes.filter(({ role }) => role !== 'follower'),
  ].filter(({ at }) => at <= now);
  return view.timers
    .filter(({ at }) => at <= now)
    .map((timer) => {
      const later = others.filter(({ member, at }) => member === timer.member && at > timer.at);
      const end = Math.min(timer.dueAt, view.until, ...later.map(({ at }) => at));
      return { ...timer, end, ranUntil: Math.min(timer.end, end, now) };
    });
}

/**
 * Cuts a member's outages and timers out of its span. Stepping down after an outage is not the
 * leader's failure.
 */
export function cutOutPeriods(
  span: RoleSpan,
  periods: readonly (PastOutage | PastTimer)[],
): RoleSpan[] {
  const period = periods.find(
    ({ member, at, end }) => member === span.member && at < span.end && end > span.at,
  );
  if (period === undefined) return [span];
  const hasFailed = span.hasFailed && span.role !== 'leader';
  return [
    { ...span, hasFailed, end: period.at },
    { ...span, hasFailed, at: period.end },
  ]
    .filter(({ at, end }) => at < end)
    .flatMap((piece) => cutOutPeriods(piece, periods));
}
