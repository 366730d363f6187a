/** Which starting cluster older links, lab work and documents get. */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseScenario, runScenario } from '../../../../src';
import { ENGINE } from '../../../../src/protocols/link/link';
import { markOlderWork } from '../../../../src/scenario/engines/startEngines';
import { findWorkEngine } from '../../../../src/scenario/engines/workEngine';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { getRunCluster } from '../../../../src/scenario/run/runCluster';
import { serializeWithActions } from '../../../../src/scenario/saved-work/savedFile';
import { runScript } from '../../../compat/commandLine';

const LS = { at: '1s', do: 'kubectl', command: 'ls' };
const DOCUMENT = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'saved', title: 'Saved' },
  kubeVersion: '1.37.0',
  until: '4s',
  cluster: { nodes: 1, etcd: { members: 1 } },
};

test.each([
  [17, {}, { engine: 17, startEngine: 17 }],
  [17, { legacyShell: true }, { engine: 15, startEngine: 17 }],
  [13, {}, { engine: 15, startEngine: 15 }],
  [19, { startEngine: 17 }, { engine: 19, startEngine: 17 }],
  [12, {}, { engine: 15 }],
  [Number(ENGINE), { engine: 17 }, { engine: 17 }],
])('work of engine %i with the command %j gets %j', (engine, fields, marked) => {
  const branch = (fields: object) => ({ b: [['B', 'A', 0, '', [[1, 'kubectl', fields]]]] });
  expect(markOlderWork(branch(fields), engine)).toEqual(branch(marked));
});

test.each([
  [{ engine: 16, timeline: [LS, { ...LS, legacyShell: false }] }, 17],
  [{ engine: 16, timeline: [LS, { ...LS, engine: 20 }] }, 20],
  [{ engine: 17, timeline: [LS, { ...LS, engine: 20, startEngine: 17 }] }, 17],
  [{ engine: 16, timeline: [LS, { ...LS, engine: Number(ENGINE) }] }, undefined],
  [{ engine: 16, timeline: [{ at: '1s', do: 'heal' }] }, undefined],
  [{ engine: 16, timeline: [LS], lab: {} }, undefined],
  [{ timeline: [LS] }, undefined],
])('the document %j starts as on engine %s', (document, engine) => {
  expect(findWorkEngine({ document })).toBe(engine);
});

test('an older document keeps its start when it is saved with a new command', () => {
  const actions = [{ at: 2_000_000, action: { do: 'kubectl', command: 'pwd' } as const }];
  const document = { ...DOCUMENT, engine: 17, timeline: [LS] };
  const saved = serializeWithActions(document, { seed: 1, actions, comment: '' });
  const read = readDocument(parse(saved));
  const { scenario } = 'scenario' in read ? read : expect.fail(saved);
  expect(getRunCluster(scenario, []).kube?.release.engine).toBe(17);
});

test('a run shares no past with one of another start', async () => {
  const run = await runScenario(await parseScenario(JSON.stringify({ ...DOCUMENT, engine: 20 })));
  const listAccounts = async () => (await run.kubectl('kubectl get serviceaccounts')).stdout;
  expect(await listAccounts()).not.toContain('SECRETS');
  await run.act({ do: 'kubectl', command: 'ls', startEngine: 17 });
  expect(await listAccounts()).toContain('SECRETS');
});

test("the API's link shows whether it replays alike", async () => {
  const run = await runScenario(await parseScenario(JSON.stringify({ ...DOCUMENT, engine: 20 })));
  await run.kubectl('kubectl create configmap a');
  for (const link of [await run.createLink(), await run.createLink({ at: '2s' })]) {
    const same = await runScript('sim', [link, '--json']);
    expect([same.exit, JSON.parse(same.stdout).proof.ok]).toEqual([0, true]);
    expect((await runScript('sim', [`${link}&seed=2`])).exit).toBe(1);
  }
});
