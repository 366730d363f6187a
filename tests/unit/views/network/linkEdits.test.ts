import { describe, expect, test } from 'vitest';
import type { LinkView } from '../../../../src/sim/base/network/types';
import {
  getCommonFields,
  type LinkEdits,
  parseEdits,
  toLinkFields,
} from '../../../../src/views/network/linkEdits';
import { createLinkViews } from './links';

const NAMES = ['e1', 'e2', 'e3'];

function createLinks(current: Readonly<Record<string, Partial<LinkView>>> = {}): LinkView[] {
  return createLinkViews(NAMES, current);
}

function applyEdits(edits: LinkEdits, current = createLinks()) {
  const read = parseEdits(current, edits);
  return 'actions' in read ? read.actions : read.errors;
}

describe('the link table', () => {
  test('does nothing when nothing differs from what is there', () => {
    expect(applyEdits({})).toEqual([]);
    expect(applyEdits({ 'e1>e2': { loss: '0', from: ' 10 ', cut: false } })).toEqual([]);
  });

  test("changes one direction only, and keeps the link's other settings", () => {
    const current = createLinks({ 'e1>e2': { jitter: 4_000, reorder: true } });
    expect(applyEdits({ 'e1>e2': { loss: '12.5' } }, current)).toEqual([
      {
        do: 'link',
        from: 'e1',
        to: 'e2',
        oneWay: true,
        latency: { kind: 'uniform', min: 10_000, max: 15_000 },
        jitter: 4_000,
        loss: 0.125,
        duplicate: 0,
        reorder: true,
      },
    ]);
  });

  test('merges the same change in both directions into one action', () => {
    const change = { from: '40', to: '40' };
    expect(applyEdits({ 'e1>e3': change, 'e3>e1': change })).toMatchObject([
      {
        do: 'link',
        from: 'e1',
        to: 'e3',
        oneWay: false,
        latency: { kind: 'constant', value: 40_000 },
      },
    ]);
    expect(applyEdits({ 'e1>e3': { cut: true }, 'e3>e1': { cut: true } })).toEqual([
      { do: 'cut', from: 'e1', to: 'e3', oneWay: false },
    ]);
  });

  test('cuts and restores one direction', () => {
    expect(applyEdits({ 'e2>e1': { cut: true } })).toEqual([
      { do: 'cut', from: 'e2', to: 'e1', oneWay: true },
    ]);
    const current = createLinks({ 'e2>e1': { cut: true } });
    expect(applyEdits({ 'e2>e1': { cut: false } }, current)).toEqual([
      { do: 'reconnect', from: 'e2', to: 'e1', oneWay: true },
    ]);
  });

  test('sets all links first, then those that differ from them', () => {
    const result = applyEdits({ all: { loss: '5', jitter: '2' }, 'e1>e2': { loss: '50' } });
    expect(result).toMatchObject([
      { do: 'network', loss: 0.05, jitter: 2_000 },
      { do: 'link', from: 'e1', to: 'e2', loss: 0.5, jitter: 2_000 },
    ]);
    expect(result[0]).not.toHaveProperty('latency');
  });

  test('accepts a decimal comma', () => {
    expect(applyEdits({ all: { jitter: '1,5' } })).toEqual([{ do: 'network', jitter: 1_500 }]);
  });

  test.each([
    [{ 'e1>e2': { loss: '120' } }, 'e1>e2', 'loss', 'percent'],
    [{ 'e1>e2': { duplicate: '-1' } }, 'e1>e2', 'duplicate', 'percent'],
    [{ 'e1>e2': { jitter: 'much' } }, 'e1>e2', 'jitter', 'number'],
    [{ 'e1>e2': { from: '1e9' } }, 'e1>e2', 'from', 'number'],
    [{ 'e1>e2': { to: '700000' } }, 'e1>e2', 'to', 'number'],
    [{ 'e1>e2': { from: '20' } }, 'e1>e2', 'from', 'order'],
    [{ all: { to: '' } }, 'all', 'to', 'pair'],
  ] as const)('reports the row and column of the error in %j', (edits, row, column, kind) => {
    expect(parseEdits(createLinks(), edits)).toEqual({ errors: [{ row, column, kind }] });
  });

  test('keeps a latency that is not a range, unless both ends are entered', () => {
    const trace = { latency: { kind: 'trace', values: [1, 2] } } as const;
    const current = createLinks({ 'e1>e2': trace });
    expect(toLinkFields(current[0] as LinkView)).toMatchObject({ from: '', to: '' });
    expect(applyEdits({ 'e1>e2': { loss: '1' } }, current)).toMatchObject([trace]);
    expect(applyEdits({ 'e1>e2': { from: '3' } }, current)).toMatchObject([
      { column: 'to', kind: 'pair' },
    ]);
  });

  test('shows for all links only what they have in common', () => {
    expect(getCommonFields(createLinks({ 'e1>e2': { loss: 0.5 } }))).toMatchObject({
      loss: '',
      from: '10',
    });
  });
});
