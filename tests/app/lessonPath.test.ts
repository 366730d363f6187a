import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  FIRST_LESSON,
  lessonsOf,
  lessonToGoOn,
  linkOfLesson,
  nextLesson,
  PATH,
} from '../../src/app/gallery/lessonPath';
import { entryOf } from '../../src/app/gallery/poster';
import { modules } from '../house/files';
import { graphOf } from '../house/imports';
import { SHIPPED } from '../scenario/shipped';

const all = PATH.flatMap(lessonsOf);
const visit = (lesson: string, isFinished: boolean, step = 0) => ({ lesson, isFinished, step });

describe('the path', () => {
  it('has each lesson that there is, once', () => {
    const files = readdirSync('public/scenarios').map((file) => file.replace('.yaml', ''));
    const ids = all.map(({ id }) => id);
    expect(ids.toSorted()).toEqual(files.toSorted());
    expect(FIRST_LESSON).toBe(ids[0]);
  });

  it('goes from lesson to lesson, past those beside it, and ends', () => {
    expect(nextLesson('revisions-watch')).toBe('two-writers');
    expect(nextLesson('two-writers')).toBe('first-election');
    expect(nextLesson('first-election')).toBe('log-replication');
    expect(nextLesson('split-vote')).toBe('log-replication');
    expect(nextLesson('figure-8')).toBe('own-term');
    expect(nextLesson('pacelc-else')).toBe('far-follower');
    expect(nextLesson('lost-acks')).toBe('bad-tuesday');
    expect(nextLesson(all.findLast(({ isBeside }) => !isBeside)?.id ?? '')).toBeNull();
    expect(nextLesson('no-such-lesson')).toBeNull();
    const plan = '?plan=first-election,no-such-lesson,rollout,first-election';
    expect(nextLesson('first-election', plan)).toBe('rollout');
    expect(nextLesson('rollout', plan)).toBeNull();
    expect(nextLesson('two-writers', plan)).toBe('first-election');
  });

  it('goes on where somebody stopped, else behind it, else with what was passed over', () => {
    expect(lessonToGoOn([])).toBe(FIRST_LESSON);
    expect(lessonToGoOn([visit('quorum-loss', false)])).toBe('quorum-loss');
    expect(lessonToGoOn([visit('quorum-loss', true)])).toBe('disturbing-rejoin');
    const main = all.filter(({ isBeside }) => !isBeside).map(({ id }) => visit(id, true));
    expect(lessonToGoOn(main.slice(1))).toBe(FIRST_LESSON);
    expect(lessonToGoOn(main)).toBeNull();
  });

  it('opens a lesson at the step where it was left, and a finished one from its start', () => {
    expect(linkOfLesson('quorum-loss', [])).toBe('#/s/quorum-loss');
    expect(linkOfLesson('quorum-loss', [visit('quorum-loss', false, 2)])).toBe(
      '#/s/quorum-loss?step=3',
    );
    expect(linkOfLesson('quorum-loss', [visit('quorum-loss', true, 2)])).toBe('#/s/quorum-loss');
  });
});

it('every lesson asks something before it is opened, in its title or beside it', () => {
  const silent = SHIPPED.filter(({ title }) => !title.en.endsWith('?')).flatMap((scenario) => {
    const { question } = entryOf(scenario);
    const hasRoom = question !== null && question.en.length <= 44 && question.ko.length <= 32;
    return hasRoom ? [] : [scenario.id];
  });
  expect(silent).toEqual([]);
  const first = SHIPPED.find(({ id }) => id === FIRST_LESSON) ?? expect.fail('it is shipped');
  // What the lesson asks in its midst would mean nothing before it.
  expect(entryOf(first).question).toEqual(first.question);
  expect(first.question).not.toBeNull();
});

it('first pictures have every sheet of style that their figures import', () => {
  const loaders = 'src/views/figureLoaders.ts';
  const figures = [...(modules.get(loaders) ?? '').matchAll(/\(\) => import\('(.+?)'\)/g)].map(
    ([, name = '']) => join(dirname(loaders), `${name}.tsx`),
  );
  expect(figures.length).toBeGreaterThan(0);
  const graph = graphOf(modules);
  const reached = new Set<string>();
  const reach = (file: string) => {
    if (reached.has(file)) return;
    reached.add(file);
    for (const next of graph.get(file) ?? []) reach(next);
  };
  for (const figure of figures) reach(figure);
  const sheets = [...reached].flatMap((file) =>
    [...(modules.get(file) ?? '').matchAll(/^import '(.+\.css)'/gm)].map(([, name = '']) =>
      join(dirname(file), name),
    ),
  );
  const listed = [
    ...readFileSync('src/components/figures.css', 'utf8').matchAll(/@import '(.+?)'/g),
  ].map(([, name = '']) => join('src/components', name));
  expect(
    [...new Set(sheets)].filter((sheet) => !listed.includes(sheet)),
    'import these sheets in src/components/figures.css',
  ).toEqual([]);
});
