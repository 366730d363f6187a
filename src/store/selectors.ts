import type { Entity, Scene } from '../actions/definition';
import type { ClientView } from '../components/client/types';
import type { EventView, TimelineView } from '../components/contract';
import type { MemberView } from '../components/etcd/types';
import type { NetworkView } from '../components/network/types';
import type { ViewObject } from '../components/viewObject';
import type { Instant } from './frame';

/** What the page reads out of an instant. Named and small; each says what, none says how it is drawn. */

type Objects = { get(key: string): ViewObject | undefined; values(): Iterable<ViewObject> };

const membersIn = new WeakMap<Objects, readonly MemberView[]>();

/** Found once for each instant: many ask, and among the objects are hundreds of messages. */
export function membersOf(objects: Objects): readonly MemberView[] {
  const known = membersIn.get(objects);
  if (known !== undefined) return known;
  const members = [...objects.values()].filter((object) => object.kind === 'member');
  membersIn.set(objects, members);
  return members;
}

export function memberOf(objects: Objects, id: string): MemberView | null {
  const object = objects.get(id);
  return object?.kind === 'member' ? object : null;
}

export function clientOf(objects: Objects, id: string): ClientView | null {
  const object = objects.get(id);
  return object?.kind === 'client' ? object : null;
}

export function networkOf(objects: Objects): NetworkView | null {
  const object = objects.get('network');
  return object?.kind === 'network' ? object : null;
}

/** The topmost maker of pods that something belongs to, or that it scales. */
export function workloadOf(objects: Pick<Objects, 'get'>, id: string): string | undefined {
  let found: string | undefined;
  let one = objects.get(id);
  // Pod, Job, CronJob is the longest chain; owners may be written in a circle.
  for (let depth = 0; depth < 3; depth += 1) {
    if (one?.kind !== 'pod' && one?.kind !== 'workload' && one?.kind !== 'listed') break;
    if (one.kind !== 'pod' && one.owner !== undefined) found = one.id;
    one = objects.get(one.owner ?? (('scales' in one && one.scales) || ''));
  }
  return found;
}

/** An instant as offers look at it. */
export function sceneOf(objects: Objects): Scene {
  const members = membersOf(objects);
  const lamp = objects.get('lamp');
  const others = [...objects.values()].filter(isEntity).filter(({ kind }) => kind !== 'member');
  return {
    entities: [...members, ...others],
    members,
    leader: leaderOf(members),
    network: networkOf(objects),
    lamp: lamp?.kind === 'lamp' ? lamp : null,
    key: lastKey(members),
    nextName: nextName(members.map(({ name }) => name)),
  };
}

/** Messages, the network and the lamp have no name. */
function isEntity(object: ViewObject): object is Extract<ViewObject, Entity> {
  return 'name' in object;
}

/** Whoever leads the newest term; null = nobody does. */
export function leaderOf(members: readonly MemberView[]): MemberView | null {
  let newest: MemberView | null = null;
  for (const member of members) {
    if (member.role !== 'leader' || member.status === 'stopped') continue;
    if (newest === null || member.term > newest.term) newest = member;
  }
  return newest;
}

/** A name that nobody has had: e6 after e5, whether or not e6 came and went. */
export function nextName(taken: Iterable<string>): string {
  const numbers = [...taken].map((name) => Number(/^e(\d+)$/.exec(name)?.[1] ?? 0));
  return `e${Math.max(0, ...numbers) + 1}`;
}

/** The key that was written last, as far as any log shows it. */
function lastKey(members: readonly MemberView[]): string | null {
  const writes = members.flatMap(({ log }) => log.findLast(({ kind }) => kind === 'write') ?? []);
  const newest = writes.sort((a, b) => b.term - a.term || b.index - a.index)[0];
  return newest === undefined ? null : (newest.label.split('=')[0] ?? null);
}

/** Letter of the side on which a member stands while the network is split, else ''. */
export function sideOf(network: NetworkView | null, name: string): string {
  return network?.sides.find((side) => side.members.includes(name))?.letter ?? '';
}

/** Members that count for a majority now. */
export function votersOf(members: readonly MemberView[]): MemberView[] {
  return members.filter((member) => member.membership === 'voter');
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** The newest visible events of an entity up to the cursor, newest first. */
export function recentEvents(
  timeline: TimelineView,
  entity: string,
  instant: Pick<Instant, 'event'>,
  count: number,
): EventView[] {
  const found: EventView[] = [];
  for (let i = indexOf(timeline, instant.event?.id ?? -1); i >= 0 && found.length < count; i -= 1) {
    const event = timeline.events[i];
    if (event?.visible && event.entities.includes(entity)) found.push(event);
  }
  return found;
}

/** An event of the timeline; undefined = it leaves that one out, as a laboratory's does with most. */
export function eventById(timeline: TimelineView, id: number): EventView | undefined {
  const event = timeline.events[indexOf(timeline, id)];
  return event?.id === id ? event : undefined;
}

/** Position of the last event up to an id; −1 = there is none. Ids ascend, a run has tens of thousands. */
function indexOf({ events }: TimelineView, id: number): number {
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle]?.id ?? 0) <= id) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** What can be explained of a client's last operation: the answer it got, or the entry it waits for; null = nothing. */
export function askedOf(
  client: ClientView,
  members: readonly MemberView[],
  timeline: TimelineView,
  newest: EventView | null,
): string | null {
  const last = client.operations.at(-1);
  if (last === undefined) return null;
  if (last.outcome === 'waiting') return entryOfWrite(last.label, last.member, members);
  const answer = timeline.events.findLast(
    ({ id, at, entities }) =>
      id <= (newest?.id ?? -1) && at === last.answeredAt && entities.includes(client.id),
  );
  return answer === undefined ? null : `event/${answer.id}`;
}

/** The newest entry that writes this and is not committed, first of all at the member that was asked. */
function entryOfWrite(label: string, asked: string, members: readonly MemberView[]): string | null {
  const write = label.replace(/^put /, '');
  const order = [...members].sort((a, b) => Number(b.name === asked) - Number(a.name === asked));
  for (const { id, log, commit } of order) {
    const cell = log.findLast(({ index, label: says }) => index > commit && says === write);
    if (cell !== undefined) return `${id}/${cell.index}`;
  }
  return null;
}
