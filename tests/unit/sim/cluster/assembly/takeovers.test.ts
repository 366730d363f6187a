/** A student's moves in a component's place. */

import { describe, expect, test } from 'vitest';
import {
  coversEvent,
  decide,
  reactUnderTakeover,
} from '../../../../../src/sim/base/kernel/takeover';
import type { CurrentEvent, Takeover } from '../../../../../src/sim/base/kernel/types';
import { decideAdmission } from '../../../../../src/sim/control-plane/apiserver/admission/takenOver';
import type { ApiServerContext } from '../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { decideConflict } from '../../../../../src/sim/control-plane/apiserver/server/takenOver';
import type { InFlightRequest } from '../../../../../src/sim/control-plane/apiserver/types';
import { checkInstanceExists } from '../../../../../src/sim/control-plane/cloud-controller-manager/takenOver';
import { decideRollingStep } from '../../../../../src/sim/control-plane/controller-manager/controllers/deployment/takenOver';
import {
  toCountChange,
  toCountMove,
} from '../../../../../src/sim/control-plane/controller-manager/moves';
import { overrideRead } from '../../../../../src/sim/control-plane/etcd/raft/takenOver';
import type { PendingRead, RaftState } from '../../../../../src/sim/control-plane/etcd/raft/types';
import { createNodeInfo } from '../../../../../src/sim/control-plane/scheduler/framework/nodeCache';
import { decideAttempt } from '../../../../../src/sim/control-plane/scheduler/framework/takenOver';
import type {
  SchedulingAttempt,
  SchedulingCycle,
} from '../../../../../src/sim/control-plane/scheduler/types';
import { overrideReadQuorum } from '../../../../../src/sim/databases/protocols/leaderless/takenOver';
import type { LeaderlessNode } from '../../../../../src/sim/databases/protocols/leaderless/types';
import type { Deployment, KubeObject, ReplicaSet } from '../../../../../src/sim/kube/api/types';
import type { SyncContext } from '../../../../../src/sim/kube/controller-runtime/controller';
import { node, pod, spec, status, stored, WORKLOAD } from '../../../../support/kubeObjects';
import { partial } from '../../../../support/partial';
import {
  BareApi,
  inGroup,
  named,
  PODS,
  podWith,
  TEAM,
} from '../../control-plane/apiserver/bareApi';
import {
  ack,
  createNode,
  createSettledLeader,
  FIVE,
  feed,
  PROPOSE,
  THREE,
} from '../../control-plane/etcd/raft/nodes';

const TAKEOVER: Takeover = {
  entities: ['a'],
  kinds: [],
  subjects: [],
  from: 10,
  until: 20,
  moves: [],
};
const EVENT = partial<CurrentEvent>({ id: 1, to: 'a', at: 10 });

function play<Result>(kind: string, moves: string[], react: () => Result, subjects: string[] = []) {
  const [result, turns] = reactUnderTakeover(
    { ...TAKEOVER, kinds: [kind], moves, subjects },
    EVENT,
    [],
    react,
  );
  return { result, turns };
}

describe('decide', () => {
  const askAbout = (subject: string) =>
    decide('pick', 'own', () => ({
      subject,
      identity: subject,
      options: ['own', 'x', 'y'],
      known: null,
      reason: null,
    }));

  test.each([
    ['takes the moves in order', ['x', 'y'], ['a', 'b'], ['x', 'y']],
    ['repeats the answer to a repeated question', ['x', 'y'], ['a', 'a', 'b'], ['x', 'x', 'y']],
    ['ignores all moves after an impossible one', ['z', 'y'], ['a', 'b'], ['own', 'own']],
  ])('%s', (_rule, moves, subjects, answers) => {
    expect(play('pick', moves, () => subjects.map(askAbout)).result).toEqual(answers);
  });

  test("leaves other kinds and other subjects to the component's rules", () => {
    expect(play('vote', ['x'], () => askAbout('a')).result).toBe('own');
    expect(play('pick', ['x'], () => ['db', 'web-1'].map(askAbout), ['web', 'api']).result).toEqual(
      ['own', 'x'],
    );
  });

  test("a takeover covers its entities' events, including both ends of its time", () => {
    expect([9, 10, 20, 21].map((at) => coversEvent(TAKEOVER, { ...EVENT, at }))).toEqual([
      false,
      true,
      true,
      false,
    ]);
    expect(coversEvent(TAKEOVER, { ...EVENT, to: 'b' })).toBe(false);
  });
});

