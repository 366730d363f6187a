import { drawFraction } from '../../kernel/draw';
import { chart, setup } from '../../kernel/machine';
import { SortedMap } from '../../kernel/sortedMap';
import type { Body } from '../../kernel/types';
import { type ApiWatch, keyOf, pathOf, type WatchedChange } from '../api';
import type { Turn } from '../daemon';
import { note, wake } from '../daemon';
import type { KubeList, KubeObject, Status } from '../types';
import {
  type Answer,
  type CallBody,
  type Connected,
  call,
  forget,
  hangUp,
  type Informer,
  setConnection,
  settled,
  type Wanted,
} from './apiClient';

/** What an informer hands on, one object at a time. */
export interface Change<O extends KubeObject = KubeObject> {
  readonly informer: string;
  readonly type: 'added' | 'updated' | 'deleted';
  readonly object: O;
  /** What the cache held before; null = nothing. */
  readonly before: O | null;
}

type ReflectorEvent = { readonly type: 'LISTED' | 'EXPIRED' | 'ENDED' | 'FAILED' | 'RETRIED' };

/** Where a reflector stands. */
export const reflectorChart = chart<unknown, ReflectorEvent>(
  setup({ types: { context: {}, events: {} as ReflectorEvent } }).createMachine({
    id: 'reflector',
    context: {},
    initial: 'listing',
    states: {
      listing: { on: { LISTED: 'watching', FAILED: 'waiting' } },
      watching: {
        on: {
          // Too old a version: everything has to be listed anew, after the usual pause.
          EXPIRED: 'waiting',
          // The server closes each watch after some minutes: it goes on from the version that was heard last.
          ENDED: { target: 'watching', reenter: true },
          FAILED: 'waiting',
        },
      },
      waiting: { on: { RETRIED: 'listing' } },
    },
  }),
);

/** client-go waits between failed tries: 0.8 s, doubled up to 30 s, each up to twice as long by luck. */
const BACKOFF = { first: 800_000, most: 30_000_000 };

/** Answers to what the process has asked itself, and changes in its caches, in their order. */
export interface News {
  readonly answers: readonly Answer[];
  readonly changes: readonly Change[];
}
const NOTHING: News = { answers: [], changes: [] };

/** Starts a cache; it begins to list at once. */
export function follow<S extends Connected>(turn: Turn<S>, name: string, wanted: Wanted): void {
  const [started] = reflectorChart.start({});
  setInformer(turn, name, {
    ...wanted,
    chart: started,
    objects: SortedMap.of(),
    version: '',
    heardAt: turn.now,
    hasSynced: false,
    failures: 0,
    stream: '',
  });
  list(turn, name, FROM_CACHE);
}

/** Ends a cache, with whatever it has asked or would ask again. */
export function unfollow<S extends Connected>(turn: Turn<S>, name: string): void {
  for (const { request, what } of turn.state.connection.calls)
    if ((what as ListingPurpose).informer === name) hangUp(turn, request.id);
  turn.effects.push({ kind: 'cancel', key: `relist/${name}` });
  const { [name]: _ended, ...informers } = turn.state.connection.informers;
  setConnection(turn, { ...turn.state.connection, informers });
}

/** Whether all of its caches have listed once. */
export function hasSynced({ connection }: Connected): boolean {
  return Object.values(connection.informers).every((informer) => informer.hasSynced);
}

/** Objects of a cache in the order of their keys. */
export function cached<O extends KubeObject>(state: Connected, name: string): O[] {
  // Whoever asks names a cache of that kind.
  return [...(state.connection.informers[name]?.objects.values() ?? [])] as O[];
}

export function cachedOne<O extends KubeObject>(
  state: Connected,
  name: string,
  key: string,
): O | null {
  return (state.connection.informers[name]?.objects.get(key) as O | undefined) ?? null;
}

/** Takes what comes over the connection; null = this input is none of its business. */
export function listen<S extends Connected>(turn: Turn<S>): News | null {
  const { body } = turn.event;
  switch (body.type) {
    case 'ApiWatch':
      return { answers: [], changes: hearStream(turn, body as ApiWatch) };
    case 'RELIST':
      retry(turn, (body as RelistBody).informer);
      return NOTHING;
    case 'API_CALL': {
      const { ask, what } = body as CallBody;
      call(turn, ask, what);
      return NOTHING;
    }
    case 'ApiResponse':
    case 'ApiRefused':
    case 'ApiAccepted':
    case 'API_DIAL':
    case 'API_RETRY':
    case 'API_TIMEOUT':
    case 'UNREACHABLE': {
      const answers: Answer[] = [];
      const changes: Change[] = [];
      for (const answer of settled(turn, body)) {
        if (answer.what.type === 'LISTING') changes.push(...hearListing(turn, answer));
        else answers.push(answer);
      }
      return { answers, changes };
    }
    default:
      return null;
  }
}

