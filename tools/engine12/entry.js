/** The archive's interface. build.ts copies this file to the root of engine 12's source. */

import DOCUMENTS from './documents.json';
import { selectObjects } from './src/api/selectObjects';
import { verifyFingerprint } from './src/cli/linkProof';
import { createHistory } from './src/player/history';
import { createHeadlessLimits } from './src/player/runLimits';
import { hashLab } from './src/protocols/assignment/formats';
import { compileRun } from './src/scenario/compile';
import { gradeLab as gradeWork } from './src/scenario/grading/gradeLab';
import { getOutcome } from './src/scenario/outcome';
import { readDocument } from './src/scenario/read';
import { unpackActions } from './src/scenario/unpackBranches';
import { runUntil } from './src/sim/kernel/run';
import { loadComponents } from './src/sim/registry';

function findDocument(source) {
  if (typeof source !== 'string') return source;
  return Object.hasOwn(DOCUMENTS, source) ? DOCUMENTS[source] : null;
}

export async function openRun({ source, seed, actions: packed, until }) {
  const { scenario } = readDocument({ ...findDocument(source), seed });
  if (scenario === undefined) return null;
  const { actions } = unpackActions(packed, { ...scenario, until: Number.MAX_SAFE_INTEGER });
  const input = { scenario, seed, actions, until };
  const modules = await loadComponents(scenario.cluster, input);
  let { system, world } = compileRun(input, modules);
  return {
    advance(limit) {
      world = runUntil(system, world, limit);
      return world.at;
    },
    listObjects: () => (scenario.cluster.kube === null ? [] : selectObjects(world, {})),
    getOutcome: () => getOutcome(world, { cluster: scenario.cluster, modules, cuts: [] }),
    async verifyFingerprint(claim) {
      const history = await createHistory(input, createHeadlessLimits(null));
      history.complete();
      return verifyFingerprint(claim, history);
    },
  };
}

export async function gradeLab({ lab, seed, work }, isCurrentCopy) {
  const document = findDocument(lab.isShipped ? lab.id : lab.document);
  if (readDocument(document).scenario?.lab === undefined) return null;
  const copy = isCurrentCopy ? hashLab(document) : work.copy;
  return gradeWork({ lab: { ...lab, document }, seed, work: { ...work, copy } });
}
