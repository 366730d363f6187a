/** The page's store changes only through the named actions of src/store. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { modules } from './projectFiles';

/** The names of the small stores that src/store/README.md lists, which their users set directly. */
const SMALL_STORES = [
  'consoleStore',
  'findStore',
  'handedGuide',
  'markStore',
  'offlineStatusStore',
  'ownCourse',
  'playbackStore',
  'position',
  'roomStore',
  'screen',
  'useDrafts',
  'useRunOutcome',
];

/** Matches `a.setState`, `a(b).setState` and `{ setState } = a`. */
const SET_STATE = /(\w+(?:\(\w*\))?)\s*\??\.setState\b|\bsetState\b[^{}();]*\} = ([\w.]+)/g;

/** `this.setState` belongs to a React class component. */
function listForbiddenTargets(source: string): string[] {
  return [...source.matchAll(SET_STATE)]
    .map(([, called, destructured]) => called ?? destructured ?? '')
    .filter((target) => target !== 'this' && !SMALL_STORES.includes(target));
}

test("no module outside src/store sets the page's state", () => {
  const offenders = [...modules]
    .filter(([file, source]) => !file.startsWith('src/store/') && source.includes('setState'))
    .flatMap(([file, source]) => listForbiddenTargets(source).map((name) => `${file}: ${name}`));
  expect(offenders).toEqual([]);
});

test.each([
  'store.setState({ chain: null });',
  'this.store.setState({ chain: null });',
  'const renamed = orrery.store; renamed.setState({ chain: null });',
  'const { setState, getState } = orrery.store;',
  'promise.then(store.setState);',
])('the check finds %s', (line) => {
  expect(listForbiddenTargets(line)).toHaveLength(1);
});

test('the README names every file that creates a small store', () => {
  const readme = readFileSync('src/store/README.md', 'utf8');
  const unlisted = [...modules]
    .filter(([, source]) => /import \{[^}]*\bcreate(Store)?\b[^}]*\} from 'zustand/.test(source))
    .map(([file]) => file)
    .filter((file) => !file.startsWith('src/store/') && !readme.includes(file.slice('src'.length)));
  expect(unlisted).toEqual([]);
});
