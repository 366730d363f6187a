import type {
  Actor,
  Answers,
  ChartTransitionView,
  ChartView,
  ClusterWorld,
  EventView,
  Moment,
} from '../components/contract';
import { explanation, short } from '../components/explanation';
import { type Explained, fetchAnswers, type Questions } from '../components/list';
import { kindOf } from '../components/machines';
import { runIndex } from '../components/noted';
import { viewEvent } from '../components/observe';
import { assert } from '../kernel/assert';
import type { DroppedBody } from '../kernel/effects';
import { canonicalJson } from '../kernel/json';
import type { ScriptBody } from '../kernel/script';
import { lineHasher, sha256Hex } from '../kernel/sha256';
import type { Body, SimEvent } from '../kernel/types';
import { chainOf } from './causality';
import type { History } from './history';
import { answerOf } from './lesson';
import { nextTask } from './nextTask';
import { partingTime } from './parting';
import type { Place } from './runs';
import { sceneOf, sceneryOf } from './scene';
import type { Arrived, Elsewhere, Queries } from './types';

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
  if (name === 'fingerprint') return [];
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
  departs: ({ history }, { way }) => departure(history, way),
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
  // Every pause asks for it, and a large cluster takes seconds: a worker that is silent so long counts as gone.
  async fingerprint({ world }) {
    const hasher = lineHasher('');
    let slices = 0;
    for (const slice of canonicalSlices(world)) {
      if (slices > 0) await nextTask();
      slices += 1;
      hasher.add(slice);
    }
    return { fingerprint: hasher.digest().slice(0, 8) };
  },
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
  way: ({ history, step }) => ({ way: history.isLong ? '' : wayTo(history, step) }),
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

/** First 8 hex digits of SHA-256 over the canonical JSON of the world at the cursor. */
export function fingerprintOf(world: ClusterWorld): string {
  return sha256Hex(canonicalJson(world)).slice(0, 8);
}

/** Characters that are written and hashed in some milliseconds. */
const SLICE = 200_000;

/** The text of `canonicalJson`, a slice at a time. */
function* canonicalSlices(whole: object): Generator<string> {
  /** Finished text, and objects that have to be opened; the next one last. */
  const left: (string | object)[] = [whole];
  let slice = '';
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    if (typeof next === 'string') slice += next;
    else for (const piece of piecesOf(next).reverse()) left.push(piece);
    if (slice.length < SLICE) continue;
    yield slice;
    slice = '';
  }
  yield slice;
}

function piecesOf(value: object): (string | object)[] {
  const piece = (one: unknown) =>
    typeof one === 'object' && one !== null ? one : (canonicalJson(one) ?? '');
  if ('toJSON' in value && typeof value.toJSON === 'function') return [piece(value.toJSON())];
  const isList = Array.isArray(value);
  const fields = isList
    ? value.entries()
    : Object.entries(value)
        .filter(([, field]) => field !== undefined && typeof field !== 'function')
        .sort(([a], [b]) => (a < b ? -1 : 1));
  const pieces: (string | object)[] = [isList ? '[' : '{'];
  for (const [key, field] of fields)
    pieces.push(
      (pieces.length > 1 ? ',' : '') + (isList ? '' : `${JSON.stringify(key)}:`),
      piece(field),
    );
  pieces.push(isList ? ']' : '}');
  return pieces;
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

/**
 * The way to a moment in short, so that a replay elsewhere can say where it leaves it: after each 24th of
 * the events twelve bits of a rolling hash over everything up to there. A wrong replay is caught at the
 * right 24th with a probability of 4095 in 4096.
 */
const SAMPLES = 24;
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** `k~` and 48 characters: how many events, and the samples. */
function wayTo(history: History, step: number): string {
  return `${step.toString(36)}~${samplesOf(history, step).join('')}`;
}

/** Virtual times between which this run leaves the way; null when it follows it to its end. */
function departure(
  history: History,
  way: string,
): { readonly from: number; readonly to: number } | null {
  const match = /^([0-9a-z]{1,6})~([\w-]{48})$/.exec(way);
  if (match === null) return null;
  const step = Number.parseInt(match[1] ?? '0', 36);
  const samples = match[2] ?? '';
  const own = samplesOf(history, step);
  for (let i = 0; i < SAMPLES; i += 1) {
    const isSame = own[i] === samples.slice(2 * i, 2 * i + 2);
    if (isSame && position(step, i) <= history.length) continue;
    return {
      from: history.timeOf(Math.min(position(step, i - 1), history.length)),
      to: history.timeOf(Math.min(position(step, i), history.length)),
    };
  }
  return null;
}

/** Number of events before sample `i`. */
function position(step: number, i: number): number {
  return Math.round((step * (i + 1)) / SAMPLES);
}

function samplesOf(history: History, step: number): string[] {
  const samples: string[] = [];
  let hash = 0x811c9dc5;
  let next = 0;
  for (let i = 0; i < SAMPLES; i += 1) {
    for (; next < position(step, i); next += 1) {
      const event = history.event(next);
      if (event === undefined) break;
      hash = mix(hash, `${event.at} ${event.kind} ${event.from} ${event.to} ${event.body.type}`);
    }
    const bits = (hash ^ (hash >>> 12) ^ (hash >>> 24)) & 0xfff;
    samples.push(`${ALPHABET[bits >>> 6]}${ALPHABET[bits & 63]}`);
  }
  return samples;
}

/** FNV-1a, 32 bits: short, and the same everywhere. */
function mix(start: number, text: string): number {
  let hash = start;
  for (let i = 0; i < text.length; i += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  }
  return hash >>> 0;
}
