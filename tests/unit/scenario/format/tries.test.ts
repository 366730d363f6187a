import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { findScenarioWarnings } from '../../../../src/scenario/read/warnings';
import { computeRevision } from '../../../../src/scenario/saved-work/revisions';
import { HOME_PICTURES } from '../../../../src/store/homePictures';
import { readScenarioFile } from '../../../support/testApp';

const DOCUMENT = { apiVersion: 'orrery/v1', kind: 'Scenario', metadata: { name: 'a', title: 'A' } };
const TRY = { text: 'Switch off the leader', outcome: 'leaderReplaced' };

test.each([
  [[TRY, TRY, TRY, TRY], ['tries'], 'at most three'],
  [[{ ...TRY, outcome: 'fun' }], ['tries', 0, 'outcome'], 'write one of'],
  [[TRY, { ...TRY, outcome: 'podPending' }], ['tries', 1, 'outcome'], 'one of leaderReplaced'],
  [[{ ...TRY, handle: 'the "power"' }], ['tries', 0, 'handle'], 'such as power/e1'],
])('wrong tries get their place and a fix (%#)', (tries, path, fix) => {
  expect(readDocument({ ...DOCUMENT, tries })).toMatchObject({
    findings: [{ path, fix: expect.stringContaining(fix) }],
  });
});

test('a lab cannot have tries', () => {
  const goals = [
    { id: 'a', text: 'a', expect: [{ path: 'objects.configmaps.default/a', exists: true }] },
  ];
  const lab = {
    start: '3s',
    task: 'a',
    cause: 'a',
    goals,
    solution: ['kubectl create configmap a'],
  };
  expect(readDocument({ ...DOCUMENT, cluster: { nodes: 1 }, lab, tries: [TRY] })).toMatchObject({
    findings: [{ path: ['tries'], fix: 'remove tries or lab' }],
  });
});

test('a related lesson without tries gets a warning', () => {
  const read = readDocument({
    ...DOCUMENT,
    metadata: { ...DOCUMENT.metadata, relatedLesson: 'feasible' },
  });
  const { scenario } = 'scenario' in read ? read : expect.fail();
  expect(findScenarioWarnings(scenario)).toMatchObject([{ path: ['metadata', 'relatedLesson'] }]);
  expect(findScenarioWarnings({ ...scenario, tries: [] })).toEqual([]);
});

test('tries are no part of a revision, so rewording one breaks no link', () => {
  expect(computeRevision({ ...DOCUMENT, tries: [TRY] })).toBe(computeRevision(DOCUMENT));
});

test.each(HOME_PICTURES)('%s has three tries in Korean too, and a lesson that exists', (id) => {
  const { tries, metadata } = parse(readScenarioFile(id));
  expect(tries).toMatchObject(Array(3).fill({ text: { ko: expect.stringMatching(/[가-힣]/) } }));
  expect(existsSync(`public/scenarios/${metadata.relatedLesson}.yaml`)).toBe(true);
});
