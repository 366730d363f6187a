import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHANGE_TEXTS } from '../../../src/explain/releaseTexts';
import { CHANGE_NAMES, RELEASE_CHANGES } from '../../../src/sim/kube/releaseChanges';

const PAGE = 'docs/releases.md';
const removePadding = (text: string) => text.replace(/ +/g, ' ').replace(/-{3,}/g, '---');

function formatTable(): string {
  const rows = CHANGE_NAMES.map((name) => {
    const { since, source, evidence, isNotSimulated } = RELEASE_CHANGES[name];
    const text = `${CHANGE_TEXTS[name].en}${isNotSimulated ? ' **Not simulated.**' : ''}`;
    return [since ?? 'off', `\`${name}\``, text, evidence, `\`${source}\``];
  });
  const header = ['Since', 'Name', 'Change', 'Evidence', 'Source'];
  return [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}

test('the reference lists every difference between releases', () => {
  const page = readFileSync(PAGE, 'utf8');
  const expected = page.replace(
    /<!-- changes -->[\s\S]*<!-- \/changes -->/,
    () => `<!-- changes -->\n\n${formatTable()}\n\n<!-- /changes -->`,
  );
  if (process.env.UPDATE === '1') writeFileSync(PAGE, expected);
  else
    expect(removePadding(page), 'to update it, run npm run regenerate').toBe(
      removePadding(expected),
    );
});
