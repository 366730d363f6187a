import { expect, test } from 'vitest';
import { openEmptyMachines } from '../unit/sim/node/nodeShell';
import steps from './control-plane/by-hand.json';

test('a control plane that is started by hand answers and fails as the recorded one', () => {
  const { run } = openEmptyMachines('1.34.3');
  for (const { run: line, exit = 0, prints = [], lacks = [] } of steps) {
    const result = run(line);
    const output = (result.stdout + result.stderr).replace(/ +/g, ' ');
    expect.soft(result.exit, `${line}\n${output}`).toBe(exit);
    for (const text of prints) expect.soft(output, line).toContain(text.replace(/ +/g, ' '));
    for (const text of lacks) expect.soft(output, line).not.toContain(text);
  }
  expect(steps.filter(({ exit }) => exit).length).toBeGreaterThanOrEqual(20);
});
