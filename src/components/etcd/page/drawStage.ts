import { type BaseType, type Selection, select } from 'd3-selection';
import { attrs, type Layer, say } from '../../../ui/svg';
import type { MemberMark, ValueMark } from './ringMembers';
import type { BoxMark } from './stageClients';
import { diamondAt } from './stageFlights';
import type { StageMarks, VotesMark } from './stageLayout';

/** What a lesson draws around the ring: clients with what they have heard, the row of votes, and who is how many. */

export function drawBoxes(root: Layer, boxes: readonly BoxMark[]): void {
  const groups = root
    .selectAll<SVGGElement, BoxMark>('g.box')
    .data(boxes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'box').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      group.append('path').attr('class', 'dead');
      group.append('text').attr('class', 'name');
      return group;
    })
    .call(attrs, {
      role: 'button',
      'data-entity': ({ id }) => id,
      class: (box) => (holdsWords(box) ? 'box holding' : 'box'),
      'data-outcome': ({ outcome }) => outcome,
      'aria-label': ({ name, words }) => [name, ...words.map(({ text }) => text)].join(', '),
    });
  groups.select('.body').call(attrs, {
    x: ({ x, width }) => x - width / 2,
    y: ({ y, height }) => y - height / 2,
    width: ({ width }) => width,
    height: ({ height }) => height,
  });
  groups.select('.dead').call(attrs, {
    d: ({ x, y, width, height, isDead }) =>
      isDead
        ? `M${x - width / 2} ${y - height / 2}l${width} ${height}m0 ${-height}l${-width} ${height}`
        : null,
  });
  groups
    .select('.name')
    .call(attrs, { x: ({ x }) => x, y: (box) => box.y + (holdsWords(box) ? -4 : 7) })
    .call(say, ({ name }) => name);
  groups
    .selectAll<SVGTextElement, BoxMark['words'][number]>('text.word')
    .data(({ words }) => words)
    .join('text')
    .call(attrs, {
      class: ({ tone }) => `word ${tone}`,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(say, ({ text }) => text);
}

function holdsWords({ x, y, height, words }: BoxMark): boolean {
  return words.some((word) => word.x === x && Math.abs(word.y - y) < height / 2);
}

/** Above or below a member stands what it holds. */
export function drawValues(groups: Selection<SVGGElement, MemberMark, BaseType, unknown>): void {
  const values = groups
    .selectAll<SVGGElement, ValueMark>('g.value')
    .data(
      ({ values }) => values,
      ({ text }) => text,
    )
    .join((enter) => {
      const group = enter.append('g').attr('class', 'value');
      group.append('rect').attr('height', 24).attr('rx', 12);
      group.append('text').attr('text-anchor', 'middle');
      return group;
    })
    .call(attrs, {
      class: ({ uncommitted, isLost }) =>
        `value${uncommitted ? ' uncommitted' : ''}${isLost ? ' lost' : ''}`,
    });
  values.select('rect').call(attrs, {
    x: ({ x, width }) => x - width / 2,
    y: ({ y }) => y - 12,
    width: ({ width }) => width,
  });
  values
    .select('text')
    .call(attrs, { x: ({ x }) => x, y: ({ y }) => y + 5 })
    .call(say, ({ text }) => text);
}

export function drawVotes(root: Layer, votes: readonly VotesMark[]): void {
  const row = root
    .selectAll<SVGGElement, VotesMark>('g.row')
    .data(votes)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'row');
      group.append('text').attr('class', 'title');
      group.append('path').attr('class', 'need');
      group.append('text').attr('class', 'enough').attr('text-anchor', 'middle');
      return group;
    });
  row
    .select('.title')
    .call(attrs, {
      x: ({ x, half }) => x - half,
      y: ({ y, half }) => y - half - (half < 16 ? 12 : 30),
    })
    .call(say, ({ title }) => title);
  row.select('.need').call(attrs, {
    d: ({ y, half, enough }) =>
      enough === null ? '' : `M${enough.x} ${y - half - 6}V${y + half + 6}`,
  });
  row
    .select('.enough')
    .call(attrs, { x: ({ enough }) => enough?.x ?? 0, y: ({ y, half }) => y - half - 12 })
    .call(say, ({ enough }) => enough?.text ?? '');
  row.each(function drawPlaces({ places, y, half }) {
    const all = select(this)
      .selectAll<SVGGElement, VotesMark['places'][number]>('g.place')
      .data(places)
      .join((enter) => {
        const group = enter.append('g');
        group.append('path');
        group.append('text').attr('text-anchor', 'middle');
        return group;
      })
      .call(attrs, { class: ({ state }) => `place ${state}` });
    all.select('path').call(attrs, { d: ({ x }) => diamondAt({ x, y }, half) });
    all
      .select('text')
      .call(attrs, { x: ({ x }) => x, y: y + half + 22 })
      .call(say, ({ name }) => name);
  });
}

export function drawCounts(root: Layer, counts: StageMarks['counts']): void {
  root
    .selectAll<SVGTextElement, StageMarks['counts'][number]>('text')
    .data(counts, ({ id }) => id)
    .join('text')
    .call(attrs, {
      class: ({ tone }) => `count ${tone}`,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(say, ({ text }) => text);
}
