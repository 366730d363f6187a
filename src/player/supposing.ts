import type { Answers } from '../components/contract';
import { observe } from '../components/observe';
import type { ViewObject } from '../components/viewObject';
import type { ScriptBody } from '../kernel/script';
import type { SimEvent } from '../kernel/types';
import type { FlightPattern, UserAction } from '../scenario/types';
import type { History } from './history';
import { resolveMoment } from './lesson';
import type { Place } from './runs';
import { byPoints, flightsIn, type Instant, placed, withObjects } from './scene';
import type { Future, Queries } from './types';

/** "What if it stops now?" in a lesson: two futures of one instant, each as a scene and as what has come of it. */

/** Microseconds that a future is followed for: several elections, and longer than a client waits. */
const FOLLOWED = 10_000_000;
/** Microseconds on the screen of a closing's deed: as long as a step may be, for it tells as much as several. */
const TRIED = 6_000_000;
/** Instants at which a film lingers, at the most. */
const STOPS = 8;

/** Enough to see who is elected and who is asked; heartbeats would only fill the picture. */
const FOLLOWS: readonly FlightPattern[] = [
  { type: 'VoteResp', from: null, to: null, label: null, first: 4 },
  { type: 'Request', from: null, to: null, label: null, first: 2 },
  { type: 'Response', from: null, to: null, label: null, first: 2 },
];

/** The run on the stage must be complete. Computes the branch to its end. */
export function whatIf(
  { history, branch }: Place,
  { at, step, member, question }: Queries['whatIf']['ask'],
  components: readonly Answers[],
): Queries['whatIf']['answer'] {
  // As in Explore: behind an event one acts after it.
  const deed: UserAction = {
    at: at + (history.event(step - 1)?.at === at ? 1 : 0),
    action: { do: 'crash', target: member, signal: 'KILL' },
  };
  const changed = branch([...history.input.actions, deed]);
  const { lesson } = history.input.scenario;
  const from = { at, step };
  const done = instantAt(changed, deed.at);
  const far = instantAt(changed, Math.min(at + FOLLOWED, changed.endAt));
  const asking = question === null ? undefined : lesson[question];
  const asked = asking === undefined ? null : resolveMoment(history, asking.stop);
  const held = question === null || asked === null ? null : heldAt(changed, question, asked.at);
  const isHeld = held !== null && held.at <= far.at;
  const own = asked !== null && asked.at <= far.at ? asked : instantAt(history, far.at);
  return {
    isHeld,
    stopped: futureOf(changed, from, later(done, isHeld ? held : far), done, components),
    lesson: futureOf(history, from, later(from, own), from, components),
  };
}

/** The run on the stage must be complete. Throws if the closing has no such deed with a time. */
export function tried(
  { history, branch }: Place,
  { deed }: Queries['tried']['ask'],
  components: readonly Answers[],
): Queries['tried']['answer'] {
  const { at = null, after = 0, actions = [] } = history.input.scenario.closing?.deeds[deed] ?? {};
  if (at === null) throw new Error(`the closing has no deed ${deed} with a time`);
  const changed = branch([...history.input.actions, ...actions.map((action) => ({ at, action }))]);
  const future = (run: History): Future => {
    const [from, done, to] = [Math.max(0, at - 1), at, Math.min(at + after, run.endAt)];
    const { scene, ...rest } = futureOf(
      run,
      instantAt(run, from),
      instantAt(run, to),
      instantAt(run, done),
      components,
    );
    return { ...rest, scene: { ...scene, lasts: TRIED } };
  };
  return { isHeld: false, stopped: future(changed), lesson: future(history) };
}

function instantAt(history: History, at: number): Instant {
  return { at, step: history.stepAt(at) };
}

function later(one: Instant, other: Instant): Instant {
  return other.step > one.step || (other.step === one.step && other.at > one.at) ? other : one;
}

/**
 * How far a branch may be shown while the question of a step is still to be asked: to where the branch comes to it,
 * else to the time at which the lesson does, and never to its answer.
 */
function heldAt(changed: History, index: number, askedAt: number): Instant {
  const [step, next] = changed.input.scenario.lesson.slice(index);
  const [there, revealed] = [step?.stop, step?.ask?.reveal ?? next?.stop].map(
    (ref) => ref && resolveMoment(changed, ref),
  );
  if (there && (!revealed || there.step <= revealed.step)) return there;
  return instantAt(changed, revealed ? Math.min(askedAt, revealed.at - 1) : askedAt);
}

function eventsIn(history: History, from: number, to: number): SimEvent[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i).flatMap(
    (id) => history.event(id) ?? [],
  );
}

function isDeed({ body }: SimEvent): boolean {
  return body.type === 'script' && (body as ScriptBody).action.type === 'action';
}

/** A leader comes or goes, or a client hears how it went. */
function isTurn({ notes }: SimEvent, hasClients: boolean): boolean {
  return notes.some(
    ({ reason, data }) =>
      (reason === 'role' && (data.to === 'leader' || data.from === 'leader')) ||
      (reason === 'answer' && hasClients),
  );
}

