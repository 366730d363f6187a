/** The details of a request's picture: its object's versions, its credentials and its stages. */

import { describe, expect, test } from 'vitest';
import { describeIdentity } from '../../../../src/explain/request/identityLines';
import { listObjectLines, listVersions } from '../../../../src/explain/request/objectLines';
import { listStageFindings } from '../../../../src/explain/request/stageFindings';
import type { RequestTrace } from '../../../../src/sim/cluster/inspection/apiserver/traceBuilder';

function createTrace(fields: object): RequestTrace {
  const request = { user: 'ann', verb: 'create', resource: 'pods', namespace: 'shop' };
  const lists = { mutations: [], bindings: [], decisions: [] };
  return { ...request, ...lists, rejectedBy: '', response: null, ...fields } as never;
}

describe("an object's versions", () => {
  const mutations = ['defaults', 'Priority', 'strategy'].map((by) => ({
    by,
    object: { kind: 'Pod', by },
  }));
  const existing = { kind: 'Pod', metadata: { name: 'stored' } };

  test.each([
    [undefined, ['']],
    ['mutation', ['', 'defaults', 'Priority']],
    ['validation', ['', 'defaults', 'Priority', 'strategy']],
  ])('up to the stage %s are by %j', (stage, authors) => {
    expect(listVersions(createTrace({ mutations }), stage).map(({ by }) => by)).toEqual(authors);
  });

  test('of an update are compared with the stored object', () => {
    expect(listVersions(createTrace({ mutations, existing }), 'validation')).toEqual([
      { by: '', object: existing },
      ...mutations,
    ]);
  });

  test("of a Scale show the request's change in the stored object", () => {
    const scale = { by: 'defaults', object: { kind: 'Scale' } };
    const last = { by: 'strategy', object: { kind: 'Pod', metadata: { generation: 2 }, spec: 1 } };
    expect(listVersions(createTrace({ mutations: [scale, last], existing }), 'storage')).toEqual([
      { by: '', object: existing },
      { by: 'request', object: { ...existing, spec: 1 } },
      last,
    ]);
  });

  test('credit a field to its last author, and to nobody if it ends as it began', () => {
    const versions = [
      { by: '', object: { twice: 1, restored: 1, text: 'a\nb', empty: '', kind: 'Pod' } },
      { by: 'first', object: { twice: 2, restored: 2, text: 'a\nb', empty: '', kind: 'Pod' } },
      { by: 'second', object: { twice: 3, restored: 1, text: 'a\nb', empty: '', kind: 'Pod' } },
    ];
    const lines = listObjectLines(versions, { isExpanded: false, hidden: [], paths: ['empty'] });
    expect(lines.map(({ text, by, isEssential }) => [text, by, isEssential])).toEqual([
      ['kind: Pod', '', false],
      ['twice: 3', 'second', true],
      ['restored: 1', '', false],
      ['text: a\\nb', '', false],
      ['empty: ""', '', true],
    ]);
  });
});

describe('credentials', () => {
  const listLines = (identity: object) =>
    describeIdentity(createTrace({ identity }), 'en')?.lines.map(({ text, tag }) => [text, tag]);

  test.each([
    [{ pod: { name: 'web' }, node: { name: 'a' } }, 'Pod web'],
    [{ node: { name: 'a' } }, 'Node a'],
    [{ secret: { name: 'key' } }, 'Secret key'],
  ])('in a token with the claims %j depend on %s', (bound, object) => {
    const kubernetes = { serviceaccount: { name: 'robot' }, ...bound };
    const claims = { sub: 'robot', exp: 3_600, 'kubernetes.io': kubernetes };
    const user = { name: 'robot', groups: ['system:serviceaccounts'] };
    expect(listLines({ by: 'service account', claims, user })).toEqual([
      ['sub: robot', 'user'],
      ['ServiceAccount robot', 'must exist'],
      [object, 'must exist'],
      ['exp: 1970-01-01T01:00:00Z', 'expiry'],
      ['system:serviceaccounts', 'added'],
    ]);
  });

  test('that are missing give the anonymous user, and an unknown token gives no lines', () => {
    const user = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
    expect(listLines({ by: 'nothing', user })).toEqual([
      ['system:anonymous', 'user'],
      ['system:unauthenticated', 'added'],
    ]);
    expect(listLines({ by: 'token file', user: null })).toBeUndefined();
  });
});

describe("a request's stages", () => {
  const createStep = (stage: string, fields: object = {}) => ({
    stage,
    outcome: 'passed',
    facts: [],
    changes: [],
    ...fields,
  });
  const stopped = { outcome: 'stopped' };

  test.each([
    [{}, false, []],
    [{ impersonatedUser: 'bob' }, false, ['impersonation']],
    [{ origin: 'https://example.org' }, false, ['cors']],
    [{ stage: 'cors' }, false, ['cors']],
    [{}, true, ['cors', 'impersonation']],
  ])('with %j and isComplete %s include the minor ones %j', (fields, isComplete, stages) => {
    const trace = createTrace({
      steps: [createStep('cors'), createStep('impersonation')],
      ...fields,
    });
    expect(listStageFindings(trace, 'en', isComplete).map(({ stage }) => stage)).toEqual(stages);
  });

  test("show a refused eviction as stopped by the resource's storage, after admission", () => {
    const steps = [createStep('admission', stopped), createStep('storage', { outcome: 'ahead' })];
    const trace = createTrace({ steps, stage: 'admission', response: { code: 429 } });
    expect(listStageFindings(trace, 'en')).toMatchObject([
      { stage: 'admission', outcome: 'passed' },
      { stage: 'storage', outcome: 'stopped' },
    ]);
  });
});
