import { infoOf } from '../components/apiserver/sim/requestInfo';
import type { ClusterWorld } from '../components/contract';
import type { RequestBody } from '../components/etcd/types';
import type { SimEvent } from '../kernel/types';
import type { ApiRequest } from '../kube/api';
import type { Scenario } from '../scenario/types';

/**
 * How large a run may become, and what made it so large. A document of a few lines can ask for billions of events;
 * whoever wrote it wants to know which of the lines does.
 */

export interface Bounds {
  readonly eventsPerInstant: number;
  readonly eventsPerRun: number;
  /** Memory of a run by `bytesOf`, which says the same everywhere: a run ends at the same event on every machine. */
  readonly bytesPerRun: number;
  /** A run of more than an hour that would take more than this is long: it forgets what is far from the cursor … */
  readonly bytesWhole: number;
  /** … but for so much. */
  readonly bytesHeld: number;
  /** The same for a run that would never come to its end, because so much happens in so little time. */
  readonly eventsOfDenseRun: number;
  /** Timers of one entity: whoever waits for so many things at once is only ever falling behind. */
  readonly timersPerEntity: number;
}

export const BOUNDS: Bounds = {
  eventsPerInstant: 10_000,
  eventsPerRun: 2_000_000,
  bytesPerRun: 500_000_000,
  bytesWhole: 250_000_000,
  bytesHeld: 50_000_000,
  eventsOfDenseRun: 50_000,
  timersPerEntity: 6_000,
};

/** For whoever has the time and the memory: everything up to so many events. */
export function boundsUpTo(events: number): Bounds {
  return {
    ...BOUNDS,
    eventsPerInstant: events,
    eventsPerRun: events,
    bytesPerRun: Number.POSITIVE_INFINITY,
    eventsOfDenseRun: events,
    timersPerEntity: events,
  };
}

/** So many events in a tenth of a second of virtual time are dense. */
const DENSE = { events: 40_000, within: 100_000 };

/**
 * What an event and all that is kept with it take in memory, about: fitted to runs of etcd, of clusters of 10 to 100
 * nodes and of laboratories, which it meets within a quarter. Objects are written to etcd as texts, and kept by many.
 */
export function bytesOf({ body, notes }: SimEvent): number {
  const written = (body as Partial<RequestBody>).operation;
  const kv = written?.op === 'kv' ? written.kv : null;
  const put = kv?.op === 'txn' ? kv.success[0] : kv;
  const text = put?.op === 'put' ? put.value.length : 0;
  return 350 + 800 * notes.length + 10 * text;
}

/** What made a run too large. */
export interface Excess {
  readonly events: number;
  /** Virtual microseconds in which they happened. */
  readonly within: number;
  /** The kind of event that there were most of, and where: `MsgHeartbeat` at `etcd/e1`. */
  readonly most: { readonly type: string; readonly entity: string };
  /** What the API server was asked for most often, and by whom: `PATCH pods/status` by a `kubelet`; null = there is none. */
  readonly asked: { readonly request: string; readonly by: string } | null;
  /** The setting that asks for the shortest time between two things; null = what happens is not periodic. */
  readonly setting: Setting | null;
}

export interface Setting {
  readonly kind: 'heartbeat' | 'election' | 'client' | 'laboratory';
  /** Where it stands in the document. */
  readonly path: string;
  /** Virtual microseconds. */
  readonly every: number;
}

/** How far a run has grown: its events, and their memory if none were forgotten. */
interface Grown {
  readonly length: number;
  readonly bytes: number;
  event(id: number): SimEvent | undefined;
  holds(id: number): boolean;
}

const HOUR = 3_600_000_000;
/** Of a long run less than this part stays: what etcd has in its log, and what questions have gathered. */
const STAYS = 1 / 4;

/** Whether a run has to forget. One that can be held whole is: its questions are answered sooner. */
export function isLong({ at }: ClusterWorld, { bytes }: Grown, until: number, bounds: Bounds) {
  return at >= HOUR && bytes * Math.max(1, until / at) >= bounds.bytesWhole;
}

