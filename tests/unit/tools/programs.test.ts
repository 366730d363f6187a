import { spawn } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { afterEach, expect, test, vi } from 'vitest';
import { runVitest } from '../../../tools/test/steps';

vi.mock('node:child_process', async (original) => ({ ...(await original()), spawn: vi.fn() }));
// The logs and results on disk belong to the suite that runs this test.
vi.mock('node:fs', async (original) => ({
  ...(await original()),
  createWriteStream: () => new PassThrough(),
  mkdirSync: vi.fn(),
  rmSync: vi.fn(),
}));

afterEach(() => vi.unstubAllEnvs());

async function getCommandLine(files) {
  const streams = { stdout: new PassThrough(), stderr: new PassThrough() };
  const child = Object.assign(new EventEmitter(), streams);
  vi.mocked(spawn).mockReturnValue(child);
  const run = runVitest({ title: files, print: vi.fn(), finish: vi.fn() }, files);
  child.emit('close', 0, null);
  await run;
  const [node, args] = vi.mocked(spawn).mock.lastCall;
  return { node, args: args.join(' ') };
}

test('the slow files get the faster Node, without the flags that it rejects', async () => {
  vi.stubEnv('ORRERY_FASTER_NODE', '/opt/node24');
  const { node, args } = await getCommandLine('slow');
  expect(node).toBe('/opt/node24');
  expect(args).not.toContain('--interrupt-budget');
});

test.each(['fast', 'package'])('the %s files keep the running Node', async (files) => {
  vi.stubEnv('ORRERY_FASTER_NODE', '/opt/node24');
  expect((await getCommandLine(files)).node).toBe(process.execPath);
});

test('an empty setting keeps the running Node for the slow files too', async () => {
  vi.stubEnv('ORRERY_FASTER_NODE', '');
  expect((await getCommandLine('slow')).node).toBe(process.execPath);
});
