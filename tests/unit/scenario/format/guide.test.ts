/** Follows docs/scenario-format.md as a reader would. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runSimCommand } from '../../../../src/cli/sim';

const guide = readFileSync('docs/scenario-format.md', 'utf8');
const [scenario = '', change = '', condition = '', moments = '', expectations = ''] =
  findCodeBlocks('yaml');
const [report = '', error = ''] = findCodeBlocks('text');

test('the first scenario passes and prints what the guide shows', async () => {
  const { status, stdout, stderr } = await runSim(scenario);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout.slice(-report.length)).toBe(report);
});

test('without a scheduler, the replacement pod stays Pending', async () => {
  const { status, stdout, stderr } = await runSim(scenario.replace(/^timeline:.*/ms, change));
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toContain('✓ pods.pending equals 1');
});

test('a misspelled field gives the error that the guide shows', async () => {
  const { status, stderr } = await runSim(scenario.replace('selector: app', 'selecter: app'));
  expect(status).toBe(2);
  expect(stderr).toContain(error.replace('my.yaml', ''));
});

test.each([
  ['a condition', `${condition}expect: [{ path: etcd.term, atLeast: 2 }]`],
  ['a moment', moments],
])('the example of %s replaces the leader', async (_name, text) => {
  const { status, stderr } = await runSim(scenario.replace(/^kubeVersion:.*/ms, text));
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test('the further expectations hold for the first scenario', async () => {
  const { status, stderr } = await runSim(scenario.replace(/^expect:.*/ms, expectations));
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

function findCodeBlocks(language: string): string[] {
  const pattern = new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs');
  return [...guide.matchAll(pattern)].map(([, text = '']) => text);
}

async function runSim(text: string) {
  const output = { stdout: '', stderr: '' };
  const status = await runSimCommand(['-'], {
    out: (chunk) => {
      output.stdout += chunk;
    },
    err: (chunk) => {
      output.stderr += chunk;
    },
    readStdin: () => text,
  });
  return { status, ...output };
}
