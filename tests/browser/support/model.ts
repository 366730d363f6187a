/**
 * The parts of the model that tests run in Node to compare with the page. Tests load them with
 * `loadNodeModel`.
 */
export { formatLink } from '../../../src/link/link';
export { createHistory } from '../../../src/player/history';
export { readDocument } from '../../../src/scenario/read';
export { parseScenario } from '../../../src/scenario/yaml';
export { runBatch } from '../../../src/search/expedition';
export { createResultLink } from '../../../src/search/finds';
export { resolveSearch } from '../../../src/search/question';
