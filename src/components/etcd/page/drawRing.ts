import type { BaseType, Selection } from 'd3-selection';
import { select } from 'd3-selection';
import { arcPath, attrs, changed, type Layer, layer, say } from '../../../ui/svg';
import { drawFlights } from './drawFlights';
import { drawBoxes, drawCounts, drawValues, drawVotes } from './drawStage';
import type { Ground, RingMarks } from './ringLayout';
import type { MemberMark } from './ringMembers';
import type { StagedRing, StageMarks } from './stageLayout';
import { drawVoters } from './stageVoters';

/** Joins the marks of the ring to SVG. Keys are names, so that a member stays the same through time travel. */
export function drawRing(
  svg: SVGSVGElement,
  marks: RingMarks & Partial<Pick<StagedRing, 'stage'>>,
): void {
  const root = select(svg);
  drawGround(layer(root, 'ground'), marks.ground);
  if (marks.stage !== undefined) drawVoters(layer(root, 'fence'), marks.stage.voters);
  drawLinks(layer(root, 'links'), marks.links);
  drawFlights(layer(root, 'flights'), marks.flights, marks.crowds);
  drawMembers(layer(root, 'members'), marks.members);
  drawClients(layer(root, 'clients'), marks.clients);
  if (marks.stage !== undefined) drawStage(root, marks.stage);
}

/** What can be asked about in a lesson carries the name of its layer. */
function drawStage(root: Selection<SVGSVGElement, unknown, null, undefined>, stage: StageMarks) {
  const named = (name: string) => layer(root, name).call(attrs, { 'data-layer': name });
  named('members');
  drawBoxes(named('clients'), stage.boxes);
  drawVotes(named('votes'), stage.votes);
  drawCounts(named('majority'), stage.counts);
}

/** Messages alone: members and clients wait for a frame in which nothing else is drawn. */
export function drawMessages(svg: SVGSVGElement, { flights, crowds }: RingMarks): void {
  drawFlights(layer(select(svg), 'flights'), flights, crowds);
}

function drawMembers(root: Layer, members: readonly MemberMark[]): void {
  const all = root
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
  drawClocks(all);
  const groups = changed(all, '', withoutClocks).call(attrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-state': ({ look }) => look,
    'aria-label': ({ label }) => label,
    'aria-pressed': ({ selected }) => String(selected),
  });
  groups.select('.ring-outer').call(attrs, { cx: x, cy: y, r: ({ r }) => r + 5 });
  groups.select('.body').call(attrs, { cx: x, cy: y, r: ({ r }) => r });
  groups.select('.half').call(attrs, { d: (mark) => halfOf(mark) });
  groups.select('.crossed').call(attrs, { d: (mark) => crossOf(mark) });
  groups
    .select('.id')
    // Where nothing stands under it, a name is in the middle.
    .call(attrs, { x: x, y: (mark) => mark.y + (mark.term === '' ? 7 : -1) })
    .call(say, ({ name }) => name);
  groups
    .select('.term')
    .call(attrs, { x: x, y: (mark) => mark.y + 15 })
    .call(say, ({ term }) => term);
  drawDifference(groups);
  drawValues(groups);
  groups.select('.brackets').call(attrs, { d: (mark) => (mark.selected ? bracketsOf(mark) : '') });
  groups.each(function drawParts(mark) {
    drawBallots(select(this).select<SVGGElement>('.ballots'), mark);
    drawCells(select(this).select<SVGGElement>('.cells'), mark);
  });
}

