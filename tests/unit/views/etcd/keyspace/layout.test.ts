import { describe, expect, test } from 'vitest';
import type { EtcdView } from '../../../../../src/sim/cluster/inspection/etcd/storeViews';
import {
  AXIS_PADDING,
  createRevisionScale,
  describeWrite,
  layoutRevisionAxis,
} from '../../../../../src/views/etcd/keyspace/axisLayout';
import {
  decodeAsText,
  formatByteSize,
  formatLeaseId,
  formatShare,
  formatValuePreview,
  toBytes,
  toHexRows,
} from '../../../../../src/views/etcd/keyspace/formatStore';
import {
  getPositionAt,
  isStoreUnused,
  pickKeyToShow,
} from '../../../../../src/views/etcd/keyspace/StorePanel';
import { storeTexts } from '../../../../../src/views/etcd/keyspace/storeTexts';
import { buildTreeRows } from '../../../../../src/views/etcd/keyspace/treeRows';
import { getText } from '../marks';
import { createKeyView, EMPTY_VIEW, ETCD_VIEW, findStore, LAGGING_VIEW } from './worlds';

const NOTHING: ReadonlySet<string> = new Set();

function tree(keys: readonly string[], closed = NOTHING, gone: readonly string[] = []) {
  const views = keys.map((name, i) => createKeyView(name, i + 2));
  return buildTreeRows({ keys: views, deletedKeys: gone, revision: keys.length + 1, closed });
}

describe('the key tree', () => {
  test('groups keys by their slashes and joins folders that hold only a folder', () => {
    const rows = tree(['/config/mode', '/registry/pods/default/db', '/registry/pods/default/web']);
    expect(rows.map(({ level, kind, name }) => [level, kind, name])).toEqual([
      [1, 'folder', '/config/'],
      [2, 'key', 'mode'],
      [1, 'folder', '/registry/pods/default/'],
      [2, 'key', 'db'],
      [2, 'key', 'web'],
    ]);
  });

  test('keeps keys without a slash, keys that end with one, and a key that is a folder as well', () => {
    const rows = tree(['x', '/a', '/a/b', '/dir/']);
    expect(rows.map(({ path, kind }) => [path, kind])).toEqual([
      ['/a', 'key'],
      ['/a/', 'folder'],
      ['/a/b', 'key'],
      ['/dir/', 'key'],
      ['x', 'key'],
    ]);
  });

  test('lists every key once, whatever its name', () => {
    const names = ['', '/', '//', '/a//b', 'a/b/c', 'a/b', 'a', '\u0000'];
    const rows = tree(names).filter(({ kind }) => kind === 'key');
    expect(rows.map(({ path }) => path).sort()).toEqual([...names].sort());
  });

  test('a closed folder says how many keys it holds and whether one has changed', () => {
    const [folder, ...rest] = tree(['/a/1', '/a/2'], new Set(['/a/']));
    expect([folder?.count, folder?.isOpen, folder?.isChanged]).toEqual([2, false, true]);
    expect(rest).toEqual([]);
  });

  test('a key deleted at the revision is still listed, crossed out', () => {
    const row = tree(['/a/1'], NOTHING, ['/a/0']).find(({ kind }) => kind === 'gone');
    expect([row?.path, row?.revision]).toEqual(['/a/0', 2]);
  });
});

const layoutViewAxis = (view: EtcdView, width = 700, selection: string | null = null) =>
  layoutRevisionAxis({
    view,
    store: findStore(view, view.member),
    width,
    selection,
    texts: storeTexts.en,
  });

