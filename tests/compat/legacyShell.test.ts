/** Older commands keep the shell of their time, also beside new ones in one link or file. */

import { expect, test } from 'vitest';
import { formatLink } from '../../src/protocols/link/link';
import { serializeWithActions } from '../../src/scenario/savedFile';
import { runScript } from './commandLine';

const command = 'echo {1..3}';
const [OLD, NEW] = ['{1..3}', '1 2 3'];
const empty = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'a', title: 'A' },
  cluster: { nodes: 1 },
};
const withCommand = { ...empty, timeline: [{ at: '5s', do: 'kubectl', command }] };

async function listOutputs(source: string, stdin = '') {
  const { stdout } = await runScript('sim', [source, '--json'], Buffer.from(stdin));
  return JSON.parse(stdout).outcome.kubectl.commands.map(({ output }: { output: string }) =>
    output.trim(),
  );
}

test.each([
  ['12', OLD],
  ['15', OLD],
  ['16', NEW],
])(
  'a link of engine %s prints %s, also once it is continued and shared',
  async (engine, output) => {
    const actions = [[5e6, 'kubectl', { command }]];
    const link = await formatLink({
      route: { kind: 'custom', document: empty },
      view: { engine, actions },
    });
    const shared = await runScript('sim', [link, '--command', command, '--link']);
    expect(await listOutputs(shared.stdout.trim())).toEqual([output, NEW]);
  },
);

test.each([
  [undefined, OLD],
  [15, OLD],
  [16, NEW],
])(
  'a document of engine %s prints %s, also once a new command is saved into it',
  async (engine, output) => {
    const actions = [{ at: 8e6, action: { do: 'kubectl', command } } as const];
    const text = serializeWithActions(JSON.stringify({ ...withCommand, engine }), {
      seed: 1,
      actions,
      comment: '',
    });
    expect(await listOutputs('-', text)).toEqual([output, NEW]);
  },
);
