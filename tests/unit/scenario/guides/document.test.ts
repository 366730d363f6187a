/** What a guide's scenario document gets from its front matter, its blocks and the files beside it. */

import { describe, expect, test } from 'vitest';
import { formatGuideProblem, looksLikeGuide } from '../../../../src/scenario/guides/types';
import { readOnlyGuide, readTexts } from './support';

const block = (info: string, text: string) => `~~~${info}\n${text}\n~~~\n`;
const withSettings = (yaml: string) => `---\n${yaml}\n---\nText`;
const listProblems = (texts: Parameters<typeof readTexts>[0]) => {
  const { guides, problems } = readTexts(texts);
  return [...problems, ...guides.flatMap(({ warnings }) => warnings)].map(formatGuideProblem);
};

describe('front matter', () => {
  test.each([
    ['description: D', 'metadata.summary', 'D'],
    ['description: D\nsummary: S', 'metadata.summary', 'S'],
    ['title: "A\\tB"', 'metadata.title', 'A B'],
    ['topic: etcd', 'metadata.topic', 'controllers'],
    ['topic: etcd\nlessons: [score]', 'metadata.topic', 'etcd'],
    ['order: 2\nlessons: [score]', 'lab.order', 2],
    ['seed: 7', 'seed', 7],
    ['start: 15.5s', 'lab.start', '16s'],
    ['start: 30m', 'until', '1860s'],
    ['cluster: {nodes: 3}', 'cluster', { nodes: 3 }],
    ['cluster: one-node', 'cluster.nodes', []],
  ])('%j gives %s the value %j', (yaml, path, value) => {
    expect(readOnlyGuide(withSettings(yaml)).document).toHaveProperty(path, value);
  });

  test.each(['15s', '1801s', 'soon'])('cannot start at %s', (start) => {
    expect(listProblems({ 'a.md': withSettings(`start: ${start}`) })).toEqual([
      'a.md:2: start is not valid; write a time from 16s to 30m',
    ]);
  });
});

describe('a part', () => {
  test('loses the prompts and the output of its check, which is labelled without its #! line', () => {
    const { lab } = readOnlyGuide(
      block('sh check', '# Both\n$ ls a\na\n$ ls b') + block('sh check', '#!/bin/sh\nls `pwd`'),
    );
    expect(lab.goals).toMatchObject([
      { id: 'check-1-1', text: { en: 'Both' }, check: 'ls a\nls b' },
      { id: 'check-1-2', text: { en: "`ls 'pwd'`" }, check: '#!/bin/sh\nls `pwd`' },
    ]);
  });

  test('gets the footnotes and link targets that it uses, also through a footnote', () => {
    const { parts } = readOnlyGuide(
      '## A\na[^n]\n## B\nb\n## C\n[^n]: See [docs].\n\n[docs]: https://example.org/',
    );
    expect(parts.slice(0, 2).map(({ text }) => text.en)).toEqual([
      'a[^n]\n\n[^n]: See [docs].\n\n[DOCS]: <https://example.org/>',
      'b',
    ]);
  });

  test('lists a solution before one that it contains', () => {
    const inner = block('sh solution', 'ls');
    const { document } = readOnlyGuide(
      `${inner}\n<details><summary>Solution</summary>\n\n${inner}\n</details>`,
    );
    expect(document).toHaveProperty('lab.parts.0.solutions.0', expect.stringMatching(/^<details/));
  });

  test('takes over a setup before the first heading', () => {
    const { parts } = readOnlyGuide(
      `${block('sh setup', 'touch a')}## A\n${block('sh setup', 'touch b')}## B\nb`,
    );
    expect(parts.map(({ setup }) => setup?.text)).toEqual(['touch a\ntouch b', undefined]);
  });

  test('allows each action of its blocks once', () => {
    const crash = '- {do: crash, target: node01}';
    const { document } = readOnlyGuide(block('yaml action', `${crash}\n- ls\n${crash}`));
    expect(document).toHaveProperty('lab.allow', [{ do: 'crash' }]);
  });

  test("has its files from the start, before a later part's, and a script is executable", () => {
    const { document } = readOnlyGuide(
      `## A\n${block('sh file=~/a.sh', '#!/bin/sh')}${block('text file=b', '1')}## B\n${block('text file=b', '2')}`,
    );
    expect(Object(document).timeline.at(-1)).toMatchObject({
      files: { '/root/a.sh': '#!/bin/sh\n', '/root/b': '1\n' },
      command: 'bash',
      stdin: "chmod '+x' '/root/a.sh'",
    });
  });

  test('is refused if a hidden block swallows the next one', () => {
    expect(listProblems({ 'a.md': '~~~sh setup\nls\n~~~sh\npwd\n~~~' })).toEqual([
      'a.md:1: the block is not closed; end it with ```',
    ]);
  });
});

