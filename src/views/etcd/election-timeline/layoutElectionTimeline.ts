/**
 * A lesson figure of etcd (the layer `stopwatch`): a timeline of Raft elections. Each member has a
 * row (lane) with a bar for each role that it has had, and for each outage. Below, bars (rulers)
 * show the election timeout and the network's round trip on the same scale.
 */

import { SECOND } from '../../../sim/base/kernel/time';
import { getQuorumSize } from '../../../sim/base/network/quorumSize';
import type {
  CampaignMessage,
  CampaignsView,
  MemberView,
} from '../../../sim/control-plane/etcd/viewTypes';
import { type Area, area, getCenter, insetArea } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import {
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  DURATION_HEIGHT,
  placeSpan,
  TIME_AXIS_HEIGHT,
  TIME_UNITS,
} from '../../../viz/kit/lanes';
import { createArrowMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import { getPointBetween } from '../../hosts/ringGeometry';
import { createCylinder } from '../cylinder';
import { raftTexts } from '../raftTexts';
import { layoutOutages, layoutTimeLimit, layoutTimeoutRuler, layoutTimers } from './layoutOutages';
import {
  cutOutPeriods,
  listPastOutages,
  listPastTimers,
  listRoleSpans,
  type PastOutage,
  type RoleSpan,
} from './roleSpans';
import { type Context, getRoundTrip, placeBar, type TimelineInput } from './timelineParts';
import { timelineTexts } from './timelineTexts';

export function layoutElectionTimeline(input: TimelineInput, view: CampaignsView): Mark[] {
  const { fontSize, world, instant, lang } = input;
  const bounds = insetArea(input.bounds, 0.01 * input.bounds.width, 2);
  const hasOutages = view.plannedOutages.length + view.outages.length > 0;
  const [heading, limit, body, axis, rulers] = splitStack(bounds, [
    2 * fontSize,
    hasOutages ? DURATION_HEIGHT * fontSize : 0,
    { grow: 1 },
    TIME_AXIS_HEIGHT * fontSize,
    (hasOutages ? 2.7 : 3.3) * fontSize,
  ]);
  const lanes = splitStack(
    body,
    world.members.map(() => ({ grow: 1 })),
  );
  const left = bounds.x + 3 * fontSize;
  const outages = listPastOutages(view, instant.at);
  const timers = listPastTimers(view, instant.at);
  const context: Context = {
    ...input,
    view,
    outages,
    timers,
    hasOutages,
    spans: world.members
      .flatMap(({ name }) => listRoleSpans(view, name, instant.at))
      .flatMap((span) => cutOutPeriods(span, [...outages, ...timers])),
    scale: createTimeScale(
      { from: 0, to: view.until, second: SECOND },
      left,
      bounds.x + bounds.width,
    ),
    formatTime: (micros) => timelineTexts[lang].seconds(formatSeconds(micros)),
    getLane: (member) => lanes[world.members.findIndex(({ name }) => name === member)] ?? body,
  };
  return [
    createHeading(context, heading),
    createTimeAxis({ id: 'axis', units: TIME_UNITS[lang] }, context.scale, axis.y, fontSize),
    ...layoutVoteArrows(context),
    ...(hasOutages ? layoutTimeLimit(context, limit, axis.y) : layoutLeaderArrows(context)),
    ...world.members.flatMap((member) => layoutLane(context, member)),
    ...(hasOutages ? layoutTimeoutRuler : layoutRulers)(context, rulers),
  ];
}

function formatSeconds(micros: number): string {
  return String(Number((micros / SECOND).toPrecision(2)));
}

function createHeading(context: Context, box: Area): Mark {
  const { text, tone } = describeResult(context);
  const item = { id: 'result', label: text, text, tone, style: 'middle strong tone' };
  return createLabelMark(item, getCenter(box), 1.25 * context.fontSize, box.width);
}

function describeResult(context: Context) {
  const { spans, world, lang, instant, view, formatTime } = context;
  const texts = timelineTexts[lang];
  const quorum = getQuorumSize(world.members.length);
  const failed = spans.filter(({ hasFailed }) => hasFailed);
  const leader = spans.find(({ role }) => role === 'leader');
  const deposed = spans.find(({ role, hasFailed }) => role === 'leader' && hasFailed);
  if (deposed) return { text: texts.steppedDown(deposed.member), tone: 'fail' } as const;
  if (failed.length > 0) {
    const elections = new Set(failed.map(({ term }) => term)).size;
    const mostVotes = Math.max(...failed.map(({ votes }) => votes));
    return { text: texts.electionsFailed(elections, mostVotes, quorum), tone: 'fail' } as const;
  }
  if (leader && context.hasOutages) return describeSuccession(context, leader);
  if (leader)
    return { text: texts.elected(leader.member, formatTime(leader.at)), tone: 'etcd' } as const;
  if (instant.at < view.until) return { text: texts.needed(quorum), tone: 'ink' } as const;
  return { text: texts.noLeader(formatTime(view.until)), tone: 'fail' } as const;
}

/** Says what the outages so far have led to. A living leader's replacement stays in the heading. */
function describeSuccession(context: Context, firstLeader: RoleSpan) {
  const { spans, outages, view, lang, instant, formatTime } = context;
  const texts = timelineTexts[lang];
  const findSuccessor = ({ at }: PastOutage, until = instant.at) =>
    view.changes.find((it) => it.role === 'leader' && it.at > at && it.at <= until);
  const replaced = outages.find(
    (outage, i) => outage.kind === 'frozen' && findSuccessor(outage, outages[i + 1]?.at),
  );
  if (replaced) return { text: texts.replacedAlive(replaced.member), tone: 'fail' } as const;
  const latest = outages.at(-1);
  const successor = latest && findSuccessor(latest);
  if (successor) {
    const text = texts.elected(successor.member, formatTime(successor.at - latest.at));
    return { text, tone: 'etcd' } as const;
  }
  if (latest?.kind === 'crashed')
    return { text: texts.noLeader(formatTime(instant.at - latest.at)), tone: 'fail' } as const;
  const leader = spans.find(({ role, end }) => role === 'leader' && end === instant.at);
  return { text: texts.leads((leader ?? firstLeader).member), tone: 'etcd' } as const;
}

function layoutLane(context: Context, { id, name, timer }: MemberView): Mark[] {
  const { fontSize, lang, hasOutages } = context;
  const texts = timelineTexts[lang];
  const lane = context.getLane(name);
  const { y } = getCenter(lane);
  const spans = context.spans.filter(({ member }) => member === name);
  const describeSpan = ({ role, term }: Pick<RoleSpan, 'role' | 'term'>) =>
    texts.span(name, raftTexts[lang].role[role], term);
  const bars = spans.flatMap((span, i) => {
    const box = placeBar(context, name, span.at, span.end);
    if (box.width < 1) return [];
    const item = { id: `${id} span ${i}`, label: describeSpan(span) };
    const tone = span.hasFailed ? 'fail' : 'etcd';
    if (span.role === 'leader') {
      const wordings = [raftTexts[lang].role.leader];
      return createSpanMark({ ...item, variant: 'solid', tone, wordings }, box, fontSize);
    }
    // On a fast network a lost candidacy is too short for words, so the wait after it has them.
    const previous = spans[i - 1];
    if (span.role === 'follower' && previous?.role === 'candidate' && previous.term === span.term) {
      const appearance = previous.hasFailed
        ? ({ variant: 'tinted', tone: 'fail' } as const)
        : ({ variant: 'plain' } as const);
      const wordings = [texts.votedForItself, texts.votes(previous.votes)];
      return createSpanMark({ ...item, ...appearance, wordings }, box, fontSize);
    }
    if (span.role !== 'candidate') {
      const vote = context.view.messages.find(
        ({ says: messageType, from, term, sentAt }) =>
          messageType === 'yes' && from === name && term === span.term && sentAt <= span.end,
      );
      // The election before the first outage only sets the scene.
      const showsVote = vote && (!hasOutages || context.outages.some(({ at }) => at < vote.sentAt));
      const idle = hasOutages ? raftTexts[lang].role.follower : texts.waits;
      const wordings = [showsVote ? texts.votedFor(vote.to) : idle];
      return createSpanMark({ ...item, variant: 'plain', wordings }, box, fontSize);
    }
    const votes = texts.votes(span.votes);
    // A bare number of votes would be read as the term.
    const wordings = [
      `${raftTexts[lang].role.candidate}: ${votes}`,
      votes,
      span.hasFailed ? '×' : '…',
    ];
    const label = `${item.label}, ${votes}`;
    return createSpanMark({ ...item, label, variant: 'tinted', tone, wordings }, box, fontSize);
  });
  bars.push(...layoutOutages(context, id, name), ...layoutTimers(context, id, name));
  const now = context.instant.at;
  const timerBox = placeBar(context, name, now, timer?.dueAt ?? now);
  if (!hasOutages && spans.length === 1 && timerBox.width > 1) {
    const timerItem = { id: `${id} timer`, label: texts.timerWhy(name), variant: 'empty' } as const;
    const wordings = now === 0 ? [texts.timer] : [];
    bars.push(createSpanMark({ ...timerItem, wordings }, timerBox, fontSize));
  }
  const latest =
    context.view.changes.findLast(({ member, at }) => member === name && at <= now) ??
    ({ role: 'follower', term: 0 } as const);
  const size = Math.min(2.5 * fontSize, lane.height - 3);
  const place = area(lane.x, y - size / 2, 2.4 * fontSize, size);
  const item = { id, name, label: describeSpan(latest), badge: 'none' } as const;
  const isDown = context.outages.some(
    ({ member, kind, end }) => member === name && kind === 'crashed' && end === now,
  );
  return [createCylinder(item, isDown ? 'stopped' : latest.role, place, fontSize), ...bars];
}

/**
 * Draws the vote requests of the first candidate since the latest outage, and their responses.
 * Arrows for all candidates would hide the lanes. Beside outages a round trip is so narrow that
 * only the granted votes are drawn.
 */
function layoutVoteArrows(context: Context): Mark[] {
  const { view, spans } = context;
  const since = (context.outages.at(-1) ?? view.plannedOutages[0])?.at ?? 0;
  const [first] = spans
    .filter(({ role, at }) => role === 'candidate' && at >= since)
    .sort((a, b) => a.at - b.at);
  if (first === undefined) return [];
  return view.messages.flatMap((message, i) => {
    const { says: messageType, from, to, term } = message;
    if (messageType === 'append' || messageType === 'appended' || term !== first.term) return [];
    if ((messageType === 'request' ? from : to) !== first.member) return [];
    if (context.hasOutages && messageType !== 'yes') return [];
    const tone = ({ request: 'ink', yes: 'etcd', no: 'fail' } as const)[messageType];
    return layoutArrow(context, `vote ${i}`, message, tone);
  });
}

/**
 * Draws the first leader's first append and its response, for the members in the adjacent lanes.
 */
function layoutLeaderArrows(context: Context): Mark[] {
  const { view, spans, world, instant, scale, getLane, fontSize, lang } = context;
  const [leader] = spans.filter(({ role }) => role === 'leader').sort((a, b) => a.at - b.at);
  if (leader === undefined) return [];
  const index = world.members.findIndex(({ name }) => name === leader.member);
  const messages = view.messages.filter(({ term }) => term === leader.term);
  return world.members
    .filter((_, i) => Math.abs(i - index) === 1)
    .flatMap(({ name }) => {
      const append = messages.find(
        ({ says: messageType, to }) => messageType === 'append' && to === name,
      );
      const answer = messages.find(
        ({ says: messageType, from }) => messageType === 'appended' && from === name,
      );
      if (append === undefined || answer === undefined) return [];
      const isLate = leader.hasFailed && answer.dueAt > leader.end;
      const arrows = [
        ...layoutArrow(context, `call ${name}`, append, 'ink'),
        ...layoutArrow(context, `answer ${name}`, answer, isLate ? 'fail' : 'etcd'),
      ];
      if (instant.at < answer.dueAt) return arrows;
      const at = {
        x: scale.toX(answer.dueAt) + fontSize / 3,
        y: Math.max(getLane(name).y, getLane(leader.member).y),
      };
      const { tooLate, inTime } = timelineTexts[lang];
      const note = isLate
        ? { id: `late ${name}`, text: tooLate, style: 'strong no' }
        : { id: `timely ${name}`, text: inTime, style: 'strong' };
      const availableWidth = scale.right - at.x;
      if (!isLate && createLabelMark(note, at, fontSize).width > availableWidth) return arrows;
      return [...arrows, createLabelMark(note, at, fontSize, availableWidth)];
    });
}

/** Draws a message as an arrow, up to its current position. */
function layoutArrow(
  { instant, scale, getLane, fontSize }: Context,
  id: string,
  { says: messageType, from, to, sentAt, dueAt }: CampaignMessage,
  tone: 'ink' | 'etcd' | 'fail',
): Mark[] {
  if (sentAt >= instant.at) return [];
  const [fromY, toY] = [getCenter(getLane(from)).y, getCenter(getLane(to)).y];
  const edge = 0.75 * fontSize * Math.sign(toY - fromY);
  const start = { x: scale.toX(sentAt), y: fromY + edge };
  const progress = Math.min(1, (instant.at - sentAt) / (dueAt - sentAt));
  const tip = getPointBetween(start, { x: scale.toX(dueAt), y: toY - edge }, progress);
  return [
    createArrowMark({ id, route: [start, tip], tone, isDashed: messageType === 'no' }, fontSize),
  ];
}

function layoutRulers(context: Context, box: Area): Mark[] {
  const { world, spans, fontSize, lang, scale, formatTime } = context;
  const [member] = world.members;
  const roundTrip = getRoundTrip(context);
  if (member === undefined || roundTrip === undefined) return [];
  const texts = timelineTexts[lang];
  const { electionTimeout, customTimeouts } = member;
  const min = Math.min(electionTimeout, customTimeouts?.min ?? electionTimeout);
  const max = customTimeouts?.max ?? 2 * electionTimeout;
  const isTooShort = min < roundTrip && spans.some(({ hasFailed }) => hasFailed);
  const [tripRow, timeoutRow] = splitStack(box, [{ grow: 1 }, { grow: 1 }], { gap: fontSize / 4 });
  const labelAfter = (id: string, text: string, row: Area, micros: number) => {
    const at = { x: scale.toX(micros) + fontSize / 2, y: getCenter(row).y };
    const item = { id, text, style: isTooShort ? 'strong no' : '' };
    return createLabelMark(item, at, fontSize, row.x + row.width - at.x);
  };
  const time = min === max ? formatTime(min) : `${formatSeconds(min)}–${formatTime(max)}`;
  const name = `${texts.timeout} ${formatTime(min)}`;
  const isNameInside = max > context.view.until / 2;
  const timeout = { label: texts.timeoutWhy(time), tone: isTooShort ? 'fail' : 'muted' } as const;
  const trip = { id: 'round trip', label: texts.roundTripWhy(formatTime(roundTrip)) };
  const tripName =
    texts.roundTrip(formatTime(roundTrip)) + (isTooShort ? `, ${texts.exceedsTimeout}` : '');
  const names = isNameInside ? [name, formatTime(min)] : [];
  const parts = [
    {
      id: 'timeout',
      variant: 'tinted',
      wordings: names,
      bar: placeSpan(scale, timeoutRow, 0, min),
    },
    {
      id: 'extra wait',
      variant: 'empty',
      wordings: [texts.extra],
      bar: placeSpan(scale, timeoutRow, min, max),
    },
  ] as const;
  return [
    createSpanMark(
      { ...trip, variant: 'solid', tone: 'ink' },
      placeSpan(scale, tripRow, 0, roundTrip),
      fontSize,
    ),
    labelAfter('round trip name', tripName, tripRow, roundTrip),
    ...parts
      .filter(({ bar }) => bar.width > 0)
      .map(({ bar, ...part }) => createSpanMark({ ...timeout, ...part }, bar, fontSize)),
    ...(isNameInside ? [] : [labelAfter('timeout name', name, timeoutRow, max)]),
  ];
}
