import type { BaseType, Selection } from 'd3-selection';
import { select } from 'd3-selection';
import { attrs, changed, type Layer, layer, say } from '../../../ui/svg';
import type { CellMark, LogMarks, RowMark } from './logLayout';
import type { MemberMark } from './ringMembers';

/** Joins the marks of the log table to SVG. The stair is drawn last, over a halo of the page. */
export function drawLog(svg: SVGSVGElement, laid: LogMarks): void {
  const root = select(svg);
  const marks = inPlace(svg, laid);
  drawHeads(layer(root, 'heads'), marks);
  drawIndexes(
    layer(root, 'indexes').call(attrs, { transform: `translate(${marks.origin} 0)` }),
    marks,
  );
  drawSlots(layer(root, 'slots'), marks);
  drawRows(layer(root, 'rows'), marks);
  drawCells(layer(root, 'cells').call(attrs, { transform: `translate(${marks.origin} 0)` }), marks);
  drawCuts(layer(root, 'cuts'), marks);
  drawStair(layer(root, 'stairs'), marks);
}

const strips = new WeakMap<Element, { readonly origin: number; readonly shift: number }>();

/**
 * Cells lie on a strip that slides, so that none is written anew while the log grows. After a jump further than one can
 * see, the strip stays and the new cells take the places of the old ones, for the same reason.
 */
function inPlace(svg: SVGSVGElement, marks: LogMarks): LogMarks {
  const { origin, width, cells, columns } = marks;
  const before = strips.get(svg) ?? { origin, shift: 0 };
  const moved = origin - before.origin;
  const shift = before.shift + (Math.abs(moved) > width ? moved : 0);
  strips.set(svg, { origin, shift });
  if (shift === 0) return marks;
  const shifted = <M extends { readonly x: number }>(mark: M) => ({ ...mark, x: mark.x + shift });
  return {
    ...marks,
    origin: origin - shift,
    cells: cells.map(shifted),
    columns: columns.map(shifted),
  };
}

function drawHeads(root: Layer, { heads, fold }: LogMarks): void {
  texts(root, 'head', heads, ({ id }) => id)
    .call(attrs, { x: ({ x }) => x, y: 40, 'text-anchor': ({ anchor }) => anchor })
    .call(say, ({ text }) => text);
  texts(root, 'folded', fold === null ? [] : [fold], () => 'fold')
    .call(attrs, { x: ({ x }) => x + 15, y: 40, 'text-anchor': 'middle' })
    .call(say, ({ text }) => text);
}

/** They move on with the cells. */
function drawIndexes(root: Layer, { columns, cell }: LogMarks): void {
  texts(root, 'index', columns, ({ index }) => String(index))
    .call(attrs, {
      class: ({ strong }) => (strong ? 'index strong' : 'index'),
      x: ({ x }) => x + cell.width / 2,
      y: 40,
      'text-anchor': 'middle',
    })
    .call(say, ({ text }) => text);
  texts(
    root,
    'differs',
    columns.filter(({ differs }) => differs),
    ({ index }) => String(index),
  )
    .call(attrs, { x: ({ x }) => x + cell.width / 2, y: 22, 'text-anchor': 'middle' })
    .call(say, '≠');
}

function texts<T>(root: Layer, name: string, data: readonly T[], key: (item: T) => string) {
  return reusing(root.selectAll<SVGTextElement, T>(`text.${name}`), data, key).join((enter) =>
    enter.append('text').attr('class', name),
  );
}

/** Joins by key, but after a far jump, which no mark outlasts, by position: to write on elements costs less than to make them. */
function reusing<E extends SVGElement, T>(
  all: Selection<E, T, SVGGElement, unknown>,
  data: readonly T[],
  key: (item: T) => string,
) {
  const drawn = new Set(all.data().map(key));
  return data.some((item) => drawn.has(key(item))) ? all.data(data, key) : all.data(data);
}

