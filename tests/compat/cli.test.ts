import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runScript } from './commandLine';
import { listKeyPaths, RECORDED_DIR, readRecorded } from './recorded';

interface RecordedCall {
  readonly script: string;
  readonly args: readonly string[];
  /** A file in `recorded/`. */
  readonly stdin?: string;
  readonly exit: number;
  /** A regular expression for standard output followed by standard error. */
  readonly prints?: string;
  readonly keys?: readonly string[];
  /** The key paths of each file that the call writes. */
  readonly files?: Readonly<Record<string, readonly string[]>>;
}

const { scripts, calls } = readRecorded<{ scripts: string[]; calls: RecordedCall[] }>('cli.json');
const outputDir = mkdtempSync(join(tmpdir(), 'orrery-compat-'));
afterAll(() => rmSync(outputDir, { recursive: true }));

function findLostKeys(json: string, recorded: readonly string[]): string[] {
  const present = new Set(listKeyPaths(json));
  return recorded.filter((path) => !present.has(path));
}

test('the npm scripts keep their names', () => {
  const present = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).scripts);
  expect(scripts.filter((name) => !present.includes(name))).toEqual([]);
});

test.each(
  calls.map(
    (call) => [call.script, call.args.map((arg) => arg.slice(0, 40)).join(' '), call] as const,
  ),
)('npm run %s -- %s', async (_script, _args, call) => {
  const { exit, stdout, stderr } = await runScript(
    call.script,
    call.args.map((arg) => arg.replace('{here}', RECORDED_DIR).replace('{tmp}', outputDir)),
    call.stdin === undefined ? undefined : readFileSync(join(RECORDED_DIR, call.stdin)),
  );
  expect(exit, stderr).toBe(call.exit);
  if (call.prints !== undefined) expect(stdout + stderr).toMatch(new RegExp(call.prints));
  if (call.keys !== undefined) expect(findLostKeys(stdout, call.keys)).toEqual([]);
  for (const [name, keys] of Object.entries(call.files ?? {}))
    expect(findLostKeys(readFileSync(join(outputDir, name), 'utf8'), keys), name).toEqual([]);
});
