import { expect, test } from 'vitest';
import { runServeCommand } from '../../../src/cli/serve';

test.each([
  [['--control-plane', '2'], 'write 1 or 3'],
  [['playground', '--control-plane', '1'], 'set cluster.controlPlane'],
])('serve refuses %j', async (args, message) => {
  const printed: string[] = [];
  const print = (text: string) => void printed.push(text);
  expect(await runServeCommand(args, { out: print, err: print, readStdin: () => '' })).toBe(2);
  expect(printed.join('')).toContain(message);
});
