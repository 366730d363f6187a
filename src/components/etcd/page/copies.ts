import { attrs, type Layer, say } from '../../../ui/svg';
import type { ClientView } from '../../client/types';
import type { Point } from './ringGeometry';
import type { MemberMark } from './ringMembers';
import type { BoxMark } from './stageClients';
import { PHONE, type StagedRing } from './stageLayout';
import type { RaftWorld } from './world';

/**
 * The ring where it is about copies: every member is like the others, and beside them stands the file that a line came
 * from. The file is how it was before etcd; its line is what the client in fact writes.
 */

export interface CopiesMarks extends StagedRing {
  readonly files: readonly FileMark[];
}

/** A sheet with a folded corner; the point is its upper left one. */
interface FileMark extends Point {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly path: string;
  readonly line: string;
}

export function withCopies(
  ring: StagedRing,
  clients: readonly ClientView[],
  show: ReadonlySet<string>,
): CopiesMarks {
  if (!show.has('copies')) return { ...ring, files: [] };
  const { members, stage } = ring;
  const { boxes } = stage;
  const centre = {
    x: members.reduce((sum, { x }) => sum + x / members.length, 0),
    y: members.reduce((sum, { y }) => sum + y / members.length, 0) + 7,
  };
  // On a phone a long key needs the middle of the ring for its way.
  const isFull =
    ring.width < PHONE &&
    members.some(({ values }) => values.some(({ text }) => text.startsWith('…')));
  return {
    ...ring,
    members: members.map((member) =>
      holding(show.has('leader') && member.look === 'leader' ? member : alike(member), ring.width),
    ),
    stage: {
      ...stage,
      // What a client hears is told by what flies; how long it took is no matter here.
      boxes: boxes.map((box) => ({ ...box, words: [] })),
      counts: isFull
        ? []
        : [{ id: 'etcd', ...centre, anchor: 'middle', text: 'etcd', tone: 'strong' }],
    },
    files: show.has('file') ? boxes.flatMap((box) => fileOf(box, clients, ring.width)) : [],
  };
}

/** So many letters of a key fit between two members where there is little room. */
const SHORT = 14;
const ROOMY = 1_280;

/** Long keys by their ends: `…/pay=Running`. Messages say the same as the members that they go to. */
export function withShortKeys(world: RaftWorld, width: number): RaftWorld {
  if (width >= ROOMY) return world;
  const short = <T extends { readonly label: string }>(one: T): T => {
    const { label } = one;
    const start = label.indexOf('/');
    if (start < 0 || label.length <= SHORT) return one;
    return { ...one, label: `${label.slice(0, start)}…${label.slice(label.lastIndexOf('/'))}` };
  };
  return {
    ...world,
    members: world.members.map((member) => ({ ...member, log: member.log.map(short) })),
    // What clients have written is found in the logs by its words.
    clients: world.clients.map((one) => ({ ...one, operations: one.operations.map(short) })),
    flights: world.flights.map(short),
  };
}

/** Who leads, or wants to, is no matter where all have the same. */
export function alike(member: MemberMark): MemberMark {
  const { look } = member;
  return look === 'stopped' || look === 'paused' ? member : { ...member, look: 'follower' };
}

/** Letters above and below a member stay on the paper; and what a dead machine had is no less committed. */
function holding(member: MemberMark, width: number): MemberMark {
  const values = member.values.map((value) => {
    const half = value.width / 2 + 4;
    const x = Math.min(width - half, Math.max(half, value.x));
    const uncommitted = value.uncommitted && member.look !== 'stopped';
    return { ...value, x, y: Math.max(14, value.y), uncommitted };
  });
  return { ...member, values };
}

const EDGE = 4;
const PUT = 'put ';
const MONO = 8.45;

/** Under the machine whose line it is: the first that has written. */
function fileOf(box: BoxMark, clients: readonly ClientView[], paper: number): readonly FileMark[] {
  const first = clients.find(({ id }) => id === box.id)?.operations[0];
  if (first === undefined || !first.label.startsWith(PUT)) return [];
  const path = `/etc/${box.id.slice('client/'.length)}.conf`;
  const line = first.label.slice(PUT.length);
  // On a phone it keeps to the edge: beside it are the values of a member.
  const isNarrow = paper < PHONE;
  const width = Math.max(path.length, line.length) * MONO + (isNarrow ? 26 : 32);
  const x = isNarrow ? paper - EDGE - width : box.x - width / 2;
  const y = box.y + box.height / 2 + 8;
  return [{ id: box.id, x, y, width, height: 60, path, line }];
}

/** Of the folded corner. */
const FOLD = 12;

export function drawFiles(root: Layer, files: readonly FileMark[]): void {
  const groups = root
    .selectAll<SVGGElement, FileMark>('g.file')
    .data(files, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'file');
      group.append('path');
      group.append('text').attr('class', 'path').attr('x', 10).attr('y', 22);
      group.append('text').attr('class', 'line').attr('x', 10).attr('y', 46);
      return group;
    })
    .call(attrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  groups.select('path').call(attrs, {
    d: ({ width, height }) =>
      `M0 0H${width - FOLD}l${FOLD} ${FOLD}V${height}H0ZM${width - FOLD} 0v${FOLD}h${FOLD}`,
  });
  groups.select('.path').call(say, ({ path }) => path);
  groups.select('.line').call(say, ({ line }) => line);
}