test.each([
  [2, 'create-2'],
  [0, 'nothing'],
  [-1, 'delete-1'],
])('a change of %i pods is the move %s', (change, move) => {
  expect(toCountMove(change)).toBe(move);
  expect(toCountChange(move)).toBe(change);
});

test.each([
  ['kubectl/kubectl', 'store', false],
  ['kubectl/kubectl', 'conflict', true],
  ['kubelet/node-a', 'store', true],
])('a stale update by %s, with the move %s, conflicts: %s', (client, move, conflicts) => {
  const withVersion = (resourceVersion: string) =>
    partial<KubeObject>({ metadata: { resourceVersion } });
  const request = partial<InFlightRequest>({ request: { client } });
  expect(
    play('update', [move], () => decideConflict(request, withVersion('1'), withVersion('2')))
      .result,
  ).toBe(conflicts);
});

test.each([
  ['kubectl/kubectl', 'create', 1],
  ['kubectl/kubectl', 'update', 0],
  ['controllers/a', 'create', 0],
] as const)(
  'admission of a request by %s to %s asks %i questions',
  (client, verb, questionCount) => {
    const ctx = { state: { cache: { objects: new Map() } } } as unknown as ApiServerContext;
    const flight = partial<InFlightRequest>({
      request: { client },
      info: { verb },
      kind: {},
      object: {},
    });
    expect(
      play('admit', ['admit'], () => decideAdmission(ctx, flight, { flight })).turns,
    ).toHaveLength(questionCount);
  },
);

const SYNC_CONTEXT = partial<SyncContext<null>>({ key: 'default/web', decide });

test.each([
  [[], { error: '', body: false }, 'delete'],
  [[], { error: '', body: true }, 'keep'],
  [[], { error: 'timeout', body: false }, 'keep'],
  [['ask', 'delete'], { error: '', body: true }, 'delete'],
  [['ask', 'keep'], { error: '', body: false }, 'keep'],
])(
  'with the moves %j and the reply %j, the cloud controller will %s the Node',
  (moves, reply, fate) => {
    const { result, turns } = play('node', moves, () => {
      const task = checkInstanceExists(SYNC_CONTEXT, node('a'), {} as never);
      task.next();
      return task.next(reply as never).value as typeof reply;
    });
    expect(result.error === '' && !result.body ? 'delete' : 'keep').toBe(fate);
    expect(turns[1]?.move ?? turns[1]?.componentChoice).toBe(fate);
  },
);

test('a student shrinks the old ReplicaSet by one pod where the controller would grow the new one', () => {
  const createSet = (name: string, replicas: number) =>
    stored<ReplicaSet>(
      'ReplicaSet',
      name,
      WORKLOAD,
      spec({ replicas }),
      status({ replicas, availableReplicas: replicas }),
    );
  const deployment = stored<Deployment>('Deployment', 'web', WORKLOAD, spec({ replicas: 4 }));
  const known = { deployment, old: [createSet('old', 4)], newest: createSet('new', 0) };
  const { result, turns } = play('rollout', ['shrink-old'], () =>
    decideRollingStep(SYNC_CONTEXT, known),
  );
  expect(turns).toMatchObject([
    { componentChoice: 'grow-new', reason: { maxPods: 5, minAvailable: 3 } },
  ]);
  expect(result).toMatchObject({ growth: null, scaleDown: [{ to: 3 }] });
});

test.each([
  ['node-b', { node: 'node-b', tied: ['node-b'] }],
  ['leave-pending', { node: '', refusals: [] }],
])('the move %s overrules the scheduler', (move, expected) => {
  const snapshot = {
    order: ['node-a', 'node-b'],
    nodes: new Map(),
    objects: { poddisruptionbudgets: new Map() },
  };
  const cycle = { queued: { pod: pod('web') }, snapshot } as unknown as SchedulingCycle;
  const attempt = partial<SchedulingAttempt>({ node: 'node-a', nominated: '', preemption: null });
  expect(play('schedule', [move], () => decideAttempt(cycle, attempt)).result).toMatchObject(
    expected,
  );
});

