import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadCourse } from '../../../src/cli/course';
import { buildCourseFiles } from '../../../src/cli/courseSite';
import { exportSite } from '../../../src/cli/export';
import { runOrrery } from '../../../src/cli/orrery';

const ROOT = mkdtempSync(join(tmpdir(), 'guides-'));
const FILES = {
  'site/index.html': '',
  'site/course/index.json': '{}',
  'secret.txt': 'outside',
  'web/docs/page.md': '{{< include "intro.md" >}}',
  'web/includes/intro.md': '{{% code_sample file="a.txt" %}}',
  'web/examples/a.txt': 'sampled',
  'web/examples/b.txt': 'unnamed',
  'course/good.md':
    '```sh\ncat named.txt link.txt ../secret.txt || true\n```\n```sh check\nls named.txt\n```',
  'course/no-endpoints.md': '# Bad\n\n```sh\nhelm list\n```',
  'course/named.txt': 'inside\n',
  'course/private.txt': 'unnamed',
};
for (const [path, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(ROOT, path)), { recursive: true });
  writeFileSync(join(ROOT, path), text);
}
symlinkSync(join(ROOT, 'secret.txt'), join(ROOT, 'course/link.txt'));
afterAll(() => rmSync(ROOT, { recursive: true }));

async function run(...args: string[]) {
  let out = '';
  const write = (text: string) => {
    out += text;
  };
  return { code: await runOrrery(args, { out: write, err: write, readStdin: () => '' }), out };
}

test('one file brings only the files that it names, and no link leads out of the folder', async () => {
  const read = async (path: string) => JSON.stringify((await loadCourse(join(ROOT, path))).guides);
  expect((await read('course/good.md')).match(/inside|unnamed|outside/g)).toEqual(['inside']);
  expect(await read('course')).toContain('unnamed');
  expect(await read('course')).not.toContain('outside');
});

test("a documentation page gets its site's files only from a folder that is named", async () => {
  const read = async (folder?: string) =>
    JSON.stringify((await loadCourse(join(ROOT, 'web/docs/page.md'), folder)).guides);
  expect(await read()).toContain('includes/intro.md is not among the files');
  expect(new Set((await read(join(ROOT, 'web'))).match(/sampled|unnamed|not among/g))).toEqual(
    new Set(['sampled']),
  );
  await expect(read(join(ROOT, 'course'))).rejects.toThrow('the page is not in it');
});

test('--solution prints the output, and exits with 1 after listing what is not simulated', async () => {
  const { code, out } = await run('sim', join(ROOT, 'course'), '--solution');
  expect(code).toBe(1);
  expect(out).toMatch(/^inside$/m);
  expect(out).toMatch(/course\/no-endpoints.md:4: not simulated: helm list/);
  expect(out).toContain('1 of 2 guides run to the end');
});

test('the link of a guide holds the guide and its files', async () => {
  const { out: link } = await run('sim', join(ROOT, 'course/good.md'), '--link');
  expect(link.length).toBeLessThan(1_500);
  const { code, out } = await run('sim', link.trim(), '--solution', '--json');
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ ok: true, entries: [{ line: 2 }, { kind: 'check' }] });
});

test("an export lists the guides, under ids that are not a shipped lab's", async () => {
  const io = { out() {}, err() {}, readStdin: () => '' };
  exportSite(
    join(ROOT, 'site'),
    join(ROOT, 'out'),
    null,
    await buildCourseFiles(join(ROOT, 'course'), io),
  );
  const read = (name: string) =>
    JSON.parse(readFileSync(join(ROOT, `out/course/${name}.json`), 'utf8'));
  expect(read('index').guides).toMatchObject([{ id: 'good' }, { id: 'no-endpoints-guide' }]);
  expect(read('no-endpoints-guide').metadata).toMatchObject({
    name: 'no-endpoints-guide',
    title: 'Bad',
  });
});

test('a guide for other machines says so, and runs on bare ones with their names', async () => {
  const path = join(ROOT, 'machines.md');
  writeFileSync(path, '# Lab\n\n```sh\nssh master ssh master hostname\n```');
  const warning = 'machines.md:4: the guide uses machines that its cluster lacks: master;';
  expect((await run('sim', path, '--link')).out).toContain(warning);
  const { code, out } = await run('sim', path, '--solution', '--bare-machines');
  expect([code, out]).toEqual([0, expect.stringContaining('hostname\nmaster\n')]);
  expect(out).not.toContain('lacks');
});

test('a page of placeholders neither fails nor counts as one that runs', async () => {
  const path = join(ROOT, 'placeholders.md');
  writeFileSync(path, '```sh\netcdctl get <key>\n```');
  const { code, out } = await run('sim', path, '--solution', '--json');
  expect([code, JSON.parse(out).ok]).toEqual([0, false]);
});
