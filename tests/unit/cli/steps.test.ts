import { expect, test } from 'vitest';
import { runSimCommand } from '../../../src/cli/sim';
import { loadScenario, runScenario } from '../../../src/index';

async function sim(...args: string[]) {
  let text = '';
  const write = (chunk: string) => {
    text += chunk;
  };
  const code = await runSimCommand(args, { out: write, err: write, readStdin: () => '' });
  return { code, text };
}

test('sim --steps prints the steps that the API returns', async () => {
  const run = await runScenario(await loadScenario('log-replication'));
  const commands = run.getSteps({ lang: 'ko' });
  expect(commands.length).toBeGreaterThan(0);
  const json = await sim('log-replication', '--steps', '--lang', 'ko', '--json');
  expect(JSON.parse(json.text).commands).toMatchObject(commands.map(({ steps }) => ({ steps })));
  expect((await sim('log-replication', '--steps')).text).toMatch(/\d\. +\+\d+ ms .* committed it/);
  expect(() => run.getSteps({ lang: 'de' as 'en' })).toThrow('use en or ko');
});

test('a lab keeps its setup and the cause of a stall to itself', async () => {
  const run = await runScenario(await loadScenario('nothing-starts'), { until: 60 });
  await run.kubectl('kubectl create deployment probe --image=nginx');
  await run.advance(5);
  const commands = run.getSteps();
  expect(commands).toHaveLength(1);
  expect(commands[0]?.steps.at(-1)).toMatchObject({ kind: 'stall', component: 'client' });
  expect(JSON.stringify(commands)).not.toMatch(/is running/);
});

test.each([
  [['--lang', 'ko'], '--lang needs --steps'],
  [['--steps', '--lang', 'de'], 'write en or ko'],
  [['--steps', '--link'], 'cannot be combined'],
  [['--steps', '--command', 'kubectl get pods'], 'no Kubernetes cluster'],
])('sim %j is rejected', async (args, message) => {
  expect(await sim('log-replication', ...args)).toEqual({
    code: 2,
    text: expect.stringContaining(message),
  });
});

test.each([
  ['apply-journey', 'kubectl apply -f pod.yaml', /pod\/\S+ created/],
  ['quorum-loss', 'etcdctl get x', /get x\s+Error: context deadline exceeded/],
])('in the task of %s, `%s` works as on the page', async (id, line, output) => {
  expect((await sim(id, '--command', line)).text).toMatch(output);
});