function drawSlots(root: Layer, { slots, rows, fold, cell }: LogMarks): void {
  root
    .selectAll<SVGPathElement, string>('path.slot')
    .data([slots])
    .join('path')
    .call(attrs, { class: 'slot', d: (path) => path });
  root
    .selectAll<SVGPathElement, RowMark>('path.fold')
    .data(fold === null ? [] : rows, ({ id }) => id)
    .join('path')
    .call(attrs, {
      class: 'fold',
      d: ({ y }) =>
        `M${fold?.x ?? 0} ${y}h30v${cell.height}h-30zm6 0v${cell.height}m6 -${cell.height}v${cell.height}m6 -${cell.height}v${cell.height}m6 -${cell.height}v${cell.height}`,
    });
}

function drawRows(root: Layer, { rows, width, heads }: LogMarks): void {
  // Only the full form has room for words and figures beside the cells.
  const full = heads.length > 0;
  const all = root
    .selectAll<SVGGElement, RowMark>('g.row')
    .data(rows, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'row').attr('tabindex', -1);
      group.append('g').attr('class', 'glyph');
      for (const name of ['name', 'word', 'term', 'commit', 'applied', 'note'])
        group.append('text').attr('class', name).attr('y', 18);
      return group;
    });
  const groups = changed(all, `${width} ${full}`).call(attrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-state': ({ look }) => look,
    'aria-label': ({ label }) => label,
    transform: ({ y }) => `translate(0 ${y})`,
  });
  groups
    .selectAll<SVGTextElement, RowMark>('text.unlike')
    .data((row) => (row.differs ? [row] : []))
    .join('text')
    .call(attrs, { class: 'unlike', x: -6, y: 18 })
    .call(say, '≠');
  groups.each(function glyph({ look }) {
    drawGlyph(select(this).select<SVGGElement>('.glyph'), look);
  });
  groups
    .select('.name')
    .call(attrs, { x: 24 })
    .call(say, ({ name }) => name);
  groups
    .select('.word')
    .call(attrs, { x: 46 })
    .call(say, ({ word }) => (full ? word : ''));
  groups
    .select('.term')
    .call(attrs, { x: full ? 126 : 48 })
    .call(say, ({ term }) => (width > 260 ? term : ''));
  groups
    .select('.commit')
    .call(attrs, { x: width - 62, 'text-anchor': 'end' })
    .call(say, ({ commit }) => (full ? commit : ''));
  groups
    .select('.applied')
    .call(attrs, { x: width - 2, 'text-anchor': 'end' })
    .call(say, ({ applied }) => (full ? applied : ''));
  groups
    .select('.note')
    .call(attrs, { class: ({ note }) => `note ${note?.tone ?? ''}`, x: ({ note }) => note?.x ?? 0 })
    .call(say, ({ note }) => note?.text ?? '');
}

