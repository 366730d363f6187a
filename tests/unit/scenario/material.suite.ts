import { expect, test } from 'vitest';
import { findMaterialProblems } from '../../../src/player/lessonMaterial';
import { findCourseProblems } from './lessonRules';
import { getCachedFacts, SHIPPED } from './shipped';

test.each(SHIPPED.map((scenario) => [scenario.id, scenario] as const))(
  '%s has official terms, a reference, computed real-cluster material and a task',
  async (_id, scenario) => {
    expect(findCourseProblems(scenario)).toEqual([]);
    const material = await getCachedFacts(scenario);
    expect(findMaterialProblems(material)).toEqual([]);
    expect(material.real.flat().filter(({ lines }) => lines.length === 0)).toEqual([]);
  },
  60_000,
);
