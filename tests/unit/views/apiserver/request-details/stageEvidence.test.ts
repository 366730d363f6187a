/** The listings beside a request's stages, from given traces. */

import { expect, test } from 'vitest';
import { findingTexts } from '../../../../../src/explain/request/findingTexts';
import type { StageFinding } from '../../../../../src/explain/request/stageFindings';
import type { GateView } from '../../../../../src/sim/cluster/inspection/apiserver/gateView';
import type { RequestTrace } from '../../../../../src/sim/cluster/inspection/apiserver/traceBuilder';
import { requestDetailsTexts } from '../../../../../src/views/apiserver/request-details/requestDetailsTexts';
import {
  describeContext,
  describeEvidence,
} from '../../../../../src/views/apiserver/request-details/stageEvidence';
import type { ListingItem } from '../../../../../src/viz/kit/listing';
import { partial } from '../../../../support/partial';

const texts = requestDetailsTexts.en;

function createTrace(fields: Partial<RequestTrace> = {}): RequestTrace {
  const empty = partial<RequestTrace>({
    method: 'GET',
    path: '/api/v1/pods',
    token: '',
    impersonatedUser: '',
    origin: '',
    bindings: [],
    mutations: [],
    steps: [],
    existing: null,
    response: null,
  });
  return { ...empty, ...fields };
}

function createStep(
  stage: StageFinding['stage'],
  outcome: StageFinding['outcome'],
  facts: string[] = [],
): StageFinding {
  return { stage, outcome, facts, name: stage, finding: 'The finding' };
}

const createResponse = (message: string, isCorsAllowed = false) => ({
  code: 403,
  reason: '',
  verbatim: '',
  message,
  isCorsAllowed,
});
const readRows = ({ rows }: ListingItem) => rows.map(({ text }) => text);

const BINDINGS = [
  { title: 'discovery', rules: ['get: /api'], isDecisive: false, isGeneral: true },
  { title: 'reader', rules: ['get: pods'], isDecisive: true, isGeneral: false },
  { title: 'other', rules: ['get: nodes'], isDecisive: false, isGeneral: false },
];

test('a request lists only the headers that it has', () => {
  const trace = createTrace({ token: 'abc', impersonatedUser: 'bob' });
  expect(readRows(describeEvidence(trace, undefined, { lang: 'en' }))).toEqual([
    'GET /api/v1/pods',
    'Authorization: Bearer abc',
    'Impersonate-User: bob',
  ]);
});

test("the client's error comes first if no response arrived", () => {
  const trace = createTrace({ loss: { error: 'connection refused', isDown: true } });
  expect(describeEvidence(trace, undefined, { lang: 'en' }).rows[0]).toMatchObject({
    text: 'connection refused',
    tone: 'fail',
  });
});

test.each([
  { outcome: 'passed', showsAllFields: false, titles: ['reader'] },
  { outcome: 'stopped', showsAllFields: false, titles: ['reader', 'other'] },
  { outcome: 'stopped', showsAllFields: true, titles: ['discovery', 'reader', 'other'] },
  { outcome: 'ahead', showsAllFields: false, titles: [] },
] as const)(
  'authorization that is $outcome lists the bindings $titles',
  ({ outcome, showsAllFields, titles }) => {
    const { rows } = describeEvidence(
      createTrace({ bindings: BINDINGS }),
      createStep('authorization', outcome),
      { lang: 'en', showsAllFields },
    );
    expect(rows.filter(({ style }) => style === 'strong').map(({ text }) => text)).toEqual(titles);
  },
);

test('a binding shows three rules, and counts the rest', () => {
  const rules = ['get: a', 'get: b', 'get: c', 'get: d', 'get: e'];
  const trace = createTrace({
    bindings: [{ title: 'reader', rules, isDecisive: true, isGeneral: false }],
  });
  expect(
    readRows(describeEvidence(trace, createStep('authorization', 'passed'), { lang: 'en' })),
  ).toEqual(['The finding', 'reader', 'get: a', 'get: b', 'get: c', texts.moreLines(2)]);
});

test.each([
  ['validation', ['spec.a: Required value', 'spec.b: Invalid value']],
  ['admission', ['The message']],
] as const)('a rejection in %s shows the errors %j', (stage, errors) => {
  const step = createStep(stage, 'stopped', ['spec.a: Required value', 'spec.b: Invalid value']);
  const { title, rows } = describeEvidence(
    createTrace({ response: createResponse('The message') }),
    step,
    { lang: 'en' },
  );
  expect(title).toBe(findingTexts.en.whyRejected);
  expect(rows.filter(({ tone }) => tone === 'fail').map(({ text }) => text)).toEqual(errors);
});

test.each([
  ['https://shop.example', true, [texts.corsAllowed]],
  ['https://shop.example', false, [texts.corsBlocked]],
  ['', false, []],
])(
  'CORS concerns only a request with an origin: "%s", allowed: %s',
  (origin, isAllowed, expected) => {
    const trace = createTrace({ origin, response: createResponse('', isAllowed) });
    const rows = readRows(describeEvidence(trace, createStep('storage', 'passed'), { lang: 'en' }));
    expect(rows.filter((text) => text === texts.corsAllowed || text === texts.corsBlocked)).toEqual(
      expected,
    );
  },
);

test("a lesson's context has only the shown layers, and the token file's last three lines", () => {
  const gate = partial<GateView>({
    permissions: ['Bob: get pods'],
    quota: null,
    pods: [],
    tokens: ['a', 'b', 'c', 'd'].map((user, i) => ({ user, token: `token-${user}`, uid: `${i}` })),
    accounts: [{ pod: 'web', account: 'default', path: '/run' }],
  });
  const list = (...layers: string[]) => describeContext(gate, new Set(layers), texts).map(readRows);
  expect(list('file')).toEqual([['token-b,b,1', 'token-c,c,2', 'token-d,d,3']]);
  expect(list('stations', 'rights', 'quota', 'names')).toEqual([['Bob: get pods']]);
  expect(list('accounts')).toEqual([['ServiceAccount default', '/run/token']]);
});

test('a long rule is cut after two items, unless all fields are shown', () => {
  const rules = ['get: pods, nodes, secrets, services'];
  const trace = createTrace({
    bindings: [{ title: 'reader', rules, isDecisive: true, isGeneral: false }],
  });
  const readRule = (showsAllFields: boolean) =>
    readRows(
      describeEvidence(trace, createStep('authorization', 'passed'), {
        lang: 'en',
        showsAllFields,
      }),
    )
      .at(-1)
      ?.trim();
  expect([readRule(false), readRule(true)]).toEqual(['get: pods, nodes, …', rules[0]]);
});

test('a fact that repeats the finding is listed once', () => {
  const step = createStep('storage', 'passed', ['The finding', 'Another fact']);
  expect(readRows(describeEvidence(createTrace(), step, { lang: 'en' }))).toEqual([
    'The finding',
    'Another fact',
    texts.stages.storage,
  ]);
});
