import type { ClientView } from '../../client/types';
import type { FlightView, NetworkView } from '../../network/types';
import type { ViewObject } from '../../viewObject';
import type { ElectionView, LampView, MemberView } from '../types';

/** What the panel reads from a frame, sorted for drawing. */
export interface RaftWorld {
  /** In ring order: e1, e2, … e10. */
  readonly members: readonly MemberView[];
  readonly clients: readonly ClientView[];
  readonly flights: readonly FlightView[];
  readonly network: NetworkView | null;
  readonly lamp: LampView | null;
  /** Only in the scenes of lessons. */
  readonly election: ElectionView | null;
}

export interface ObjectSource {
  values(): Iterable<ViewObject>;
}

/** `titles` = what clients are called here, by their ids, in one language. */
export function readWorld(
  objects: ObjectSource,
  titles: (id: string) => string | undefined = () => undefined,
): RaftWorld {
  const members: MemberView[] = [];
  const clients: ClientView[] = [];
  const flights: FlightView[] = [];
  let network: NetworkView | null = null;
  let lamp: LampView | null = null;
  let election: ElectionView | null = null;
  for (const object of objects.values()) {
    if (object.kind === 'member') members.push(object);
    else if (object.kind === 'client') clients.push(object);
    else if (object.kind === 'flight') flights.push(object);
    else if (object.kind === 'network') network = object;
    else if (object.kind === 'lamp') lamp = object;
    else if (object.kind === 'election') election = object;
  }
  const byName = (a: { name: string }, b: { name: string }) =>
    a.name.length - b.name.length || (a.name < b.name ? -1 : 1);
  return {
    members: members.sort(byName),
    clients: clients.sort(byName).map((client) => {
      const title = titles(client.id);
      return title === undefined ? client : { ...client, name: title };
    }),
    flights,
    network,
    lamp,
    election,
  };
}

/** The side of a member while a cut is on. */
export function sideOf(
  { network }: Pick<RaftWorld, 'network'>,
  name: string,
): NetworkView['sides'][number] | null {
  return network?.sides.find(({ members }) => members.includes(name)) ?? null;
}

/** How many of these members can vote now: one that is stopped or frozen makes no majority. */
export function votesAmong(
  members: readonly Pick<MemberView, 'name' | 'membership' | 'status'>[],
  names: readonly string[],
): number {
  return members.filter(
    ({ name, membership, status }) =>
      membership === 'voter' && status === 'running' && names.includes(name),
  ).length;
}

/** Members that lead now, newest term first. */
export function leadersOf<M extends Pick<MemberView, 'role' | 'status' | 'term'>>(world: {
  readonly members: readonly M[];
}): readonly M[] {
  return world.members
    .filter(({ role, status }) => role === 'leader' && status !== 'stopped')
    .sort((a, b) => b.term - a.term);
}

/** `1 088 ms`: a thin space every three digits. */
export function millis(micros: number): string {
  return `${Math.max(0, Math.round(micros / 1000))
    .toString()
    .replace(/\B(?=(\d{3})+$)/g, '\u202f')} ms`;
}
