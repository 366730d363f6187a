/** What is derived from all lessons: search, the index and the chapters' summaries. */

import { describe, expect, test } from 'vitest';
import { listCommandNames } from '../../../../../src/features/activities/lesson/lessonDigest';
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import { searchEntries } from '../../../../../src/features/pages/palette/paletteEntry';
import {
  listChapterLessons,
  rankSnippets,
} from '../../../../../src/features/pages/review/chapterReview';
import { toCatalogEntry } from '../../../../../src/features/session/catalog/catalogEntry';
import { getPathIndex, LESSON_PATH } from '../../../../../src/features/session/catalog/lessonPath';
import { groupTerms } from '../../../../../src/features/session/catalog/termGroups';
import { GLOSSARY } from '../../../../../src/i18n/glossary';
import { createOrreryStore } from '../../../../../src/store/store';
import { listShownYaml } from '../../../../../src/worker/experiments/experimentYaml';
import { readRecordedFacts } from '../../../../../tools/build/lessonFacts';
import { readDigest } from '../../../../support/testApp';
import { SHIPPED } from '../../../scenario/shipped/shipped';

const digests = SHIPPED.map(readDigest).toSorted((a, b) => getPathIndex(a.id) - getPathIndex(b.id));
const entries = buildPaletteEntries(
  createOrreryStore({}).getState(),
  SHIPPED.map(toCatalogEntry),
  digests,
);
const findLessons = (query: string) =>
  searchEntries(entries, query).flatMap(({ id }) => /^scenario\/(.*)/.exec(id)?.[1] ?? []);

describe('search', () => {
  test('every term of every lesson finds it, in both languages', () => {
    const searches = SHIPPED.flatMap(({ id, summary }) =>
      (summary?.terms ?? []).flatMap(({ en, ko }) => [en, ko].map((query) => ({ id, query }))),
    );
    expect(searches.length).toBeGreaterThan(100);
    expect(searches.filter(({ id, query }) => !findLessons(query).includes(id))).toEqual([]);
  });

  test('every glossary term and every command finds its lesson', () => {
    const searches = [
      ...GLOSSARY.filter(({ lesson }) => SHIPPED.some(({ id }) => id === lesson)).flatMap(
        ({ lesson, name }) => [name.en, name.ko].map((query) => ({ id: lesson, query })),
      ),
      ...digests.flatMap(({ id, commands }) =>
        commands.map((name) => ({ id, query: name.split(' ')[1] ?? '' })),
      ),
    ];
    expect(searches.filter(({ id, query }) => !findLessons(query).includes(id))).toEqual([]);
  });

  test.each([
    ['라벨', '레이블'],
    ['라벨 셀렉터', '레이블 셀렉터'],
    ['PVC', 'PersistentVolumeClaim'],
    ['Master  Node', 'control plane'],
    ['replica sets', 'ReplicaSet'],
    ['정족수', '쿼럼'],
    ['의도한상태', '의도한 상태'],
    ['테인트'.normalize('NFD'), '테인트'],
  ])('%s finds the best lesson for %s', (spelling, term) => {
    expect(findLessons(spelling)).toContain(findLessons(term)[0]);
  });

  test.each([
    ['nodeSelectorTerms', 'affinity'],
    ['initial-cluster', 'etcd-backup'],
    ['--data-dir', 'etcd-backup'],
    ['scoringStrategy', 'custom-scheduler'],
  ])('the key or flag %s finds %s', (query, id) => {
    expect(findLessons(query)).toContain(id);
  });

  test('a lesson that teaches a term comes before one that only mentions it, and shows the term', () => {
    const run = () => undefined;
    const lesson = { group: 'scenarios', title: { en: 'A', ko: 'A' }, run } as const;
    const mentions = { ...lesson, id: 'mentions', detail: { en: 'A taint.', ko: '' } };
    const teaches = { ...lesson, id: 'teaches', detail: { en: 'B', ko: 'B' }, terms: ['taint'] };
    expect(searchEntries([mentions, teaches], 'taint')).toMatchObject([
      { id: 'teaches', detail: { en: 'taint · B' } },
      { id: 'mentions' },
    ]);
  });

  test.each([
    ['kubectl describe pod web-1', ['kubectl describe pod']],
    ['kubectl -n kube-system get lease/a -o yaml', ['kubectl get lease']],
    ['kubectl cordon node-1; sleep 5; kubectl drain node-1', ['kubectl cordon', 'kubectl drain']],
    ['etcdctl --endpoints=e1:2379 get color', ['etcdctl get']],
    ['etcdutl snapshot restore backup.db', ['etcdutl snapshot restore']],
    ['etcdctl member add e4 --learner', ['etcdctl member add']],
  ])('the commands in `%s` are named %j', (line, names) => {
    expect(listCommandNames(line)).toEqual(names);
  });
});

