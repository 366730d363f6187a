import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runSimCommand } from '../../src/cli/sim';

test('a link to work on a guide, whose second part undoes the first, still passes', async () => {
  const link = readFileSync('tests/compat/recorded/engine-16-guide-link.txt', 'utf8').trim();
  let json = '';
  const out = (text: string) => {
    json += text;
  };
  expect(await runSimCommand([link, '--json'], { out, err() {}, readStdin: () => '' })).toBe(0);
  expect(JSON.parse(json).checklist.goals).toMatchObject([{ status: 'met' }, { status: 'met' }]);
});
