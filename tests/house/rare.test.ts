import { describe, expect, test } from 'vitest';
import { cut, LISTED, scriptOf } from '../../scripts/viteRare';
import { passOn, patiently, standIns } from '../../src/kernel/rare';

const MODULE = `
const seen = [];
const WORD = 'only for the rare';
function early(n) { return n + 1; }
export const record = { size: early(1), *sync(n) { yield helper(n) + this.size; } };
function helper(n) { seen.push(WORD); return early(n); }
export function guarded(n) { try { return [...record.sync(n), seen.length]; } catch { return 'failed'; } }
`;

/** The two halves as functions: the tests' own loader knows nothing of pieces. */
function built(piece: string, fetching: () => void) {
  const { common, rare } = cut(MODULE, { file: 'm', piece, index: 0, names: ['-guarded'] });
  const load = async () => {
    fetching();
    const body = rare.replace(/^import .*/, '').replace('export default', 'return');
    return { default: [new Function('{ seen, early }', body)(module)] };
  };
  const body = common
    .replace(/^(?:import .*|export \{.*|export )/gm, '')
    .replace('import(', 'load(');
  const module = new Function(
    '$passOn, $standIns, load',
    `${body} return { guarded, seen, early };`,
  )(passOn, standIns, load);
  return { common, guarded: module.guarded as (n: number) => unknown };
}

describe('code that few runs need', () => {
  test('is fetched once, when it is called, past any catch, and shares the state of its module', async () => {
    let fetches = 0;
    const { common, guarded } = built('test.fetched', () => fetches++);
    expect(common).not.toContain('only for the rare');
    expect(fetches).toBe(0);
    expect(await patiently(() => guarded(1))).toEqual([4, 1]);
    expect(guarded(2)).toEqual([5, 2]);
    expect(fetches).toBe(1);
  });

  test('that cannot be fetched fails the work, and no catch makes another outcome of that', async () => {
    const { guarded } = built('test.lost', () => {
      throw new Error('offline');
    });
    await expect(patiently(() => guarded(1))).rejects.toThrow('test.lost');
  });

  test('is listed by names that exist, each module once', async () => {
    expect(new Set(LISTED.map(({ file }) => file)).size).toBe(LISTED.length);
    for (const line of LISTED) {
      const script = await scriptOf(line.file);
      for (const name of line.names)
        expect(
          new RegExp(`\\b${name.replace('-', '')}\\b`).test(script),
          `${line.file}: ${name}`,
        ).toBe(true);
    }
  });
});