/** What moves while nothing happens: timers, and words that count. */
function drawClocks(groups: Selection<SVGGElement, MemberMark, BaseType, unknown>): void {
  groups.select('.timer').call(attrs, { d: ({ timer }) => timer });
  groups.select('.timer-tick').call(attrs, {
    visibility: ({ tick }) => (tick === null ? 'hidden' : null),
    x1: ({ tick }) => tick?.x1 ?? 0,
    y1: ({ tick }) => tick?.y1 ?? 0,
    x2: ({ tick }) => tick?.x2 ?? 0,
    y2: ({ tick }) => tick?.y2 ?? 0,
  });
  groups.select('.check').call(attrs, { d: ({ check }) => check });
  groups.each(function drawTold(mark) {
    drawWords(select(this).select<SVGGElement>('.words'), mark);
  });
}

function withoutClocks(mark: MemberMark): object {
  const { timer: _timer, tick: _tick, check: _check, words: _words, ...rest } = mark;
  return rest;
}

/** ≠ stands over the name; a learner's dot is there, so it goes beside that. */
function drawDifference(groups: Selection<SVGGElement, MemberMark, BaseType, unknown>): void {
  groups
    .selectAll<SVGTextElement, MemberMark>('text.unlike')
    .data((mark) => (mark.differs ? [mark] : []))
    .join('text')
    .call(attrs, {
      class: 'unlike',
      x: ({ x: cx, look }) => (look === 'learner' ? cx + 14 : cx),
      y: ({ y: cy }) => cy - 15,
    })
    .call(say, '≠');
}

const x = (mark: MemberMark) => mark.x;
const y = (mark: MemberMark) => mark.y;

/** A candidate is half full, a learner has a dot. */
function halfOf({ look, x: cx, y: cy, r }: MemberMark): string {
  if (look === 'candidate') return `${arcPath({ x: cx, y: cy }, r, 0, 180)}Z`;
  if (look === 'learner') return arcPath({ x: cx, y: cy - 19 }, 4);
  return '';
}

function crossOf({ look, x: cx, y: cy, r }: MemberMark): string {
  if (look !== 'stopped') return '';
  const d = r * Math.SQRT1_2;
  return `M${cx - d} ${cy - d}L${cx + d} ${cy + d}M${cx + d} ${cy - d}L${cx - d} ${cy + d}`;
}

/** Corner brackets mark what is selected without covering anything. */
function bracketsOf({ x: cx, y: cy, r }: MemberMark): string {
  const d = r + 17;
  const l = 10;
  const corners = [
    [-1, -1],
    [1, -1],
    [1, 1],
    [-1, 1],
  ] as const;
  return corners
    .map(([h, v]) => `M${cx + h * d} ${cy + v * (d - l)}V${cy + v * d}H${cx + h * (d - l)}`)
    .join('');
}

type Part =
  | Selection<SVGGElement, MemberMark, null, undefined>
  | Selection<SVGGElement, unknown, null, undefined>;

