/** No example of the manual escapes the tests that run them, or depends on what a release may rewrite. */

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { COMMANDS, runOrrery } from '../../../src/cli/orrery';
import { listEditions } from '../../../src/scenario/editions/editions';
import { HOME_PICTURES } from '../../../src/store/homePictures';
import {
  CODE_BLOCKS,
  type CodeBlock,
  findRunner,
  fitOutput,
  listExchanges,
  listLines,
  PAGES,
  parseCodeBlocks,
} from '../../support/manualExamples';

const DATA_LANGUAGES = ['text', 'yaml', 'json', 'diff', 'markdown', 'md', 'mermaid'];
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));

const withoutNpx = (line: string) => line.replace('npx --no-install ', '');
const listPlaces = (blocks: readonly CodeBlock[]) => blocks.map(({ place }) => place);

/** A contributor's command builds or tests Orrery, so a test can only check what it names. */
function isContributorCommand(command: string): boolean {
  const [, script] = /^npm (?:run (?:-s )?)?(\S+)/.exec(command) ?? [];
  if (script !== undefined) return script === 'ci' || script in scripts;
  const [, path] = /^npx vitest run (\S+)$/.exec(command) ?? [];
  return path !== undefined && existsSync(path);
}

test('every program runs, or only repeats lines that run elsewhere', () => {
  const runLines = CODE_BLOCKS.filter((it) => /terminal|shell/.test(findRunner(it) ?? ''))
    .flatMap(listExchanges)
    .flatMap(({ lines }) => lines.map(withoutNpx));
  const isCovered = (line: string) =>
    runLines.includes(withoutNpx(line)) || line.split(' && ').every(isContributorCommand);
  const escaped = CODE_BLOCKS.filter((block) => {
    const { language, code, notes } = block;
    if (DATA_LANGUAGES.includes(language) || notes['not run'] !== undefined) return false;
    if (language === 'console') return !code.startsWith('$ ');
    return findRunner(block) === null && !(language === 'sh' && listLines(code).every(isCovered));
  });
  expect(listPlaces(escaped), 'say what it prints; see docs/contributors.md').toEqual([]);
});

test('only examples that need other software are not run', () => {
  expect(
    CODE_BLOCKS.flatMap(({ page, notes }) =>
      notes['not run'] === undefined ? [] : `${page}: ${notes['not run']}`,
    ).sort(),
  ).toEqual([
    'docs/cli.md: needs Docker and kind',
    "docs/cli.md: needs Kubernetes' own servers, which the nightly tests start",
  ]);
});

test('every example promises a result', () => {
  const silent = CODE_BLOCKS.filter((block) => {
    const runner = findRunner(block);
    if (runner === 'script') return !/^ *assert(\.(equal|deepEqual|match))?\(/m.test(block.code);
    if (runner === null || runner === 'embed') return false;
    return !listExchanges(block).some(({ shown }) => /[^…\s]/.test(shown));
  });
  expect(listPlaces(silent)).toEqual([]);
});

test('a script loads a cluster that never changes, or pins one', () => {
  const ids = CODE_BLOCKS.flatMap(({ code }) =>
    [...code.matchAll(/loadScenario\('([^'@]+)'\)/g)].map(([, id]) => id),
  );
  expect(ids).not.toEqual([]);
  expect(HOME_PICTURES).toEqual(expect.arrayContaining(ids));
});

test("an example that shows a lesson's output or embeds it names its edition", () => {
  const unpinned = CODE_BLOCKS.filter(({ language, code }) =>
    [...code.matchAll(/(?:\$ orrery \w+ '?|#\/s\/)([a-z-]+)(.*)/g)].some(
      ([, id = '', rest = '']) =>
        /console|html/.test(language) &&
        listEditions(id).length > 0 &&
        !/^@|\bed=|--editions/.test(rest),
    ),
  );
  expect(listPlaces(unpinned)).toEqual([]);
});

test.each([...COMMANDS.keys()])(
  'the options that the text gives `orrery %s` exist',
  async (name) => {
    let help = '';
    const write = (text: string) => {
      help += text;
    };
    await runOrrery([name, '--help'], { out: write, err: write, readStdin: () => '' });
    const call = new RegExp(`\`(?:npx --no-install )?orrery ${name} [^\`\n]+\``, 'g');
    const named = PAGES.flatMap((page) => readFileSync(page, 'utf8').match(call) ?? []).flatMap(
      (line) =>
        withoutNpx(line)
          .replace(/'[^']*'/g, '')
          .match(/--[\w-]+/g) ?? [],
    );
    expect(help.match(/--[\w-]+/g)).toEqual(expect.arrayContaining(named));
  },
);

describe('the reader of examples', () => {
  test('finds indented blocks, and none inside a quoted file', () => {
    const page = '````md\n```sh\nls\n```\n````\n\n1. Type:\n\n   ```\n   pwd\n   ```\n';
    expect(parseCodeBlocks('a.md', page)).toMatchObject([
      { place: 'a.md:1', language: 'md' },
      { place: 'a.md:9', language: 'sh', code: 'pwd\n' },
    ]);
  });

  test('runs the `$` lines of a comment, but not those that a program prints', () => {
    const listRun = (output: string) =>
      parseCodeBlocks('a.md', `~~~sh\nls\n~~~\n\n${output}\n`)
        .slice(0, 1)
        .flatMap(listExchanges)
        .map(({ lines, shown }) => [...lines, shown]);
    expect(listRun('```text\na\n$ pwd\n```')).toEqual([['ls', 'a\n$ pwd\n']]);
    expect(listRun('<!-- prints:\na\n$ pwd\n/\n-->')).toEqual([
      ['ls', 'a\n'],
      ['pwd', '/\n'],
    ]);
  });

  test.each([
    ['rm -r /etc/kubernetes', 'terminal'],
    ['orrery why 1', 'terminal'],
    ['kubectl describe pod web | orrery explain -', 'shell'],
    ['npx --no-install orrery --class', 'shell'],
  ])('gives `%s` to the %s', (line, runner) => {
    const [block] = parseCodeBlocks('a.md', `~~~sh\n${line}\n~~~\n\n<!-- prints:\nok\n-->\n`);
    expect(block && findRunner(block)).toBe(runner);
  });

  test.each([
    ['a\n…\n', 'a\nb\nc\n', 0, true],
    ['a\n…\n', 'a\n', 0, true],
    ['a\n', 'a\nb\n', 0, false],
    ['b\n', 'a\nb\n', 0, false],
    ['a.\n', 'ab\n', 0, false],
    ['a\n…\n', 'a\nb\n', 2, false],
    ['…\n[exit 1]\n', 'a\n', 1, true],
    ['…\n[exit 1]\n', 'a\n', 2, false],
  ])('compares %j with %j and exit code %i', (shown, output, exitCode, fits) => {
    const exchange = { lines: [], shown, showsExitCodes: true };
    expect(fitOutput(exchange, [{ output, exitCode }]) === shown).toBe(fits);
  });
});