test.each(['en', 'ko'] as const)('the %s index has every term, once for each component', (lang) => {
  const groups = groupTerms(digests, lang).map(({ terms }) =>
    terms.map(({ name }) => name[lang].toLowerCase()),
  );
  for (const names of groups) expect(names).toEqual([...new Set(names)]);
  const taught = SHIPPED.flatMap(({ summary }) => summary?.terms ?? []);
  expect(new Set(groups.flat())).toEqual(new Set(taught.map((name) => name[lang].toLowerCase())));
});

test("a summary's YAML and commands are those of the lessons' runs, or of an experiment's solution", () => {
  for (const chapter of LESSON_PATH) {
    const lessons = listChapterLessons(chapter, digests);
    const blocks = lessons.flatMap(({ id }) => readRecordedFacts(id)?.real.flat() ?? []);
    const solutions = SHIPPED.filter(({ id }) => lessons.some((lesson) => lesson.id === id))
      .flatMap(({ lesson }) => lesson)
      .flatMap(({ experiment }) =>
        experiment?.showMe ? listShownYaml(experiment, experiment.showMe.right) : [],
      )
      .map(({ lines }) => ({ lines: lines.map((text) => ({ text, isMarked: false })) }));
    for (const { command, lines } of rankSnippets(lessons))
      expect([...blocks, ...solutions]).toContainEqual(
        expect.objectContaining(lines.length > 0 ? { lines } : { command }),
      );
  }
  const [object, command] = digests.find(({ id }) => id === 'replicas-heal')?.snippets ?? [];
  expect(object?.lines.map(({ text }) => text)).toContain('  replicas: 3');
  expect(command?.command).toBe('kubectl describe replicaset web');
});

test("a summary marks Orrery's own notation, and prefers `snapshot save` to a plain put", () => {
  const snippets = LESSON_PATH.flatMap((chapter) =>
    rankSnippets(listChapterLessons(chapter, digests)),
  );
  const invented = snippets.filter(({ lines }) =>
    lines.some(({ text }) => /^(n\d>|[rw]:|watch:) /.test(text)),
  );
  expect(new Set(invented.map(({ isSimulated }) => isSimulated))).toEqual(new Set([true]));
  expect(snippets.filter(({ command, isSimulated }) => command && isSimulated)).toEqual([]);
  const commands = snippets.flatMap(({ command }) => command ?? []);
  expect(commands.find((line) => / snapshot save | put x /.test(line))).toContain('snapshot save');
});

test('a summary shows a binding after its own role, and how to test it', () => {
  const snippets = LESSON_PATH.filter(({ slug }) => slug === 'apiserver').flatMap((chapter) =>
    rankSnippets(listChapterLessons(chapter, digests)),
  );
  const names = snippets.map(({ heading, command }) => command ?? heading).join();
  expect(names).toContain('Role pod-reader,RoleBinding read-pods');
  expect(names.match(/Role pod-reader/g)).toHaveLength(1);
  expect(names).toContain('kubectl auth can-i');
});
