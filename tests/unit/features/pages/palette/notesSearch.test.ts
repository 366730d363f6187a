import { expect, test } from 'vitest';
import { listSections, type Notes } from '../../../../../src/features/pages/notes/notesDocument';
import { toNotesPages } from '../../../../../src/features/pages/palette/answers/notesPages';
import type { PaletteEntry } from '../../../../../src/features/pages/palette/paletteEntry';
import { findFirstThree, notes, store } from './shippedSearch';

/** Returns the English text of each of the results that opens `link`. */
function listTextsAt(link: string, results: readonly PaletteEntry[]): string[] {
  return results.flatMap(({ id, run, detail }) => {
    const links: string[] = [];
    if (/^(?:answer\/|notes$)/.test(id))
      run({ navigate: (it: string) => links.push(it), store } as never);
    return links.includes(link) ? (detail?.en ?? '') : [];
  });
}

function expectSection(question: string, section: string, words: RegExp | string): void {
  const results = findFirstThree(question);
  const texts = listTextsAt(`#/notes/${section}`, results);
  expect(texts.join('\n'), results.map(({ title }) => title.en).join('\n')).toMatch(words);
}

test.each(['Notes', '노트'])('"%s" offers the page', (query) => {
  expect(listTextsAt('#/notes', findFirstThree(query))).toHaveLength(1);
});

test.each([notes.en, notes.ko].flatMap(listSections))('$title leads to $id', ({ title, id }) => {
  expectSection(title, id, /./);
});

// biome-ignore format: a table
test.each([
  ['RDBMS', '관계형'], ['Relational', '관계형 데이터베이스'], ['MongoDB', '몽고디비'], ['HBase', 'HBase는'],
  ['Redis', '레디스'], ['CouchDB', '카우치디비'], ['Cassandra', '카산드라'], ['DynamoDB', '다이나모디비'],
  ['Riak', '리악'],
])('the store %s, or %s, leads to its section', (en, ko) => {
  for (const name of [en, ko]) expectSection(name, 'databases', new RegExp(en, 'i'));
});

test.each([
  '--enable-admission-plugins',
  '--bind-address',
  '--advertise-address',
  '--allow-privileged',
  '--apiserver-count',
  '--cors-allowed-origins',
  '--cert-dir',
  '--token-auth-file',
])('the flag %s leads to its section', (flag) => {
  for (const query of [flag, `${flag} 옵션`]) expectSection(query, 'options', flag);
});

test.each(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])(
  'the effect %s leads to its section',
  (effect) => {
    for (const query of [effect, `${effect} 효과`])
      expectSection(query, 'taints', new RegExp(`\\b${effect}`));
  },
);

/** Model-written wordings, after their section and a word of the passage that answers them. */
// biome-ignore format: a table
const WORDINGS: [string, RegExp, string[]][] = [
  ['scoring', /random/, [
    'what if two nodes have equal scores', 'two nodes get the same score', 'scheduler tie break',
    'which node wins a tie', 'nodes with identical scores',
    '두 노드의 점수가 같으면', '동점이면 어느 노드를 고르나요', '노드 점수가 똑같을 때', '스코어가 동일하면 어떻게 되나요',
  ]],
  ['reads', /slow/, [
    'follower read with a slow leader', 'does a slow leader slow down reads from a follower',
    'reading from a follower when the leader is lagging', 'do follower reads wait for the leader',
    '리더가 느리면 팔로워 읽기도 느려지나요', '리더가 느릴 때 팔로워에서 읽으면', '느린 리더 팔로워 읽기',
  ]],
  ['cloud-nodes', /stopped/, [
    'what if a machine is stopped', 'stopped machine vs deleted machine', 'what happens to the node when I stop the VM',
    'cloud instance is shut down but not deleted', 'machine powered off in the cloud',
    '머신을 정지하면 노드는 어떻게 되나요', '머신 중지와 삭제의 차이', '클라우드에서 VM을 끄면', '인스턴스를 중지하면 노드가 삭제되나요',
  ]],
  ['checks', /Authentication/i, ['요청이 유효한지 판단', 'is a request valid']],
];

test.each(
  WORDINGS.flatMap(([section, word, questions]) =>
    questions.map((question) => ({ question, section, word })),
  ),
)('$question is answered by $section', ({ question, section, word }) => {
  expectSection(question, section, word);
});

const passages = toNotesPages(notes.en, notes.ko).flatMap((page) => page.passages);

test('a claim is put as a question', () => {
  const claims = listSections(notes.en)
    .flatMap(({ lead, rest }) => [...lead, ...rest])
    .filter((block) => 'belief' in block);
  expect(
    passages.filter(({ en, ko }) => en.startsWith('Is it true? ') && ko.startsWith('정말일까요? ')),
  ).toHaveLength(claims.length);
});

function createNotes(...lead: object[]): Notes {
  const section = { id: 'a', title: 'A', lead, figure: null, rest: [], code: [] };
  return { parts: [{ title: 'etcd', sections: [section] }] } as never;
}

const element = (tag: string, ...children: unknown[]) => ({ tag, children });

test('a row has its columns’ headings', () => {
  const row = (...cells: string[]) => element('tr', ...cells.map((cell) => element('td', cell)));
  const head = element('thead', row('Store', 'Fast'));
  const table = createNotes(element('table', head, element('tbody', row('Riak', 'AP'))));
  expect(toNotesPages(table, table)[0]?.passages[0]?.en).toBe('Store: Riak · Fast: AP');
});

test('paragraphs that the languages divide differently stay together', () => {
  const claim = { belief: ['“X.”'], answer: ['No.'], showMe: null };
  const en = createNotes(element('p', 'One.'), element('p', 'Two.'), claim);
  const ko = createNotes(element('p', '하나. 둘.'), claim);
  expect(toNotesPages(en, ko)[0]?.passages).toMatchObject([
    { en: 'One. Two.', ko: '하나. 둘.' },
    { en: 'Is it true? “X.” No.', ko: '정말일까요? “X.” No.' },
  ]);
});
