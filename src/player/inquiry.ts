import type {
  Actor,
  Answers,
  ChartTransitionView,
  ChartView,
  EventView,
  Moment,
} from '../components/contract';
import { explanation, short } from '../components/explanation';
import { type Explained, fetchAnswers, type Questions } from '../components/list';
import { kindOf } from '../components/machines';
import { runIndex } from '../components/noted';
import { assert } from '../kernel/assert';
import type { DroppedBody } from '../kernel/effects';
import { canonicalJson } from '../kernel/json';
import type { ScriptBody } from '../kernel/script';
import { lineHasher } from '../kernel/sha256';
import type { Body, SimEvent } from '../kernel/types';
import { chainOf } from './causality';
import { checkProof, computeFingerprint } from './fingerprint';
import type { History } from './history';
import { answerOf } from './lesson';
import { nextTask } from './nextTask';
import { partingTime } from './parting';
import type { Place } from './runs';
import { sceneOf, sceneryOf } from './scene';
import type { Arrived, Elsewhere, Queries } from './types';
import { viewEvent } from './viewEvent';
import { encodeWay, findDeparture } from './way';

/**
 * What a run is asked only when somebody looks closer: causes, reasons, charts, answers, proofs. Fetched with
 * the first such question, so that a first visit does not wait for it.
 */

type Own =
  | 'answer'
  | 'chain'
  | 'chart'
  | 'completions'
  | 'departs'
  | 'diverge'
  | 'doubts'
  | 'ending'
  | 'explain'
  | 'fingerprint'
  | 'missed'
  | 'notes'
  | 'proof'
  | 'scene'
  | 'scenery'
  | 'snapshot'
  | 'trace'
  | 'traceHash'
  | 'transcript'
  | 'way'
  | 'whatIf'
  | 'tried';
export type Inquiry = Own | keyof Questions;

export async function inquire(
  place: Place,
  name: Inquiry,
  ask: Queries[Inquiry]['ask'],
): Promise<unknown> {
  const components = await componentsFor(place, name);
  const own = inquiries[name as Own] as
    | ((place: Place, ask: unknown, components: Components) => unknown)
    | undefined;
  if (own !== undefined) return own(place, ask, components);
  const answer = components
    .map(({ questions }) => questions[name])
    .find((one) => one !== undefined);
  assert(answer !== undefined, `${name} is a question that the player or a component answers`);
  // `Queries` has checked that question and name belong together.
  return answer(momentOf(place, ask as Elsewhere), ask as never);
}

type Components = readonly Answers[];

/** What a click may find in a run has its words anywhere: a laboratory has members of etcd. */
const OF_ANYBODY: readonly Inquiry[] = ['chain', 'chart', 'explain', 'snapshot'];

/** Nobody waits for a component that the run does not have, unless only that one may know. */
async function componentsFor({ history }: Place, name: Inquiry): Promise<Components> {
  // Every pause asks for it.
  if (name === 'fingerprint' || name === 'proof') return [];
  if (OF_ANYBODY.includes(name)) return fetchAnswers();
  const its = await fetchAnswers(history.input.scenario.cluster);
  return name in inquiries || its.some(({ questions }) => name in questions) ? its : fetchAnswers();
}

/** Where a question is about. */
function momentOf(place: Place, { beside }: Elsewhere): Moment {
  if (beside === undefined) return place;
  const { actions, at } = beside;
  const history = place.branch(actions);
  const step = history.stepAt(at);
  return { history, world: history.worldAt(step), at, step };
}

/** Characters. */
const TRACE_PORTION = 1_000_000;