interface RelistBody extends Body {
  readonly informer: string;
}

/** The client's own requests: an informer lists or watches. */
interface ListingPurpose extends Body {
  readonly type: 'LISTING';
  readonly informer: string;
}
function listing(informer: string): ListingPurpose {
  return { type: 'LISTING', informer };
}

/** Whatever the server's cache holds. */
const FROM_CACHE = 'resourceVersion=0';
/** Nothing but the newest will do. */
const NEWEST = '';

function list<S extends Connected>(turn: Turn<S>, name: string, since: string): void {
  call(turn, reading(turn, name, since), listing(name));
}

function reading<S extends Connected>(turn: Turn<S>, name: string, query: string) {
  const { credentials, standsIn } = informerOf(turn, name);
  return {
    method: 'GET',
    path: pathTo(turn, name, query),
    ...(credentials && { credentials }),
    ...(standsIn && { standsIn }),
  } as const;
}

/** client-go lets the server end a watch after 5 to 10 minutes (reflector.go, minWatchTimeout). */
const WATCH_TIMEOUT = 300;

function watch<S extends Connected>(turn: Turn<S>, name: string): void {
  const informer = informerOf(turn, name);
  const longer = Math.floor(WATCH_TIMEOUT * luck(turn, name));
  const query = `allowWatchBookmarks=true&resourceVersion=${informer.version}&timeoutSeconds=${WATCH_TIMEOUT + longer}&watch=true`;
  const stream = call(turn, reading(turn, name, query), listing(name));
  setInformer(turn, name, { ...informerOf(turn, name), stream });
}

function pathTo<S extends Connected>(turn: Turn<S>, name: string, query: string): string {
  const informer = informerOf(turn, name);
  const all = [informer.query, query].filter((part) => part !== '').join('&');
  return `${pathOf(informer, informer)}${all === '' ? '' : `?${all}`}`;
}

/** Drawn by the process, its cache and the number of its requests: deterministic, and different each time. */
function luck<S extends Connected>({ self, state }: Turn<S>, name: string): number {
  return drawFraction(state.seed, `${self}/${name}`, state.connection.sent);
}

function hearListing<S extends Connected>(turn: Turn<S>, answer: Answer): readonly Change[] {
  const name = (answer.what as ListingPurpose).informer;
  const informer = informerOf(turn, name);
  const isWatching = informer.chart.value === 'watching';
  if (answer.error !== '') {
    // The server has not got that version any more, or not yet (isExpiredError, isTooLargeResourceVersionError).
    const isUnavailable =
      answer.code === 410 || answer.error.includes('Too large resource version');
    if (!isWatching && isUnavailable && answer.request.path.includes('resourceVersion='))
      list(turn, name, NEWEST);
    else if (isWatching && answer.code === 410) expire(turn, name);
    else fail(turn, name, answer.error);
    return [];
  }
  // A watch has begun; what it tells comes by itself.
  if (isWatching) return [];
  const found = answer.body as KubeList;
  const objects = SortedMap.of(found.items.map((object) => [keyOf(object), object] as const));
  const changes = differences(name, informer.objects, objects);
  setInformer(turn, name, {
    ...informer,
    objects,
    version: found.metadata.resourceVersion,
    heardAt: turn.now,
    hasSynced: true,
    failures: 0,
  });
  tell(turn, name, 'LISTED');
  watch(turn, name);
  return changes;
}

/** What a new list says that the cache did not know; what has gone unseen comes as deleted too. */
function differences(
  informer: string,
  before: SortedMap<KubeObject>,
  after: SortedMap<KubeObject>,
): Change[] {
  const changes: Change[] = [];
  for (const [key, object] of after) {
    const old = before.get(key) ?? null;
    if (old === null) changes.push({ informer, type: 'added', object, before: null });
    else if (old.metadata.resourceVersion !== object.metadata.resourceVersion)
      changes.push({ informer, type: 'updated', object, before: old });
  }
  for (const [key, object] of before)
    if (!after.has(key)) changes.push({ informer, type: 'deleted', object, before: object });
  return changes;
}

