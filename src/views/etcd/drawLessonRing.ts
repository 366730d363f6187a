/**
 * Draws what lessons add around the ring: clients with their responses, the row of votes, and
 * majority counts.
 */

import { type BaseType, type Selection, select } from 'd3-selection';
import { type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { ClientBoxMark } from './figureClients';
import type { VotesMark } from './figureCounts';
import { getDiamondPath } from './figureFlights';
import type { LessonMarks } from './figureLayout';
import type { MemberMark, ValueMark } from './ringMembers';

export function drawClientBoxes(root: Layer, boxes: readonly ClientBoxMark[]): void {
  const groups = root
    .selectAll<SVGGElement, ClientBoxMark>('g.box')
    .data(boxes, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'box').attr('tabindex', -1);
      group.append('rect').attr('class', 'body').attr('rx', 4);
      group.append('path').attr('class', 'dead');
      group.append('text').attr('class', 'name');
      return group;
    })
    .call(setAttrs, {
      role: 'button',
      'data-entity': ({ id }) => id,
      class: (box) => (hasLabelInside(box) ? 'box holding' : 'box'),
      'data-outcome': ({ outcome }) => outcome,
      'aria-label': ({ name, textLines }) =>
        [name, ...textLines.map(({ text }) => text)].join(', '),
    });
  groups.select('.body').call(setAttrs, {
    x: ({ x, width }) => x - width / 2,
    y: ({ y, height }) => y - height / 2,
    width: ({ width }) => width,
    height: ({ height }) => height,
  });
  groups.select('.dead').call(setAttrs, {
    d: ({ x, y, width, height, isDead }) =>
      isDead
        ? `M${x - width / 2} ${y - height / 2}l${width} ${height}m0 ${-height}l${-width} ${height}`
        : null,
  });
  groups
    .select('.name')
    .call(setAttrs, { x: ({ x }) => x, y: (box) => box.y + (hasLabelInside(box) ? -4 : 7) })
    .call(setTexts, ({ name }) => name);
  groups
    .selectAll<SVGTextElement, ClientBoxMark['textLines'][number]>('text.word')
    .data(({ textLines }) => textLines)
    .join('text')
    .call(setAttrs, {
      class: ({ tone }) => `word ${tone}`,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(setTexts, ({ text }) => text);
}

function hasLabelInside({ x, y, height, textLines }: ClientBoxMark): boolean {
  return textLines.some((label) => label.x === x && Math.abs(label.y - y) < height / 2);
}

/** Draws the values that each member holds, above or below it. */
export function drawMemberValues(
  groups: Selection<SVGGElement, MemberMark, BaseType, unknown>,
): void {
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
    .call(setAttrs, {
      class: ({ uncommitted, isLost }) =>
        `value${uncommitted ? ' uncommitted' : ''}${isLost ? ' lost' : ''}`,
    });
  values.select('rect').call(setAttrs, {
    x: ({ x, width }) => x - width / 2,
    y: ({ y }) => y - 12,
    width: ({ width }) => width,
  });
  values
    .select('text')
    .call(setAttrs, { x: ({ x }) => x, y: ({ y }) => y + 5 })
    .call(setTexts, ({ text }) => text);
}

export function drawVotes(root: Layer, votes: readonly VotesMark[]): void {
  const row = root
    .selectAll<SVGGElement, VotesMark>('g.row')
    .data(votes)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'row');
      group.append('text').attr('class', 'title');
      group.append('path').attr('class', 'threshold');
      group.append('text').attr('class', 'threshold-label').attr('text-anchor', 'middle');
      return group;
    });
  row
    .select('.title')
    .call(setAttrs, {
      x: ({ x, slotHalfWidth }) => x - slotHalfWidth,
      y: ({ y, slotHalfWidth }) => y - slotHalfWidth - (slotHalfWidth < 16 ? 12 : 30),
    })
    .call(setTexts, ({ title }) => title);
  row.select('.threshold').call(setAttrs, {
    d: ({ y, slotHalfWidth, quorumMarker }) =>
      quorumMarker === null
        ? ''
        : `M${quorumMarker.x} ${y - slotHalfWidth - 6}V${y + slotHalfWidth + 6}`,
  });
  row
    .select('.threshold-label')
    .call(setAttrs, {
      x: ({ quorumMarker }) => quorumMarker?.x ?? 0,
      y: ({ y, slotHalfWidth }) => y - slotHalfWidth - 12,
    })
    .call(setTexts, ({ quorumMarker }) => quorumMarker?.text ?? '');
  row.each(function drawVoteSlots({ slots, y, slotHalfWidth }) {
    const slotGroups = select(this)
      .selectAll<SVGGElement, VotesMark['slots'][number]>('g.place')
      .data(slots)
      .join((enter) => {
        const group = enter.append('g');
        group.append('path');
        group.append('text').attr('text-anchor', 'middle');
        return group;
      })
      .call(setAttrs, { class: ({ state }) => `place ${state}` });
    slotGroups
      .select('path')
      .call(setAttrs, { d: ({ x }) => getDiamondPath({ x, y }, slotHalfWidth) });
    slotGroups
      .select('text')
      .call(setAttrs, { x: ({ x }) => x, y: y + slotHalfWidth + 22 })
      .call(setTexts, ({ name }) => name);
  });
}

export function drawCounts(root: Layer, counts: LessonMarks['counts']): void {
  root
    .selectAll<SVGTextElement, LessonMarks['counts'][number]>('text')
    .data(counts, ({ id }) => id)
    .join('text')
    .call(setAttrs, {
      class: ({ tone }) => `count ${tone}`,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(setTexts, ({ text }) => text);
}