const inquiries: {
  readonly [Q in Own]: (
    place: Place,
    ask: Queries[Q]['ask'],
    components: Components,
  ) => Queries[Q]['answer'] | Promise<Queries[Q]['answer']>;
} = {
  answer: ({ history, branchOf }, { step }) =>
    answerOf(history, branchOf, history.input.scenario.lesson, step),
  chain(place, { selection }, components) {
    const event = eventOf(selection) ?? first(components, (one) => one.eventOf?.(place, selection));
    return event === null ? null : chainOf(place.history, event);
  },
  chart(place, { entity }, components) {
    const actor = first(components, (one) => one.actor?.(place, entity));
    return actor === null ? null : chartOf(actor);
  },
  completions: async ({ world }, ask) => (await import('./completion')).completionsOf(world, ask),
  doubts: async ({ history, branchOf }) =>
    (await import('./lessonDoubts')).lessonDoubts(history, branchOf),
  ending: async (place, ask) => (await import('./transcript')).endingOf(place, ask),
  transcript: async (place, ask) => (await import('./transcript')).transcriptOf(place, ask),
  departs: ({ history }, { way }) => findDeparture(history, way),
  diverge: ({ history, branch }, { actions }) => divergence(history, branch(actions)),
  explain(place, { selection }, components) {
    const id = eventOf(selection);
    // What components say has its type from their list.
    if (id === null)
      return first(components, (one) => one.explain?.(place, selection)) as Explained | null;
    const event = place.history.event(id);
    return event === undefined ? null : explainEvent(place.history, event, components);
  },
  missed({ history, branch }) {
    const waitingIn = (run: History) => run.worldAt(run.length).script.waiting;
    const [here, there] = [waitingIn(history), waitingIn(branch([]))];
    return history.input.scenario.timeline
      .filter(({ when }) => when !== null)
      .flatMap(({ action }, i) => (here.includes(i) && !there.includes(i) ? [action] : []));
  },
  notes: ({ history, branch }, { reason, actions }) => [
    ...notesOf(reason)(actions === undefined ? history : branch(actions), true),
  ],
  scene: (place, { step }, components) => sceneOf(place, step, components),
  scenery: (place, ask, components) =>
    sceneryOf(place.history, ask.figure, components)(momentOf(place, ask)),
  snapshot(place, { entity }, components) {
    const actor = first(components, (one) => one.actor?.(place, entity));
    return actor === null
      ? null
      : { value: actor.value, context: JSON.parse(canonicalJson(actor.context)) };
  },
  fingerprint: async ({ history, step }) => ({
    fingerprint: await computeFingerprint(history, step),
  }),
  proof: ({ history, step }, claim) => checkProof(history, step, claim),
  trace({ history }, { from }) {
    let [lines, next] = ['', from];
    for (; next < history.length && lines.length < TRACE_PORTION; next += 1)
      lines += `${canonicalJson(history.event(next))}\n`;
    return { lines, next, events: history.length };
  },
  async traceHash({ history }) {
    const hasher = lineHasher();
    for (const event of history.all()) {
      hasher.add(canonicalJson(event));
      if (!history.holds(event.id + 1)) await nextTask();
    }
    return { hash: hasher.digest(), events: history.length };
  },
  // Every pause asks for it: a long run would be computed again each time.
  way: ({ history, step }) => ({ way: history.isLong ? '' : encodeWay(history, step) }),
  whatIf: async (...asked) => (await import('./supposing')).whatIf(...asked),
  tried: async (...asked) => (await import('./supposing')).tried(...asked),
};

const notesByReason = new Map<
  string,
  (history: History, isWhole: true) => Queries['notes']['answer']
>();

function notesOf(reason: string) {
  const index =
    notesByReason.get(reason) ??
    runIndex(
      (): Queries['notes']['answer'][number][] => [],
      (all, { id, at, notes }) => {
        for (const { about, data, ...note } of notes)
          if (note.reason === reason) all.push({ event: id, at, about, data });
      },
    );
  notesByReason.set(reason, index);
  return index;
}

/** What the first component says that has something to say. */
function first<T>(components: Components, ask: (one: Answers) => T | null | undefined): T | null {
  for (const one of components) {
    const said = ask(one) ?? null;
    if (said !== null) return said;
  }
  return null;
}

/** `event/12` is an event itself. */
function eventOf(selection: string): number | null {
  const event = /^event\/(\d+)$/.exec(selection);
  return event === null ? null : Number(event[1]);
}

/** Why an event happened: what its component knows of it, else what arrived, and how. */
function explainEvent(
  history: History,
  event: SimEvent,
  components: Components,
): Explained | Arrived {
  const component = components.find(({ kinds }) => kinds.includes(kindOf(event.to)));
  const known = component?.explainEvent?.(history, event) ?? null;
  return known === null ? arrived(history, event, component) : (known as Explained);
}