/** `done` = where the difference has been made. */
function futureOf(
  history: History,
  from: Instant,
  to: Instant,
  done: Instant,
  components: readonly Answers[],
): Future {
  const { lesson, figure, glides, cluster, titles } = history.input.scenario;
  const layers = new Set(lesson.flatMap(({ scene }) => scene?.show ?? []));
  const hasClients = figure === 'ring' && layers.has('clients');
  const isDrawn = (id: string) =>
    hasClients && id.startsWith('client/') && (!layers.has('titled') || id in titles);
  const events = eventsIn(history, done.step, to.step);
  const turns = events
    .filter((event) => isDeed(event) || isTurn(event, hasClients))
    .map(({ at }) => instantAt(history, at));
  // Of Kubernetes it is the lesson that knows what is worth seeing.
  const stops = (cluster.kube === null ? [] : lesson)
    .flatMap(({ stop, scene }) => [...(scene?.through ?? []), stop])
    .map((ref) => resolveMoment(history, ref));
  const passed = [...turns, ...stops]
    .flatMap((one) => (one !== null && one.step > done.step && one.step < to.step ? [one] : []))
    .slice(0, STOPS);
  const flights = flightsIn(history, done, to, figure === 'ring' ? FOLLOWS : [])
    .filter(({ type, reject, from, to }) =>
      type === 'VoteResp' ? !reject : isDrawn(from) || isDrawn(to),
    )
    .map((view) => placed(history, view, from, to, true));
  const { points, clauses, ...rest } = byPoints(from, to, flights, [done, ...passed, to]);
  const [before, after] = [from, to].map(({ at, step }) => [
    ...observe(history.worldAt(step), at, (id) => history.event(id), history.watched).values(),
  ]);
  const clients = (after ?? []).filter((one) => one.kind === 'client');
  const idle = clients.filter(({ operations }) => !operations.some((one) => isSince(one, from.at)));
  // What others heard long ago would stand in the way of what is heard now.
  const hidden = new Set(
    idle.length < clients.length && hasClients ? idle.map(({ id }) => id) : [],
  );
  // The list has checked what a timeline does.
  const deeds = events.filter(isDeed).map(({ at, body }) => ({
    at,
    action: ((body as ScriptBody).action as unknown as UserAction).action,
  }));
  const heal = deeds.find(({ action }) => action.do === 'heal');
  return {
    scene: {
      ...rest,
      clauses,
      ...(glides && { glides: clauses.filter((point) => point > 0) }),
      points: withObjects(history, points, components).map((point) => ({
        ...point,
        changed: point.changed.map((change) =>
          change.value?.kind === 'client' && hidden.has(change.key)
            ? { ...change, value: { ...change.value, isAside: true } }
            : change,
        ),
      })),
      moments: [done, ...passed, to].map(({ at }) => at),
      wait: null,
      lasts: null,
    },
    deeds: deeds.map(({ action }) => action),
    healed: heal === undefined ? null : heal.at - from.at,
    ...upshotOf(before ?? [], after ?? [], from.at, isDrawn),
  };
}

/** Whether a request was still open at a time, or is a later one. */
function isSince({ answeredAt }: { readonly answeredAt: number | null }, at: number): boolean {
  return answeredAt === null || answeredAt > at;
}

function upshotOf(
  before: readonly ViewObject[],
  after: readonly ViewObject[],
  since: number,
  isDrawn: (client: string) => boolean,
): Omit<Future, 'scene' | 'deeds' | 'healed'> {
  const members = after.filter((one) => one.kind === 'member');
  const voters = members.filter(({ membership }) => membership === 'voter');
  const running = voters.filter(({ status }) => status === 'running').map(({ name }) => name);
  const sides = after.find((one) => one.kind === 'network')?.sides ?? [];
  const groups = sides.length < 2 ? [running] : sides.map((side) => side.members);
  const canDecide = groups
    .filter((names) => 2 * running.filter((name) => names.includes(name)).length > voters.length)
    .flat();
  const clientsIn = (objects: readonly ViewObject[]) =>
    objects.filter((one) => one.kind === 'client').filter(({ id }) => isDrawn(id));
  const count = (outcome: 'ok' | 'failed' | 'unknown') =>
    clientsIn(after).reduce((sum, { counts }) => sum + counts[outcome], 0) -
    clientsIn(before).reduce((sum, { counts }) => sum + counts[outcome], 0);
  const requests = clientsIn(after)
    .flatMap(({ operations }) => operations)
    .filter((one) => isSince(one, since))
    .sort((a, b) => a.sentAt - b.sentAt)
    .map(({ label, outcome }) => ({ label, outcome }));
  const waiting = requests.filter(({ outcome }) => outcome === 'waiting').length;
  const pods = after.filter((one) => one.kind === 'pod');
  return {
    leaders: members.flatMap(({ name, leaderSince }) =>
      leaderSince === null
        ? []
        : {
            name,
            after: leaderSince > since ? leaderSince - since : null,
            hasMajority: canDecide.includes(name),
          },
    ),
    hasMajority: canDecide.length > 0,
    requests,
    answered: { ok: count('ok'), all: count('ok') + count('failed') + count('unknown') + waiting },
    pods: { all: pods.length, ready: pods.filter(({ isReady }) => isReady).length },
  };
}
