/** How the command line reads an instructor's guides from the disk, reports on them and serves them. */

import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { loadCourse } from '../../../src/cli/course';
import { buildCourseFiles, serveCourse } from '../../../src/cli/courseSite';
import { reportCourse } from '../../../src/cli/guideReport';
import { readShippedGuide } from '../../../src/cli/shippedGuides';

const ROOT = realpathSync(mkdtempSync(join(tmpdir(), 'courses-')));
afterAll(() => rmSync(ROOT, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const BROKEN = '---\nstart: soon\n---\nText';
const WITH_WARNING = '![](missing.png)';

/** Writes the files into a new folder `notes`, and returns its path. */
function writeFolder(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = join(mkdtempSync(join(ROOT, 'case-')), 'notes');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

function createIo() {
  const printed = { out: '', err: '' };
  const writeTo = (stream: keyof typeof printed) => (text: string) => {
    printed[stream] += text;
  };
  return { printed, io: { out: writeTo('out'), err: writeTo('err'), readStdin: () => '' } };
}

describe('reading', () => {
  test.each([
    ['Read a.txt.', ['a.txt']],
    ['Read /root/a.txt', ['a.txt']],
    ['cd app', ['app/b.txt']],
    ['The app is fine', []],
    ['See other.md', []],
  ])('a single page that says %j brings %j', async (text, names) => {
    const folder = writeFolder({
      'page.md': text,
      'other.md': 'a',
      'a.txt': 'a',
      'app/b.txt': 'b',
    });
    const { guides } = await loadCourse(join(folder, 'page.md'));
    const fileNames = guides.map(({ document }) =>
      Object.keys(Object(document).timeline.at(-1).files),
    );
    expect(fileNames).toEqual([names.map((name) => `/root/${name}`)]);
  });

  test('a single page brings its translation, also from a hidden folder', async () => {
    const folder = writeFolder({ '.drafts/a.md': '# One', '.drafts/a.ko.md': '# 하나' });
    const { guides } = await loadCourse(join(folder, '.drafts/a.md'));
    expect(guides).toMatchObject([{ title: { en: 'One', ko: '하나' } }]);
  });

  test('index.json stands for its folder', async () => {
    const index = '{"details": {"steps": [{"text": "step.md"}]}}';
    const folder = writeFolder({ 'index.json': index, 'step.md': 'Hello' });
    const { guides } = await loadCourse(join(folder, 'index.json'));
    expect(guides[0]?.document).toHaveProperty('lab.parts.0.text', 'Hello');
  });

  test('a problem in an archive is named by the archive and the path in it', async () => {
    const archive = zipSync({ 'a/b.md': new TextEncoder().encode(BROKEN) }, { mtime: 1e12 });
    const path = join(writeFolder({ 'a.zip': archive }), 'a.zip');
    expect((await loadCourse(path)).problems).toMatchObject([{ file: `${path}/a/b.md`, line: 2 }]);
  });

  test('a path that does not exist is refused', async () => {
    await expect(loadCourse(join(ROOT, 'nothing'))).rejects.toThrow('no such file or folder');
  });

  test('a shipped guide is found by its id', () => {
    expect(readShippedGuide('new-user')).toHaveProperty('metadata.name', 'new-user');
  });
});

describe('the report', () => {
  const block = (lines: string, mark = '') => `~~~sh ${mark}\n${lines}\n~~~\n`;
  const toGuide = (text: string) => `---\ncluster: empty-machine\n---\n${text}`;

  async function report(files: Readonly<Record<string, string>>, options = {}) {
    const folder = writeFolder(files);
    const { printed, io } = createIo();
    const defaults = { seed: 7, json: false, separate: false, together: false, folder: undefined };
    const code = await reportCourse(folder, { ...defaults, ...options }, io);
    const shorten = (text: string) => text.replaceAll(`${folder}/`, '');
    return { code, out: shorten(printed.out), err: shorten(printed.err) };
  }

  test('has the transcript of each part, then the remarks, then the counts', async () => {
    const text = [
      '## One\n',
      block('echo hello\ncat <name>'),
      block('# Always\necho quiet', 'check'),
      '## Two\n',
      block('true', 'setup'),
      block('NAME'),
      block('# Never\necho why; false', 'check'),
    ].join('');
    const { code, out } = await report({ 'a.md': toGuide(text) });
    expect(out.split('\n')).toEqual([
      'a · seed 7',
      '',
      '## 1. One',
      '$ echo hello',
      'hello',
      '$ cat <name>',
      '✓ Always',
      '',
      '## 2. Two',
      '✓ setup',
      '- a block without a command',
      '✕ Never',
      '    why',
      '',
      'a.md:7: skipped: cat <name>',
      '    the student has to fill in a placeholder',
      'a.md:10: warning: Always',
      expect.stringContaining('it passes on the untouched cluster'),
      'a.md:18: skipped: NAME',
      expect.stringContaining('no command was found'),
      'a.md:21: failed: Never',
      '    the check does not pass',
      'checks: 1 of 2 passed, 1 failed, 1 also without any work',
      'commands: 1 of 2 ran, 1 skipped',
      'setups: 1 of 1 ran',
      'shell blocks without a command: 1',
      '',
    ]);
    expect(code).toBe(1);
  });

  test('has only the counts of checks and commands for a guide without anything else', async () => {
    const { code, out, err } = await report({ 'a.md': toGuide(WITH_WARNING) });
    expect(out).toMatch(/\n\nchecks: none\ncommands: none\n$/);
    expect(err).toMatch(/^a.md:4: the picture missing.png/);
    expect(code).toBe(0);
  });

  test('replaces control characters, apart from tabs', async () => {
    const { out } = await report({ 'a.md': toGuide(block("printf 'a\\007b\\tc\\n'")) });
    expect(out).toContain('\na\ufffdb\tc\n');
  });

  test('counts several guides, and exits with 2 if one of them does not open', async () => {
    const failing = toGuide(block('true', 'fails'));
    const { code, out, err } = await report({
      'a.md': toGuide('A'),
      'b.md': failing,
      'c.md': toGuide('C'),
      'd.md': BROKEN,
    });
    expect(out).toMatch(/\n2 of 3 guides run to the end\n {2}✕ b.md\n$/);
    expect(err).toMatch(/^d.md:2: start is not valid/);
    expect(code).toBe(2);
  });

  test.each([
    [false, ['notes-course']],
    [true, ['guide-1', 'guide-2']],
  ])('as JSON, with separate chapters: %s, has a line for each of %j', async (separate, ids) => {
    const chapters = { '1.md': toGuide('A'), '2.md': toGuide('B') };
    const { out } = await report(chapters, { json: true, separate });
    const lines = out.trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line))).toMatchObject(
      ids.map((scenario) => ({ scenario, seed: 7, ok: true })),
    );
  });

  describe('of a course', () => {
    /** Passes alone, and fails after itself. */
    const CLASH = toGuide(block('mkdir /tmp/work'));
    const CLASHING = { '1.md': CLASH, '2.md': CLASH };
    const NEXT = '\n[Next](2.md)';
    const BACK = '\n[Back](README.md)';
    const MARKED = '---\ncluster: empty-machine\ncourse: true\n---\nText';

    async function listReports(files: Readonly<Record<string, string>>, options = {}) {
      const { code, out, err } = await report(files, { json: true, ...options });
      const lines = out.trimEnd().split('\n');
      return { code, ids: lines.map((line) => JSON.parse(line).scenario), err };
    }

    test.each([
      ['linked', 'are linked', { ...CLASHING, '1.md': CLASH + NEXT }],
      ['linked backward', 'are linked', { ...CLASHING, '2.md': `${CLASH}\n[Previous](1.md)` }],
      ['listed', 'are linked', { ...CLASHING, 'README.md': toGuide('[a](1.md) [b](2.md)') }],
      ['linked without numbers', 'are linked', { 'a.md': `${CLASH}\n[b](b.md)`, 'b.md': CLASH }],
      ['marked', 'are marked', { ...CLASHING, 'README.md': MARKED }],
      ['wrong alone too', 'are numbered', { ...CLASHING, '3.md': toGuide(block('cat /none')) }],
    ])('is one failing run if its pages are %s', async (_, reason, files) => {
      expect(await listReports(files)).toEqual({
        code: 1,
        ids: ['notes-course'],
        err: expect.stringMatching(`played together .* because they ${reason}.*--separate`),
      });
    });

    test('is one passing run if a numbered page needs an earlier one', async () => {
      const files = { '1.md': CLASH, '2.md': toGuide(block('ls /tmp/work')) };
      expect(await listReports(files)).toMatchObject({ code: 0, ids: ['notes-course'] });
    });

    test.each([
      ['one cross-reference', { ...CLASHING, '1.md': CLASH + NEXT, '3.md': CLASH }],
      ['links back', { '1.md': CLASH + BACK, '2.md': CLASH + BACK, 'README.md': toGuide('A') }],
    ])('is separate reports for clashing exercises with only %s', async (_, files) => {
      const { code, ids, err } = await listReports(files);
      expect([code, ids.length]).toEqual([0, 3]);
      expect(err).toMatch(/the 3 pages are played separately.*--together/);
    });

    test('is chosen for each course, and keeps the pages outside of them', async () => {
      const page = toGuide('Text');
      const files = { 'a/1.md': CLASH, 'a/2.md': CLASH, 'b/1.md': page, 'b/2.md': page };
      expect(await listReports({ ...files, 'other.md': page })).toMatchObject({
        code: 0,
        ids: ['notes-b-course', 'a-1', 'a-2', 'other'],
      });
    });

    test('is the shared run with --together, also if that fails', async () => {
      expect(await listReports(CLASHING, { together: true })).toEqual({
        code: 1,
        ids: ['notes-course'],
        err: '',
      });
    });

    test('says so if --together finds no course', async () => {
      expect(await listReports({ 'a.md': CLASH, 'b.md': CLASH }, { together: true })).toEqual({
        code: 0,
        ids: ['a', 'b'],
        err: expect.stringContaining('these pages form no course'),
      });
    });
  });
});

