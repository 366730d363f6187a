import { describe, expect, test } from 'vitest';
import type { EtcdView } from '../../../../src/sim/etcd/storeViews';
import {
  AXIS_PADDING,
  describeWrite,
  getRevisionX,
  layoutRevisionAxis,
} from '../../../../src/views/etcd/axisLayout';
import {
  decodeAsText,
  formatByteSize,
  formatLeaseId,
  formatShare,
  formatValuePreview,
  toBytes,
  toHexRows,
} from '../../../../src/views/etcd/formatStore';
import { getPositionAt, isStoreUnused, pickKeyToShow } from '../../../../src/views/etcd/StorePanel';
import { storeTexts } from '../../../../src/views/etcd/storeTexts';
import { buildTreeRows } from '../../../../src/views/etcd/treeRows';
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
  test("begins and ends at the extreme positions of the slider thumb's center", () => {
    expect(getRevisionX(1, 12, 700)).toBe(AXIS_PADDING);
    expect(getRevisionX(12, 12, 700)).toBe(700 - AXIS_PADDING);
    expect(getRevisionX(1, 1, 700)).toBe(AXIS_PADDING);
  });

  test('shades what was compacted up to the first revision that can be read', () => {
    const { compactedRange, futureRange } = layoutViewAxis(ETCD_VIEW);
    expect(compactedRange?.label).toBe('compacted before 5');
    expect(compactedRange?.width).toBe(getRevisionX(5, 12, 700));
    expect(futureRange).toBeNull();
  });

  test('shows the revisions that a lagging member has not received', () => {
    const { compactedRange, futureRange } = layoutViewAxis(LAGGING_VIEW);
    expect(compactedRange).toBeNull();
    expect(futureRange?.x).toBe(getRevisionX(9, 12, 700));
    expect(futureRange?.label).toBe('e3 has not heard of these 3');
  });

  test('labels as many revisions as fit without overlap', () => {
    for (const newest of [2, 12, 99, 1_234, 60_000]) {
      const { numbers } = layoutViewAxis({ ...ETCD_VIEW, newest }, 360);
      for (const [i, { x }] of numbers.slice(1).entries())
        expect(x - (numbers[i]?.x ?? 0)).toBeGreaterThan(i === 0 ? 0 : 29);
    }
  });

  test('has a mark for each write, or strokes when marks do not fit', () => {
    const roomy = layoutViewAxis(ETCD_VIEW);
    expect(roomy.writes.map(({ id, kind }) => [id, kind])).toContainEqual(['revision/8', 'delete']);
    expect(roomy.strokes).toBeNull();
    const dense = layoutViewAxis({ ...ETCD_VIEW, newest: 900 });
    expect(dense.writes).toEqual([]);
    expect([dense.strokes?.puts.length, dense.strokes?.deletes.length]).toEqual([4, 1]);
  });

  test('a lane goes from its start to the last revision that was delivered', () => {
    const [lane, canceled] = layoutViewAxis(ETCD_VIEW).lanes;
    expect(lane?.bar).toEqual({ x1: getRevisionX(2, 12, 700), x2: getRevisionX(10, 12, 700) });
    expect(lane?.reportedBar?.x2).toBe(getRevisionX(12, 12, 700));
    expect(lane?.progress).toBe('last delivered 10');
    expect(lane?.isOpen).toBe(true);
    expect(canceled?.cancelX).toBe(getRevisionX(4, 12, 700));
    expect(canceled?.error).toEqual(['etcdserver: mvcc: required revision has been compacted']);
    expect(canceled?.bar).toBeNull();
  });

  test('an error that is longer than the axis wraps without losing a word', () => {
    const { lanes, height } = layoutViewAxis(ETCD_VIEW, 300);
    const { error = [], bottom } = lanes[1] ?? {};
    expect(error.length).toBe(2);
    expect(error.join(' ')).toBe('etcdserver: mvcc: required revision has been compacted');
    expect(bottom).toBe(height);
  });

  test('the lanes of the selected event or client are marked', () => {
    expect(
      layoutViewAxis(ETCD_VIEW, 700, 'event/380').lanes.map(({ selected }) => selected),
    ).toEqual([true, false]);
    expect(
      layoutViewAxis(ETCD_VIEW, 700, 'client/c2').lanes.every(({ selected }) => selected),
    ).toBe(true);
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
