/**
 * A lesson's "What if it stops now?": two continuations from one instant, each with a scene and an
 * outcome.
 */

import type { FlightPattern, MomentRef, UserAction } from '../scenario/types';
import type { QueryHandlers } from '../sim/cluster/contract';
import { observeWorld } from '../sim/inspection/observer';
import type { ViewObject } from '../sim/inspection/viewObject';
import type { ScriptBody } from '../sim/kernel/script';
import type { SimEvent } from '../sim/kernel/types';
import { playAttempt } from './attempt';
import type { PlayerQueryContext } from './branchCache';
import type { History } from './history';
import { resolveMoment } from './lessonResolver';
import { buildScenePoints, findFlights, type Instant, indexByPoints, placeFlight } from './scene';
import type { Queries, WhatIfOutcome } from './types';

/** How long a continuation is followed: several elections, and longer than a client's timeout. */
const WHAT_IF_DURATION_MICROS = 10_000_000;
/**
 * Screen time for a summary action: the maximum for a step, because it shows as much as several
 * steps.
 */
const SUMMARY_SCENE_MICROS = 6_000_000;
/** Maximum number of intermediate instants at which the animation pauses. */
const MAX_STOPS = 8;
/** The number of instants that an attempt passes through if its author names none. */
const ATTEMPT_STOPS = 5;

/**
 * Enough messages to see who is elected and who gets requests. Heartbeats would only clutter the
 * figure.
 */
const FOLLOWED_MESSAGES: readonly FlightPattern[] = [
  { type: 'VoteResp', from: null, to: null, label: null, first: 4 },
  { type: 'Request', from: null, to: null, label: null, first: 2 },
  { type: 'Response', from: null, to: null, label: null, first: 2 },
];

/** The active run must be complete. Computes the what-if branch to its end. */
export function computeWhatIf(
  { history, branch }: PlayerQueryContext,
  { at, eventCount, member, question }: Queries['whatIf']['request'],
  components: readonly QueryHandlers[],
): Queries['whatIf']['response'] {
  // As in Explore, an action taken at an event happens after it.
  const crash: UserAction = {
    at: at + (history.event(eventCount - 1)?.at === at ? 1 : 0),
    action: { do: 'crash', target: member, signal: 'KILL' },
  };
  const whatIfRun = branch([...history.input.actions, crash]);
  const { lesson } = history.input.scenario;
  const from = { at, eventCount };
  const actionInstant = getInstantAt(whatIfRun, crash.at);
  const horizon = getInstantAt(whatIfRun, Math.min(at + WHAT_IF_DURATION_MICROS, whatIfRun.endAt));
  const questionStep = question === null ? undefined : lesson[question];
  const questionInstant =
    questionStep === undefined ? null : resolveMoment(history, questionStep.stop);
  const spoilerLimit =
    question === null || questionInstant === null
      ? null
      : getSpoilerLimit(whatIfRun, question, questionInstant.at);
  const isHeld = spoilerLimit !== null && spoilerLimit.at <= horizon.at;
  const lessonEnd =
    questionInstant !== null && questionInstant.at <= horizon.at
      ? questionInstant
      : getInstantAt(history, horizon.at);
  return {
    isCutShort: isHeld,
    stopped: buildWhatIfOutcome(
      whatIfRun,
      from,
      getLaterInstant(actionInstant, isHeld ? spoilerLimit : horizon),
      actionInstant,
      components,
    ),
    lesson: buildWhatIfOutcome(history, from, getLaterInstant(from, lessonEnd), from, components),
  };
}

/**
 * The active run must be complete. Throws if the lesson's summary has no timed action at this
 * index.
 */
