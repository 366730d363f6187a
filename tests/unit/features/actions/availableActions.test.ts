import { describe, expect, it } from 'vitest';
import { type Connectivity, getConnectivity } from '../../../../src/actions/network';
import { getAvailableActions } from '../../../../src/actions/registry';
import { getLatestOutcome } from '../../../../src/features/actions/LastActionStatus';
import type { ClientView } from '../../../../src/sim/client/types';
import type { TimelineView } from '../../../../src/sim/contract';
import type { MemberView } from '../../../../src/sim/etcd/viewTypes';
import type { LinkView, NetworkView } from '../../../../src/sim/network/types';
import { findLeader, getNextMemberName } from '../../../../src/store/selectors';
import { createEvent } from '../../../support/fixturePlayer';
import { createMemberView } from '../../../support/memberView';

const leader = createMemberView('e3', { role: 'leader' });
const connected = { leader, reach: 'whole' } as const;
const createNetwork = (name: string, reach: Connectivity) =>
  ({
    links: [
      { from: name, to: 'e9', cut: reach !== 'whole' },
      { from: 'e9', to: name, cut: reach === 'alone' },
    ],
    cuts: [],
    flapping: [],
    isRaw: false,
  }) as unknown as NetworkView;
const listActions = (
  target: MemberView,
  {
    leader: currentLeader,
    reach,
  }: { readonly leader: MemberView | null; readonly reach: Connectivity },
) =>
  getAvailableActions({
    entities: [target],
    members: [target],
    leader: currentLeader,
    network: createNetwork(target.name, reach),
    invariantStatus: null,
    lastWrittenKey: null,
    nextMemberName: 'e9',
  })
    .flatMap(({ toolbarButton }) => toolbarButton ?? [])
    .map(({ name, disabledReason }) =>
      disabledReason === null ? name : `${name}: ${disabledReason.code}`,
    )
    .join(', ');

describe('the actions available for a member', () => {
  it('are only restart when it is stopped', () => {
    expect(listActions(createMemberView('e2', { status: 'stopped' }), connected)).toBe('restart');
    expect(listActions(createMemberView('e2', { status: 'paused' }), connected)).toBe(
      'resume, stop',
    );
  });

  it('for a follower are all but the leader-only ones', () => {
    expect(listActions(createMemberView('e2'), connected)).toBe(
      'stop, pause, isolate, timeout, transfer, snapshot, slow',
    );
    expect(listActions(leader, connected)).toBe('stop, shutDown, pause, isolate, snapshot, slow');
  });

  it('give a reason when an action applies but is not possible', () => {
    const learner = createMemberView('e6', { membership: 'learner' });
    expect(listActions(learner, connected)).toContain('timeout: learner, transfer: learner');
    expect(listActions(createMemberView('e2'), { ...connected, leader: null })).toContain(
      'transfer: noLeader',
    );
    const busy = { ...leader, transferee: 'e1' };
    expect(listActions(createMemberView('e2'), { ...connected, leader: busy })).toContain(
      'transfer: handingOver',
    );
    const fresh = createMemberView('e2', { applied: 96 });
    expect(listActions(fresh, connected)).toContain('snapshot: nothingNew');
  });

  it("include isolate and reconnect according to the member's links", () => {
    expect(listActions(createMemberView('e2'), { leader, reach: 'alone' })).toContain('reconnect');
    expect(listActions(createMemberView('e2'), { leader, reach: 'alone' })).not.toContain(
      'isolate',
    );
    expect(listActions(createMemberView('e2'), { leader, reach: 'partly' })).toContain(
      'isolate, reconnect',
    );
    const link = (from: string, to: string, cut: boolean) => ({ from, to, cut }) as LinkView;
    const network = (cut: boolean) =>
      ({
        links: [link('e1', 'e2', true), link('e2', 'e1', cut), link('e3', 'e4', false)],
      }) as unknown as NetworkView;
    expect(getConnectivity('e1', { network: network(true) })).toBe('alone');
    expect(getConnectivity('e1', { network: network(false) })).toBe('partly');
    expect(getConnectivity('e3', { network: network(true) })).toBe('whole');
  });

  it('use the leader of the highest term, and an unused name for a new member', () => {
    const old = createMemberView('e1', { role: 'leader', term: 3 });
    expect(findLeader([old, leader, createMemberView('e2')])?.name).toBe('e3');
    expect(findLeader([createMemberView('e1', { role: 'leader', status: 'stopped' })])).toBeNull();
    expect(getNextMemberName(['e1', 'e10', 'learner'])).toBe('e11');
  });
});

describe('the status of the last action', () => {
  const at = 3_000_000;
  const userEvent = createEvent(0, { at, lane: 'you', shape: 'user', label: 'you put x=1 at e1' });
  const answer = createEvent(1, {
    at: at + 30_000,
    lane: 'client',
    shape: 'response',
    label: 'put x=1: OK',
    entities: ['client/you', 'etcd/e1'],
  });
  const timeline: TimelineView = {
    start: 0,
    end: 9,
    events: [userEvent, answer],
    bands: [],
    cuts: [],
  };
  const put = {
    do: 'put',
    client: 'you',
    member: 'e1',
    key: 'x',
    value: '1',
    timeout: null,
  } as const;
  const operation = {
    id: 1,
    label: 'put x=1',
    member: 'e1',
    sentAt: at,
    outcome: 'waiting',
    answeredAt: null,
    text: '',
  } as const;
  const userClient = (changes: object): ClientView => ({
    kind: 'client',
    running: [],
    id: 'client/you',
    name: 'you',
    operations: [{ ...operation, ...changes }],
    counts: { ok: 0, failed: 0, unknown: 0 },
  });
  const past = { timeline, actions: [{ at, action: put }], now: at };

  it('is empty before any action', () => {
    expect(getLatestOutcome({ ...past, userClient: null, now: at - 1 })).toBeNull();
  });

  it('is waiting at first, then the response with its event', () => {
    expect(getLatestOutcome({ ...past, userClient: userClient({}) })).toMatchObject({
      kind: 'waiting',
      event: 0,
    });
    const answered = userClient({ outcome: 'ok', answeredAt: at + 30_000, text: 'OK' });
    expect(getLatestOutcome({ ...past, userClient: answered, now: at + 30_000 })).toMatchObject({
      kind: 'answer',
      at: at + 30_000,
      event: 1,
    });
  });

  it('is what kubectl prints', () => {
    const action = { do: 'cordon', node: 'node-a' } as const;
    const command = {
      number: 1,
      line: 'kubectl cordon node-a',
      since: at,
      endedAt: at + 5_000,
      output: ['node/node-a cordoned'],
      failed: false,
    };
    const input = { ...past, actions: [{ at, action }], userClient: null, commands: [command] };
    expect(getLatestOutcome(input)).toEqual({ kind: 'command', at, command, event: 0 });
  });

  it("is the server's error, verbatim", () => {
    const refused = createEvent(1, {
      at,
      lane: 'you',
      shape: 'error',
      label: 'e3: etcdserver: member not found',
      causes: [0],
    });
    const events = [{ ...userEvent, label: 'promote e9' }, refused];
    expect(
      getLatestOutcome({
        ...past,
        timeline: { ...timeline, events },
        actions: [{ at, action: { do: 'promote', member: 'e9' } }],
        userClient: null,
      }),
    ).toEqual({ kind: 'refusal', at, text: 'e3: etcdserver: member not found', event: 1 });
  });
});