test.each([
  ['fewer parts', '## 가\n가'],
  ['another number of checks', `## 가\n가\n## 나\n${block('sh check', 'ls')}`],
])('a translation with %s is not used', (_, korean) => {
  const { warnings, parts } = readOnlyGuide({ 'a.md': '## A\na\n## B\nb', 'a.ko.md': korean });
  expect(warnings).toMatchObject([{ file: 'a.ko.md' }]);
  expect(parts[0]?.title.ko).toBe('A');
});

describe('a picture', () => {
  const bytes = (count: number) => new Uint8Array(count);

  test.each([
    ['a.bmp', { 'a.bmp': bytes(1) }, 'has an unknown format'],
    ['/a.png', { 'static/a.png': bytes(1) }, undefined],
    ['a.png', { 'static/a.png': bytes(1) }, 'is not among the files'],
    ['a.png) ![](b.png', { 'a.png': bytes(1), 'b.png': bytes(2_000_000) }, 'b.png is left out'],
  ])('at %s gets a warning only if it is left out', (address, files, warning) => {
    expect(listProblems({ 'a.md': `![](${address})`, ...files })).toEqual(
      warning === undefined ? [] : [expect.stringContaining(warning)],
    );
  });
});

describe('a Killercoda scenario', () => {
  const toIndex = (details: object, imageid = 'kubernetes-kubeadm-2nodes') =>
    JSON.stringify({ details, backend: { imageid } });
  const withAsset = (file: string, target = '~') =>
    toIndex({ assets: { host01: [{ file, target }] } });

  test.each([
    [' ', ':1: the file is empty'],
    ['{"details": {},\n"a": "https://example.org"\n// b\n}', ':3: JSON has no comments'],
    ['{"details": {\n"steps": [{},\n]}}', ':2: this is not valid JSON; remove the comma'],
    ['{"details": {\n"steps": 1}}', ':2: details.steps is not what Killercoda expects'],
    [toIndex({}, 'ubuntu'), 'the image ubuntu is not simulated'],
    [toIndex({ steps: [{ text: 'a.md' }] }), 'there is no file a.md'],
    [withAsset('*a*b*c*d*'), 'no file in assets matches'],
    [withAsset('*a*b*c*d*e*'), 'has too many wildcards'],
    [withAsset('a.png'), 'a.png is left out'],
    [withAsset('a.txt', '/..'), '/.. is not a folder'],
  ])('%s has the problem "%s"', (index, problem) => {
    const files = { 'index.json': index, 'assets/a.png': 'a', 'assets/a.txt': 'a' };
    expect(listProblems(files)).toEqual([expect.stringContaining(problem)]);
  });

  test("has its steps in order, with Katacoda's names for scripts, and no empty check", () => {
    const { parts, lab } = readOnlyGuide({
      'demo/index.json': toIndex({
        finish: { title: 'End', verify: 'empty.sh' },
        steps: [{ text: '/step.md', courseData: 'a.sh', code: 'a.sh' }],
        intro: {},
      }),
      'demo/step.md': '# Step',
      'demo/a.sh': 'pwd',
      'demo/empty.sh': '#!/bin/bash\n# Nothing',
    });
    expect(parts).toMatchObject([
      { title: { en: 'demo' } },
      { title: { en: 'Step' }, setup: { text: 'pwd' }, foreground: { text: "eval 'pwd'" } },
      { title: { en: 'End' } },
    ]);
    expect(lab.goals).toEqual([]);
  });
});

test('a folder without a guide, or with too many, is refused', () => {
  const pages = Array.from({ length: 501 }, (_, i) => [`a/${i}.md`, 'a']);
  expect(listProblems({ 'a/b.txt': 'b' }).join()).toMatch(/^a:1: there is no guide/);
  expect(listProblems(Object.fromEntries(pages)).join()).toContain('more than 500 guides');
});

test.each([
  [['a.yaml', 'b.MARKDOWN'], true],
  [['a.zip'], true],
  [['a/index.json'], true],
  [['a.yaml', 'myindex.json'], false],
])('the files %j look like a guide: %s', (paths, isGuide) => {
  expect(looksLikeGuide(paths)).toBe(isGuide);
});
