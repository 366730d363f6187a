/** The rules that need no run. `labProofs.test.ts` plays every lab. */

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findChapter } from '../../../../src/features/session/catalog/lessonPath';
import { readLabText, SHIPPED_LABS } from '../../../support/labs';

const listIds = (folder: string) => readdirSync(folder).map((file) => file.replace('.yaml', ''));
const LESSON_IDS = listIds('public/scenarios');

test.each(SHIPPED_LABS)('$id has a place in the course, and both languages', ({ id, text }) => {
  expect([...LESSON_IDS, ...listIds('public/examples')]).not.toContain(id);
  const variants = new Set<string>();
  for (let seed = 1; ; seed += 1) {
    const { lab, ...scenario } = readLabText(text, seed);
    if (variants.has(lab.variant)) break;
    variants.add(lab.variant);
    expect(scenario.id).toBe(id);
    expect(findChapter(lab.chapter), 'chapter').not.toBeNull();
    expect(lab.lessons.length, 'lessons').toBeGreaterThan(0);
    expect(lab.lessons.filter((lesson) => !LESSON_IDS.includes(lesson))).toEqual([]);
    expect(lab.hints.length, 'hints').toBeGreaterThan(1);
    expect(lab.wrong.length, 'wrong fixes').toBeGreaterThan(0);
    expect(scenario.description, 'metadata.summary').not.toEqual(scenario.title);
    const parts = [...lab.goals, ...lab.hints].map((part) => part.text);
    for (const { en, ko } of [
      scenario.title,
      scenario.description,
      lab.task,
      lab.cause,
      ...parts,
    ]) {
      expect(en).not.toMatch(/[가-힣]/);
      expect(ko).toMatch(/[가-힣]/);
    }
  }
});
