import { expect, test } from 'vitest';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { readOnlyGuide } from './support';

const listWarnings = (text: string) =>
  readOnlyGuide(text).warnings.map(({ line, message }) => `${line}: ${message}`);
const check = (script: string) => `Do it.\n~~~sh check\n${script}\n~~~`;

test.each([
  'kubectl get ns a\nkubectl get ns b',
  'kubectl -n a get cm b >/dev/null 2>&1; echo done',
  '# both\nkubectl get po | grep -q a\ntrue',
  '[ -f a ] && [ -f b ]\n[ -f c ]',
  '[[ -f a ]]\n[[ -f b ]]',
  '! kubectl get ns a\ntrue',
])('a check that loses the result of a test gets a warning: %j', (script) => {
  expect(listWarnings(check(script))).toEqual([expect.stringMatching(/^3: the check passes even/)]);
});

test.each([
  'kubectl get ns a &&\nkubectl get ns b',
  'set -euo pipefail\ntest -f a\ntest -f b',
  'test -f a || exit 1\ntest -f b',
  'test -f a && exit 0\nexit 1',
  'n=$(kubectl get po | wc -l)\n[ $n = 2 ]',
  'kubectl get po > out\ngrep a out',
  'grep a b\n[ $? = 1 ]',
])('a check that uses every result gets none: %j', (script) => {
  expect(listWarnings(check(script))).toEqual([]);
});

test.each([
  ['~~~sh\nls\n\n## Next\n\n~~~sh\npwd\n~~~', ['1: the block is not closed']],
  ['~~~sh\nls\n\n## Next\n\nText', ['1: the block is not closed']],
  ['`~~~markdown\n~~~sh\nls\n~~~\n`~~~', []],
  ['~~~sh\n## A comment\nls\n~~~', []],
  ['~~~sh solutions\nls\n~~~', ['1: "solutions" is ignored']],
  ['~~~sh chekc\nls\n~~~', ['1: "chekc" is ignored']],
  [
    '~~~sh\n$ ls\nkubectl get po\n~~~',
    ['3: the line has no prompt, so it is read as sample output'],
  ],
  ['~~~sh\n$ cat <<E\nkubectl get po\nE\n~~~', []],
  ['~~~sh\nkubectl get po \\\n  -A\n~~~', []],
])('the warnings about the block %j', (text, warnings) => {
  expect(listWarnings(text)).toEqual(warnings);
});

test('a picture is found without its folder or in another case, but not in another folder', () => {
  const count = (path: string) =>
    readOnlyGuide({ 'lab.md': '![](img/a.png)', [path]: Uint8Array.of(1) }).lab.pictures?.length;
  expect(['a.png', 'img/A.PNG', 'old/a.png'].map(count)).toEqual([1, 1, undefined]);
});

test.each(['**파드(Pod)**를', '**`kubectl`**을', '"**파드**"는'])('%s is bold', (text) => {
  const tree = JSON.stringify(parseGuideText(text));
  expect(tree).toContain('"strong"');
  expect(tree).not.toContain('*');
});

test("the report names a word processor's dash in a command that fails", async () => {
  const { scenario } = readOnlyGuide('~~~sh\nls –l\necho “a”\n~~~');
  const { entries } = await rehearseGuide(scenario);
  expect(entries.map(({ remark }) => remark)).toEqual([
    expect.stringContaining('because of –'),
    undefined,
  ]);
}, 30_000);

test('the report lists each shell block without a command, unless it is marked', async () => {
  const { scenario } = readOnlyGuide(
    '~~~sh\nNAME\n~~~\n~~~sh norun\nls\n~~~\n~~~\nNAME\n~~~\n~~~\nnode01 $ ls\n~~~\n`pwd`{{exec}}',
  );
  const { ok, entries } = await rehearseGuide(scenario);
  expect(entries.map(({ line, kind, status }) => `${line} ${kind} ${status}`)).toEqual([
    '2 block skipped',
    '11 block skipped',
    '13 command ok',
  ]);
  expect(ok).toBe(true);
}, 30_000);
