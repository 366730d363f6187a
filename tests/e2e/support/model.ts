/**
 * The parts of the model that tests run in Node to compare with the page. Tests load them with
 * `loadNodeModel`.
 */

export { createHistory } from '../../../src/player/history';
export { formatLink } from '../../../src/protocols/link/link';
export { readDocument } from '../../../src/scenario/read';
export { parseScenario } from '../../../src/scenario/yaml';
export { runBatch } from '../../../src/search/batch';
export { resolveSearch } from '../../../src/search/request';
export { createResultLink } from '../../../src/search/results';