/** Whether a run has passed a bound; asked after every event, so it mostly looks away. */
export function isExcessive(
  world: ClusterWorld,
  grown: Grown,
  until: number,
  bounds: Bounds,
): boolean {
  const { step, at, crowd } = world;
  if (crowd >= bounds.eventsPerInstant || step >= bounds.eventsPerRun) return true;
  if (grown.bytes * (at < HOUR ? 1 : STAYS) >= bounds.bytesPerRun) return true;
  if (step % 100 !== 0) return false;
  if (timersOf(world, grown.event(step - 1)?.to ?? '') > bounds.timersPerEntity) return true;
  if (step % 10_000 !== 0 || step < bounds.eventsOfDenseRun) return false;
  // What has been forgotten is long ago.
  if (!grown.holds(step - DENSE.events)) return false;
  const took = at - (grown.event(step - DENSE.events)?.at ?? 0);
  const expected = step + ((until - at) / Math.max(1, took)) * DENSE.events;
  return took < DENSE.within && expected > bounds.eventsPerRun;
}

function timersOf(world: ClusterWorld, entity: string): number {
  return world.entities.get(entity)?.timers.size ?? 0;
}

/** In one line, for the command line and for reports; the page has words of its own. */
export function printExcess({ events, within, most, asked, setting }: Excess): string {
  const why = asked === null ? '' : `; what is asked for most is ${asked.request} by a ${asked.by}`;
  const made = `${events} events in ${within / 1_000_000} s, most of them ${most.type} at ${most.entity}${why}`;
  return setting === null ? made : `${setting.path} is ${setting.every} µs: ${made}`;
}

/** How many of the newest events tell what there are most of. */
const LOOKED_AT = 10_000;

export function excessOf(events: Grown, scenario: Scenario): Excess {
  const ids = Array.from({ length: LOOKED_AT }, (_, i) => events.length - LOOKED_AT + i);
  const newest = ids.flatMap((id) => events.event(id) ?? []);
  const most = commonest(
    newest.map(({ kind, to, body }) => ({
      type: kind === 'message' && to.startsWith('etcd/') ? `Msg${body.type}` : body.type,
      entity: to,
    })),
  ) ?? { type: '', entity: '' };
  const asked = commonest(
    newest.flatMap(({ body }) => (body.type === 'ApiRequest' ? requestOf(body as ApiRequest) : [])),
  );
  return {
    events: events.length,
    within: newest.at(-1)?.at ?? 0,
    most,
    asked,
    // A cluster's objects are written because of what is in it, not because a clock asks for it.
    setting: asked === null || most.type.includes('Heartbeat') ? quickest(scenario) : null,
  };
}

function requestOf(request: ApiRequest): NonNullable<Excess['asked']> {
  const { resource, subresource } = infoOf(request);
  const what = [resource, subresource].filter((part) => part !== '').join('/');
  const by = request.client.slice(0, request.client.indexOf('/'));
  return { request: `${request.method} ${what}`, by };
}

/** What stands in a list most often; null = the list is empty. */
function commonest<T extends object>(all: readonly T[]): T | null {
  const counts = new Map<string, number>();
  let best: { readonly one: T; readonly count: number } | null = null;
  for (const one of all) {
    const key = Object.values(one).join(' ');
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    if (count > (best?.count ?? 0)) best = { one, count };
  }
  return best?.one ?? null;
}

/** Of all that repeats by itself, what does so most often. */
function quickest({ cluster: { etcd, clients, lab } }: Scenario): Setting | null {
  const settings: Setting[] = [];
  if (lab === null) {
    const heartbeat = etcd.tick * etcd.heartbeatTicks;
    settings.push({ kind: 'heartbeat', path: 'cluster.etcd.heartbeat', every: heartbeat });
    const election = etcd.tick * etcd.electionTicks;
    settings.push({ kind: 'election', path: 'cluster.etcd.election', every: election });
  } else {
    const path = 'cluster.lab.workload.every';
    settings.push({ kind: 'laboratory', path, every: lab.workload.every });
  }
  for (const { name, loop, every } of clients)
    if (loop !== 'none')
      settings.push({ kind: 'client', path: `cluster.clients.${name}.every`, every });
  settings.sort((a, b) => a.every - b.every);
  return settings[0] ?? null;
}
