import { expect, test } from 'vitest';
import {
  listRepositoryFiles,
  parseCloneUrl,
  toFileUrl,
} from '../../../../../src/sim/base/text/repositoryUrl';

const REPOSITORY = { name: 'App', filePrefix: 'https://example.com/team/app/raw/HEAD/' };

test.each([
  ['https://example.com/Team/App', REPOSITORY],
  ['https://example.com/Team/App.git/', REPOSITORY],
  ['git@example.com:Team/App.git', REPOSITORY],
  ['https://example.com/App', null],
  ['https://example.com/team/..', null],
])('%s names the repository %j', (url, repository) => {
  expect(parseCloneUrl(url)).toEqual(repository);
});

test("a clone has the repository's files by their paths, and none outside its folder", () => {
  const urls = {
    [toFileUrl(REPOSITORY, 'docs/a b%20.md')]: 'kept',
    [toFileUrl(REPOSITORY, '../outside')]: 'skipped',
    'https://example.com/team/other/raw/HEAD/a': 'skipped',
  };
  expect(listRepositoryFiles(REPOSITORY, urls)).toEqual([['docs/a b%20.md', 'kept']]);
});
