import type { BaseType, Selection } from 'd3-selection';
import { select } from 'd3-selection';
import {
  buildArcPath,
  filterChanged,
  getOrCreateLayer,
  type Layer,
  setAttrs,
  setTexts,
} from '../../viz/svg';
import { drawFlights } from './drawFlights';
import { drawClientBoxes, drawCounts, drawMemberValues, drawVotes } from './drawLessonRing';
import type { LessonMarks, RingFigureMarks } from './figureLayout';
import { drawVoters } from './figureVoters';
import type { RingBackground, RingMarks } from './ringLayout';
import type { MemberMark } from './ringMembers';

/**
 * Draws the ring's marks as SVG. Elements are keyed by name, so a member keeps its element when the
 * cursor moves.
 */
export function drawRing(
  svg: SVGSVGElement,
  marks: RingMarks & Partial<Pick<RingFigureMarks, 'lessonMarks'>>,
): void {
  const root = select(svg);
  drawBackground(getOrCreateLayer(root, 'ground'), marks.background);
  if (marks.lessonMarks !== undefined)
    drawVoters(getOrCreateLayer(root, 'fence'), marks.lessonMarks.voters);
  drawLinks(getOrCreateLayer(root, 'links'), marks.links);
  drawFlights(getOrCreateLayer(root, 'flights'), marks.inFlightMessages, marks.messageGroups);
  drawMembers(getOrCreateLayer(root, 'members'), marks.members);
  drawClients(getOrCreateLayer(root, 'clients'), marks.clients);
  if (marks.lessonMarks !== undefined) drawLessonLayers(root, marks.lessonMarks);
}

/** Layers that a lesson can refer to carry their name in `data-layer`. */
function drawLessonLayers(
  root: Selection<SVGSVGElement, unknown, null, undefined>,
  stage: LessonMarks,
) {
  const getNamedLayer = (name: string) =>
    getOrCreateLayer(root, name).call(setAttrs, { 'data-layer': name });
  getNamedLayer('members');
  drawClientBoxes(getNamedLayer('clients'), stage.clientBoxes);
  drawVotes(getNamedLayer('votes'), stage.votes);
  drawCounts(getNamedLayer('majority'), stage.counts);
}

/** Draws only the messages. Members and clients are updated in a frame that draws nothing else. */
export function drawMessages(
  svg: SVGSVGElement,
  { inFlightMessages, messageGroups }: RingMarks,
): void {
  drawFlights(getOrCreateLayer(select(svg), 'flights'), inFlightMessages, messageGroups);
}

function drawMembers(root: Layer, members: readonly MemberMark[]): void {
  const joined = root
    .selectAll<SVGGElement, MemberMark>('g.member')
    .data(members, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'member').attr('tabindex', -1);
      group.append('path').attr('class', 'timer');
      group.append('line').attr('class', 'timer-tick');
      group.append('path').attr('class', 'check');
      group.append('circle').attr('class', 'ring-outer');
      group.append('circle').attr('class', 'body');
      group.append('path').attr('class', 'half');
      group.append('path').attr('class', 'crossed');
      group.append('text').attr('class', 'id');
      group.append('text').attr('class', 'term');
      group.append('g').attr('class', 'ballots');
      group.append('g').attr('class', 'cells');
      group.append('g').attr('class', 'words');
      group.append('path').attr('class', 'brackets');
      return group;
    });
  drawTimers(joined);
  const groups = filterChanged(joined, '', withoutTimers).call(setAttrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-state': ({ appearance }) => appearance,
    'aria-label': ({ label }) => label,
    'aria-pressed': ({ selected }) => String(selected),
  });
  groups.select('.ring-outer').call(setAttrs, { cx: getX, cy: getY, r: ({ r }) => r + 5 });
  groups.select('.body').call(setAttrs, { cx: getX, cy: getY, r: ({ r }) => r });
  groups.select('.half').call(setAttrs, { d: (mark) => getRoleFillPath(mark) });
  groups.select('.crossed').call(setAttrs, { d: (mark) => getCrossPath(mark) });
  groups
    .select('.id')
    // The name is centered if no term is shown below it.
    .call(setAttrs, { x: getX, y: (mark) => mark.y + (mark.term === '' ? 7 : -1) })
    .call(setTexts, ({ name }) => name);
  groups
    .select('.term')
    .call(setAttrs, { x: getX, y: (mark) => mark.y + 15 })
    .call(setTexts, ({ term }) => term);
  drawDifferenceSign(groups);
  drawMemberValues(groups);
  groups
    .select('.brackets')
    .call(setAttrs, { d: (mark) => (mark.selected ? getBracketsPath(mark) : '') });
  groups.each(function drawParts(mark) {
    drawBallots(select(this).select<SVGGElement>('.ballots'), mark);
    drawCells(select(this).select<SVGGElement>('.cells'), mark);
  });
}

