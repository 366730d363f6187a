/** `npm run differential` plays generated steps against a real system and against Orrery. */

import { parseArgs } from 'node:util';
import type { Io } from '../../src/cli/io';
import { type Difference, type Report, runDifferential } from './differential';
import type { HttpStep } from './http/step';
import { ProgramError } from './programs';
import type { Target } from './target';

/** A target imports the whole simulation, so it is loaded after the arguments are validated. */
const TARGETS: Readonly<Record<string, () => Promise<Target<unknown, unknown>>>> = {
  etcdctl: async () => (await import('./etcd/etcdctl')).etcdctlTarget,
  'etcd-kv': async () => (await import('./etcd/gateway')).etcdKvTarget,
  http: async () => (await import('./http')).httpTarget,
  selectors: async () => loadHttpTarget((await import('./http/queries')).generateSelectors),
  parameters: async () => loadHttpTarget((await import('./http/queries')).generateParameters),
  'crd-schemas': async () => loadHttpTarget((await import('./crd/generate')).generateDefinitions),
  'crd-objects': async () => loadHttpTarget((await import('./crd/generate')).generateObjects),
  shell: async () => (await import('./shell')).shellTarget,
  flags: async () => (await import('./flags')).flagsTarget,
  'kubelet-flags': async () => (await import('./flags')).kubeletFlagsTarget,
  kubectl: async () => (await import('./kubectl')).kubectlTarget,
};

async function loadHttpTarget(generate: Target<HttpStep, unknown>['generate']) {
  return { ...(await import('./http')).httpTarget, generate };
}

const USAGE = `usage: npm run differential -- [${Object.keys(TARGETS).join('|')}]… [--seed S] [--steps N] [--shrink N] [--out DIR] [--json]

Plays generated steps against the real programs and against Orrery. Without a target, it runs all.

  --seed S    the seed of the generator (default 1)
  --steps N   how many steps to play for each target (default 200)
  --shrink N  how many differences to shrink for each target (default 5)
  --out DIR   where to write each difference as a conformance vector (default differences)
  --json      print one line of JSON for each target
`;
const MAX_SHOWN_STEPS = 4;
const MAX_SHOWN_CHARS = 600;

export async function runDifferentialCommand(args: readonly string[], io: Io): Promise<number> {
  let options: ReturnType<typeof readOptions>;
  try {
    options = readOptions(args);
  } catch (error) {
    io.err(`${(error as Error).message}\n${USAGE}`);
    return 2;
  }
  if (options.help) {
    io.out(USAGE);
    return 0;
  }
  let hasDifferences = false;
  for (const [name, load] of options.targets)
    try {
      const report = await runDifferential(await load(), { ...options, name }, (difference) => {
        if (!options.json) io.out(formatDifference(difference));
      });
      io.out(options.json ? `${JSON.stringify(report)}\n` : formatSummary(report, options.out));
      hasDifferences ||= report.differences.length > 0;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      io.err(`${name}: ${error.message}\nSee "Differential test" in tools/README.md.\n`);
      return 2;
    }
  return hasDifferences ? 1 : 0;
}

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: '1' },
      steps: { type: 'string', default: '200' },
      shrink: { type: 'string', default: '5' },
      out: { type: 'string', default: 'differences' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const unknown = positionals.find((name) => !Object.hasOwn(TARGETS, name));
  if (unknown !== undefined) throw new Error(`unknown target "${unknown}"`);
  const readInteger = (name: 'seed' | 'steps' | 'shrink', min: number) => {
    const value = /^\d+$/.test(values[name]) ? Number(values[name]) : Number.NaN;
    if (value >= min && value < 2 ** 32) return value;
    throw new Error(`--${name} needs an integer from ${min} to ${2 ** 32 - 1}`);
  };
  return {
    ...values,
    targets: Object.entries(TARGETS).filter(
      ([name]) => positionals.length === 0 || positionals.includes(name),
    ),
    seed: readInteger('seed', 0),
    steps: readInteger('steps', 1),
    shrink: readInteger('shrink', 0),
  };
}

function formatDifference({ steps, path, real, orrery, isWronglyAccepted, vector }: Difference) {
  const hidden = steps.length - MAX_SHOWN_STEPS;
  const [realText, orreryText] = [JSON.stringify(real), JSON.stringify(orrery)].map(
    (text) => text ?? 'absent',
  ) as [string, string];
  // Long values are shown from shortly before their first difference.
  let same = 0;
  while (same < realText.length && realText[same] === orreryText[same]) same += 1;
  const start = same > MAX_SHOWN_CHARS / 2 ? same - MAX_SHOWN_CHARS / 4 : 0;
  return [
    `${vector}${isWronglyAccepted ? ' (wrongly accepted)' : ''}`,
    ...(hidden > 0 ? [`  … ${hidden} earlier`] : []),
    ...steps.slice(-MAX_SHOWN_STEPS).map((step) => `  ${excerpt(step, 0)}`),
    `    at     ${path}`,
    `    real   ${excerpt(realText, start)}`,
    `    Orrery ${excerpt(orreryText, start)}\n`,
  ].join('\n');
}

function excerpt(text: string, start: number): string {
  const end = start + MAX_SHOWN_CHARS;
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}

function formatSummary(report: Report, out: string): string {
  const { target, seed, sequences, steps, agreed, rejected, wronglyAccepted, raced } = report;
  // Rounded down, so that a run with a difference never shows 100 %.
  const percent = (Math.floor((agreed / steps) * 10_000) / 100).toFixed(2);
  return [
    `${target}, seed ${seed}: ${agreed} of ${steps} steps in ${sequences} sequences agree (${percent} %)\n`,
    `the real system rejected ${rejected} steps; Orrery accepted ${wronglyAccepted} of them\n`,
    raced > 0
      ? `raced: ${raced} of the steps that agree differed in a first play; without them, ${agreed - raced} of ${steps} agree\n`
      : '',
    agreed < steps ? `replay the differences with: npm run conformance -- ${out}\n` : '',
  ].join('');
}
