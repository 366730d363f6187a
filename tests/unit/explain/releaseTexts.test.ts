import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHANGE_TEXTS } from '../../../src/explain/releaseTexts';
import { CHANGE_NAMES, RELEASE_CHANGES } from '../../../src/sim/kube/api/releaseChanges';

const PAGE = 'docs/releases.md';

type ChangeName = (typeof CHANGE_NAMES)[number];

function formatHeading(name: ChangeName): string {
  const { since } = RELEASE_CHANGES[name];
  if (since === null) return 'Off by default';
  const program = /^(etcd|kubectl)/.exec(name)?.[0] ?? 'Kubernetes';
  const [major, minor] = since.split('.');
  return `${program} ${major}.${minor}`;
}

function formatChange(name: ChangeName): string {
  const { since, evidence, isGate, isNotSimulated } = RELEASE_CHANGES[name];
  const isPatchRelease = since?.split('.').length === 3;
  return [
    '- ',
    isPatchRelease ? `(${since}) ` : '',
    isGate ? `\`${name}\`: ` : '',
    CHANGE_TEXTS[name].en,
    evidence === 'binary' ? '†' : '',
    isNotSimulated ? ' **Not simulated.**' : '',
  ].join('');
}

function formatChangesByRelease(): string {
  const sections = [...new Set(CHANGE_NAMES.map(formatHeading))].map((heading) => {
    const names = CHANGE_NAMES.filter((name) => formatHeading(name) === heading);
    return `### ${heading}\n\n${names.map(formatChange).join('\n')}`;
  });
  return sections.join('\n\n');
}

test('the reference lists every difference between releases', () => {
  const page = readFileSync(PAGE, 'utf8');
  const expected = page.replace(
    /<!-- changes -->[\s\S]*<!-- \/changes -->/,
    () => `<!-- changes -->\n\n${formatChangesByRelease()}\n\n<!-- /changes -->`,
  );
  if (process.env.UPDATE === '1') writeFileSync(PAGE, expected);
  else expect(page, 'to update it, run npm run regenerate').toBe(expected);
});