/** Draws what changes between events: timer arcs and countdown labels. */
function drawTimers(groups: Selection<SVGGElement, MemberMark, BaseType, unknown>): void {
  groups.select('.timer').call(setAttrs, { d: ({ electionTimerArc }) => electionTimerArc });
  groups.select('.timer-tick').call(setAttrs, {
    visibility: ({ timeoutTick }) => (timeoutTick === null ? 'hidden' : null),
    x1: ({ timeoutTick }) => timeoutTick?.x1 ?? 0,
    y1: ({ timeoutTick }) => timeoutTick?.y1 ?? 0,
    x2: ({ timeoutTick }) => timeoutTick?.x2 ?? 0,
    y2: ({ timeoutTick }) => timeoutTick?.y2 ?? 0,
  });
  groups.select('.check').call(setAttrs, { d: ({ quorumCheckArc }) => quorumCheckArc });
  groups.each(function drawMemberLabels(mark) {
    drawLabels(select(this).select<SVGGElement>('.words'), mark);
  });
}

function withoutTimers(mark: MemberMark): object {
  const {
    electionTimerArc: _timer,
    timeoutTick: _tick,
    quorumCheckArc: _check,
    labels: _words,
    ...rest
  } = mark;
  return rest;
}

/** Draws ≠ above the name. For a learner it moves aside, because the learner's dot is there. */
function drawDifferenceSign(groups: Selection<SVGGElement, MemberMark, BaseType, unknown>): void {
  groups
    .selectAll<SVGTextElement, MemberMark>('text.branch-diff')
    .data((mark) => (mark.differs ? [mark] : []))
    .join('text')
    .call(setAttrs, {
      class: 'branch-diff',
      x: ({ x: cx, appearance }) => (appearance === 'learner' ? cx + 14 : cx),
      y: ({ y: cy }) => cy - 15,
    })
    .call(setTexts, '≠');
}

const getX = (mark: MemberMark) => mark.x;
const getY = (mark: MemberMark) => mark.y;

/** A candidate is half filled, and a learner has a dot. */
function getRoleFillPath({ appearance, x: cx, y: cy, r }: MemberMark): string {
  if (appearance === 'candidate') return `${buildArcPath({ x: cx, y: cy }, r, 0, 180)}Z`;
  if (appearance === 'learner') return buildArcPath({ x: cx, y: cy - 19 }, 4);
  return '';
}

function getCrossPath({ appearance, x: cx, y: cy, r }: MemberMark): string {
  if (appearance !== 'stopped') return '';
  const d = r * Math.SQRT1_2;
  return `M${cx - d} ${cy - d}L${cx + d} ${cy + d}M${cx + d} ${cy - d}L${cx - d} ${cy + d}`;
}

/** Corner brackets mark the selected member without covering anything. */
function getBracketsPath({ x: cx, y: cy, r }: MemberMark): string {
  const d = r + 17;
  const armLength = 10;
  const corners = [
    [-1, -1],
    [1, -1],
    [1, 1],
    [-1, 1],
  ] as const;
  return corners
    .map(
      ([h, v]) =>
        `M${cx + h * d} ${cy + v * (d - armLength)}V${cy + v * d}H${cx + h * (d - armLength)}`,
    )
    .join('');
}

type MemberGroup =
  | Selection<SVGGElement, MemberMark, null, undefined>
  | Selection<SVGGElement, unknown, null, undefined>;

