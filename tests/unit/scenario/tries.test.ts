import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readDocument } from '../../../src/scenario/read';
import { computeRevision } from '../../../src/scenario/revisions';
import { HOME_PICTURES } from '../../../src/store/homePictures';
import { readScenarioFile } from '../../support/testApp';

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

test('tries are no part of a revision, so rewording one breaks no link', () => {
  expect(computeRevision({ ...DOCUMENT, tries: [TRY] })).toBe(computeRevision(DOCUMENT));
});

test.each(HOME_PICTURES)('%s has three tries in Korean too, and a lesson that exists', (id) => {
  const { tries, metadata } = parse(readScenarioFile(id));
  expect(tries).toMatchObject(Array(3).fill({ text: { ko: expect.stringMatching(/[가-힣]/) } }));
  expect(existsSync(`public/scenarios/${metadata.relatedLesson}.yaml`)).toBe(true);
});
