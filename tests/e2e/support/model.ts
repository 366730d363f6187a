/**
 * The parts of the model that tests run in Node to compare with the page. Tests load them with
 * `loadNodeModel`.
 */

export { runBatch } from '../../../src/find/batch';
export { resolveFindJob } from '../../../src/find/request';
export { createResultLink } from '../../../src/find/results';
export { createHistory } from '../../../src/player/history';
export { formatLink } from '../../../src/protocols/link/link';
export { readDocument } from '../../../src/scenario/read/readDocument';
export { parseScenario } from '../../../src/scenario/read/yaml';
export { listMoves } from '../../../src/scenario/run/levelMoves';
export { packActions } from '../../../src/scenario/saved-work/packBranches';
export { RESTART_LAB } from '../../support/handIns';
