import { expect, test } from 'vitest';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { showsErrors } from '../../../../src/scenario/guides/shownErrors';
import { readOnlyGuide } from './support';

const block = (lines: string, info = 'sh') => `~~~${info}\n${lines}\n~~~\n`;
const check = (script: string) => block(script, 'sh check');
const rehearse = (text: string) => rehearseGuide(readOnlyGuide(text).scenario);

const OVER_QUOTA =
  'Error from server (Forbidden): error when creating "https://example.org/b.yaml": pods "b-x7k2p" is forbidden: exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1';
const NO_POD = 'Error from server (NotFound): pods "web" not found';

test.each([
  ['the same text', NO_POD, [NO_POD], true],
  ['a comment', `# ${NO_POD}`, [NO_POD], true],
  [
    'another file, another pod and wrapped lines',
    'error when creating "b.yaml": pods "b-9zzqd" is forbidden: exceeded quota: small,\nrequested: pods=1,used: pods=1,\nlimited: pods=1',
    [OVER_QUOTA],
    true,
  ],
  ['an ellipsis', 'Error from server (Forbidden): ... exceeded quota ...', [OVER_QUOTA], true],
  ['advice after the error', NO_POD, [NO_POD, 'Orrery: did you mean api?'], true],
  ['another object', NO_POD.replace('web', 'api'), [NO_POD], false],
  ['only an ellipsis', 'Error ...', [NO_POD], false],
  ['one of two errors', NO_POD, [OVER_QUOTA, NO_POD], false],
  ['what succeeded', 'pod/a created', [NO_POD, 'pod/a created'], false],
  ['a failure without a word', 'anything', [], false],
])('whether a sample shows an error: %s', (_, sample, output, isShown) => {
  expect(showsErrors(sample, output)).toBe(isShown);
});

test('an error is expected only below its own command, and an interrupted command need not end', async () => {
  const { ok, entries, summary } = await rehearse(
    block(`$ kubectl get pod web\n$ kubectl get pod web\n${NO_POD}`) +
      block('kubectl get pod web') +
      block('ls') +
      block('kubectl get pod web') +
      block(NO_POD, 'text') +
      block('sleep 1d') +
      '`pwd`{{exec interrupt}}\n\n' +
      block('NAME   READY   STATUS') +
      check('! kubectl get pod web'),
  );
  const commands = entries.filter(({ kind }) => kind === 'command');
  expect(commands.map(({ status, isExpectedError }) => isExpectedError ?? status)).toEqual([
    ...['failed', true, 'failed', 'ok', true, 'ok', 'ok'],
  ]);
  expect(ok).toBe(false);
  expect(summary).toMatchObject({
    checks: { total: 1, ok: 1, failed: 0 },
    commands: { total: 7, ok: 5, failed: 2 },
    blocksWithoutCommand: 1,
  });
});

test('the report warns of each check that a student passes by only turning the pages', async () => {
  const { ok, entries, summary } = await rehearse(
    `## Break\n${block('kubectl cordon node01; kubectl create cm a')}${check('kubectl get cm a')}
## Repair\n${block('kubectl uncordon node01')}${check('! kubectl get nodes | grep Disabled')}
## Clean up\n${block('kubectl create cm b', 'sh setup')}${block('kubectl delete cm b')}${check('! kubectl get cm b')}${check('! kubectl get cm c')}`,
  );
  const checks = entries.filter(({ kind }) => kind === 'check');
  expect(checks.map(({ passesWithoutWork = false }) => passesWithoutWork)).toEqual([
    ...[false, true, false, true],
  ]);
  expect(checks[1]?.remark).toContain('untouched cluster');
  expect(entries.filter(({ kind }) => kind === 'setup')).toHaveLength(1);
  expect([ok, summary.checksWithoutWork]).toEqual([true, 2]);
});

test('a loop need not end, unless it has a way out', async () => {
  const { entries } = await rehearse(
    '---\ncluster: empty-machine\n---\n' +
      block('while true; do sleep 100; done') +
      block('while true; do sleep 100; test -f ready && break; done'),
  );
  expect(entries.map(({ status }) => status)).toEqual(['ok', 'failed']);
});

test('an error that the guide shows gets a note if it does not happen', async () => {
  const { entries } = await rehearse(
    `---\ncluster: empty-machine\n---\n${block('pwd\nls')}${block(NO_POD, 'text')}`,
  );
  expect(entries.map(({ remark }) => remark)).toEqual([
    undefined,
    expect.stringMatching(/^it succeeds/),
  ]);
});