export async function computeSummaryWhatIf(
  { history }: PlayerQueryContext,
  { actionIndex }: Queries['summaryWhatIf']['request'],
  components: readonly QueryHandlers[],
): Promise<Queries['summaryWhatIf']['response']> {
  const button = history.input.scenario.summary?.actions[actionIndex];
  if (button?.at == null) throw new Error(`the summary has no action ${actionIndex} with a time`);
  const { at, after = 0, expect, through } = button;
  const { branch, result } = await playAttempt(history, button);
  const evenlySpaced = Array.from({ length: ATTEMPT_STOPS }, (_, i) => ({
    at: at + Math.round((after * (i + 1)) / (ATTEMPT_STOPS + 1)),
  }));
  const buildRunOutcome = (run: History): WhatIfOutcome => {
    const [from, actionInstant, to] = [Math.max(0, at - 1), at, Math.min(at + after, run.endAt)];
    const { scene, ...rest } = buildWhatIfOutcome(
      run,
      getInstantAt(run, from),
      getInstantAt(run, to),
      getInstantAt(run, actionInstant),
      components,
      through ?? (expect && evenlySpaced),
    );
    return { ...rest, scene: { ...scene, minDuration: SUMMARY_SCENE_MICROS } };
  };
  return {
    isCutShort: false,
    stopped: buildRunOutcome(branch),
    lesson: buildRunOutcome(history),
    attempt: result,
  };
}

function getInstantAt(history: History, at: number): Instant {
  return { at, eventCount: history.getEventCountAt(at) };
}

function getLaterInstant(a: Instant, b: Instant): Instant {
  return b.eventCount > a.eventCount || (b.eventCount === a.eventCount && b.at > a.at) ? b : a;
}

/**
 * How far a branch may be shown before a step's question is asked: until the branch reaches that
 * step, or else until the time at which the lesson does, and never up to the answer.
 */
function getSpoilerLimit(whatIfRun: History, index: number, questionTime: number): Instant {
  const [step, next] = whatIfRun.input.scenario.lesson.slice(index);
  const [branchStop, revealed] = [step?.stop, step?.ask?.reveal ?? next?.stop].map(
    (ref) => ref && resolveMoment(whatIfRun, ref),
  );
  if (branchStop && (!revealed || branchStop.eventCount <= revealed.eventCount)) return branchStop;
  return getInstantAt(whatIfRun, revealed ? Math.min(questionTime, revealed.at - 1) : questionTime);
}

function getEventsBetween(history: History, from: number, to: number): SimEvent[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i).flatMap(
    (id) => history.event(id) ?? [],
  );
}

function isActionEvent({ body }: SimEvent): boolean {
  return body.type === 'script' && (body as ScriptBody).action.type === 'action';
}

/** A leader is elected or steps down, or a client gets a response. */
function isKeyEvent({ notes }: SimEvent, hasClients: boolean): boolean {
  return notes.some(
    ({ reason, data }) =>
      (reason === 'role' && (data.to === 'leader' || data.from === 'leader')) ||
      (reason === 'answer' && hasClients),
  );
}

/** `actionInstant` is where the what-if action has taken effect. */
function buildWhatIfOutcome(
  history: History,
  from: Instant,
  to: Instant,
  actionInstant: Instant,
  components: readonly QueryHandlers[],
  through?: readonly MomentRef[],
): WhatIfOutcome {
  const { lesson, figure, glides, cluster, titles } = history.input.scenario;
  const layers = new Set(lesson.flatMap(({ scene }) => scene?.show ?? []));
  const hasClients = figure === 'ring' && layers.has('clients');
  const isDrawn = (id: string) =>
    hasClients && id.startsWith('client/') && (!layers.has('titled') || id in titles);
  const events = getEventsBetween(history, actionInstant.eventCount, to.eventCount);
  const keyInstants = events
    .filter((event) => isActionEvent(event) || isKeyEvent(event, hasClients))
    .map(({ at }) => getInstantAt(history, at));
  // For Kubernetes, the lesson's own stops mark what is worth seeing.
  const lessonStops = (cluster.kube === null ? [] : lesson).flatMap(({ stop, scene }) => [
    ...(scene?.through ?? []),
    stop,
  ]);
  const stops = (through ?? lessonStops).map((ref) => resolveMoment(history, ref));
  const waypoints = [...keyInstants, ...stops]
    .flatMap((item) =>
      item !== null && item.eventCount > actionInstant.eventCount && item.eventCount < to.eventCount
        ? [item]
        : [],
    )
    .slice(0, MAX_STOPS)
    .sort((a, b) => a.eventCount - b.eventCount);
  const flights = findFlights(
    history,
    actionInstant,
    to,
    figure === 'ring' ? FOLLOWED_MESSAGES : [],
  )
    .filter(({ type, reject, from, to }) =>
      type === 'VoteResp' ? !reject : isDrawn(from) || isDrawn(to),
    )
    .map((view) => placeFlight(history, view, from, to, true));
  const { points, clausePoints, ...rest } = indexByPoints(from, to, flights, [
    actionInstant,
    ...waypoints,
    to,
  ]);
  const [before, after] = [from, to].map(({ at, eventCount }) => [
    ...observeWorld(
      history.worldAt(eventCount),
      at,
      (id) => history.event(id),
      history.runContext,
    ).values(),
  ]);
  const clients = (after ?? []).filter((item) => item.kind === 'client');
  const idle = clients.filter(
    ({ operations }) => !operations.some((item) => isOpenOrAfter(item, from.at)),
  );
  // Idle clients' old responses would distract from the current ones.
  const hidden = new Set(
    idle.length < clients.length && hasClients ? idle.map(({ id }) => id) : [],
  );
  // The cast is safe: timeline actions have been validated.
  const timelineActions = events.filter(isActionEvent).map(({ at, body }) => ({
    at,
    action: ((body as ScriptBody).action as unknown as UserAction).action,
  }));
  const heal = timelineActions.find(({ action }) => action.do === 'heal');
  return {
    scene: {
      ...rest,
      clausePoints,
      ...(glides && { animatedPoints: clausePoints.filter((point) => point > 0) }),
      points: buildScenePoints(history, points, components).map((point) => ({
        ...point,
        changed: point.changed.map((change) =>
          change.value?.kind === 'client' && hidden.has(change.key)
            ? { ...change, value: { ...change.value, isAside: true } }
            : change,
        ),
      })),
      clauseTimes: [actionInstant, ...waypoints, to].map(({ at }) => at),
      longestIdleMicros: null,
      minDuration: null,
    },
    actions: timelineActions.map(({ action }) => action),
    healedAfter: heal === undefined ? null : heal.at - from.at,
    ...summarizeOutcome(before ?? [], after ?? [], from.at, isDrawn),
  };
}

