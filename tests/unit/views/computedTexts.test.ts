/** The texts of pictures whose wording depends on a value, in both languages. */

import { expect, test } from 'vitest';
import { fairnessTexts } from '../../../src/views/apiserver/fairness/fairnessTexts';
import { apiServerLevelTexts } from '../../../src/views/levels/apiserver/apiServerTexts';
import { controllerLevelTexts } from '../../../src/views/levels/controller/controllerTexts';
import { memberLevelTexts } from '../../../src/views/levels/member/memberTexts';
import { replicaLevelTexts } from '../../../src/views/levels/replica/replicaTexts';
import { topologyTexts } from '../../../src/views/scheduler/lesson-placement/topologyTexts';
import { schedulerLevelTexts } from '../../../src/views/scheduler/node-columns/schedulerTexts';

test.each([
  [0, 'Do nothing', '그대로 두기'],
  [1, 'Create 1 pod', '파드 1개 만들기'],
  [-2, 'Delete 2 pods', '파드 2개 지우기'],
])("a controller's change of %i pods is named", (count, en, ko) => {
  const texts = controllerLevelTexts;
  expect([texts.en.change(count), texts.ko.change(count)]).toEqual([en, ko]);
});

test.each([
  [0, '0 free', '여유 0'],
  [-1, '1 over', '1 초과'],
])('a node with %i CPUs left says so', (cpus, en, ko) => {
  const texts = schedulerLevelTexts;
  expect([texts.en.free(cpus), texts.ko.free(cpus)]).toEqual([en, ko]);
});

test.each([
  [1, /^One follower has /],
  [2, /^2 followers have /],
])("an etcd member's sentences agree with %i followers", (count, start) => {
  expect(memberLevelTexts.en.followersStored(count, 'put')).toMatch(start);
  expect(memberLevelTexts.en.followersConfirmed(count)).toMatch(start);
});

test.each([
  [true, '커밋된 것을 알아요', '최신'],
  [false, '커밋됐는지 몰라요', '오래된'],
])(
  'Korean labels tell whether an entry is committed and a copy current (%s)',
  (is, entry, copy) => {
    expect(memberLevelTexts.ko.entryLabel(1, 1, is)).toContain(entry);
    expect(replicaLevelTexts.ko.copyLabel('n1', 'x=1', is)).toContain(copy);
  },
);

test('responses have the reason phrases of HTTP', () => {
  expect([200, 201, 401, 403].map(apiServerLevelTexts.en.results)).toEqual([
    '200 OK',
    '201 Created',
    '401 Unauthorized',
    '403 Forbidden',
  ]);
});

test.each([
  ['', 'Same node as db', 'No other db on its node', '노드'],
  ['zone', 'Same zone as db', 'No other db in its zone', '영역'],
])('affinity in the domain "%s" is put into words', (domain, near, apart, koreanDomain) => {
  const { en, ko } = topologyTexts;
  expect([en.near('db', domain), en.apart('db', domain)]).toEqual([near, apart]);
  for (const text of [ko.near('db', domain), ko.apart('db', domain)])
    expect(text).toContain(koreanDomain);
});

test.each(['en', 'ko'] as const)(
  'a priority level has numbers only if there are any (%s)',
  (lang) => {
    const { describeLevel, describeQueue } = fairnessTexts[lang];
    expect(describeLevel('exempt', null)).not.toMatch(/\d|null/);
    expect(describeLevel('catch-all', 13)).toContain('13');
    expect(describeQueue('', 0)).not.toMatch(/\d/);
    expect(describeQueue('ann', 1_200)).toContain('1,200');
  },
);
