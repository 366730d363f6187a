/** What each role says about a turn: the question, the options, and the real component's reason. */

import { describe, expect, test } from 'vitest';
import type { PlayedTurn } from '../../../../src/scenario/levels/types';
import { LEAVE_PENDING } from '../../../../src/sim/control-plane/scheduler/moves';
import { apiServerView } from '../../../../src/views/levels/apiserver/apiServerView';
import { controllerView } from '../../../../src/views/levels/controller/controllerView';
import { memberView } from '../../../../src/views/levels/member/memberView';
import type { RoleContext, RoleView } from '../../../../src/views/levels/roleView';
import { schedulerView } from '../../../../src/views/levels/scheduler/schedulerView';
import { partial } from '../../../support/partial';

const CONTEXT = partial<RoleContext>({ lang: 'en' });

const ask = (view: RoleView, turn: Partial<PlayedTurn>) =>
  view.describeTurn(partial<PlayedTurn>(turn), CONTEXT);
const nameOption = (view: RoleView, turn: Partial<PlayedTurn>, option: string) =>
  view.describeOption(partial<PlayedTurn>(turn), option, CONTEXT);
const explain = (view: RoleView, turn: Partial<PlayedTurn>) =>
  view.explainDifference(partial<PlayedTurn>(turn), CONTEXT);
const describePicture = (view: RoleView, picture: unknown) =>
  view.describePicture(picture, CONTEXT);
const summarize = (view: RoleView, picture: unknown) => view.summarize(picture, CONTEXT);

test.each([
  ['access', 'unauthorized', '', 'belongs to no user: `Unauthorized`'],
  ['access', 'forbidden', '', 'no binding lets that user `get pods`'],
  ['access', 'pass', '', '`ann`, who may do this'],
  ['admit', 'admit', '', 'No admission plugin objected'],
  ['admit', 'deny', 'privileged', 'Its reason: `privileged`'],
])(
  'kube-apiserver explains why its %s check chose %s',
  (type, componentChoice, message, sentence) => {
    const turn = {
      known: { type, action: 'get pods' },
      reason: { user: 'ann', message },
      choice: 'other',
      componentChoice,
    };
    expect(explain(apiServerView, turn)).toContain(sentence);
  },
);

describe('a controller', () => {
  test.each([
    [null, 'your cache shows 0 pods'],
    [{ type: 'restarted' }, 'with no message'],
    [{ type: 'scaled' }, 'The wanted number has changed'],
    [{ type: 'deleted' }, 'was deleted'],
    [{ type: 'created' }, 'have arrived'],
  ])('is told of the news %j', (news, sentence) => {
    expect(ask(controllerView, { known: { type: 'count', news, pods: [] } })).toContain(sentence);
  });

  test("explains a rollout's step by all pods and the ready ones", () => {
    const known = {
      type: 'rollout',
      sets: [
        { size: 3, available: 3 },
        { size: 2, available: 1 },
      ],
    };
    const turn = {
      known,
      reason: { maxPods: 6, minAvailable: 2 },
      choice: 'wait',
      componentChoice: 'grow-new',
    };
    expect(explain(controllerView, turn)).toContain(
      'There were 5 pods, and `maxSurge` allows 6. Of these, 4 were ready, and `maxUnavailable` requires 2.',
    );
  });
});

describe('an etcd member', () => {
  test.each([
    ['read', ['e1'], 'Ask the followers first'],
    ['read', ['e1', 'e2'], 'Wait for one more'],
    ['commit', ['e1'], 'Wait for one more'],
  ])('can wait in a %s that %j have acknowledged', (kind, acks, option) => {
    expect(nameOption(memberView, { known: { pending: { kind, acks } } }, 'wait')).toBe(option);
  });

  test.each([
    ['e3', 'It had voted for `e3` in term 2.'],
    [null, 'It knew that `e4` leads term 2.'],
  ])('rejects an up-to-date candidate after the vote %s', (vote, sentence) => {
    const known = { vote, term: 2, pending: { kind: 'vote', candidate: 'e2', term: 2 } };
    expect(
      explain(memberView, { known, reason: { isUpToDate: true, leader: 'e4' }, choice: 'grant' }),
    ).toContain(sentence);
  });

  test('does not commit an entry of an earlier term by counting its replicas', () => {
    const known = { voters: ['e1', 'e2', 'e3'], pending: { kind: 'commit', acks: ['e1', 'e2'] } };
    expect(
      explain(memberView, {
        known,
        reason: { quorum: 2, isOfEarlierTerm: true },
        choice: 'commit',
      }),
    ).toContain('an entry of an earlier term');
  });

  test('counts only the reads if there are any', () => {
    const writes = [
      { op: 'put', result: 'ok' },
      { op: 'put', result: 'unanswered' },
    ];
    expect(summarize(memberView, { rivals: [], requests: writes })).toBe('1 of 2 writes saved');
    expect(
      summarize(memberView, {
        rivals: [],
        requests: [...writes, { op: 'get', result: 'waiting' }],
      }),
    ).toBe('0 of 1 reads answered');
  });
});

describe('kube-scheduler', () => {
  const scores = ['a', 'b'].map((node) => ({ node, total: 100, plugins: {} }));

  test.each([
    ['c', 'A filter rejected `c`: `Insufficient cpu`.'],
    [
      LEAVE_PENDING,
      'You left `web` Pending. kube-scheduler would choose `a`. That node passed every filter.',
    ],
  ])('explains why it did not choose %s', (choice, sentence) => {
    const reason = { scores, refusals: [{ node: 'c', reason: 'Insufficient cpu' }] };
    const turn = {
      kind: 'schedule',
      known: { pod: { name: 'web' } },
      choice,
      componentChoice: 'a',
      reason,
    };
    expect(explain(schedulerView, turn)).toContain(sentence);
  });

  test.each([
    [{ phase: 'Failed', isReady: false }, 'rejected `web`', 0],
    [{ isEnding: true }, '0 of 1 run', 0],
    [{ isReady: false }, '0 of 1 run', 0],
    [{ isReady: false, node: '' }, '0 of 1 run', 0],
    [{}, '1 of 1 run', 1],
  ])('describes a pod with %j', (fields, sentence, runningCount) => {
    const picture = {
      nodes: [{ name: 'a' }],
      pods: [{ name: 'web', node: 'a', isReady: true, ...fields }],
    };
    expect(describePicture(schedulerView, picture)).toContain(sentence);
    expect(summarize(schedulerView, picture)).toBe(`${runningCount} of 1 run`);
  });
});