function drawCells(root: Layer, { cells, cell }: LogMarks): void {
  const all = reusing(root.selectAll<SVGGElement, CellMark>('g.cell'), cells, ({ id }) => id).join(
    (enter) => {
      const group = enter.append('g').attr('tabindex', -1);
      group.append('rect').attr('class', 'plate').attr('rx', 2);
      group.append('text');
      return group;
    },
  );
  const groups = changed(all, `${cell.width} ${cell.height}`).call(attrs, {
    class: ({ odd, uncommitted }) =>
      `cell ${odd ? 'odd' : 'even'}${uncommitted ? ' uncommitted' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-cell': (mark) => mark.cell,
    'aria-label': ({ label }) => label,
  });
  // Places, not transforms: each transform of its own is a layer more in every frame.
  groups
    .select('.plate')
    .call(attrs, { x: ({ x }) => x, y: ({ y }) => y, width: cell.width, height: cell.height });
  some(groups, 'path', 'corner', ({ snapshot }) => snapshot).call(attrs, {
    d: ({ x, y }) => `M${x + cell.width - 9} ${y}v9h9z`,
  });
  groups
    .select('text')
    .call(attrs, {
      x: ({ x }) => x + cell.width / 2,
      y: ({ y }) => y + cell.height / 2 + 4,
      'text-anchor': 'middle',
    })
    .call(say, ({ text }) => text);
  some(groups, 'circle', 'applied', ({ applied }) => applied).call(attrs, {
    r: 2.5,
    cx: ({ x }) => x + cell.width - 5,
    cy: ({ y }) => y + cell.height - 5,
  });
  some(groups, 'rect', 'selection', ({ selected }) => selected).call(attrs, {
    rx: 4,
    x: ({ x }) => x - 3,
    y: ({ y }) => y - 3,
    width: cell.width + 6,
    height: cell.height + 6,
  });
}

/** A shape that only some cells have: most have none of them, and there are many cells. */
function some(
  cells: Selection<SVGGElement, CellMark, BaseType, unknown>,
  shape: string,
  name: string,
  has: (mark: CellMark) => boolean,
) {
  return cells
    .selectAll<SVGElement, CellMark>(`.${name}`)
    .data((mark) => (has(mark) ? [mark] : []))
    .join(shape)
    .call(attrs, { class: name });
}

function drawCuts(root: Layer, { cuts, width }: LogMarks): void {
  root
    .selectAll<SVGPathElement, LogMarks['cuts'][number]>('path')
    .data(cuts)
    .join('path')
    .call(attrs, { d: ({ y }) => `M0 ${y - 4}H${width}M0 ${y + 4}H${width}` });
}

function drawStair(root: Layer, { stair, commitLabel }: LogMarks): void {
  for (const name of ['halo', 'stair']) {
    root
      .selectAll<SVGPathElement, string>(`path.${name}`)
      .data([stair])
      .join('path')
      .call(attrs, { class: name, d: (path) => path });
  }
  (root as unknown as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, NonNullable<LogMarks['commitLabel']>>('text')
    .data(commitLabel === null ? [] : [commitLabel])
    .join('text')
    .call(attrs, { class: 'commit-label', x: ({ x }) => x - 5, y: 24, 'text-anchor': 'end' })
    .call(say, ({ text }) => text);
}

/** The role of a member as a small shape: the same shapes as in the ring. */
function drawGlyph(
  root:
    | Selection<SVGGElement, unknown, null, undefined>
    | Selection<SVGGElement, never, null, undefined>,
  look: MemberMark['look'],
): void {
  (root as Selection<SVGGElement, unknown, null, undefined>)
    .call(attrs, { class: `glyph ${look}` })
    .selectAll<SVGPathElement, { readonly name: string; readonly path: string }>('path')
    .data(glyphPaths(look), ({ name }) => name)
    .join('path')
    .call(attrs, { class: ({ name }) => name, d: ({ path }) => path });
}

const circle = (r: number) =>
  `M${8 - r} 13a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;

/** Paths around (8, 13), 16 units wide. */
function glyphPaths(look: MemberMark['look']): { readonly name: string; readonly path: string }[] {
  switch (look) {
    case 'leader':
      return [
        { name: 'outer', path: circle(8) },
        { name: 'disc', path: circle(5.5) },
      ];
    case 'candidate':
      return [
        { name: 'line', path: circle(6) },
        { name: 'disc', path: 'M8 7a6 6 0 0 1 0 12Z' },
      ];
    case 'learner':
      return [
        { name: 'line', path: circle(6) },
        { name: 'disc', path: circle(1.8) },
      ];
    case 'stopped':
      return [{ name: 'line', path: `${circle(6)}M4 9L12 17M12 9L4 17` }];
    case 'precandidate':
      return [{ name: 'line dashed', path: circle(6) }];
    case 'paused':
      return [{ name: 'line gap', path: circle(6) }];
    case 'follower':
      return [{ name: 'line', path: circle(6) }];
  }
}
