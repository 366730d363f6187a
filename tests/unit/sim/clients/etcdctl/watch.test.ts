import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CurrentEvent, Effect } from '../../../../../src/sim/base/kernel/types';
import { client } from '../../../../../src/sim/clients/etcdctl/client';
import type {
  ClientBody,
  ClientState,
  ClientWatch,
} from '../../../../../src/sim/clients/etcdctl/types';
import type { RequestBody } from '../../../../../src/sim/kube/etcd-api/messages';
import type { WatchResponseBody } from '../../../../../src/sim/kube/etcd-api/requests';

const ID = 'client/c1';
const KV = { op: 'watch', key: 'a', end: '', startRev: 2, prevKv: false, filters: [] } as const;

const receive = (state: ClientState, body: ClientBody) =>
  client.react(state, { id: 1, at: 0, to: ID, from: 'etcd/e1', body } as unknown as CurrentEvent);
const ping = (state: ClientState, number: number, sent: boolean) =>
  receive(state, { type: 'PING', number, sent });

/** Creates a client with one watch open on e1, starting at `startRev`. */
function createWatchingClient(startRev = 2): ClientState {
  const idle = {
    spec: { name: 'c1' },
    members: ['e1', 'e2', 'e3'],
    sent: 0,
    loopRequestCount: 0,
    waiting: [],
    done: [],
    watches: [],
    keepAlives: [],
    commands: [],
    counts: { ok: 0, failed: 0, unknown: 0 },
  } as unknown as ClientState;
  return receive(idle, {
    type: 'SEND',
    operation: { op: 'kv', kv: { ...KV, startRev } },
    to: 'etcd/e1',
    timeout: null,
  })[0];
}

function getWatch(state: ClientState): ClientWatch {
  const [watch] = state.watches;
  if (watch === undefined) throw new Error('no watch');
  return watch;
}

/** Builds the member's next message on the watch's current stream. */
function createWatchResponse(
  state: ClientState,
  seq: number,
  revisions: readonly number[],
  more: Partial<WatchResponseBody> = {},
): WatchResponseBody {
  const events = revisions.map((mod) => ({
    type: 'PUT' as const,
    kv: { key: 'a', value: String(mod), create: 2, mod, version: mod - 1, lease: 0 },
    prevKv: null,
  }));
  const revision = revisions.at(-1) ?? 1;
  return { type: 'Watch', id: getWatch(state).stream, seq, revision, events, ...more };
}

/** Returns the target and start revision of the watch request among the effects, if any. */
function findWatchRequest(effects: readonly Effect[]): { to: string; from: number } | null {
  for (const effect of effects) {
    if (effect.kind !== 'send') continue;
    const { operation } = effect.body as RequestBody;
    if (operation.op === 'kv' && operation.kv.op === 'watch')
      return { to: effect.to, from: operation.kv.startRev };
  }
  return null;
}

const getReceivedRevisions = (state: ClientState) => getWatch(state).events.map(({ kv }) => kv.mod);

