/**
 * `npm run revisions` stores the current revision of each shipped lab, task and starting cluster.
 * It restores released revisions from git, and drops those that were stored but never released.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { readStoredRevisions } from '../../src/cli/olderInput';
import { SCENARIO_TEXTS } from '../../src/cli/scenarioTexts';
import { type StoredRevision, toStoredRevision } from '../../src/scenario/revisions';
import { parseScenario } from '../../src/scenario/yaml';

const LIST_FILE = 'tests/compat/releasedRevisions.txt';

/** Returns null without git, or if the file is new. */
function readReleased(path: string): StoredRevision[] | null {
  const { status, stdout } = spawnSync('git', ['show', `main:${path}`], { encoding: 'utf8' });
  return status === 0 ? JSON.parse(stdout) : null;
}

function listCurrent(id: string, text: string): StoredRevision[] {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(`${id} is invalid; "orrery sim ${id}" says why`);
  const task = parsed.scenario.summary?.task?.document;
  return [Object(parsed.document), ...(task ? [task] : [])].map(toStoredRevision);
}

/** The lines of `LIST_FILE`, each an id and a revision. */
const listed = new Set(existsSync(LIST_FILE) ? readFileSync(LIST_FILE, 'utf8').split('\n') : []);
listed.delete('');
for (const [id, text] of Object.entries(SCENARIO_TEXTS)) {
  const path = `public/archive/${id}.revisions.json`;
  const stored = readStoredRevisions(id);
  const released = readReleased(path) ?? stored;
  const added = listCurrent(id, text).filter(
    ({ revision }) => !released.some((entry) => entry.revision === revision),
  );
  const kept = [...released, ...added];
  for (const { revision } of stored) listed.delete(`${id} ${revision}`);
  for (const { revision } of kept) listed.add(`${id} ${revision}`);
  for (const { revision } of added) process.stdout.write(`stored ${id} ${revision}\n`);
  writeFileSync(path, `[\n${kept.map((entry) => JSON.stringify(entry)).join(',\n')}\n]\n`);
}
writeFileSync(LIST_FILE, `${[...listed].sort().join('\n')}\n`);
