import { expect, test } from 'vitest';
import { findMaterialProblems } from '../../../../src/worker/real-cluster/lessonMaterial';
import { findCourseProblems } from './lessonRules';
import { getCachedFacts, SHIPPED } from './shipped';

test.each(SHIPPED)('$id has official terms, a reference and a task', (scenario) => {
  expect(findCourseProblems(scenario)).toEqual([]);
});

test.each(SHIPPED)('$id has computed real-cluster material', async (scenario) => {
  const material = await getCachedFacts(scenario);
  expect(findMaterialProblems(material)).toEqual([]);
  expect(material.real.flat().filter(({ lines }) => lines.length === 0)).toEqual([]);
});