describe('a watch', () => {
  it('receives events in order and tracks the next revision', () => {
    let state = createWatchingClient();
    [state] = receive(state, createWatchResponse(state, 1, [], { created: true }));
    [state] = receive(state, createWatchResponse(state, 2, [2, 3]));
    expect(getReceivedRevisions(state)).toEqual([2, 3]);
    expect(getWatch(state)).toMatchObject({ next: 4, delivered: 3, count: 2, state: 'open' });
  });

  it('ignores a duplicated message', () => {
    let state = createWatchingClient();
    const first = createWatchResponse(state, 1, [2, 3]);
    [state] = receive(state, first);
    const [again, effects] = receive(state, first);
    expect(again).toEqual(state);
    expect(effects).toEqual([]);
  });

  it('reopens from the missing revision when a message is lost', () => {
    let state = createWatchingClient();
    [state] = receive(state, createWatchResponse(state, 1, [2]));
    const [next, effects] = receive(state, createWatchResponse(state, 3, [5]));
    expect(getReceivedRevisions(next)).toEqual([2]);
    expect(findWatchRequest(effects)).toEqual({ to: 'etcd/e2', from: 3 });
  });

  it('ignores late messages from a stream it has abandoned', () => {
    let state = createWatchingClient();
    [state] = receive(state, createWatchResponse(state, 1, [2]));
    const late = createWatchResponse(state, 2, [3, 4]);
    [state] = receive(state, createWatchResponse(state, 3, [5]));
    const [after] = receive(state, late);
    expect(after).toEqual(state);
    [state] = receive(after, createWatchResponse(after, 1, [3, 4, 5]));
    expect(getReceivedRevisions(state)).toEqual([2, 3, 4, 5]);
  });

  it('resumes on the next member after its last revision when the stream closes', () => {
    let state = createWatchingClient();
    [state] = receive(state, createWatchResponse(state, 1, [2, 3]));
    [state] = receive(state, createWatchResponse(state, 2, [], { closed: true }));
    const [next, effects] = ping(state, getWatch(state).number, true);
    expect(findWatchRequest(effects)).toEqual({ to: 'etcd/e2', from: 4 });
    expect(effects).toContainEqual(
      expect.objectContaining({ reason: 'rewatched', data: expect.objectContaining({ from: 4 }) }),
    );
    expect(getWatch(next).stream).not.toBe(getWatch(state).stream);
  });

  it('pings after silence and switches member only if the ping goes unanswered', () => {
    let state = createWatchingClient();
    const { number } = getWatch(state);
    let effects: readonly Effect[];
    [state, effects] = ping(state, number, false);
    expect(findWatchRequest(effects)).toBeNull();
    expect(effects).toContainEqual(expect.objectContaining({ kind: 'timer', after: 6_000_000 }));
    [, effects] = receive(state, createWatchResponse(state, 1, []));
    expect(effects).toContainEqual(expect.objectContaining({ kind: 'timer', after: 10_000_000 }));
    [, effects] = ping(state, number, true);
    expect(findWatchRequest(effects)?.to).toBe('etcd/e2');
  });

  it('without a start revision resumes after the revision it was created at, even before any event', () => {
    let state = createWatchingClient(0);
    [state] = receive(state, createWatchResponse(state, 1, [], { created: true, revision: 7 }));
    [state] = receive(state, createWatchResponse(state, 2, [], { closed: true }));
    const [, effects] = ping(state, getWatch(state).number, true);
    expect(findWatchRequest(effects)?.from).toBe(8);
  });

  it('ends with an error when its revision is compacted and does not retry', () => {
    let state = createWatchingClient();
    [state] = receive(
      state,
      createWatchResponse(state, 1, [], { canceled: { compactRevision: 9 } }),
    );
    expect(getWatch(state)).toMatchObject({
      state: 'canceled',
      error: 'etcdserver: mvcc: required revision has been compacted',
    });
    const [after, effects] = ping(state, getWatch(state).number, true);
    expect([after, effects]).toEqual([state, []]);
  });
});

/**
 * What happens to the next message: delivered, lost, duplicated, preceded by a late one from an old
 * stream, or the stream closes or goes silent.
 */
const messageOutcome = fc.constantFrom(
  'comes',
  'comes',
  'lost',
  'twice',
  'late',
  'closed',
  'silence',
);

it('a watch receives each change once and in order despite lost, duplicated and late messages', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 5 }),
      fc.array(fc.tuple(messageOutcome, fc.integer({ min: 1, max: 3 })), { maxLength: 20 }),
      (start, outcomes) => {
        let state = createWatchingClient(start);
        // The member's side: what it has sent on the current stream.
        let [stream, seq, lastSent] = [getWatch(state).stream, 0, start - 1];
        const old: WatchResponseBody[] = [];
        const take = ([next]: readonly [ClientState, readonly Effect[]]) => {
          state = next;
          if (getWatch(state).stream === stream) return;
          ({ stream } = getWatch(state));
          [seq, lastSent] = [0, getWatch(state).next - 1];
        };
        for (const [what, size] of outcomes) {
          const { number } = getWatch(state);
          if (what === 'closed')
            take(receive(state, createWatchResponse(state, seq + 1, [], { closed: true })));
          if (what === 'closed' || what === 'silence') {
            take(ping(state, number, true));
            continue;
          }
          const revisions = Array.from({ length: size }, (_, i) => lastSent + 1 + i);
          const body = createWatchResponse(state, seq + 1, revisions);
          [seq, lastSent] = [seq + 1, lastSent + size];
          old.push(body);
          if (what === 'late') {
            const late = old[size % old.length];
            // A connection preserves order, so only messages from abandoned streams arrive late.
            if (late !== undefined && late.id !== stream) take(receive(state, late));
          }
          if (what !== 'lost') take(receive(state, body));
          if (what === 'twice') take(receive(state, body));
        }
        const received = getReceivedRevisions(state);
        expect(received).toEqual(Array.from({ length: received.length }, (_, i) => start + i));
        expect(getWatch(state).next).toBe(start + received.length);
      },
    ),
  );
});
