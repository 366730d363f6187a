/** A script pins a shipped scenario as `ID@EDITION` or `ID@REVISION`. */

import { expect, test } from 'vitest';
import { loadScenario, OrreryError, runScenario } from '../../src';
import { loadInput } from '../../src/cli/input';
import { listBundledIds } from '../../src/cli/packageFiles';
import { findCurrentEdition, listEditions } from '../../src/scenario/editions/editions';
import { runScript } from './commandLine';

/** The second script of the API's manual in release 1.11.1. */
async function crashLeader(id: string) {
  const run = await runScenario(await loadScenario(id), { seed: 7, until: '5s' });
  const oldLeader = run.getValue('etcd.leader');
  await run.act({ do: 'crash', target: 'leader' });
  await run.advance('5s');
  return { leaders: [oldLeader, run.getValue('etcd.leader')], run };
}

test('the upgrade step gives a script of 1.11.1 the result that it had there', async () => {
  const { stdout } = await runScript('sim', ['first-election', '--editions']);
  const [, pinned] = /^(\S+) {2}since 1\.11\.0$/m.exec(stdout);
  const { leaders, run } = await crashLeader(pinned);
  expect(leaders).toEqual(['e2', 'e1']);

  const replay = await runScript('sim', [await run.createLink(), '--json']);
  expect(JSON.parse(replay.stdout).proof).toMatchObject({ ok: true });
  const { exit, stdout: report } = await runScript('sim', [pinned, '--lesson', 'en']);
  expect(exit).toBe(0);
  expect(report).toMatch(/^\d+\. late-votes/m);
});

test('the API loads every edition, and names the current one', async () => {
  for (const lesson of listBundledIds()) {
    const editions = listEditions(lesson);
    if (editions.length === 1 && lesson !== 'minority-leader') continue;
    expect((await loadScenario(lesson)).edition).toBe(findCurrentEdition(lesson).id);
    for (const { id, revision } of editions)
      expect(await loadScenario(`${lesson}@${id}`)).toMatchObject({
        id: lesson,
        edition: id,
        revision,
      });
  }
});

test.each(listEditions('taints'))('the command line loads taints@$id', async ({ id, steps }) => {
  const { input } = await loadInput(`taints@${id}`, { seed: null, until: null });
  expect([...input.scenario.lesson.map((step) => step.id), 'summary']).toEqual(steps);
});

test.each(['playground', 'no-endpoints', 'etcd-by-hand', 'taints'])(
  '%s is pinned by its revision',
  async (id) => {
    const { revision } = await loadScenario(id);
    const pinned = await loadScenario(`${id}@${revision}`);
    expect([pinned.revision, pinned.edition]).toEqual([revision, undefined]);
    expect(await loadInput(`${id}@${revision}`, { seed: null, until: null })).toHaveProperty(
      'input',
    );
  },
);

test('--editions has JSON, and needs a lesson', async () => {
  const { stdout } = await runScript('sim', ['taints@09fc2a9a', '--editions', '--json']);
  const { editions } = JSON.parse(stdout);
  expect(editions[0]).toEqual({ edition: '09fc2a9a', release: '1.9.0', isCurrent: false });
  expect(editions.filter(({ isCurrent }) => isCurrent)).toMatchObject([
    { edition: findCurrentEdition('taints').id },
  ]);
  expect(await runScript('sim', ['taint', '--editions'])).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('did you mean "taints"?'),
  });
});

test.each([
  ['taints@00000000', /^taints has no edition "00000000".* 09fc2a9a \(since 1\.9\.0\)/],
  ['taints@', /^taints has no edition ""/],
  ['taints@../taints.09fc2a9a', /^taints has no edition/],
  ['try-cluster@1', /^try-cluster has no revision "1".* f97a3810/],
  ['taint@09fc2a9a', /no shipped scenario "taint"; did you mean "taints"/],
])('%s is rejected, and never runs the current version', async (name, message) => {
  const error = await loadScenario(name).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(OrreryError);
  expect(error.message).toMatch(message);
  expect(await runScript('sim', [name])).toMatchObject({
    exit: 2,
    stderr: expect.stringMatching(message),
  });
});
