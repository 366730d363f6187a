import type { Parts } from '../../components/contract';
import { appearanceOf } from '../../components/etcd/page/memberWords';
import type { LogCell, MemberView } from '../../components/etcd/types';
import type { LabNodeView, LaneView } from '../../components/laboratory/laneView';
import type { NetworkView } from '../../components/network/types';
import { observe } from '../../components/observe';
import type { ViewObject } from '../../components/viewObject';
import { History } from '../../player/history';
import { resolveMoment } from '../../player/lesson';
import type { Bilingual, Scenario } from '../../scenario/types';
import type {
  CatalogueEntry,
  MiniCell,
  MiniLayout,
  MiniMember,
  Point,
} from '../../store/services/library';
import { miniSize } from '../../store/services/library';

/** Events between two looks whether the poster's moment has come. */
const SLICE = 2_000;

/** What lists show of a scenario. */
export function entryOf(scenario: Scenario): CatalogueEntry {
  const { id, title, summary, minutes, lesson } = scenario;
  const codes = lesson.map(({ noteRef }) => noteRef);
  const notes = Object.fromEntries(
    codes.filter((code) => code !== '').map((code) => [code, codes.indexOf(code) + 1]),
  );
  const questions = lesson.flatMap(({ ask }) => (ask === null ? [] : [inShort(ask.question)]));
  const question = scenario.question ?? questions.find((each) => each !== null) ?? null;
  return { id, title, summary, minutes, question, notes };
}

/** A line has room for so much. */
const LONGEST = { en: 44, ko: 32 };

/** The question itself, without what leads to it; null = it is long, or names what only the run knows. */
function inShort({ en, ko }: Bilingual): Bilingual | null {
  const asked = (text: string, longest: number) =>
    text
      .split(/(?<=[.?!])\s+/)
      .find((sentence) => sentence.length <= longest && /^[^{]*\?$/.test(sentence));
  const [english, korean] = [asked(en, LONGEST.en), asked(ko, LONGEST.ko)];
  return english === undefined || korean === undefined ? null : { en: english, ko: korean };
}

/**
 * Runs a scenario up to its poster's moment. Done once for each, while the page is built: a visitor of home then
 * needs neither the simulation nor any scenario.
 */
export function posterOf(scenario: Scenario, parts: Parts): MiniLayout {
  const input = { scenario, seed: scenario.seed, actions: [] };
  const history = new History(input, parts);
  for (;;) {
    const { at = 0 } = resolveMoment(history, scenario.poster) ?? { at: Number.POSITIVE_INFINITY };
    if (history.isComplete || history.last.at > at) break;
    history.extend(SLICE);
  }
  const at = resolveMoment(history, scenario.poster)?.at ?? 0;
  const objects = [
    ...observe(
      history.worldAt(history.stepAt(at)),
      at,
      (id) => history.event(id),
      history.watched,
    ).values(),
  ];
  const lanes = objects.filter((object) => object.kind === 'lane');
  const network = objects.find((object) => object.kind === 'network') ?? null;
  const members = objects
    .filter((object) => object.kind === 'member')
    .sort((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1));
  return lanes.length > 0 ? labMini(lanes) : miniLayout(members, network);
}

export interface Opening {
  readonly command: string;
  /** The cluster just before it is typed. */
  readonly objects: readonly ViewObject[];
}

/** The first command that is typed into the running cluster; null = there is none. */
export function openingOf(scenario: Scenario, parts: Parts): Opening | null {
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, parts);
  const seenAt = (at: number) => [
    ...observe(
      history.worldAt(history.stepAt(at)),
      at,
      (id) => history.event(id),
      history.watched,
    ).values(),
  ];
  while (!history.isComplete) {
    history.extend(SLICE);
    // The scenario's own objects are applied before all else.
    const typed = seenAt(history.last.at)
      .find((object) => object.kind === 'kubectl')
      ?.commands.at(scenario.cluster.kube?.objects.length ? 1 : 0);
    if (typed?.endedAt == null) continue;
    // A scenario cannot know a drawn name, so it has the shell look it up. The run has printed it.
    const [, type, name] = /^(\S+) "(.+)"[^\n]*$/.exec(typed.output.join('\n')) ?? [];
    const command =
      name === undefined ? typed.line : typed.line.replace(/\$\(.*\)/, `${type} ${name}`);
    return { command, objects: seenAt(typed.since - 1) };
  }
  return null;
}

