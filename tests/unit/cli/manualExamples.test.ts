/**
 * Runs the manual's examples for the simulated terminal, and the `orrery` lines of its `console`
 * blocks. A page's commands share one playground, unless a `cluster` comment starts another scenario.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadScenario, type Run, runScenario } from '../../../src';
import { runOrrery } from '../../../src/cli/orrery';
import {
  CODE_BLOCKS,
  callsOrrery,
  findRunner,
  fitOutput,
  type LineResult,
  listExchanges,
  parseCodeBlocks,
} from '../../support/manualExamples';

const MORE_EXAMPLES = 'tests/unit/cli/terminalExamples.md';

const blocks = [
  ...CODE_BLOCKS,
  ...parseCodeBlocks(MORE_EXAMPLES, readFileSync(MORE_EXAMPLES, 'utf8')),
].filter((block) => findRunner(block) === 'terminal');

test.each([...new Set(blocks.map(({ page }) => page))])(
  'the commands of %s print what it promises',
  async (page) => {
    let run: Run | undefined;
    async function runLine(line: string): Promise<LineResult> {
      if (callsOrrery(line)) return runCommandLine(line);
      run ??= await startRun('playground');
      const { stdout, stderr, exitCode } = await run.kubectl(line);
      return { output: stdout + stderr, exitCode };
    }

    for (const block of blocks.filter((it) => it.page === page)) {
      if (block.notes.cluster !== undefined) run = await startRun(block.notes.cluster);
      for (const exchange of listExchanges(block)) {
        const results: LineResult[] = [];
        for (const line of exchange.lines) results.push(await runLine(line));
        expect
          .soft(fitOutput(exchange, results), `${block.place}: ${exchange.lines[0]}`)
          .toBe(exchange.shown);
      }
    }
  },
);

async function startRun(id: string): Promise<Run> {
  return runScenario(await loadScenario(id), { until: '10s' });
}

async function runCommandLine(line: string): Promise<LineResult> {
  const words = [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const chunks: string[] = [];
  const write = (text: string) => void chunks.push(text);
  const args = words.slice(words.indexOf('orrery') + 1);
  const exitCode = await runOrrery(args, { out: write, err: write, readStdin: () => '' });
  return { output: chunks.join(''), exitCode };
}
