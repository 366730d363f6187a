import { expect, test } from 'vitest';
import { rewritten, SPELLINGS, valueAt, writtenIn } from '../../src/app/building/draftText';
import { csvOf } from '../../src/app/exporting/sheetRows';
import { formatLink, parseLink } from '../../src/link/link';

const MANIFEST = '---\n# theirs\nkind:   Secret\nmode: 0755\n';
const TEXT = `# head
apiVersion: orrery/v1
# about the seed
seed: 1 # one
cluster:
  network:
    loss: 0.10 # lossy
  nodes: 2 # two
strange: &kept [1, 2]
again: *kept
${MANIFEST}`;

test('the form loses no comment, nothing that it does not know, and no byte of a manifest', () => {
  const text =
    rewritten(TEXT, [
      [['seed'], undefined],
      [['cluster', 'network', 'loss'], undefined],
      [['cluster', 'nodes'], [{ name: 'a' }]],
      [['cluster', 'nodes', 0, 'labels'], SPELLINGS.labels.read('gpu=true, n=1')],
      [['cluster', 'etcd', 'members'], 5],
    ]) ?? '';
  expect(writtenIn(text)).toEqual({
    apiVersion: 'orrery/v1',
    cluster: { nodes: [{ name: 'a', labels: { gpu: 'true', n: '1' } }], etcd: { members: 5 } },
    strange: [1, 2],
    again: [1, 2],
  });
  for (const comment of TEXT.match(/#.*/g) ?? []) expect(text).toContain(comment);
  expect(text.endsWith(MANIFEST)).toBe(true);
});

test('a value changes alone, whatever its type was; an alias is not written through', () => {
  expect(rewritten(TEXT, [[['cluster', 'network', 'loss'], 0.5]])).toContain('loss: 0.5 # lossy');
  expect(valueAt(writtenIn(rewritten(TEXT, [[['seed'], '7']]) ?? ''), ['seed'])).toBe('7');
  expect(rewritten(TEXT, [[['again', 0], 3]])).toBeNull();
  expect(writtenIn('a: [')).toBeNull();
});

test('a draft travels in a link with its comments', async () => {
  const link = { route: { kind: 'build', text: TEXT }, view: {} } as const;
  expect(await parseLink(await formatLink(link))).toEqual({ link, problems: [] });
});

test('CSV quotes what would end a cell, and hands no formula to a spreadsheet', () => {
  expect(csvOf([['a,"b"', '=1+1', '-3']])).toBe('\uFEFF"a,""b""",\'=1+1,-3\r\n');
  for (const formula of ['+1+\nHYPERLINK("x")', '\t=1+1', '-A1+B1'])
    expect(csvOf([[formula]])).toMatch(/^\uFEFF"?'/);
});