/** Whether a request was still open at a time, or was sent later. */
function isOpenOrAfter(
  { answeredAt }: { readonly answeredAt: number | null },
  at: number,
): boolean {
  return answeredAt === null || answeredAt > at;
}

function summarizeOutcome(
  before: readonly ViewObject[],
  after: readonly ViewObject[],
  since: number,
  isDrawn: (client: string) => boolean,
): Omit<WhatIfOutcome, 'scene' | 'actions' | 'healedAfter'> {
  const members = after.filter((item) => item.kind === 'member');
  const voters = members.filter(({ membership }) => membership === 'voter');
  const running = voters.filter(({ status }) => status === 'running').map(({ name }) => name);
  const sides = after.find((item) => item.kind === 'network')?.sides ?? [];
  const groups = sides.length < 2 ? [running] : sides.map((side) => side.members);
  const majoritySide = groups
    .filter((names) => 2 * running.filter((name) => names.includes(name)).length > voters.length)
    .flat();
  const getDrawnClients = (objects: readonly ViewObject[]) =>
    objects.filter((item) => item.kind === 'client').filter(({ id }) => isDrawn(id));
  const countOutcomes = (outcome: 'ok' | 'failed' | 'unknown') =>
    getDrawnClients(after).reduce((sum, { counts }) => sum + counts[outcome], 0) -
    getDrawnClients(before).reduce((sum, { counts }) => sum + counts[outcome], 0);
  const requests = getDrawnClients(after)
    .flatMap(({ operations }) => operations)
    .filter((item) => isOpenOrAfter(item, since))
    .sort((a, b) => a.sentAt - b.sentAt)
    .map(({ label, outcome }) => ({ label, outcome }));
  const waiting = requests.filter(({ outcome }) => outcome === 'waiting').length;
  const pods = after.filter((item) => item.kind === 'pod');
  return {
    leaders: members.flatMap(({ name, leaderSince }) =>
      leaderSince === null
        ? []
        : {
            name,
            after: leaderSince > since ? leaderSince - since : null,
            hasMajority: majoritySide.includes(name),
          },
    ),
    hasMajority: majoritySide.length > 0,
    requests,
    requestCounts: {
      ok: countOutcomes('ok'),
      all: countOutcomes('ok') + countOutcomes('failed') + countOutcomes('unknown') + waiting,
    },
    pods: { all: pods.length, ready: pods.filter(({ isReady }) => isReady).length },
  };
}
