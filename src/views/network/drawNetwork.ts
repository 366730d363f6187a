import { select } from 'd3-selection';
import { getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import { drawBackground } from '../etcd/drawRing';
import type { DraftMarks } from './cutGeometry';
import type { LinkMark, NetworkMarks, NodeMark } from './networkLayout';

/** Renders the network canvas's marks to SVG with D3. */
export function drawNetwork(svg: SVGSVGElement, marks: NetworkMarks): void {
  const root = select(svg);
  // The Raft ring beside it already shows the counts, so only the letter is drawn here.
  const letters = marks.background.sideLabels.map((letter) => ({ ...letter, countLabel: '' }));
  drawBackground(getOrCreateLayer(root, 'ground'), { ...marks.background, sideLabels: letters });
  drawLinks(getOrCreateLayer(root, 'links'), marks.links);
  drawLinkLabels(getOrCreateLayer(root, 'link-labels'), marks.links);
  drawMembers(getOrCreateLayer(root, 'members'), marks.members);
}

function drawLinks(root: Layer, links: readonly LinkMark[]): void {
  const groups = root
    .selectAll<SVGGElement, LinkMark>('g.link')
    .data(links, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('line').attr('class', 'hit-area');
      group.append('line').attr('class', 'line');
      group.append('path').attr('class', 'bar').attr('d', 'M-5 -4L0 0L-5 4M3 -6V6');
      return group;
    })
    .call(setAttrs, {
      class: ({ state, isDegraded, selected }) =>
        `link ${state}${isDegraded ? ' unusual' : ''}${selected ? ' selected' : ''}`,
      role: 'button',
      'data-entity': ({ id }) => id,
      'data-state': ({ state }) => state,
      'aria-pressed': ({ selected }) => String(selected),
      'aria-label': ({ label }) => label,
    });
  // `select` propagates the group's datum to its line; `selectAll` would keep the stale one.
  for (const name of ['.hit-area', '.line'])
    groups.select(name).call(setAttrs, {
      x1: ({ x1 }) => x1,
      y1: ({ y1 }) => y1,
      x2: ({ x2 }) => x2,
      y2: ({ y2 }) => y2,
    });
  groups.select('.bar').call(setAttrs, {
    visibility: ({ bar }) => (bar === null ? 'hidden' : null),
    transform: ({ bar }) =>
      bar === null ? null : `translate(${bar.x} ${bar.y}) rotate(${bar.angle})`,
  });
}

function drawLinkLabels(root: Layer, links: readonly LinkMark[]): void {
  root
    .selectAll<SVGTextElement, LinkMark>('text')
    .data(
      links.filter(({ caption }) => caption !== null),
      ({ id }) => id,
    )
    .join('text')
    .call(setAttrs, {
      'text-anchor': ({ caption }) => caption?.anchor ?? 'middle',
      x: ({ caption }) => caption?.x ?? 0,
      y: ({ caption }) => (caption?.y ?? 0) + 4,
    })
    .call(setTexts, ({ caption }) => caption?.text ?? '');
}

function drawMembers(root: Layer, members: readonly NodeMark[]): void {
  const groups = root
    .selectAll<SVGGElement, NodeMark>('g.node')
    .data(members, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g');
      group.append('circle').attr('class', 'hit-area');
      group.append('circle').attr('class', 'chosen-ring');
      group.append('circle').attr('class', 'body');
      group.append('path').attr('class', 'crossed');
      group.append('text').attr('text-anchor', 'middle').attr('y', 4);
      return group;
    })
    .call(setAttrs, {
      class: ({ isInGroup, selected, flapping }) =>
        `node${isInGroup ? ' chosen' : ''}${selected ? ' selected' : ''}${flapping ? ' flapping' : ''}`,
      role: 'button',
      'data-entity': ({ id }) => id,
      'data-state': ({ state }) => state,
      'aria-pressed': ({ isInGroup, selected }) => String(isInGroup || selected),
      'aria-label': ({ label }) => label,
      transform: ({ x, y }) => `translate(${x} ${y})`,
    });
  groups.select('.hit-area').call(setAttrs, { r: ({ r }) => Math.max(16, r + 4) });
  groups.select('.chosen-ring').call(setAttrs, { r: ({ r }) => r + 4 });
  groups.select('.body').call(setAttrs, { r: ({ r }) => r });
  groups
    .select('.crossed')
    .call(setAttrs, { d: ({ r, state }) => (state === 'stopped' ? buildCrossPath(r) : '') });
  groups.select('text').call(setTexts, ({ name }) => name);
}

function buildCrossPath(r: number): string {
  const d = Math.round(r * Math.SQRT1_2 * 10) / 10;
  return `M${-d} ${-d}L${d} ${d}M${d} ${-d}L${-d} ${d}`;
}

/** Draws the preview of a partition on top of the other layers. */
export function drawDraft(
  svg: SVGSVGElement,
  { hatchedAreas, gap, trail, letters }: DraftMarks,
): void {
  const root = getOrCreateLayer(select(svg), 'draft').call(setAttrs, { 'aria-hidden': 'true' });
  root
    .selectAll<SVGPathElement, string>('path.draft-hatch')
    .data(hatchedAreas)
    .join((enter) => enter.insert('path', ':first-child'))
    .call(setAttrs, { class: 'draft-hatch', d: (path) => path });
  drawPath(root, 'draft-gap', gap);
  drawPath(root, 'draft-trail', trail);
  const groups = root
    .selectAll<SVGGElement, DraftMarks['letters'][number]>('g.draft-letter')
    .data(letters, ({ name }) => name)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'draft-letter');
      group.append('circle').attr('r', 8);
      group.append('text').attr('text-anchor', 'middle').attr('y', 4);
      return group;
    })
    .call(setAttrs, {
      'data-letter': ({ letter }) => letter,
      'data-member': ({ name }) => name,
      transform: ({ x, y }) => `translate(${x} ${y})`,
    });
  groups.select('text').call(setTexts, ({ letter }) => letter);
}

function drawPath(root: Layer, name: string, d: string): void {
  root
    .selectAll<SVGPathElement, string>(`path.${name}`)
    .data(d === '' ? [] : [d])
    .join('path')
    .call(setAttrs, { class: name, d: (pathData) => pathData });
}