function drawBallots(root: MemberGroup, { ballots }: MemberMark): void {
  const marks = (root as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, MemberMark['ballots'][number]>('text')
    .data(ballots, ({ id }) => id)
    .join((enter) => {
      const text = enter.append('text');
      text.append('title');
      return text;
    })
    .call(setAttrs, {
      class: ({ granted }) => `ballot ${granted ? 'yes' : 'no'}`,
      x: (ballot) => ballot.x,
      y: (ballot) => ballot.y + 4,
    });
  marks.each(function mark(ballot) {
    this.textContent = ballot.granted ? '✓' : '✕';
    select(this).append('title').text(ballot.title);
  });
}

function drawCells(root: MemberGroup, { cells }: MemberMark): void {
  const joined = (root as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGGElement, MemberMark['cells'][number]>('g')
    .data(cells, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group
        .append('rect')
        .attr('class', 'plate')
        .attr('width', 22)
        .attr('height', 18)
        .attr('rx', 2);
      group.append('text');
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    class: ({ isOddTerm, uncommitted }) =>
      `mini ${isOddTerm ? 'odd' : 'even'}${uncommitted ? ' uncommitted' : ''}`,
  });
  groups.select('.plate').call(setAttrs, { x: ({ x }) => x, y: ({ y }) => y });
  groups
    .select('text')
    .call(setAttrs, { x: ({ x }) => x + 11, y: ({ y }) => y + 13 })
    .call(setTexts, ({ text }) => text);
}

function drawLabels(root: MemberGroup, { labels }: MemberMark): void {
  (root as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, MemberMark['labels'][number]>('text')
    .data(labels)
    .join('text')
    .call(setAttrs, {
      class: ({ tone }) => `word ${tone}`,
      x: (label) => label.x,
      y: (label) => label.y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(setTexts, ({ text }) => text);
}

function drawClients(root: Layer, clients: RingMarks['clients']): void {
  const joined = root
    .selectAll<SVGGElement, RingMarks['clients'][number]>('g.client')
    .data(clients, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'client').attr('tabindex', -1);
      group.append('path').attr('d', 'M0 -6l10 6l-10 6z');
      group.append('text').attr('class', 'name').attr('x', 18).attr('y', 4);
      group.append('text').attr('class', 'line first').attr('x', 0).attr('y', 24);
      group.append('text').attr('class', 'line second').attr('x', 0).attr('y', 40);
      return group;
    });
  const groups = filterChanged(joined).call(setAttrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'aria-label': ({ name, lines }) => [name, ...lines.map(({ text }) => text)].join(', '),
    transform: (client) => `translate(${client.x} ${client.y})`,
  });
  groups.select('.name').call(setTexts, ({ name }) => name);
  groups.select('.first').call(setTexts, ({ lines }) => lines[0]?.text ?? '');
  groups
    .select('.second')
    .call(setAttrs, { class: ({ lines }) => `line second ${lines[1]?.tone ?? ''}` })
    .call(setTexts, ({ lines }) => lines[1]?.text ?? '');
}

/** Draws the ring's background, split by any network partition. */
export function drawBackground(root: Layer, background: RingBackground): void {
  root
    .selectAll<SVGPathElement, RingBackground['pieces'][number]>('path.piece')
    .data(background.pieces, ({ id }) => id)
    .join('path')
    .call(setAttrs, { class: 'piece', d: ({ path }) => path });
  root
    .selectAll<SVGPathElement, RingBackground['pieces'][number]>('path.hatch')
    .data(
      background.pieces.filter(({ isHatched }) => isHatched),
      ({ id }) => id,
    )
    .join('path')
    .call(setAttrs, { class: 'hatch', d: ({ path }) => path });
  drawSideLabels(root, background);
  root
    .selectAll<SVGPathElement, NonNullable<RingBackground['scissors']>>('path.scissors')
    .data(background.scissors === null ? [] : [background.scissors])
    .join('path')
    .call(setAttrs, {
      class: 'scissors',
      d: SCISSORS_PATH,
      transform: ({ x, y, angle }) => `translate(${x} ${y}) rotate(${angle})`,
    });
}

/** Two blades and two rings, drawn around (0, 0), pointing right. */
const SCISSORS_PATH =
  'M-3 2L12 -6M-3 -2L12 6M-3 2m-5.6 2.2a3.4 3.4 0 1 0 6.8 0a3.4 3.4 0 1 0 -6.8 0M-3 -2m-5.6 -2.2a3.4 3.4 0 1 0 6.8 0a3.4 3.4 0 1 0 -6.8 0';

function drawSideLabels(root: Layer, { sideLabels }: RingBackground): void {
  const groups = root
    .selectAll<SVGGElement, RingBackground['sideLabels'][number]>('g.side')
    .data(sideLabels, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'side');
      group.append('text').attr('class', 'letter');
      group.append('text').attr('class', 'count');
      return group;
    })
    .call(setAttrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  groups
    .select('.letter')
    .call(setAttrs, { 'text-anchor': ({ anchor }) => anchor })
    .call(setTexts, ({ letter }) => letter);
  groups
    .select('.count')
    .call(setAttrs, {
      'text-anchor': ({ anchor }) => anchor,
      x: ({ anchor }) => (anchor === 'end' ? -20 : 20),
    })
    .call(setTexts, ({ countLabel }) => countLabel);
}

function drawLinks(root: Layer, links: RingMarks['links']): void {
  root
    .selectAll<SVGLineElement, RingMarks['links'][number]>('line')
    .data(links, ({ id }) => id)
    .join('line')
    .call(setAttrs, {
      class: ({ cut, showsHeartbeats }) =>
        cut ? 'link cut' : showsHeartbeats ? 'link beating' : 'link',
      x1: ({ x1 }) => x1,
      y1: ({ y1 }) => y1,
      x2: ({ x2 }) => x2,
      y2: ({ y2 }) => y2,
    });
  root
    .selectAll<SVGPathElement, RingMarks['links'][number]>('path.bar')
    .data(
      links.filter(({ oneWay }) => oneWay !== null),
      ({ id }) => id,
    )
    .join('path')
    .call(setAttrs, {
      class: 'bar',
      d: 'M-6 -5L0 0L-6 5M3 -8V8',
      transform: ({ oneWay }) =>
        `translate(${oneWay?.x ?? 0} ${oneWay?.y ?? 0}) rotate(${oneWay?.angle ?? 0})`,
    });
}
