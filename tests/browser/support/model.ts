/** What tests ask the model in Node, to compare the page with it. They get it from `inNode()`. */
export { formatLink } from '../../../src/link/link';
export { historyOf } from '../../../src/player/history';
export { readDocument } from '../../../src/scenario/read';
export { parseScenario } from '../../../src/scenario/yaml';
export { explore } from '../../../src/search/expedition';
export { linkOfShown } from '../../../src/search/finds';
export { searchOf } from '../../../src/search/question';
