/** One attempt as a picture: the stages, the pod and what it asks for, and a lane to each node. */

import type { Size } from '../../../scenario/panel';
import { addTexts } from '../../../viz/arrange';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLabelMark } from '../../../viz/kit/label';
import { createNodeMark } from '../../../viz/kit/node';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { describeChosenPod } from '../board/boardPods';
import { decisionTexts } from './decisionTexts';
import {
  type Decision,
  describeStages,
  getBoundNode,
  listLanes,
  type NodeLane,
} from './describeAttempt';
import { getTermColumn, layoutLane, layoutLaneText, TERM_HEIGHT } from './lanes';
import { listPodRequirements } from './podRequirements';
import { layoutStages } from './stages';

export interface DecisionInput extends Decision, Size {
  /** The nodes to draw while there is no attempt. */
  readonly nodeNames: readonly string[];
}

/** A narrower picture has the pod above the lanes. */
const MIN_WIDE_WIDTH = 440;
const ROW = { min: 25, max: 64, withPod: 56, gap: 3 };
const HEADING_HEIGHT = 32;
const MAX_POD_WIDTH = 160;
const TERM_PITCH = 72;

const getBottom = (marks: readonly Area[]) => Math.max(...marks.map(({ y, height }) => y + height));

/** The picture fills its size, and grows higher if it must. */
export function layoutDecision(input: DecisionInput): Size & { readonly marks: Mark[] } {
  const { board, attempt, matrix, lang, width, height } = input;
  const isNarrow = width < MIN_WIDE_WIDTH;
  const stages = describeStages(input);
  const marks: Mark[] = [];
  let top = 1;
  for (const row of isNarrow ? [stages.slice(0, 2), stages.slice(2)] : [stages]) {
    marks.push(...layoutStages(row, area(1, top, width - 2, isNarrow ? 0 : 56), lang));
    top = getBottom(marks) + 8;
  }
  const pod = board.pod && describeChosenPod(board, board.pod);
  const lobby = area(1, top, isNarrow ? width - 2 : Math.max(108, 0.19 * width), height - top);
  const slack = height - getBottom(layoutLobby(input, pod, lobby));
  const lobbyY = top + (isNarrow ? 0 : Math.max(0, slack / 2));
  const lobbyMarks = layoutLobby(input, pod, { ...lobby, y: lobbyY });
  if (isNarrow) top = getBottom(lobbyMarks) + 8;

  const left = isNarrow ? 10 : lobby.width + 0.055 * width;
  const nodeWidth = Math.max(102, 0.3 * width - 48);
  const track = area(left, top, width - 1 - nodeWidth - left, height - top - 1);
  const maxLanes = isNarrow ? 6 : Math.max(6, Math.floor(track.height / (ROW.min + 8)));
  const maxTerms = isNarrow ? 4 : Math.max(2, Math.floor((track.width - 14) / TERM_PITCH) - 1);
  const lanes =
    attempt && matrix
      ? listLanes(matrix, { maxLanes, maxTerms }, lang)
      : listUntried(input, maxLanes);
  const headings = isNarrow ? [] : layoutHeadings(lanes[0], track);
  const boundNode = getBoundNode(input);
  const needs = lanes.map((lane) =>
    Math.max(
      lane.isWinner || lane.row.name === boundNode ? ROW.withPod : ROW.min,
      isNarrow ? (lane.terms?.length ?? 0) * TERM_HEIGHT + 10 : 0,
      ...layoutLaneText(lane, { ...track, height: 100 }).map((mark) => mark.height),
    ),
  );
  let y = top + (headings.length > 0 ? HEADING_HEIGHT - 16 : 0);
  const free = Math.max(0, height - y - needs.reduce((sum, need) => sum + need + ROW.gap, 0));
  const spare = free / lanes.length;
  const from = isNarrow
    ? { x: 4, y: lobbyY + 34 }
    : { x: Math.min(MAX_POD_WIDTH, lobby.width) + 1, y: lobbyY + 23 };
  const placed: Mark[] = [];
  for (const [i, lane] of lanes.entries()) {
    const need = needs[i] ?? 0;
    const rowHeight = Math.max(need, Math.min(ROW.max, need + 0.7 * spare));
    const space = { ...track, y: y + (need + spare - rowHeight) / 2, height: rowHeight };
    const box = { ...space, x: track.x + track.width, width: nodeWidth };
    // The headings sit just above the first lane's numbers.
    const headingY = space.y + (rowHeight - TERM_HEIGHT) / 2 - 4;
    if (i === 0) marks.push(...headings.map((mark) => ({ ...mark, y: headingY - mark.height })));
    if (attempt || !boundNode)
      marks.push(...layoutLane(lane, space, { from, isNarrow, isStacked: isNarrow }));
    const guest = lane.row.name === boundNode ? pod : null;
    marks.push(layoutNode(input, lane, box, guest));
    if (guest) {
      const size = { width: Math.min(measurePod(guest).width, nodeWidth - 12) };
      placed.push(createPodMark(guest, { x: box.x + 6, y: box.y + 28 }, size));
    }
    y += need + spare + ROW.gap;
  }
  marks.push(...lobbyMarks, ...placed);
  return { width, height: Math.max(height, getBottom(marks) + 1), marks };
}

