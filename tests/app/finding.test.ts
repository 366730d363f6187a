import { describe, expect, test } from 'vitest';
import { type Scout, SearchParty, type Standing } from '../../src/app/finding/searchParty';
import { sentenceOfPieces, sentenceOfText, understand, wishOf } from '../../src/app/finding/wish';
import { searchOf } from '../../src/search/question';

describe('a search party', () => {
  const [size = 0] = searchOf({ goal: 'two-leaders' }).expeditions;

  /** Its workers answer when the test says so. */
  function party(budget: number) {
    const asked = new Map<number, Scout>();
    const told: Standing[] = [];
    const alive = new Set<Scout>();
    function hire(): Scout {
      const scout: Scout = {
        onmessage: null,
        onerror: null,
        postMessage: ({ expedition }) => void asked.set(expedition, scout),
        terminate: () => void alive.delete(scout),
      };
      alive.add(scout);
      return scout;
    }
    const own = new SearchParty({ goal: 'two-leaders', budget }, { size: 3, hire }, (standing) =>
      told.push(standing),
    );
    function report(expedition: number, runs: number, near: number, verb = ''): void {
      const deeds = [{ at: expedition, action: { do: verb, target: `e${expedition}` } }];
      const best = { near, fingerprint: String(expedition), deeds, settings: {}, at: 0 };
      const data = { id: 0, answer: { expedition, runs, best, blind: [], failed: null } };
      const scout = asked.get(expedition);
      asked.delete(expedition);
      scout?.onmessage?.call(scout as Worker, { data } as MessageEvent);
    }
    own.goOn();
    return { own, asked, alive, report, now: () => told.at(-1) };
  }

  test('tells the lowest find whichever comes first, then the next that goes another way', () => {
    const { own, asked, alive, report, now } = party(4 * size);
    report(2, 5, 1, 'a');
    report(1, 7, 1, 'a');
    expect([now()?.is, ...asked.keys()]).toEqual(['searching', 0]);
    report(0, size, 0.5);
    expect(now()).toMatchObject({ is: 'found', runs: size + 7, report: { expedition: 1 } });
    expect(alive.size).toBe(0);
    own.goOn();
    report(3, 9, 1, 'b');
    expect(now()).toMatchObject({ is: 'found', runs: size + 21, report: { expedition: 3 } });
  });

  test('with a larger budget makes again only the expedition that was cut short', () => {
    const { own, asked, report, now } = party(size + 1);
    report(1, 1, 0);
    report(0, size, 0);
    expect(now()).toMatchObject({ is: 'none', runs: size + 1, nearest: null });
    own.widen(3 * size);
    expect([...asked.keys()]).toEqual([1, 2]);
    report(2, size, 0.5);
    report(1, size, 0.2);
    expect(now()).toMatchObject({ is: 'none', runs: 3 * size, nearest: { expedition: 2 } });
  });
});

test.each([
  ['no-write for 3s', 'no-write for 3s'],
  [
    'etcd.term>=5 and event role to=leader 3 times',
    'etcd.term >= 5 and event role to=leader 3 times',
  ],
  [
    'reallyRunning.labels.app=web > 3 and moment cut',
    'reallyRunning.labels.app=web > 3 and moment cut',
  ],
])('the parts of "%s" write the same sentence', (text, written) => {
  const { pieces, lasts } = sentenceOfText(text);
  expect(sentenceOfPieces(pieces, lasts).text).toBe(written);
});

test("a closing's question reaches the search as it is written", () => {
  const ask = {
    goal: 'broken-promise',
    budget: 500,
    seed: 2,
    deeds: 5,
    kinds: ['cuts'],
    settings: { 'cluster.etcd.fsync': [{ min: '1ms', max: '9ms' }], 'cluster.etcd.members': [5] },
    keepsSeed: true,
    off: ['oneVotePerTerm'],
  } as const;
  const wish = wishOf({ ...ask, label: { en: 'Look', ko: '찾기' }, here: false });
  expect(understand(wish, null).ask).toEqual(ask);
});
