/** `npm run revisions`, in temporary repositories. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { storeRevisions } from '../../../tools/codegen/storeRevisions';

const ARCHIVE = 'public/archive/lab.revisions.json';
const LIST = 'tests/compat/releasedRevisions.txt';
const SETTINGS = ['user.name=test', 'user.email=test@example.org', 'commit.gpgsign=false'];

function createCheckout({ branch = 'main' as string | null, folder = '.' } = {}) {
  const top = mkdtempSync(join(tmpdir(), 'revisions-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const root = join(top, folder);
  for (const path of ['public/archive', 'tests/compat'])
    mkdirSync(join(root, path), { recursive: true });
  const git = (...args: string[]) =>
    execFileSync('git', [...SETTINGS.flatMap((it) => ['-c', it]), ...args], {
      cwd: top,
      stdio: 'pipe',
    });
  if (branch !== null) git('init', '-b', branch);
  const store = (revision: string, document = {}) =>
    storeRevisions(root, new Map([['lab', [{ revision, document }]]]));
  function commit(revision: string, document = {}) {
    store(revision, document);
    git('add', '.');
    git('commit', '-m', revision);
  }
  function expectKept(...revisions: string[]) {
    const read = (path: string) => readFileSync(join(root, path), 'utf8');
    expect(JSON.parse(read(ARCHIVE))).toMatchObject(revisions.map((revision) => ({ revision })));
    expect(read(LIST)).toBe(revisions.map((revision) => `lab ${revision}\n`).join(''));
  }
  return { root, git, store, commit, expectKept };
}

test.each([
  ['a stale main', 'main', ['checkout', '-b', 'work']],
  ['a detached head', 'main', ['checkout', '--detach']],
  ['no main', 'trunk', ['checkout', '-b', 'work']],
])('a committed revision is kept with %s', (_, branch, checkout) => {
  const { git, store, commit, expectKept } = createCheckout({ branch });
  commit('a');
  git(...checkout);
  commit('b');
  expect(store('c')).toEqual(['stored lab c']);
  expectKept('a', 'b', 'c');
});

test('a revision from another branch is kept before the merge is committed', () => {
  const { git, store, commit, expectKept } = createCheckout();
  commit('a');
  git('checkout', '-b', 'other');
  commit('b');
  git('checkout', 'main');
  git('merge', '--no-commit', '--no-ff', 'other');
  store('c');
  expectKept('a', 'b', 'c');
});

test('a draft that was never committed is replaced', () => {
  const { store, commit, expectKept } = createCheckout();
  commit('a');
  store('b');
  expect(store('c')).toEqual(['dropped lab b, which was never committed', 'stored lab c']);
  expectKept('a', 'c');
});

test('deleted revisions and lines are restored, also from a large file in a subfolder', () => {
  const { root, store, commit, expectKept } = createCheckout({ branch: 'trunk', folder: 'orrery' });
  commit('a', { text: 'x'.repeat(2_000_000) });
  rmSync(join(root, ARCHIVE));
  writeFileSync(join(root, LIST), '');
  store('b');
  expectKept('a', 'b');
});

test.each([
  ['without git', null],
  ['in a repository that does not track the archive', 'main'],
])('nothing is dropped %s', (_, branch) => {
  const { store, expectKept } = createCheckout({ branch });
  store('a');
  store('b');
  expectKept('a', 'b');
});

test('a revision keeps the last expectations that it had, and the moments that they name', () => {
  const { root, store, commit } = createCheckout();
  commit('a', { expect: ['first'], moments: { early: 1 } });
  commit('a', { expect: ['last'], moments: { late: 2 } });
  store('b', { expect: ['other'] });
  const [{ document }] = JSON.parse(readFileSync(join(root, ARCHIVE), 'utf8'));
  expect(document).toEqual({ expect: ['last'], moments: { early: 1, late: 2 } });
});
