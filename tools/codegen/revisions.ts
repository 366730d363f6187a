/** `npm run revisions` stores the current revision of each shipped lab, task and starting cluster. */

import { SCENARIO_TEXTS } from '../../src/cli/scenarioTexts';
import { type StoredRevision, toStoredRevision } from '../../src/scenario/revisions';
import { parseScenario } from '../../src/scenario/yaml';
import { storeRevisions } from './storeRevisions';

function listCurrent(id: string, text: string): StoredRevision[] {
  const parsed = parseScenario(text);
  if ('problems' in parsed) throw new Error(`${id} is invalid; "orrery sim ${id}" says why`);
  const task = parsed.scenario.summary?.task?.document;
  return [Object(parsed.document), ...(task ? [task] : [])].map(toStoredRevision);
}

const current = new Map(
  Object.entries(SCENARIO_TEXTS).map(([id, text]) => [id, listCurrent(id, text)]),
);
for (const change of storeRevisions(process.cwd(), current)) process.stdout.write(`${change}\n`);
