/** Generates docs/cli-reference.md from the help that commander writes for each command. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMANDS, runOrrery } from '../../../src/cli/orrery';

const INTRODUCTION = `# Command line reference

<!-- Generated from the definitions in src/cli by \`npm run regenerate\`. -->

This page has every command's arguments, flags and exit codes. [Command line](cli.md) explains how to install and use them. To read a section in your terminal, add \`--help\`:

\`\`\`sh
orrery find --help
\`\`\`
`;

test('the reference has the current help of every command', async () => {
  const sections = [await formatSection([])];
  for (const name of COMMANDS.keys()) sections.push(await formatSection([name]));
  expectGenerated('docs/cli-reference.md', [INTRODUCTION, ...sections].join('\n'));
});

async function formatSection(words: readonly string[]): Promise<string> {
  let help = '';
  const write = (text: string): void => {
    help += text;
  };
  const io = { out: write, err: write, readStdin: () => '' };
  expect(await runOrrery([...words, '--help'], io)).toBe(0);
  return `## ${['orrery', ...words].join(' ')}\n\n\`\`\`text\n${help.trimEnd()}\n\`\`\`\n`;
}

/** Compares without a diff, because the diff of a long text would bury the update hint. */
function expectGenerated(file: string, text: string): void {
  if (readFileSync(file, 'utf8') === text) return;
  if (process.env.UPDATE === '1') writeFileSync(file, text);
  else expect.fail(`${file} is out of date: run "npm run regenerate"`);
}
