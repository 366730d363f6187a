import { expect, test } from 'vitest';
import { findChapter } from '../../../../src/features/catalog/lessonPath';
import { getReferenceLists } from '../../../../src/features/review/referenceLists';

function listNames(slug: string, kind: string) {
  const lists = getReferenceLists(findChapter(slug) ?? expect.fail(`no chapter ${slug}`));
  return lists.find((list) => list.kind === kind)?.entries.map(({ name }) => name.en);
}

test('a chapter lists only its own commands and ports, and no empty list', () => {
  expect(listNames('etcd', 'ports')).toEqual(['2379', '2380']);
  expect(listNames('cap', 'commands')).toEqual(['etcdctl get KEY --consistency=s']);
  expect(listNames('cap', 'ports')).toBeUndefined();
});
