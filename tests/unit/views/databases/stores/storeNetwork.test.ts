/** A replicated store's sides, wires and nodes, drawn from given data. */

import { expect, test } from 'vitest';
import { STORE_FIGURE_TEXTS } from '../../../../../src/views/databases/stores/figureTexts';
import type { PlacedNode } from '../../../../../src/views/databases/stores/storeGeometry';
import { layoutCutHandle } from '../../../../../src/views/databases/stores/storeHandles';
import type { StoreContext } from '../../../../../src/views/databases/stores/storeMarks';
import {
  layoutCuts,
  layoutNode,
  layoutPlates,
  layoutWires,
} from '../../../../../src/views/databases/stores/storeNetwork';
import { area } from '../../../../../src/viz/geometry';
import { getMark, hasMark, readText } from '../../../../support/drawnMarks';
import { partial } from '../../../../support/partial';

function createNode(name: string, fields: object = {}): PlacedNode {
  return partial<PlacedNode>({
    id: name,
    name,
    side: '',
    status: 'running',
    role: 'follower',
    term: null,
    values: ['1'],
    x: 100 * name.charCodeAt(0),
    y: 100,
    ...fields,
  });
}

/** `groups` are the sides of a partition, or the regions. */
function createStore(
  groups: readonly PlacedNode[][],
  layers: string[] = [],
  fields: object = {},
  protocol: object = { kind: 'raft' },
): StoreContext {
  const nodes = groups.flat();
  const strip = {
    link: (_a: string, _b: string, isCut: boolean) => (isCut ? 'cut' : 'whole'),
    node: () => '',
    status: {},
  };
  return {
    lane: { id: 'store', preset: 'etcd', order: 0, nodes, protocol },
    geometry: {
      nodes,
      plates: groups.map((group, i) => ({ ...area(400 * i, 0, 380, 200), nodes: group })),
      gaps: groups.slice(1).map((_, i) => 400 * i + 390),
      slotWidth: 150,
      r: 25,
      arcHeight: 20,
    },
    show: new Set(layers),
    network: null,
    register: 'x',
    fontSize: 12,
    figureTexts: STORE_FIGURE_TEXTS.en,
    texts: { strip },
    ...fields,
  } as unknown as StoreContext;
}

const onSide = (side: string, ...names: string[]) =>
  names.map((name) => createNode(name, { side }));

test.each([
  ['two of three', [onSide('A', 'a', 'b'), onSide('B', 'c')], 'Side A · 2 of 3: quorum'],
  ['exactly half', [onSide('A', 'a', 'b'), onSide('B', 'c', 'd')], 'Side A · 2 of 4: no quorum'],
  [
    'two of three, of which one is stopped',
    [[...onSide('A', 'a'), createNode('b', { side: 'A', status: 'stopped' })], onSide('B', 'c')],
    'Side A · 1 of 3: no quorum',
  ],
])('a Raft quorum needs a running majority: a side with %s', (_, sides, heading) => {
  expect(readText(layoutPlates(createStore(sides, ['headings'])), 'store plate 0 heading')).toBe(
    heading,
  );
});

test('a store that elects no leader has no side with a quorum', () => {
  const sides = [onSide('A', 'a', 'b'), onSide('B', 'c')];
  const store = createStore(
    sides,
    ['headings'],
    {},
    { kind: 'primary', failover: 'none', session: null },
  );
  const marks = layoutPlates(store);
  expect(readText(marks, 'store plate 0 heading')).toBe('Side A · 2 of 3');
  expect(getMark(marks, 'store plate 0').body?.fill).toBe('card');
});

test('a cut affects only the wire between its two ends', () => {
  const network = { cuts: [{ from: 'b', to: 'a' }] };
  const wires = layoutWires(createStore([onSide('', 'a', 'b', 'c')], [], { network }));
  expect(wires.map(({ target }) => target)).toEqual([
    { entity: 'link/a-b', label: 'cut' },
    { entity: 'link/a-c', label: 'whole' },
    { entity: 'link/b-c', label: 'whole' },
  ]);
});

test('a wire fades if it crosses a partition or leads to a stopped node', () => {
  const listFaded = (groups: PlacedNode[][]) =>
    layoutWires(createStore(groups))
      .filter(({ opacity }) => opacity !== 1)
      .map(({ target }) => target?.entity);
  expect(listFaded([onSide('A', 'a', 'b'), onSide('B', 'c')])).toEqual(['link/a-c', 'link/b-c']);
  expect(
    listFaded([[createNode('a'), createNode('b', { status: 'stopped' }), createNode('c')]]),
  ).toEqual(['link/a-b', 'link/b-c']);
});

test('machines without a replica are wired to the server, but not to each other', () => {
  const nodes = [
    createNode('a'),
    createNode('b', { role: 'gateway' }),
    createNode('c', { role: 'gateway' }),
  ];
  expect(layoutWires(createStore([nodes])).map(({ target }) => target?.entity)).toEqual([
    'link/a-b',
    'link/a-c',
  ]);
});

test('only a partition has a line, and a handle that heals it', () => {
  const sides = [onSide('A', 'a'), onSide('B', 'b')];
  expect(layoutCuts(createStore([onSide('', 'a'), onSide('', 'b')]))).toEqual([]);
  expect(readText(layoutCuts(createStore(sides)), 'partition')).toBe('partition');
  const network = { cuts: [{ from: 'a', to: 'b' }] };
  expect(layoutCutHandle(createStore(sides, [], { network }))).toMatchObject([
    { handle: { action: { do: 'heal' } } },
  ]);
});

test('the scissors of a single region cut off its largest minority', () => {
  const [mark] = layoutCutHandle(createStore([onSide('', 'a', 'b', 'c', 'd', 'e')]));
  expect(mark?.handle).toMatchObject({
    action: {
      groups: [
        ['a', 'b', 'c'],
        ['d', 'e'],
      ],
    },
  });
});

test.each([
  [{ role: 'candidate' }, ['details'], 'candidate'],
  [{ role: 'candidate' }, [], 'follower'],
  [{ role: 'candidate', side: 'B' }, ['details'], 'follower'],
  [{ owns: false }, ['owners'], 'learner'],
  [{ owns: false }, [], 'follower'],
  [{ owns: false, status: 'stopped' }, ['owners'], 'down'],
])('a node with %j and the layers %j is drawn as %s', (fields, layers, role) => {
  const node = createNode('a', fields);
  expect(getMark(layoutNode(node, createStore([[node]], layers)), 'a').state).toBe(role);
});

test('a node shows its own value, or the hint that it keeps for another', () => {
  const readValue = (fields: object) => {
    const node = createNode('a', fields);
    return readText(layoutNode(node, createStore([[node]], ['values', 'owners'])), 'a value');
  };
  expect(readValue({ values: ['1', '2'] })).toBe('x=1|2');
  expect(readValue({ values: [] })).toBe('x=–');
  expect(readValue({ owns: false, hinted: ['7'] })).toBe('x=7');
});

test('a write is checked at the node that got the request and at those that confirmed it', () => {
  const nodes = onSide('', 'a', 'b', 'c');
  const arrivedMessages = [
    { type: 'Request', from: 'client', to: 'a' },
    { type: 'ACK', from: 'b', to: 'a' },
    { type: 'MUTATION', from: 'a', to: 'c' },
  ];
  const store = createStore([nodes], ['copies'], { arrivedMessages });
  expect(nodes.map((node) => hasMark(layoutNode(node, store), `${node.id} value`))).toEqual([
    true,
    true,
    false,
  ]);
});