type DrawnLane = Omit<NodeLane, 'row'> & {
  readonly row: Partial<NodeLane['row']> & { readonly name: string };
};

function listUntried(input: DecisionInput, maxLanes: number): DrawnLane[] {
  const names = [...new Set([getBoundNode(input), ...input.nodeNames])].filter(Boolean);
  return names.slice(0, maxLanes).map((name, i) => {
    const count = i === maxLanes - 1 ? names.length - i : 1;
    const label = `${name}: ${decisionTexts[input.lang].notChecked}`;
    return { id: name, label, tone: 'muted', title: '', detail: '', row: { name }, count };
  });
}

function layoutHeadings(lane: DrawnLane | undefined, track: Area): Mark[] {
  return (lane?.terms ?? []).map(({ name }, i, { length }) => {
    const { x, width } = getTermColumn(track, i, length);
    const heading = { id: `heading ${name}`, paragraphs: [[name, 'middle quiet']] } as const;
    return createNoteMark(heading, area(x - 6, 0, width + 12, HEADING_HEIGHT));
  });
}

/** A node shows the CPU that was requested at the attempt, with the pod's own once it is there. */
function layoutNode(input: DecisionInput, lane: DrawnLane, box: Area, guest: PodItem | null): Mark {
  const { row, count, label = '' } = lane;
  if (count > 1) {
    const text = decisionTexts[input.lang].nodes(count);
    return createBoxMark({ id: `group ${row.name}`, variant: 'plain', text, label }, box);
  }
  const [used, total] = [row.requested?.cpu ?? 0, row.allocatable?.cpu ?? 0];
  const added = guest ? (input.matrix?.requests.cpu ?? 0) : 0;
  const id = `node/${row.name}`;
  const text = `${(used + added) / 1_000}/${total / 1_000} CPU`;
  const usage = createLabelMark(
    { id, text, style: 'right quiet' },
    { ...box, x: box.x + box.width - 7 },
  );
  const fits =
    total > 0 && box.width >= Math.max(130, measureText(row.name, 13, 'strong') + usage.width + 22);
  const mark = addTexts(
    createNodeMark({ id, name: row.name, label }, box),
    ...(fits ? [usage] : []),
  );
  const texts = (mark.texts ?? []).map((line) => ({ ...line, y: guest ? 16 : box.height / 2 }));
  const body = lane.isWinner ? { strokeWidth: 2.4 } : ({ stroke: 'edge', strokeWidth: 1 } as const);
  return { ...mark, texts, body: { ...mark.body, ...body } };
}

/** The pod, or the place that it has left, above its requirements. */
function layoutLobby(input: DecisionInput, pod: PodItem | null, space: Area): Mark[] {
  const { board, matrix, lang } = input;
  const texts = decisionTexts[lang];
  const slot = { ...space, width: Math.min(MAX_POD_WIDTH, space.width), height: 46 };
  const text = pod ? `${pod.workload} ${pod.suffix}`.trim() : texts.noPod;
  const marks = [
    pod && !getBoundNode(input)
      ? createPodMark(pod, slot, { size: 'large', width: slot.width })
      : createBoxMark({ id: 'slot', variant: 'empty', isRound: true, text }, slot),
  ];
  if (board.pod === null) return marks;
  const addLine = (paragraph: Paragraph, item: { id: string; label?: string }) => {
    const bounds = area(space.x + 10, getBottom(marks) + 4, space.width - 10, 96);
    marks.push(createNoteMark({ ...item, paragraphs: [paragraph] }, bounds));
  };
  const requirements = listPodRequirements(matrix?.pod ?? board.pod, lang);
  addLine([requirements.size > 0 ? texts.asks : texts.asksNothing, 'quiet'], { id: 'asks' });
  for (const [line, plugin] of requirements)
    addLine([line], { id: `needs ${line}`, label: `${line}: ${texts.checkedBy(plugin)}` });
  return marks;
}
