/** Leaves out of the page the stored revisions that it would never read. */

import { SCENARIO_TEXTS } from '../../src/cli/scenarioTexts';
import { isLabDocument } from '../../src/scenario/labs/seeds';
import { computeRevision, type StoredRevision } from '../../src/scenario/revisions';
import { parseScenarioCached } from './drawFigure';

/**
 * The page has the current revision already. Its stored copy matters only to work that names none,
 * which finds it by `lastEngine`: a lab then starts from that copy, and a later entry must not match.
 */
export function listEarlierRevisions(
  id: string,
  stored: readonly StoredRevision[],
): StoredRevision[] {
  const parsed = parseScenarioCached(SCENARIO_TEXTS[id] ?? '');
  if (!('scenario' in parsed)) return [...stored];
  const task = parsed.scenario.summary?.task?.document;
  const current = [Object(parsed.document), ...(task ? [task] : [])].map(computeRevision);
  return stored.filter(({ revision, lastEngine, document }, i) => {
    if (!current.includes(revision)) return true;
    if (lastEngine === undefined) return false;
    return isLabDocument(document) || stored.slice(i + 1).some(isOldStartingCluster);
  });
}

function isOldStartingCluster({ lastEngine, document }: StoredRevision): boolean {
  return lastEngine !== undefined && !isLabDocument(document);
}
