import { expect, test } from 'vitest';
import type { LaneView, SentRequest, TallyRow } from '../../../../../src/sim/databases/laneView';
import { findOverlapMarks } from '../../../../../src/views/databases/overlapMarks';
import { STORE_FIGURE_TEXTS } from '../../../../../src/views/databases/stores/figureTexts';
import {
  describeRequest,
  describeRow,
} from '../../../../../src/views/databases/stores/resultCards';
import { partial } from '../../../../support/partial';

const texts = STORE_FIGURE_TEXTS.en;

test.each([
  [null, 'muted', 'waiting'],
  [{ outcome: 'fail' }, 'fail', '× rejected'],
  [{ outcome: 'info' }, 'fail', '× no answer'],
  [{ outcome: 'ok', value: '1', missed: '2' }, 'stale', 'stale answer'],
  [{ outcome: 'ok', value: '1', missed: null, took: 500 }, 'ink', '✓ x=1'],
  [{ outcome: 'ok', value: '12345678901', missed: null, took: 500 }, 'ink', '✓ x=1234567890…'],
])('a request with the response %j gets a card', (response, tone, result) => {
  const request = partial<SentRequest>({
    writes: false,
    node: 'n1',
    key: 'x',
    heard: response as SentRequest['heard'],
  });
  const card = describeRequest(request, texts);
  expect([card.tone, card.results.at(-1)]).toEqual([tone, result]);
});

test.each([
  [5, 0, 'ink', '5 of 5 succeeded'],
  [4, 0, 'fail', '4 of 5 succeeded'],
  [4, 1, 'stale', '1 of 4 stale'],
])('%i of 5 reads succeed, of which %i are stale', (ok, stale, tone, result) => {
  const row = partial<TallyRow>({ f: 'read', side: '', offered: 5, ok, stale, p50: null });
  const card = describeRow(row, partial<LaneView>({ id: 'lab/a', recent: { clients: [] } }), texts);
  expect([card.tone, card.results.at(-1)]).toEqual([tone, result]);
});

test('a dial is marked where R + W > N begins or ends', () => {
  expect(
    findOverlapMarks(
      [1, 2, 3].map((r) => ({ n: 3, r, w: 2 })),
      'en',
    ),
  ).toEqual([{ value: 1, text: 'overlap from here' }]);
  expect(
    findOverlapMarks(
      [2, 3, 4].map((n) => ({ n, r: 2, w: 2 })),
      'en',
    ),
  ).toEqual([{ value: 1, text: 'overlap up to here' }]);
  expect(
    findOverlapMarks(
      [1, 2, 3].map((r) => ({ n: 3, r, w: 3 })),
      'en',
    ),
  ).toEqual([]);
});
