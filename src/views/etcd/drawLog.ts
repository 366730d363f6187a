import type { BaseType, Selection } from 'd3-selection';
import { select } from 'd3-selection';
import { filterChanged, getOrCreateLayer, type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { CellMark, LogMarks, RowMark } from './logLayout';
import type { MemberMark } from './ringMembers';

/**
 * Draws the log table's marks as SVG. The commit line is drawn last, over a halo in the page color.
 */
export function drawLog(svg: SVGSVGElement, layout: LogMarks): void {
  const root = select(svg);
  const marks = applyStripOffset(svg, layout);
  drawHeaders(getOrCreateLayer(root, 'heads'), marks);
  drawIndexes(
    getOrCreateLayer(root, 'indexes').call(setAttrs, { transform: `translate(${marks.origin} 0)` }),
    marks,
  );
  drawSlots(getOrCreateLayer(root, 'slots'), marks);
  drawRows(getOrCreateLayer(root, 'rows'), marks);
  drawCells(
    getOrCreateLayer(root, 'cells').call(setAttrs, { transform: `translate(${marks.origin} 0)` }),
    marks,
  );
  drawPartitions(getOrCreateLayer(root, 'cuts'), marks);
  drawCommitLine(getOrCreateLayer(root, 'stairs'), marks);
}

const stripOffsets = new WeakMap<Element, { readonly origin: number; readonly shift: number }>();

/**
 * Cells sit on a sliding strip, so that a growing log rewrites none of them. For the same reason,
 * after a jump wider than the view the strip stays and the new cells take the old cells' positions.
 */
function applyStripOffset(svg: SVGSVGElement, marks: LogMarks): LogMarks {
  const { origin, width, cells, columns } = marks;
  const before = stripOffsets.get(svg) ?? { origin, shift: 0 };
  const moved = origin - before.origin;
  const shift = before.shift + (Math.abs(moved) > width ? moved : 0);
  stripOffsets.set(svg, { origin, shift });
  if (shift === 0) return marks;
  const shiftMark = <M extends { readonly x: number }>(mark: M) => ({ ...mark, x: mark.x + shift });
  return {
    ...marks,
    origin: origin - shift,
    cells: cells.map(shiftMark),
    columns: columns.map(shiftMark),
  };
}

function drawHeaders(root: Layer, { headers, collapsedRange }: LogMarks): void {
  joinTexts(root, 'head', headers, ({ id }) => id)
    .call(setAttrs, { x: ({ x }) => x, y: 40, 'text-anchor': ({ anchor }) => anchor })
    .call(setTexts, ({ text }) => text);
  joinTexts(root, 'folded', collapsedRange === null ? [] : [collapsedRange], () => 'fold')
    .call(setAttrs, { x: ({ x }) => x + 15, y: 40, 'text-anchor': 'middle' })
    .call(setTexts, ({ text }) => text);
}

/** Draws the index labels, which slide with the cells. */
function drawIndexes(root: Layer, { columns, cell }: LogMarks): void {
  joinTexts(root, 'index', columns, ({ index }) => String(index))
    .call(setAttrs, {
      class: ({ strong }) => (strong ? 'index strong' : 'index'),
      x: ({ x }) => x + cell.width / 2,
      y: 40,
      'text-anchor': 'middle',
    })
    .call(setTexts, ({ text }) => text);
  joinTexts(
    root,
    'differs',
    columns.filter(({ differs }) => differs),
    ({ index }) => String(index),
  )
    .call(setAttrs, { x: ({ x }) => x + cell.width / 2, y: 22, 'text-anchor': 'middle' })
    .call(setTexts, '≠');
}

function joinTexts<T>(root: Layer, name: string, data: readonly T[], key: (item: T) => string) {
  return joinReusingElements(root.selectAll<SVGTextElement, T>(`text.${name}`), data, key).join(
    (enter) => enter.append('text').attr('class', name),
  );
}

/**
 * Joins by key, or by position after a jump that no mark survives, because updating elements is
 * cheaper than creating them.
 */
function joinReusingElements<E extends SVGElement, T>(
  selection: Selection<E, T, SVGGElement, unknown>,
  data: readonly T[],
  key: (item: T) => string,
) {
  const drawn = new Set(selection.data().map(key));
  return data.some((item) => drawn.has(key(item)))
    ? selection.data(data, key)
    : selection.data(data);
}

function drawSlots(root: Layer, { emptySlotsPath, rows, collapsedRange, cell }: LogMarks): void {
  root
    .selectAll<SVGPathElement, string>('path.slot')
    .data([emptySlotsPath])
    .join('path')
    .call(setAttrs, { class: 'slot', d: (path) => path });
  root
    .selectAll<SVGPathElement, RowMark>('path.fold')
    .data(collapsedRange === null ? [] : rows, ({ id }) => id)
    .join('path')
    .call(setAttrs, {
      class: 'fold',
      d: ({ y }) =>
        `M${collapsedRange?.x ?? 0} ${y}h30v${cell.height}h-30zm6 0v${cell.height}m6 -${cell.height}v${cell.height}m6 -${cell.height}v${cell.height}m6 -${cell.height}v${cell.height}`,
    });
}

function drawRows(root: Layer, { rows, width, headers }: LogMarks): void {
  // Only the full form has space for role labels and numbers next to the cells.
  const isFull = headers.length > 0;
  const joined = root
    .selectAll<SVGGElement, RowMark>('g.row')
    .data(rows, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('class', 'row').attr('tabindex', -1);
      group.append('g').attr('class', 'glyph');
      for (const name of ['name', 'word', 'term', 'commit', 'applied', 'note'])
        group.append('text').attr('class', name).attr('y', 18);
      return group;
    });
  const groups = filterChanged(joined, `${width} ${isFull}`).call(setAttrs, {
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-state': ({ appearance }) => appearance,
    'aria-label': ({ label }) => label,
    transform: ({ y }) => `translate(0 ${y})`,
  });
  groups
    .selectAll<SVGTextElement, RowMark>('text.branch-diff')
    .data((row) => (row.differs ? [row] : []))
    .join('text')
    .call(setAttrs, { class: 'branch-diff', x: -6, y: 18 })
    .call(setTexts, '≠');
  groups.each(function glyph({ appearance }) {
    drawGlyph(select(this).select<SVGGElement>('.glyph'), appearance);
  });
  groups
    .select('.name')
    .call(setAttrs, { x: 24 })
    .call(setTexts, ({ name }) => name);
  groups
    .select('.word')
    .call(setAttrs, { x: 46 })
    .call(setTexts, ({ roleLabel }) => (isFull ? roleLabel : ''));
  groups
    .select('.term')
    .call(setAttrs, { x: isFull ? 126 : 48 })
    .call(setTexts, ({ term }) => (width > 260 ? term : ''));
  groups
    .select('.commit')
    .call(setAttrs, { x: width - 62, 'text-anchor': 'end' })
    .call(setTexts, ({ commit }) => (isFull ? commit : ''));
  groups
    .select('.applied')
    .call(setAttrs, { x: width - 2, 'text-anchor': 'end' })
    .call(setTexts, ({ applied }) => (isFull ? applied : ''));
  groups
    .select('.note')
    .call(setAttrs, {
      class: ({ note }) => `note ${note?.tone ?? ''}`,
      x: ({ note }) => note?.x ?? 0,
    })
    .call(setTexts, ({ note }) => note?.text ?? '');
}