function hearStream<S extends Connected>(
  turn: Turn<S>,
  { id, events, ends }: ApiWatch,
): readonly Change[] {
  const found = Object.entries(turn.state.connection.informers).find(
    ([, { stream }]) => stream === id,
  );
  if (found === undefined) {
    // Somebody else reads it; it is over all the same.
    if (ends === true) forgetStream(turn, id);
    return [];
  }
  const [name, informer] = found;
  const changes: Change[] = [];
  let { objects, version } = informer;
  for (const event of events) {
    if (event.type === 'ERROR') {
      hangUp(turn, id);
      setInformer(turn, name, { ...informer, objects, version });
      // `object` is a Status then; 410 is the one that every client must expect.
      const status = event.object as unknown as Status;
      if (status.code === 410) expire(turn, name);
      else fail(turn, name, status.message ?? '');
      return changes;
    }
    const seen = event.object.metadata.resourceVersion;
    // Heard twice, or older than what the cache holds.
    if (version !== '' && Number(seen) <= Number(version)) continue;
    version = seen;
    if (event.type === 'BOOKMARK') continue;
    const [next, change] = applied(name, objects, event);
    objects = next;
    if (change !== null) changes.push(change);
  }
  setInformer(turn, name, { ...informer, objects, version, heardAt: turn.now, failures: 0 });
  if (ends === true) {
    forgetStream(turn, id);
    tell(turn, name, 'ENDED');
    watch(turn, name);
  }
  return changes;
}

function forgetStream<S extends Connected>(turn: Turn<S>, id: string): void {
  forget(
    turn,
    turn.state.connection.calls.filter(({ request }) => request.id === id),
  );
}

function applied(
  informer: string,
  objects: SortedMap<KubeObject>,
  { type, object }: WatchedChange,
): readonly [SortedMap<KubeObject>, Change | null] {
  const key = keyOf(object);
  const before = objects.get(key) ?? null;
  if (type === 'DELETED')
    return before === null
      ? [objects, null]
      : [objects.without(key), { informer, type: 'deleted', object, before }];
  const changed = before === null ? 'added' : 'updated';
  return [objects.with(key, object), { informer, type: changed, object, before }];
}

function expire<S extends Connected>(turn: Turn<S>, name: string): void {
  note(turn, 'relist', { informer: name, version: informerOf(turn, name).version });
  backOff(turn, name, 'EXPIRED');
}

function fail<S extends Connected>(turn: Turn<S>, name: string, error: string): void {
  note(turn, 'listFailed', { informer: name, error, after: backOff(turn, name, 'FAILED') });
}

/** Gives the pause before the next list. */
function backOff<S extends Connected>(
  turn: Turn<S>,
  name: string,
  why: 'EXPIRED' | 'FAILED',
): number {
  const informer = informerOf(turn, name);
  setInformer(turn, name, { ...informer, failures: informer.failures + 1, stream: '' });
  tell(turn, name, why);
  const wait = Math.min(BACKOFF.first * 2 ** informer.failures, BACKOFF.most);
  const after = Math.round(wait * (1 + luck(turn, name)));
  const body: RelistBody = { type: 'RELIST', informer: name };
  wake(turn, `relist/${name}`, after, body);
  return after;
}

function retry<S extends Connected>(turn: Turn<S>, name: string): void {
  tell(turn, name, 'RETRIED');
  // Never older than what it has seen already (reflector.go, relistResourceVersion).
  const { version } = informerOf(turn, name);
  list(turn, name, version === '' ? FROM_CACHE : `resourceVersion=${version}`);
}

function tell<S extends Connected>(
  turn: Turn<S>,
  name: string,
  type: ReflectorEvent['type'],
): void {
  const informer = informerOf(turn, name);
  const [next] = reflectorChart.transition(informer.chart, { type });
  setInformer(turn, name, { ...informer, chart: next });
}

function informerOf<S extends Connected>({ state }: Turn<S>, name: string): Informer {
  const informer = state.connection.informers[name];
  if (informer === undefined) throw new Error(`${name} is followed`);
  return informer;
}

function setInformer<S extends Connected>(turn: Turn<S>, name: string, informer: Informer): void {
  const { connection } = turn.state;
  setConnection(turn, { ...connection, informers: { ...connection.informers, [name]: informer } });
}
