/**
 * The ring for lessons about replicated copies: all members look alike, and a config file is drawn
 * next to them. The file shows life before etcd; its line is the value that the client actually
 * writes.
 */

import type { ClientView } from '../../sim/client/types';
import { type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { ClientBoxMark } from './figureClients';
import { PHONE_MAX_WIDTH } from './figureGeometry';
import type { RingFigureMarks } from './figureLayout';
import type { RaftWorld } from './raftWorld';
import type { Point } from './ringGeometry';
import type { MemberMark } from './ringMembers';

export interface CopiesMarks extends RingFigureMarks {
  readonly files: readonly FileMark[];
}

/** A sheet with a folded corner, positioned by its top left corner. */
interface FileMark extends Point {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly path: string;
  readonly line: string;
}

export function withCopies(
  ring: RingFigureMarks,
  clients: readonly ClientView[],
  show: ReadonlySet<string>,
): CopiesMarks {
  if (!show.has('copies')) return { ...ring, files: [] };
  const { members, lessonMarks } = ring;
  const { clientBoxes } = lessonMarks;
  const center = {
    x: members.reduce((sum, { x }) => sum + x / members.length, 0),
    y: members.reduce((sum, { y }) => sum + y / members.length, 0) + 7,
  };
  // On a phone, a message with a long key needs the center of the ring.
  const isCenterNeeded =
    ring.width < PHONE_MAX_WIDTH &&
    members.some(({ values }) => values.some(({ text }) => text.startsWith('…')));
  return {
    ...ring,
    members: members.map((member) =>
      adjustValueMarks(
        show.has('leader') && member.appearance === 'leader' ? member : hideRole(member),
        ring.width,
      ),
    ),
    lessonMarks: {
      ...lessonMarks,
      // In-flight messages already show the client's responses, and latency is irrelevant here.
      clientBoxes: clientBoxes.map((box) => ({ ...box, textLines: [] })),
      counts: isCenterNeeded
        ? []
        : [{ id: 'etcd', ...center, anchor: 'middle', text: 'etcd', tone: 'strong' }],
    },
    files: show.has('file')
      ? clientBoxes.flatMap((box) => layoutFile(box, clients, ring.width))
      : [],
  };
}

/** Number of key characters that fit between two members on a narrow screen. */
const MAX_SHORT_KEY_CHARS = 14;
const FULL_KEYS_MIN_WIDTH = 1_280;

/**
 * Shortens long keys to their last segment (`…/pay=Running`), consistently in logs and messages.
 */
export function withShortKeys(world: RaftWorld, width: number): RaftWorld {
  if (width >= FULL_KEYS_MIN_WIDTH) return world;
  const shortenLabel = <T extends { readonly label: string }>(labeled: T): T => {
    const { label } = labeled;
    const start = label.indexOf('/');
    if (start < 0 || label.length <= MAX_SHORT_KEY_CHARS) return labeled;
    return { ...labeled, label: `${label.slice(0, start)}…${label.slice(label.lastIndexOf('/'))}` };
  };
  return {
    ...world,
    members: world.members.map((member) => ({ ...member, log: member.log.map(shortenLabel) })),
    // Client writes are matched to log entries by label, so they must be shortened too.
    clients: world.clients.map((client) => ({
      ...client,
      operations: client.operations.map(shortenLabel),
    })),
    inFlightMessages: world.inFlightMessages.map(shortenLabel),
  };
}

/** Draws every running member as a follower, since roles are irrelevant here. */
export function hideRole(member: MemberMark): MemberMark {
  const { appearance } = member;
  return appearance === 'stopped' || appearance === 'paused'
    ? member
    : { ...member, appearance: 'follower' };
}

/**
 * Keeps a member's value labels inside the canvas, and never draws a stopped member's values as
 * uncommitted.
 */
function adjustValueMarks(member: MemberMark, width: number): MemberMark {
  const values = member.values.map((value) => {
    const half = value.width / 2 + 4;
    const x = Math.min(width - half, Math.max(half, value.x));
    const uncommitted = value.uncommitted && member.appearance !== 'stopped';
    return { ...value, x, y: Math.max(14, value.y), uncommitted };
  });
  return { ...member, values };
}

const EDGE_MARGIN = 4;
const PUT_PREFIX = 'put ';
const MONO_CHAR_WIDTH = 8.45;

/** Places the file under a client whose first operation is a put. */
function layoutFile(
  box: ClientBoxMark,
  clients: readonly ClientView[],
  canvasWidth: number,
): readonly FileMark[] {
  const first = clients.find(({ id }) => id === box.id)?.operations[0];
  if (first === undefined || !first.label.startsWith(PUT_PREFIX)) return [];
  const path = `/etc/${box.id.slice('client/'.length)}.conf`;
  const line = first.label.slice(PUT_PREFIX.length);
  // On a phone the file is aligned to the edge, because a member's values are next to it.
  const isNarrow = canvasWidth < PHONE_MAX_WIDTH;
  const width = Math.max(path.length, line.length) * MONO_CHAR_WIDTH + (isNarrow ? 26 : 32);
  const x = isNarrow ? canvasWidth - EDGE_MARGIN - width : box.x - width / 2;
  const y = box.y + box.height / 2 + 8;
  return [{ id: box.id, x, y, width, height: 60, path, line }];
}

/** Size of the file's folded corner. */
const FOLD_SIZE = 12;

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
    .call(setAttrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  groups.select('path').call(setAttrs, {
    d: ({ width, height }) =>
      `M0 0H${width - FOLD_SIZE}l${FOLD_SIZE} ${FOLD_SIZE}V${height}H0ZM${width - FOLD_SIZE} 0v${FOLD_SIZE}h${FOLD_SIZE}`,
  });
  groups.select('.path').call(setTexts, ({ path }) => path);
  groups.select('.line').call(setTexts, ({ line }) => line);
}