function drawCells(root: Layer, { cells, cell }: LogMarks): void {
  const joined = joinReusingElements(
    root.selectAll<SVGGElement, CellMark>('g.cell'),
    cells,
    ({ id }) => id,
  ).join((enter) => {
    const group = enter.append('g').attr('tabindex', -1);
    group.append('rect').attr('class', 'plate').attr('rx', 2);
    group.append('text');
    return group;
  });
  const groups = filterChanged(joined, `${cell.width} ${cell.height}`).call(setAttrs, {
    class: ({ isOddTerm, uncommitted }) =>
      `cell ${isOddTerm ? 'odd' : 'even'}${uncommitted ? ' uncommitted' : ''}`,
    role: 'button',
    'data-entity': ({ id }) => id,
    'data-cell': (mark) => mark.cell,
    'aria-label': ({ label }) => label,
  });
  // Uses coordinates instead of transforms, because each transform adds a layer to every frame.
  groups
    .select('.plate')
    .call(setAttrs, { x: ({ x }) => x, y: ({ y }) => y, width: cell.width, height: cell.height });
  joinOptionalShape(groups, 'path', 'corner', ({ snapshot }) => snapshot).call(setAttrs, {
    d: ({ x, y }) => `M${x + cell.width - 9} ${y}v9h9z`,
  });
  groups
    .select('text')
    .call(setAttrs, {
      x: ({ x }) => x + cell.width / 2,
      y: ({ y }) => y + cell.height / 2 + 4,
      'text-anchor': 'middle',
    })
    .call(setTexts, ({ text }) => text);
  joinOptionalShape(groups, 'circle', 'applied', ({ applied }) => applied).call(setAttrs, {
    r: 2.5,
    cx: ({ x }) => x + cell.width - 5,
    cy: ({ y }) => y + cell.height - 5,
  });
  joinOptionalShape(groups, 'rect', 'selection', ({ selected }) => selected).call(setAttrs, {
    rx: 4,
    x: ({ x }) => x - 3,
    y: ({ y }) => y - 3,
    width: cell.width + 6,
    height: cell.height + 6,
  });
}