function arrived(history: History, event: SimEvent, component: Answers | undefined): Arrived {
  const { kind, body, from, to } = event;
  const typeOf = (message: Body) => component?.nameOf?.(message) ?? message.type;
  const ends = { from: short(from), to: short(to) };
  if (event.notes.some(({ reason }) => reason === 'dropped'))
    return explanation('droppedStopped', { ...ends, type: typeOf(body) });
  if (kind === 'dropped') {
    const { message, reason } = body as DroppedBody;
    const values = { ...ends, type: typeOf(message) };
    return explanation(reason === 'cut' ? 'droppedCut' : 'droppedLoss', values);
  }
  if (kind === 'action') return explanation('action', { label: viewEvent(event).label });
  if (kind === 'timer') return explanation('timer', { who: short(to), name: body.type });
  const cause = history.event(event.causes.at(-1) ?? -1);
  const because = cause === undefined ? '' : viewEvent(cause).label;
  return explanation('message', { ...ends, type: typeOf(body) }, because);
}

/** The statechart of an actor: the machine's own shape, with what its guards say now. */
function chartOf(actor: Actor): ChartView {
  const { shape, value, isRunning } = actor;
  const active = isRunning ? value : null;
  return {
    id: shape.id,
    states: shape.states.map((state) => ({ ...state, active: state.path === active })),
    transitions: transitionsOf(actor, active),
    last: actor.last(),
  };
}

function transitionsOf({ shape, holds: says, hand }: Actor, active: string | null) {
  const taken = new Set<string>();
  return shape.transitions.map(({ guard, ...transition }): ChartTransitionView => {
    const { source, event } = transition;
    const holds = guard === null || says(guard);
    const isHere = active !== null && (source === '' || source === active);
    const alternative = `${source}:${event}`;
    const enabled = isHere && holds && !taken.has(alternative);
    if (enabled) taken.add(alternative);
    const brings = hand[event] ?? 'message';
    return {
      ...transition,
      guard: guard === null ? null : { name: guard, holds },
      enabled,
      fireable: brings === 'fire',
      ...((brings === 'clock' || brings === 'start' || brings === 'work') && { needs: brings }),
    };
  });
}

/**
 * Where two branches first differ in what happened, apart from what was done in them: the first pair of
 * events, in order, that are not the same. What can be seen comes first; ticks and heartbeats are only named
 * when nothing else differs. Null when everything is the same to the end.
 */
async function divergence(here: History, there: History): Promise<Parting | null> {
  const isVisible = (event: SimEvent) => viewEvent(event).visible;
  return (
    (await firstDifference(here, there, isVisible)) ?? firstDifference(here, there, () => true)
  );
}

interface Parting {
  readonly here: EventView | null;
  readonly there: EventView | null;
}

async function firstDifference(
  here: History,
  there: History,
  counts: (event: SimEvent) => boolean,
): Promise<Parting | null> {
  // What a long run has in common with its branch is not computed again to be compared.
  const since = here.isLong ? (partingTime(here.input, there.input) ?? here.endAt) - 1 : -1;
  const mine = told(here, since, counts);
  const others = told(there, since, counts);
  for (;;) {
    const a = (await mine.next()).value ?? null;
    const b = (await others.next()).value ?? null;
    if (a === null && b === null) return null;
    if (a === null || b === null || nameOf(a) !== nameOf(b))
      return { here: a && viewEvent(a), there: b && viewEvent(b) };
  }
}

/** Events that the simulation brought about. A deed and its delivery are the branch itself, not its effect. */
async function* told(history: History, since: number, counts: (event: SimEvent) => boolean) {
  for (const event of history.all(history.stepAt(since))) {
    if (!isDeed(event) && counts(event)) yield event;
    if (!history.holds(event.id + 1)) await nextTask();
  }
}

function isDeed({ kind, body, from }: SimEvent): boolean {
  return (
    kind === 'action' &&
    from === 'you' &&
    (body.type !== 'script' || (body as ScriptBody).action.type === 'action')
  );
}

/** What happened, without the number that it has in its trace. */
function nameOf({ at, kind, from, to, body }: SimEvent): string {
  return canonicalJson({ at, kind, from, to, body });
}
