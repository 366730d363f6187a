import { parseArgs } from 'node:util';
import type { Io } from '../../src/cli/io';
import { areaOf, type CaseResult, casesOf, vectorFiles } from './play';

/** `npm run conformance -- [DIR…] [--area NAME] [--console] [--json]`: plays test vectors drawn from the real systems; recorded conversations with the real kubectl, or in the page's console. */
const USAGE = 'usage: npm run conformance -- [DIR…] [--area NAME] [--console] [--json]';
const DEFAULT_FOLDER = 'tests/conformance/vectors';

export async function conformance(args: readonly string[], io: Io): Promise<number> {
  let options: ReturnType<typeof readOptions>;
  let files: string[];
  try {
    options = readOptions(args);
    files = [...new Set(options.folders.flatMap(vectorFiles))];
  } catch (error) {
    io.err(`${error instanceof Error ? error.message : String(error)}\n${USAGE}\n`);
    return 2;
  }
  const chosen = files.filter(
    (file) => options.area === undefined || areaOf(file) === options.area,
  );
  if (chosen.length === 0) {
    io.err(
      `no vector file (*.json) found below ${options.folders.join(', ')}${options.area === undefined ? '' : ` in an area ${options.area}`}\n`,
    );
    return 2;
  }
  // They bring the whole simulation along, which a mistyped command need not wait for.
  const { driverFor } = await import('./drivers');
  const results: CaseResult[] = [];
  for (const file of chosen) {
    const { cases, close } = casesOf(file, (area, read) => driverFor(area, read, options.by));
    const played: CaseResult[] = [];
    for (const { play } of cases) played.push(await play());
    await close();
    if (!options.json) io.out(report(file, played));
    results.push(...played);
  }
  const counts = {
    passed: count(results, 'passed'),
    failed: count(results, 'failed'),
    skipped: count(results, 'skipped'),
  };
  io.out(
    options.json
      ? `${JSON.stringify({ ...counts, cases: results })}\n`
      : `${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped\n`,
  );
  return counts.failed > 0 ? 1 : 0;
}

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      area: { type: 'string' },
      console: { type: 'boolean' },
      json: { type: 'boolean', default: false },
    },
  });
  return {
    area: values.area,
    by: values.console ? ('console' as const) : ('kubectl' as const),
    json: values.json,
    folders: positionals.length > 0 ? positionals : [DEFAULT_FOLDER],
  };
}

function count(results: readonly CaseResult[], status: CaseResult['status']): number {
  return results.filter((result) => result.status === status).length;
}

/** A line for the file, and a paragraph for each failure. */
function report(file: string, results: readonly CaseResult[]): string {
  const area = areaOf(file);
  const failed = results.filter(({ status }) => status === 'failed');
  const skipped = results.filter(({ status }) => status === 'skipped');
  const played = results.length - skipped.length;
  const passed = `${played - failed.length} of ${played} passed`;
  const missing = `${skipped.length} skipped, without ${missingIn(skipped)}`;
  const told = [
    played > 0 || skipped.length === 0 ? passed : '',
    skipped.length > 0 ? missing : '',
  ];
  const head = `${area}/${results[0]?.file ?? ''}: ${told.filter((one) => one !== '').join('; ')}`;
  const lines = failed.map(({ id, message, expected, actual }) =>
    [
      `  ${id}: ${message ?? ''}`,
      `    expected ${JSON.stringify(expected)}`,
      `    actual   ${JSON.stringify(actual)}`,
    ].join('\n'),
  );
  return `${[head, ...lines].join('\n')}\n`;
}

/** What cases need that is not there, each with their number: `InterPodAffinity (3)`. */
function missingIn(skipped: readonly CaseResult[]): string {
  const counts = new Map<string, number>();
  for (const { message = '' } of skipped) counts.set(message, (counts.get(message) ?? 0) + 1);
  if (counts.size === 1) return [...counts.keys()].join('');
  return [...counts].map(([name, number]) => `${name} (${number})`).join(', ');
}