/** The ring of members, and the last three entries of their logs beside it. */
const ring = { x: 92, y: 84, radius: 54 } as const;
/** The ground under the ring; without a log it has the whole card. */
const groundWidth = 190;
const cell = {
  x: 206,
  width: 21,
  height: 18,
  pitchX: 23,
  pitchY: 23,
  columns: 3,
  sideGap: 8,
} as const;

export function miniLayout(
  members: readonly MemberView[],
  network: NetworkView | null,
): MiniLayout {
  const hasLog = members.some((member) => member.log.length > 0);
  const ground = hasLog ? groundWidth : miniSize.width;
  const shift = hasLog ? 0 : miniSize.width / 2 - ring.x;
  const placed = members.map((member, index) => ({
    name: member.name,
    key: member.id,
    appearance: appearanceOf(member),
    text: String(member.term),
    ...onRing(index, members.length, shift),
  }));
  const sides = network?.sides ?? [];
  return {
    ground,
    members: placed,
    links: linksOf(placed, network),
    cut: sides.length === 2 ? cutOf(members, sides, { ground, shift }) : null,
    ...(hasLog ? logOf(members, sides) : { cells: [], stair: '' }),
    cellSize: cell,
  };
}

function onRing(position: number, count: number, shift: number): Point {
  const angle = (2 * Math.PI * position) / count - Math.PI / 2;
  return {
    x: ring.x + shift + ring.radius * Math.cos(angle),
    y: ring.y + ring.radius * Math.sin(angle),
  };
}

function linksOf(placed: readonly MiniMember[], network: NetworkView | null): MiniLayout['links'] {
  const cuts = new Set(network?.cuts.map(({ from, to }) => `${from} ${to}`));
  return placed.flatMap((from, index) =>
    placed.slice(index + 1).flatMap((to) => {
      const names = `${from.name} ${to.name}`;
      const back = `${to.name} ${from.name}`;
      return cuts.has(names) || cuts.has(back) ? [] : [{ key: names, from, to }];
    }),
  );
}

/** A line through the two gaps between the sides; sides that interleave on the ring have no such line. */
function cutOf(
  members: readonly MemberView[],
  sides: NetworkView['sides'],
  { ground, shift }: { ground: number; shift: number },
): MiniLayout['cut'] {
  const count = members.length;
  const isFirst = members.map(({ name }) => sides[0]?.members.includes(name) ?? false);
  const gaps = members
    .map((_, index) => index)
    .filter((index) => isFirst[index] !== isFirst[(index + 1) % count]);
  const [one, other] = gaps;
  if (one === undefined || other === undefined || gaps.length !== 2) return null;
  const a = onRing(one + 0.5, count, shift);
  const b = onRing(other + 0.5, count, shift);
  const inside = onRing(isFirst.indexOf(true), count, shift);
  const corners: Point[] = [
    { x: 0, y: 0 },
    { x: ground, y: 0 },
    { x: ground, y: miniSize.height },
    { x: 0, y: miniSize.height },
  ];
  const sign = Math.sign(across(a, b, inside));
  return {
    from: stretch(a, b, -4),
    to: stretch(a, b, 5),
    side: clip(corners, (p) => sign * across(a, b, p)),
  };
}

function across(a: Point, b: Point, p: Point): number {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
}