describe('publishing', () => {
  test('names the course of each chapter, and prints the warnings', async () => {
    const { printed, io } = createIo();
    const folder = writeFolder({ '1.md': '---\nsummary: S\n---\nA', '2.md': WITH_WARNING });
    const files = await buildCourseFiles(folder, io);
    const { title, guides, problems } = JSON.parse(files.get('course/index.json') ?? '');
    expect([title, problems]).toEqual(['notes', undefined]);
    expect(guides).toMatchObject([
      { id: 'notes-course' },
      { id: 'guide-1', courseId: 'notes-course', summary: { en: 'S', ko: 'S' } },
      { id: 'guide-2', courseId: 'notes-course' },
    ]);
    expect(printed.err).toContain('missing.png');
  });

  test('refuses a course with a broken guide', async () => {
    const folder = writeFolder({ 'a.md': 'A', 'b.md': BROKEN });
    await expect(buildCourseFiles(folder, createIo().io)).rejects.toThrow('b.md:2: start');
  });
});

describe('serving', () => {
  /** The rest of the site answers every request with 418. */
  const SITE_STATUS = 418;

  async function serve(files: Readonly<Record<string, string>>) {
    const folder = writeFolder(files);
    const { printed, io } = createIo();
    const { listener, fragment } = await serveCourse(
      folder,
      (_, response) => response.writeHead(SITE_STATUS).end('null'),
      io,
    );
    const get = (url: string) =>
      new Promise<{ status: number; headers: unknown; body: unknown }>((resolve) => {
        const writeHead = (status: number, headers: unknown) => ({
          end: (text: string) => resolve({ status, headers, body: JSON.parse(text) }),
        });
        listener({ url } as IncomingMessage, { writeHead } as unknown as ServerResponse);
      });
    return { folder, fragment, get, printed };
  }

  test.each([
    [['a.md'], '#/lab/a'],
    [['new-user.md'], '#/lab/new-user-guide'],
    [['first-election.md'], '#/lab/first-election-guide'],
    [['1.md', '2.md'], '#/lab/notes-course'],
    [['a.md', 'b.md'], '#/labs'],
  ])('%j opens at %s', async (names, fragment) => {
    const files = Object.fromEntries(names.map((name) => [name, 'Text']));
    expect(await serve(files)).toMatchObject({ fragment, printed: { err: '' } });
  });

  test('answers for the guides without caching, and leaves the rest to the site', async () => {
    const { get } = await serve({ 'a.md': 'A' });
    expect(await get('/course/a.json?v=1')).toMatchObject({
      status: 200,
      headers: { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' },
      body: { metadata: { name: 'a' } },
    });
    expect((await get('/course/b.json')).status).toBe(404);
    expect((await get('/labs/a.json')).status).toBe(SITE_STATUS);
  });

  test('goes on beside a broken guide, whose address gives its problem', async () => {
    const { get, printed } = await serve({ 'a.md': 'A', 'b.md': BROKEN });
    const problems = [{ message: 'start is not valid' }];
    expect(printed.err).toContain('b.md:2: start is not valid');
    expect(await get('/course/index.json')).toMatchObject({ status: 200, body: { problems } });
    expect(await get('/course/b.json')).toMatchObject({ status: 422, body: { problems } });
  });

  test('does not start without a guide that opens', async () => {
    await expect(serve({ 'a.md': BROKEN })).rejects.toThrow('start is not valid');
  });

  test('shows an edit after a second, also one that breaks the guide', async () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const { folder, get } = await serve({ 'a.md': '# Old' });
    const getAt = (millis: number, file: string) => {
      clock.mockReturnValue(millis);
      return get(`/course/${file}.json`);
    };
    writeFileSync(join(folder, 'a.md'), '# New');
    expect(await getAt(900, 'a')).toHaveProperty('body.metadata.title', 'Old');
    expect(await getAt(1_100, 'a')).toHaveProperty('body.metadata.title', 'New');
    writeFileSync(join(folder, 'a.md'), BROKEN);
    expect((await getAt(1_200, 'index')).status).toBe(200);
    expect((await getAt(2_200, 'index')).status).toBe(422);
    rmSync(folder, { recursive: true });
    expect((await getAt(3_300, 'index')).status).toBe(404);
  });
});