function drawBallots(root: Part, { ballots }: MemberMark): void {
  const marks = (root as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, MemberMark['ballots'][number]>('text')
    .data(ballots, ({ id }) => id)
    .join((enter) => {
      const text = enter.append('text');
      text.append('title');
      return text;
    })
    .call(attrs, {
      class: ({ granted }) => `ballot ${granted ? 'yes' : 'no'}`,
      x: (ballot) => ballot.x,
      y: (ballot) => ballot.y + 4,
    });
  marks.each(function mark(ballot) {
    this.textContent = ballot.granted ? '✓' : '✕';
    select(this).append('title').text(ballot.title);
  });
}

function drawCells(root: Part, { cells }: MemberMark): void {
  const all = (root as Selection<SVGGElement, unknown, null, undefined>)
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
  const groups = changed(all).call(attrs, {
    class: ({ odd, uncommitted }) =>
      `mini ${odd ? 'odd' : 'even'}${uncommitted ? ' uncommitted' : ''}`,
  });
  groups.select('.plate').call(attrs, { x: ({ x }) => x, y: ({ y }) => y });
  groups
    .select('text')
    .call(attrs, { x: ({ x }) => x + 11, y: ({ y }) => y + 13 })
    .call(say, ({ text }) => text);
}

function drawWords(root: Part, { words }: MemberMark): void {
  (root as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, MemberMark['words'][number]>('text')
    .data(words)
    .join('text')
    .call(attrs, {
      class: ({ tone }) => `word ${tone}`,
      x: (word) => word.x,
      y: (word) => word.y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(say, ({ text }) => text);
}

function drawClients(root: Layer, clients: RingMarks['clients']): void {
  const all = root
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
  const groups = changed(all).call(attrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'aria-label': ({ name, lines }) => [name, ...lines.map(({ text }) => text)].join(', '),
    transform: (client) => `translate(${client.x} ${client.y})`,
  });
  groups.select('.name').call(say, ({ name }) => name);
  groups.select('.first').call(say, ({ lines }) => lines[0]?.text ?? '');
  groups
    .select('.second')
    .call(attrs, { class: ({ lines }) => `line second ${lines[1]?.tone ?? ''}` })
    .call(say, ({ lines }) => lines[1]?.text ?? '');
}

/** The ground and the links: the quiet part of the ring. */
export function drawGround(root: Layer, ground: Ground): void {
  root
    .selectAll<SVGPathElement, Ground['pieces'][number]>('path.piece')
    .data(ground.pieces, ({ id }) => id)
    .join('path')
    .call(attrs, { class: 'piece', d: ({ path }) => path });
  root
    .selectAll<SVGPathElement, Ground['pieces'][number]>('path.hatch')
    .data(
      ground.pieces.filter(({ hatched }) => hatched),
      ({ id }) => id,
    )
    .join('path')
    .call(attrs, { class: 'hatch', d: ({ path }) => path });
  drawLetters(root, ground);
  root
    .selectAll<SVGPathElement, NonNullable<Ground['scissors']>>('path.scissors')
    .data(ground.scissors === null ? [] : [ground.scissors])
    .join('path')
    .call(attrs, {
      class: 'scissors',
      d: SCISSORS,
      transform: ({ x, y, angle }) => `translate(${x} ${y}) rotate(${angle})`,
    });
}

/** Two blades and two rings, drawn around (0, 0), pointing right. */
const SCISSORS =
  'M-3 2L12 -6M-3 -2L12 6M-3 2m-5.6 2.2a3.4 3.4 0 1 0 6.8 0a3.4 3.4 0 1 0 -6.8 0M-3 -2m-5.6 -2.2a3.4 3.4 0 1 0 6.8 0a3.4 3.4 0 1 0 -6.8 0';

function drawLetters(root: Layer, { letters }: Ground): void {
  const groups = root
    .selectAll<SVGGElement, Ground['letters'][number]>('g.side')
    .data(letters, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'side');
      group.append('text').attr('class', 'letter');
      group.append('text').attr('class', 'count');
      return group;
    })
    .call(attrs, { transform: ({ x, y }) => `translate(${x} ${y})` });
  groups
    .select('.letter')
    .call(attrs, { 'text-anchor': ({ anchor }) => anchor })
    .call(say, ({ letter }) => letter);
  groups
    .select('.count')
    .call(attrs, {
      'text-anchor': ({ anchor }) => anchor,
      x: ({ anchor }) => (anchor === 'end' ? -20 : 20),
    })
    .call(say, ({ words }) => words);
}

function drawLinks(root: Layer, links: RingMarks['links']): void {
  root
    .selectAll<SVGLineElement, RingMarks['links'][number]>('line')
    .data(links, ({ id }) => id)
    .join('line')
    .call(attrs, {
      class: ({ cut, isBeating }) => (cut ? 'link cut' : isBeating ? 'link beating' : 'link'),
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
    .call(attrs, {
      class: 'bar',
      d: 'M-6 -5L0 0L-6 5M3 -8V8',
      transform: ({ oneWay }) =>
        `translate(${oneWay?.x ?? 0} ${oneWay?.y ?? 0}) rotate(${oneWay?.angle ?? 0})`,
    });
}