test('a student lets a leader answer a read that no quorum has confirmed', () => {
  const config = { voters: ['a', 'b', 'c'], outgoing: [] };
  const leader = { config, log: { entries: [] } } as unknown as RaftState;
  const read = partial<PendingRead>({ context: 'r', acks: [{ id: 'a' }] });
  const { result, turns } = play('read', ['answer'], () => overrideRead(leader, read, false));
  expect(result).toBe(true);
  expect(turns).toMatchObject([{ componentChoice: 'wait', reason: { quorum: 2 } }]);
});

test.each([
  ['an up-to-date', 2, 'grant', 'grant', 'e3'],
  ['an up-to-date', 2, 'reject', 'grant', null],
  ['a lagging', 1, 'grant', 'reject', 'e3'],
  ['a lagging', 1, 'reject', 'reject', null],
])('%s candidate with %i entries gets the move %s', (_case, index, move, componentChoice, vote) => {
  const request = { type: 'Vote', from: 'e3', term: 2, index, logTerm: 1 } as const;
  const { result, turns } = play('vote', [move], () => feed(createNode('e2', [1, 1]), request));
  expect(result.vote).toBe(vote);
  expect(turns).toMatchObject([{ componentChoice, reason: { isUpToDate: index === 2 } }]);
});

test('a pre-vote is left to the member', () => {
  const request = { type: 'PreVote', from: 'e3', term: 2, index: 2, logTerm: 1 } as const;
  expect(play('vote', ['reject'], () => feed(createNode('e2', [1]), request)).turns).toEqual([]);
});

test.each([
  ['commit', 'three', THREE, 'commit', 2],
  ['wait', 'three', THREE, 'commit', 1],
  ['commit', 'five', FIVE, 'wait', 2],
  ['wait', 'five', FIVE, 'wait', 1],
])('the move %s decides on an entry that two of %s have', (move, _size, config, own, commit) => {
  const leader = createSettledLeader({ config });
  const { result, turns } = play('commit', [move], () =>
    feed(leader, PROPOSE, ack('e1', 2), ack('e2', 2)),
  );
  expect(result.commit).toBe(commit);
  expect(turns).toMatchObject([
    { componentChoice: own, known: { pending: { acks: ['e1', 'e2'] } } },
  ]);
});

test.each([
  [['b1'], 'b'],
  [['a1', 'a2'], 'a'],
  [['a1', 'b1'], 'b'],
])('a student preempts %j, until the node %s has room', (moves, nominated) => {
  const requesting = (name: string, cpu: string) =>
    pod(name, spec({ containers: [{ name, image: 'web:1', resources: { requests: { cpu } } }] }));
  const withTwoCpus = (name: string) =>
    node(name, status({ allocatable: { cpu: '2', pods: '9' } }));
  const plannedVictim = requesting('b1', '2');
  const nodes = new Map([
    ['a', createNodeInfo('a', withTwoCpus('a'), [requesting('a1', '1'), requesting('a2', '1')])],
    ['b', createNodeInfo('b', withTwoCpus('b'), [plannedVictim])],
  ]);
  const snapshot = { nodes, objects: { poddisruptionbudgets: new Map() } };
  const cycle = { queued: { pod: requesting('web', '2') }, snapshot } as unknown as SchedulingCycle;
  const attempt = partial<SchedulingAttempt>({
    preemption: { node: 'b', victims: [plannedVictim] },
  });
  const { result } = play('preempt', moves, () => decideAttempt(cycle, attempt));
  expect(result.nominated).toBe(nominated);
  expect(result.preemption?.victims.map(({ metadata }) => metadata.name)).toEqual(moves);
});