/** Joins a shape only to the cells that need it, since there are many cells and most do not. */
function joinOptionalShape(
  cells: Selection<SVGGElement, CellMark, BaseType, unknown>,
  shape: string,
  name: string,
  predicate: (mark: CellMark) => boolean,
) {
  return cells
    .selectAll<SVGElement, CellMark>(`.${name}`)
    .data((mark) => (predicate(mark) ? [mark] : []))
    .join(shape)
    .call(setAttrs, { class: name });
}

function drawPartitions(root: Layer, { partitions, width }: LogMarks): void {
  root
    .selectAll<SVGPathElement, LogMarks['partitions'][number]>('path')
    .data(partitions)
    .join('path')
    .call(setAttrs, { d: ({ y }) => `M0 ${y - 4}H${width}M0 ${y + 4}H${width}` });
}

function drawCommitLine(root: Layer, { commitLine, commitLabel }: LogMarks): void {
  for (const name of ['halo', 'stair']) {
    root
      .selectAll<SVGPathElement, string>(`path.${name}`)
      .data([commitLine])
      .join('path')
      .call(setAttrs, { class: name, d: (path) => path });
  }
  (root as unknown as Selection<SVGGElement, unknown, null, undefined>)
    .selectAll<SVGTextElement, NonNullable<LogMarks['commitLabel']>>('text')
    .data(commitLabel === null ? [] : [commitLabel])
    .join('text')
    .call(setAttrs, { class: 'commit-label', x: ({ x }) => x - 5, y: 24, 'text-anchor': 'end' })
    .call(setTexts, ({ text }) => text);
}

/** Draws a member's role as a small version of its shape in the ring. */
function drawGlyph(
  root:
    | Selection<SVGGElement, unknown, null, undefined>
    | Selection<SVGGElement, never, null, undefined>,
  appearance: MemberMark['appearance'],
): void {
  (root as Selection<SVGGElement, unknown, null, undefined>)
    .call(setAttrs, { class: `glyph ${appearance}` })
    .selectAll<SVGPathElement, { readonly name: string; readonly path: string }>('path')
    .data(getGlyphPaths(appearance), ({ name }) => name)
    .join('path')
    .call(setAttrs, { class: ({ name }) => name, d: ({ path }) => path });
}

const getCirclePath = (r: number) =>
  `M${8 - r} 13a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;

/** Paths around (8, 13), 16 units wide. */
function getGlyphPaths(
  appearance: MemberMark['appearance'],
): { readonly name: string; readonly path: string }[] {
  switch (appearance) {
    case 'leader':
      return [
        { name: 'outer', path: getCirclePath(8) },
        { name: 'disc', path: getCirclePath(5.5) },
      ];
    case 'candidate':
      return [
        { name: 'line', path: getCirclePath(6) },
        { name: 'disc', path: 'M8 7a6 6 0 0 1 0 12Z' },
      ];
    case 'learner':
      return [
        { name: 'line', path: getCirclePath(6) },
        { name: 'disc', path: getCirclePath(1.8) },
      ];
    case 'stopped':
      return [{ name: 'line', path: `${getCirclePath(6)}M4 9L12 17M12 9L4 17` }];
    case 'precandidate':
      return [{ name: 'line dashed', path: getCirclePath(6) }];
    case 'paused':
      return [{ name: 'line gap', path: getCirclePath(6) }];
    case 'follower':
      return [{ name: 'line', path: getCirclePath(6) }];
  }
}
