/**
 * Remembers the files that Biome has accepted, because it has no cache of its own. No rule in
 * biome.json reads a second source file, so an unchanged file would be accepted again.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hashFiles } from '../build/inputHashes';
import { writeAtomically } from '../build/resultCache';

const RECORD_FILE = 'node_modules/.cache/orrery/linted.json';
/** A change of one of these can change the verdict on any file. */
const SETTINGS =
  /(?:^|\/)(?:biome\.jsonc?|package(?:-lock)?\.json|tsconfig\.json|\.gitignore|\.editorconfig)$/;
/** Windows limits the length of a command line. */
const MAX_NAMED_FILES = 200;

interface LintPlan {
  /** What Biome has to check. */
  readonly paths: readonly string[];
  /** Call it once Biome has accepted them. */
  recordSuccess(): void;
}

export function planLint(root = '.'): LintPlan {
  // The stamps are taken first, so a file that is edited during the check counts as changed.
  const stamps = new Map<string, string>();
  for (const file of listGitFiles(root)) {
    const stats = statSync(join(root, file), { throwIfNoEntry: false });
    if (stats?.isFile()) stamps.set(file, `${file} ${stats.size} ${stats.ctimeMs}`);
  }
  const settings = hashFiles(root, [
    ...[...stamps.keys()].filter((file) => SETTINGS.test(file)),
    'node_modules/@biomejs/biome/package.json',
  ]);
  const recordPath = join(root, RECORD_FILE);
  const accepted = readAccepted(recordPath, settings);
  const changed = [...stamps].flatMap(([file, stamp]) => (accepted.has(stamp) ? [] : `./${file}`));
  const checksAll = accepted.size === 0 || changed.length > MAX_NAMED_FILES;
  return {
    // Biome fails unless one of the paths is a file that it checks.
    paths: checksAll ? ['.'] : ['biome.json', ...changed],
    recordSuccess: () =>
      writeAtomically(recordPath, JSON.stringify({ settings, stamps: [...stamps.values()] })),
  };
}

/** Outside a Git checkout it lists nothing, and Biome checks everything each time. */
function listGitFiles(root: string): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const options = { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  const { status, stdout } = spawnSync('git', args, options);
  return status === 0 ? stdout.split('\0') : [];
}

function readAccepted(path: string, settings: string): ReadonlySet<string> {
  try {
    const record = JSON.parse(readFileSync(path, 'utf8'));
    return new Set(record.settings === settings ? record.stamps : []);
  } catch {
    // Without a readable record, every file is checked.
    return new Set();
  }
}
