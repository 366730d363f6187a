import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { en } from '../../src/i18n/en';
import { ko } from '../../src/i18n/ko';
import { files, modules } from './files';

/** House style that the linter cannot express. */
const sources = files.filter((file) => /^(src|tests|scripts)\/.*\.(tsx?|mjs|css)$/.test(file));

/** This file names what it looks for. */
const SELF = 'tests/architecture/conventions.test.ts';

/** Names that mean the same in every folder: a component's doors, a drawing's three steps, a protocol's parts. */
const DOORS =
  /^(index|part|inquiries|panels|names|types|texts|schema|verbs|observe|layout|marks|draw|node|rules)$/;

describe('documents', () => {
  test('name and link only files that exist', () => {
    const known = new Set(files.map((file) => basename(file)));
    const gone = files
      .filter((file) => /(^|README|ARCHITECTURE|docs\/[^/]*)\.md$/.test(file))
      .flatMap((file) => {
        const text = readFileSync(file, 'utf8');
        const links = [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)]
          .map(([, path = '']) => path)
          .filter((path) => !existsSync(join(dirname(file), path)));
        const names = [...text.matchAll(/`([\w./-]+\.tsx?)`/g)]
          .map(([, path = '']) => path)
          .filter((path) =>
            path.includes('/') ? !known.has(basename(path)) : !isBelow(dirname(file), path),
          );
        const rooms = [...text.matchAll(/`((?:src\/)?(\w+)\/[\w./-]*\w)`/g)]
          .filter(([, , first = '']) => existsSync(join('src', first)))
          .map(([, path = '']) => path.replace(/^src\//, ''))
          .filter((path) => !['', '.ts', '.tsx'].some((end) => existsSync(join('src', path + end))))
          .filter((path) => !existsSync(join(dirname(file), path)));
        return [...links, ...names, ...rooms].map((path) => `${file}: ${path}`);
      });
    expect(gone).toEqual([]);

    function isBelow(folder: string, name: string): boolean {
      const start = folder === '.' ? '' : `${folder}/`;
      return files.some((path) => path.startsWith(start) && basename(path) === name);
    }
  });
});

describe('files', () => {
  test('of more than 600 lines say in their first comment why they are so long', () => {
    const silent = sources
      .filter((file) => file.startsWith('src/'))
      .map((file) => [file, readFileSync(file, 'utf8')] as const)
      .filter(([, text]) => text.split('\n').length > 601)
      .filter(
        ([, text]) => !/\blong\b[\s\S]*\bbecause\b/i.test(/\/\*[\s\S]*?\*\//.exec(text)?.[0] ?? ''),
      );
    expect(silent.map(([file]) => file)).toEqual([]);
  });

  test('have names of their own, but for the doors that every folder has', () => {
    // The command line calls its files by what they measure.
    const named = [...modules.keys()].filter((file) => !file.startsWith('src/cli/'));
    const nameOf = (file: string) => basename(file).replace(/\.tsx?$/, '');
    const names = named.map(nameOf).filter((name) => !DOORS.test(name));
    const twice = named.filter((file) => names.filter((name) => name === nameOf(file)).length > 1);
    expect(twice).toEqual([]);
  });

  test('hold no unfinished business, no escape hatch and no switched-off test', () => {
    const found = sources
      .filter((file) => file !== SELF)
      .filter((file) =>
        /\b(TODO|FIXME|XXX|HACK)\b|@ts-(ignore|nocheck)|dangerouslySetInnerHTML|\b(it|test|describe)\.(skip|only|todo)\b/.test(
          readFileSync(file, 'utf8'),
        ),
      );
    expect(found).toEqual([]);
  });

  test('name no machine and no download address', () => {
    const found = files
      .filter(
        (file) =>
          file !== SELF &&
          !file.startsWith('tests/conformance/vectors/') &&
          statSync(file).size < 2_000_000,
      )
      .filter((file) => /\/(work|farm)\/|"resolved": *"http/.test(readFileSync(file, 'utf8')));
    expect(found).toEqual([]);
  });
});

test("the page for lost links may run its own script: the policy has the script's hash", () => {
  const page = readFileSync('public/404.html', 'utf8');
  const [, script = ''] = /<script>([\s\S]*?)<\/script>/.exec(page) ?? [];
  expect(page).toContain(`'sha256-${createHash('sha256').update(script).digest('base64')}'`);
});

test('each part of the project and each component has a README', () => {
  const folders = [...below('src'), ...below('src/components')];
  expect(folders.filter((folder) => !existsSync(join(folder, 'README.md')))).toEqual([]);
});

function below(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(folder, entry.name));
}

describe('texts', () => {
  const shape = (value: unknown): unknown =>
    typeof value === 'object' && value !== null
      ? Object.fromEntries(
          Object.entries(value)
            .map(([key, inner]) => [key, shape(inner)])
            .sort(),
        )
      : typeof value;

  /** Every table of words in both languages, wherever it stands. */
  const TABLE = /^(export )?const (\w+)(?:: [^=]+)? = \{\s*(?:en|ko)(?:,|: \{)/gm;
  const tables = [...modules].flatMap(([file, text]) =>
    [...text.matchAll(TABLE)].map(([, shown, name = '']) => ({ file, name, shown })),
  );

  test('are found, and can be read from here', () => {
    expect(tables.length).toBeGreaterThan(10);
    expect(tables.filter(({ shown }) => shown === undefined)).toEqual([]);
  });

  test.each(tables)(
    '$name of $file are the same in English and Korean, and none is empty',
    async ({ file, name }) => {
      const { en, ko } = (await import(resolve(file)))[name];
      expect(shape(ko)).toEqual(shape(en));
      expect(JSON.stringify([en, ko])).not.toContain('""');
    },
  );

  test('of the shell are the same in English and Korean, and none is empty', () => {
    expect(shape(ko)).toEqual(shape(en));
    expect(JSON.stringify([en, ko])).not.toContain('""');
  });
});

test('links between documents lead somewhere', () => {
  const broken = files
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/\]\((?!https?:|#)([^)#]+)[^)]*\)/g)]
        .map((match) => join(dirname(file), match[1] ?? ''))
        .filter((target) => !existsSync(target))
        .map((target) => `${file} → ${target}`),
    );
  expect(broken).toEqual([]);
});
