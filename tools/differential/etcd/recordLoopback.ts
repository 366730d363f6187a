/**
 * Records what the scripts of loopbackCases.yaml print with the etcd and etcdctl on the PATH. They
 * use the ports 27410 to 27449 of 127.0.0.1. Run it with `npx tsx` from the repository's root.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseDocument } from 'yaml';

const CASES_FILE = 'tests/unit/sim/machines/programs/etcd/loopbackCases.yaml';
const STOP_MEMBERS_AT_EXIT = "trap 'kill -9 $(jobs -rp); wait' EXIT\n";
const SCRIPT_TIMEOUT_MS = 120_000;

function runScript(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-etcd-'));
  // No variable of the user's, such as a proxy or ETCD_DISCOVERY, may lead etcd elsewhere.
  const env = { PATH: process.env.PATH, LC_ALL: 'C' };
  const options = { cwd, env, encoding: 'utf8', timeout: SCRIPT_TIMEOUT_MS } as const;
  const { stdout } = spawnSync('bash', ['-c', STOP_MEMBERS_AT_EXIT + script], options);
  rmSync(cwd, { recursive: true });
  return stdout;
}

const document = parseDocument(readFileSync(CASES_FILE, 'utf8'));
const { prelude, cases } = document.toJS() as { prelude: string; cases: { script: string }[] };
const [version] = execFileSync('etcd', ['--version'], { encoding: 'utf8' }).split('\n');
document.set('recordedWith', version);
for (const [i, { script }] of cases.entries())
  document.setIn(['cases', i, 'prints'], runScript(prelude + script));
writeFileSync(CASES_FILE, document.toString({ lineWidth: 0 }));