describe('the axis of revisions', () => {
  const x = createRevisionScale(12, 700);
  const pick = (key: RegExp, ...args: Parameters<typeof layoutViewAxis>) =>
    layoutViewAxis(...args).marks.filter((mark) => key.test(mark.key));

  test("begins and ends at the extreme positions of the slider thumb's center", () => {
    expect([x(1), x(12), createRevisionScale(1, 700)(1)]).toEqual([
      AXIS_PADDING,
      700 - AXIS_PADDING,
      AXIS_PADDING,
    ]);
  });

  test('shades what was compacted up to the first revision that can be read', () => {
    const ranges = pick(/compacted|not applied/, ETCD_VIEW);
    expect(ranges.map((mark) => [getText(mark), mark.width])).toEqual([
      ['compacted before 5', x(5)],
    ]);
  });

  test('shows the revisions that a lagging member has not received', () => {
    const ranges = pick(/compacted|not applied/, LAGGING_VIEW);
    expect(ranges.map((mark) => [getText(mark), mark.x])).toEqual([
      [storeTexts.en.notYetApplied('e3', 3), x(9)],
    ]);
  });

  test.each([2, 12, 99, 1_234, 60_000])('labels revisions up to %i without overlap', (newest) => {
    const numbers = pick(/^axis/, { ...ETCD_VIEW, newest }, 360)[0]?.texts ?? [];
    expect(numbers.length).toBeGreaterThan(1);
    for (const [i, { x: left, text }] of numbers.slice(0, -1).entries())
      expect(numbers[i + 1]?.x).toBeGreaterThan(left + 7 * text.length);
  });

  test('has a mark for each write, or strokes when marks do not fit', () => {
    expect(pick(/^revision\/8|strokes/, ETCD_VIEW).map(({ className }) => className)).toEqual([
      expect.stringContaining('tone-fail'),
    ]);
    const dense = pick(/^revision|strokes/, { ...ETCD_VIEW, newest: 900 });
    expect(
      dense.flatMap(({ parts = [] }) => parts.map(({ path }) => path.match(/M/g)?.length)),
    ).toEqual([4, 1]);
  });

  test('a lane goes from its start to the last revision that was delivered', () => {
    const [lane, canceled] = pick(/^watch/, ETCD_VIEW);
    const getBar = (to: number) => `M${x(2)} 26H${x(to)}`;
    expect(lane?.parts?.slice(1, 3)).toMatchObject([
      { path: getBar(12), dash: '2 3' },
      { path: getBar(10), stroke: 'tone' },
    ]);
    expect(lane && getText(lane)).toContain('last delivered 10');
    expect(canceled?.parts?.map(({ stroke }) => stroke)).toEqual(['rule', 'fail', undefined]);
  });

  test('an error that is longer than the axis wraps without losing a word', () => {
    const [, lane = expect.fail()] = pick(/^watch/, ETCD_VIEW, 300);
    expect(lane.texts?.slice(3)).toHaveLength(2);
    expect(getText(lane)).toContain('etcdserver: mvcc: required revision has been compacted');
    expect(lane.y + lane.height).toBe(layoutViewAxis(ETCD_VIEW, 300).height);
  });

  test('the lanes of the selected event or client are marked', () => {
    const getLit = (selection: string) =>
      pick(/^watch/, ETCD_VIEW, 700, selection).map(({ className }) => className.endsWith(' lit'));
    expect(['event/380', 'client/c2'].map(getLit)).toEqual([
      [true, false],
      [true, true],
    ]);
  });

  test('a revision is labeled with what it wrote', () => {
    expect(describeWrite({ puts: ['/a', '/b', '/c', '/d'], deletes: ['/e'] }, storeTexts.en)).toBe(
      'put /a, /b, /c …; delete /e',
    );
  });
});

describe('values', () => {
  test('are decoded as text if they are text, and as bytes otherwise', () => {
    expect(decodeAsText('plain\ntext')).toBe('plain\ntext');
    // UTF-8 of 가, one character for each byte.
    expect(decodeAsText('\u00ea\u00b0\u0080')).toBe('가');
    expect(decodeAsText('가')).toBe('가');
    expect(decodeAsText('k8s\u0000\n\u0002')).toBeNull();
    expect([...toBytes('가')]).toEqual([0xea, 0xb0, 0x80]);
  });

  test('are dumped like hexdump does', () => {
    expect(toHexRows('k8s\u0000pod', 4)).toEqual([
      { offset: '00000000', bytes: '6b 38 73 00', text: 'k8s.' },
      { offset: '00000004', bytes: '70 6f 64', text: 'pod' },
    ]);
    expect(formatValuePreview('\u0000\u0001')).toBe('00 01');
    expect(formatValuePreview('a\n  b')).toBe('a b');
  });

  test('numbers are printed as etcdctl prints them', () => {
    expect([formatByteSize(20), formatByteSize(20_480), formatByteSize(8_388_608)]).toEqual([
      '20\u202fB',
      '20\u202fkB',
      '8.4\u202fMB',
    ]);
    expect([
      formatShare(0, 10),
      formatShare(1, 10_000),
      formatShare(21, 8_000),
      formatShare(99_99, 10_000),
    ]).toEqual(['0\u202f%', '<\u202f0.1\u202f%', '0.3\u202f%', '99\u202f%']);
    expect(formatLeaseId(0x7b)).toBe('7b');
  });
});

describe('the viewed member and revision', () => {
  test('follow the store when the slider is at its newest revision', () => {
    const e3 = findStore(ETCD_VIEW, 'e3');
    expect(getPositionAt(9, 'e3', e3)).toEqual({ member: 'e3', revision: null });
    expect(getPositionAt(8, 'e3', e3)).toEqual({ member: 'e3', revision: 8 });
    expect(getPositionAt(12, 'e3', e3)).toEqual({ member: 'e3', revision: 12 });
  });

  test('show the last written key until one is chosen', () => {
    expect(pickKeyToShow(null, ETCD_VIEW.keys)).toBe('/config/mode');
    expect(pickKeyToShow('/gone', ETCD_VIEW.keys)).toBe('/gone');
    expect(pickKeyToShow(null, [])).toBeNull();
  });

  test('a store in which nothing has happened is empty', () => {
    expect([isStoreUnused(ETCD_VIEW), isStoreUnused(EMPTY_VIEW)]).toEqual([false, true]);
  });
});