describe("in a coordinator's place", () => {
  const NOW = 10e6;
  // A detector of 4 ms pings every millisecond, so three pings take 3,000 µs.
  const coordinator = partial<LeaderlessNode>({
    setup: { name: 'a', nodes: ['a', 'b', 'c', 'd'], spec: { n: 4, detector: 4_000 } },
    copies: { x: [{ content: '1' }, { content: '2' }] },
    lastMessageAt: { b: NOW - 3_000, c: NOW - 3_001 },
  });
  const read = (kind: string, moves: string[], required: number) =>
    play(kind, moves, () => overrideReadQuorum(coordinator, 'x', required, NOW));

  test.each([
    ['count', '4', 2, '2', 4],
    ['count', '1', 2, '2', 1],
    ['count', '5', 2, '2', 2],
    ['answer', 'answer', 2, 'wait', 1],
    ['answer', 'wait', 2, 'wait', 2],
    ['answer', 'wait', 1, 'answer', 3],
  ])('the decision %s with the move %s overrides R = %i', (kind, move, required, own, count) => {
    const { result, turns } = read(kind, [move], required);
    expect(result).toBe(count);
    expect(turns).toMatchObject([{ subject: 'x', componentChoice: own, reason: { required } }]);
  });

  test("the student sees the node's own siblings, and which peers have missed three pings", () => {
    expect(read('count', [], 2).turns[0]?.known).toEqual({
      name: 'a',
      key: 'x',
      value: '1|2',
      peers: [
        { name: 'b', isSilent: false },
        { name: 'c', isSilent: true },
        { name: 'd', isSilent: true },
      ],
    });
  });

  test('a read that looks the same is asked about again only at another time', () => {
    const { result } = play('count', ['1', '4'], () =>
      [2 * NOW, 2 * NOW, 3 * NOW].map((at) => overrideReadQuorum(coordinator, 'x', 2, at)),
    );
    expect(result).toEqual([1, 1, 4]);
  });
});

describe("in the API server's place", () => {
  const CALLERS = {
    'an administrator': [undefined, 'pass'],
    'a user without rights': [{ user: 'ana' }, 'forbidden'],
    'a caller with an unknown token': [{ token: 'wrong' }, 'unauthorized'],
  } as const;

  describe.each(Object.entries(CALLERS))(
    'the request of %s',
    (_caller, [identity, componentChoice]) => {
      test.each([
        ['pass', 200],
        ['unauthorized', 401],
        ['forbidden', 403],
      ])('gets, with the one move %s, %i', (move, code) => {
        const api = new BareApi();
        const { result, turns } = play('access', [move], () =>
          api.send('GET', PODS, undefined, identity),
        );
        expect(result.code).toBe(code);
        expect(turns).toMatchObject([{ subject: `GET ${PODS}`, componentChoice, move }]);
      });
    },
  );

  test("the student sees the rules of the namespace's bindings, and the authorizer's reason", () => {
    const api = new BareApi();
    const rbac = 'rbac.authorization.k8s.io';
    const rules = [{ verbs: ['list'], apiGroups: [''], resources: ['pods'] }];
    const roleRef = { apiGroup: rbac, kind: 'Role', name: 'reader' };
    const subjects = [{ kind: 'User', name: 'ana' }];
    api.create(inGroup(rbac, 'roles'), named('reader', { rules }));
    api.create(inGroup(rbac, 'rolebindings'), named('ana-reads', { roleRef, subjects }));
    const { turns } = play('access', [], () => api.send('GET', PODS, undefined, { user: 'ana' }));
    expect(turns).toMatchObject([
      {
        known: { bindings: [{ rules }] },
        reason: { user: 'ana', message: expect.stringContaining('RoleBinding "ana-reads/team"') },
      },
    ]);
  });

  test.each([
    ['baseline', 'admit', 'admit', 201],
    ['baseline', 'deny', 'admit', 403],
    ['restricted', 'admit', 'deny', 201],
    ['restricted', 'deny', 'deny', 403],
  ])('a plain pod in a %s namespace gets the move %s', (level, move, componentChoice, code) => {
    const api = new BareApi();
    const namespaceLabels = { 'pod-security.kubernetes.io/enforce': level };
    api.must('PATCH', TEAM, { metadata: { labels: namespaceLabels } });
    const { result, turns } = play('admit', [move], () => api.send('POST', PODS, podWith()));
    expect(result.code).toBe(code);
    expect(turns).toMatchObject([{ componentChoice, known: { namespaceLabels } }]);
  });
});