function stretch(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

/** The part of a convex shape where `height` is positive. */
function clip(shape: readonly Point[], height: (point: Point) => number): Point[] {
  return shape.flatMap((from, index) => {
    const to = shape[(index + 1) % shape.length] ?? from;
    const [start, end] = [height(from), height(to)];
    const crossing = start > 0 !== end > 0 ? [stretch(from, to, start / (start - end))] : [];
    return start > 0 ? [from, ...crossing] : crossing;
  });
}

function logOf(
  members: readonly MemberView[],
  sides: NetworkView['sides'],
): Pick<MiniLayout, 'cells' | 'stair'> {
  const last = Math.max(...members.map((member) => member.last), cell.columns);
  const first = last - cell.columns + 1;
  const rows = rowsOf(members, sides);
  const cells = rows.flatMap(({ member, y }) =>
    member.log
      .filter(({ index }) => index >= first)
      .map((entry) =>
        miniCell(member, entry, { x: cell.x + (entry.index - first) * cell.pitchX, y }),
      ),
  );
  const stair = rows.map(({ member, y }, index) => {
    const shown = Math.min(Math.max(member.commit - first + 1, 0), cell.columns);
    const x = cell.x + shown * cell.pitchX - 1;
    const bottom = y + cell.pitchY - 2;
    return index === 0 ? `M${x} ${y - 6}V${bottom}` : `H${x}V${bottom}`;
  });
  return { cells, stair: stair.join('') };
}

function miniCell(member: MemberView, entry: LogCell, place: Point): MiniCell {
  const isCommitted = entry.index <= member.commit;
  return { key: `${member.name}/${entry.index}`, ...place, term: entry.term, isCommitted };
}

/** One row a member, those of a side together. */
function rowsOf(
  members: readonly MemberView[],
  sides: NetworkView['sides'],
): { member: MemberView; y: number }[] {
  const sideOf = (member: MemberView) =>
    sides.findIndex((side) => side.members.includes(member.name));
  const sorted = members.toSorted((one, other) => sideOf(one) - sideOf(other));
  const gaps = sorted.map((member, index) =>
    index > 0 && sideOf(member) !== sideOf(sorted[index - 1] ?? member) ? 1 : 0,
  );
  const height =
    sorted.length * cell.pitchY + gaps.reduce<number>((sum, gap) => sum + gap, 0) * cell.sideGap;
  let y = (miniSize.height - height) / 2;
  return sorted.map((member, index) => {
    y += (gaps[index] ?? 0) * cell.sideGap;
    const row = { member, y };
    y += cell.pitchY;
    return row;
  });
}

/** More rows than these do not fit. */
const ROWS = 2;
const MARGIN = 34;

/** A laboratory's frame: the nodes of its first lanes in a row each, and the cut through all of them. */
function labMini(lanes: readonly LaneView[]): MiniLayout {
  const shown = lanes.slice(0, ROWS);
  const { width, height } = miniSize;
  const first = shown[0]?.nodes ?? [];
  const order = [...first].sort((a, b) => (a.side < b.side ? -1 : a.side > b.side ? 1 : 0));
  const pitch = (width - 2 * MARGIN) / Math.max(1, order.length - 1);
  const rows = shown.map(({ nodes, id }, row) =>
    order.map((place, i): MiniMember & { readonly side: string } => {
      const node = nodes.find(({ name }) => name === place.name) ?? place;
      return {
        key: `${id}/${place.name}`,
        name: place.name,
        appearance: lookOf(node),
        text: node.term === null ? '' : String(node.term),
        x: MARGIN + i * pitch,
        y: (height * (row + 1)) / (shown.length + 1),
        side: node.side,
      };
    }),
  );
  const parts = order.findIndex((node, i) => i > 0 && node.side !== order[i - 1]?.side);
  const x = MARGIN + (parts - 0.5) * pitch;
  return {
    ground: width,
    members: rows.flat(),
    links: rows.flatMap((row) =>
      row.slice(1).flatMap((to, i) => {
        const from = row[i];
        return from === undefined || from.side !== to.side ? [] : [{ key: to.key, from, to }];
      }),
    ),
    cut:
      parts < 0
        ? null
        : {
            from: { x, y: 0 },
            to: { x, y: height },
            side: [
              { x: 0, y: 0 },
              { x, y: 0 },
              { x, y: height },
              { x: 0, y: height },
            ],
          },
    cells: [],
    cellSize: { width: 0, height: 0 },
    stair: '',
  };
}

function lookOf({ status, leads, role }: LabNodeView): MiniMember['appearance'] {
  if (status !== 'running') return status;
  if (leads) return 'leader';
  return role === 'candidate' || role === 'precandidate' ? role : 'follower';
}
