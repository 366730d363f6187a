import { SortedMap } from '../../../kernel/sortedMap';
import type { Component } from '../../../kernel/types';
import type { ApiHangUp, ApiRefused, ApiRequest } from '../../../kube/api';
import { failToStart, processOf, wake } from '../../../kube/daemon';
import type { KvResponse, WatchResponseBody } from '../../etcd/kv/types';
import type { RangeResponse, TxnResponse } from '../../etcd/mvcc/types';
import type { ResponseBody } from '../../etcd/types';
import type { UnreachableBody } from '../../network/types';
import { type AuditPolicy, changed, type FlagChanges, unknownFlag } from '../commandLine';
import type { ApiServerState, EtcdCall } from '../types';
import { advertise, advertised } from './advertising';
import { check, checkAll, checkChanged } from './aggregator';
import { type CallOver, hearPod } from './backends';
import { fillCache, filled, forgetCache, hearCache, NO_CACHE, watchEtcd } from './cache';
import { anyKindOfKey, definitionRequests, noticeDefinitions } from './definitions';
import {
  answeredCall,
  closeStream,
  dropCalls,
  lost,
  opened,
  type ServerTurn,
  silentMember,
} from './etcd';
import {
  concernsFairness,
  NO_FAIRNESS,
  nextSeated,
  type QueueOver,
  setFlight,
  shareSeats,
  turnAway,
} from './fairness';
import { allWatchers, closeWatchers, sendBookmarks, tellWatchers, type WatchOver } from './fanout';
import {
  claimCompaction,
  claimed,
  compactLater,
  founding,
  isFounded,
  leased,
} from './housekeeping';
import type { WaitOver } from './loopback';
import { hearScraped, scrape } from './metrics';
import { optionsOf } from './options';
import { advance, expire, receive, reply, resume, resumeReaders, resumeWaiting } from './pipeline';
import { checkProgress, type LateBody, tooLate } from './reading';
import { refusal, unknownError } from './status';
import { stocked, stockUp } from './stock';

/** Bookmarks are sent about once a minute (cacher.go, defaultBookmarkFrequency). */
const TENDING = 60_000_000;

/** kube-apiserver: it serves everybody, keeps nothing, and everything that it stores lies in etcd. */
export const apiServer: Component<ApiServerState> = {
  react(state, event) {
    const body = event.body as Edit;
    // Files change whether or not the process runs.
    if (body.type === 'TOKENS')
      return [{ ...state, machine: { ...state.machine, tokens: body.file } }, []];
    if (body.type !== 'FLAGS') return living.react(state, event);
    const machine = {
      ...state.machine,
      flags: changed(state.machine.flags, body.set),
      audit: body.audit ?? state.machine.audit,
    };
    // A changed manifest is a new pod to the kubelet, whatever has become of the old one.
    const replaced = { ...state, machine, failure: null, status: 'running' } as const;
    return living.react(replaced, { ...event, body: { type: 'EXIT' } });
  },
};

type Edit =
  | { readonly type: 'TOKENS'; readonly file: string }
  | { readonly type: 'FLAGS'; readonly set: FlagChanges; readonly audit?: AuditPolicy };

const living = processOf<ApiServerState>({
  fresh: (state) => ({
    ...state,
    etcd: { ...state.etcd, isOpen: false, failures: 0, calls: [] },
    cache: NO_CACHE,
    inFlight: [],
    seating: {},
    watchers: SortedMap.of(),
    eventLease: null,
    compactor: { time: 0, revision: 0 },
    founded: 0,
    stocking: 0,
    masterLease: 0,
    unseen: [],
    fairness: NO_FAIRNESS,
    isServing: false,
  }),
  start: (turn) => {
    const { release, machine } = turn.state;
    const options = unknownFlag(release, 'apiserver', machine.flags) ?? optionsOf(machine);
    if (typeof options === 'string') {
      failToStart(turn, options);
      return;
    }
    turn.state = { ...turn.state, options, failure: null };
    watchEtcd(turn);
    wake(turn, 'tend', TENDING, { type: 'TEND' });
    compactLater(turn);
    scrape(turn);
  },
  hear: (turn) => {
    if (isBarred(turn)) return;
    hear(turn);
    for (let next = nextSeated(turn); next !== null; next = nextSeated(turn)) advance(turn, next);
    stockUp(turn);
    const own = founding(turn);
    if (own !== null) receive(turn, own);
    else if (!turn.state.isServing && isFounded(turn)) letIn(turn);
  },
  close: (turn) => {
    const body: ApiRefused = { type: 'ApiRefused', id: '' };
    const clients = new Set([
      ...[...allWatchers(turn.state)].map(({ client }) => client),
      ...turn.state.inFlight.map(({ request }) => request.client),
    ]);
    clients.delete(turn.self);
    for (const to of clients) turn.effects.push({ kind: 'send', to, body });
  },
});

/** It is ready (/readyz): whoever came before is served now. */
function letIn(turn: ServerTurn): void {
  turn.state = { ...turn.state, isServing: true };
  tendDefinitions(turn);
  for (const flight of turn.state.inFlight)
    if (flight.stage === 'authentication') advance(turn, flight);
  askItself(turn, advertise(turn));
}

function askItself(turn: ServerTurn, requests: readonly ApiRequest[]): void {
  for (const request of requests) receive(turn, request);
}

const UNTRUSTED =
  'tls: failed to verify certificate: x509: certificate signed by unknown authority';

/** It runs, but nothing listens where the client calls, or the client does not believe who answers. */
function isBarred({ state, event, effects }: ServerTurn): boolean {
  const { barred } = state.options;
  if (barred === null || !['ApiRequest', 'ApiDial'].includes(event.body.type)) return false;
  const { id = '' } = event.body as Partial<ApiRequest>;
  const body: ApiRefused = {
    type: 'ApiRefused',
    id,
    ...(barred === 'self-signed' && { why: UNTRUSTED }),
  };
  effects.push({ kind: 'send', to: event.from, body });
  return true;
}

function tendDefinitions(turn: ServerTurn): void {
  if (turn.state.isServing) for (const request of definitionRequests(turn)) receive(turn, request);
}

function hear(turn: ServerTurn): void {
  const { body, from } = turn.event;
  switch (body.type) {
    case 'ApiRequest':
      receive(turn, body as ApiRequest);
      return;
    case 'ApiDial':
      turn.effects.push({ kind: 'send', to: from, body: { type: 'ApiAccepted' } });
      return;
    case 'ApiHangUp':
      hangUp(turn, (body as ApiHangUp).id);
      return;
    case 'Response':
      hearEtcd(turn, body as ResponseBody);
      return;
    case 'Watch':
      hearStream(turn, body as WatchResponseBody);
      return;
    case 'UNREACHABLE':
      lose(turn, (body as UnreachableBody).peer);
      return;
    case 'CONNECT':
      watchEtcd(turn);
      return;
    case 'WATCH_OVER':
      closeWatchers(turn, ({ id }) => id === (body as WatchOver).id, true);
      return;
    case 'ESTABLISH':
      tendDefinitions(turn);
      return;
    case 'TEND':
      tendDefinitions(turn);
      sendBookmarks(turn);
      turn.state = { ...turn.state, founded: 0, stocking: 0 };
      wake(turn, 'tend', TENDING, { type: 'TEND' });
      return;
    case 'ADVERTISE':
      askItself(turn, advertise(turn));
      return;
    case 'QUEUE_OVER': {
      const flight = turn.state.inFlight.find(
        ({ request }) => request.id === (body as QueueOver).id,
      );
      if (flight?.flow) reply(turn, flight, turnAway(turn, flight.flow, 'time-out'));
      return;
    }
    case 'STOCK':
      turn.state = { ...turn.state, stocking: 0 };
      return;
    case 'COMPACT':
      claimCompaction(turn);
      return;
    case 'PROGRESS':
      checkProgress(turn);
      return;
    case 'WAIT_OVER':
      resumeWaiting(turn, (body as WaitOver).id);
      return;
    case 'SCRAPE':
      scrape(turn);
      return;
    case 'Scraped':
      hearScraped(turn);
      return;
    case 'PodReply':
      hearPod(turn);
      return;
    case 'WEBHOOK_OVER':
      resumeWaiting(turn, (body as CallOver).waiter, { code: 200, body });
      return;
    case 'CHECK_API':
    case 'PROBE_OVER':
      for (const request of check(turn)) receive(turn, request);
      return;
    case 'TOO_LATE':
      giveUp(turn, (body as LateBody).id);
      return;
    case 'DEADLINE': {
      const silent = silentMember(turn);
      expire(turn);
      if (silent !== '') lose(turn, silent);
      return;
    }
    default:
      throw new Error(`${turn.self} hears ${body.type} from ${from}`);
  }
}

function hearEtcd(turn: ServerTurn, answer: ResponseBody): void {
  const call = answeredCall(turn, answer);
  if (call === null) return;
  if (call.for !== '') {
    resume(turn, call, answer);
    return;
  }
  const { response } = answer;
  if (call.what === 'masterLease') askItself(turn, advertised(turn, answer));
  if (call.what === 'stock') stocked(turn, response as TxnResponse | undefined);
  // What the server does by itself it tries again at its own time, but for a lease and for the cache: others wait for them.
  if (response === undefined) {
    if (call.what === 'fill') fillCache(turn);
    if (call.what === 'lease') failEvents(turn, answer.error);
    return;
  }
  if (call.what === 'fill') {
    filled(turn, response as RangeResponse);
    checkAll(turn);
    askItself(turn, shareSeats(turn));
    resumeReaders(turn);
  } else if (call.what === 'lease') {
    leased(turn, response as Extract<KvResponse, { op: 'leaseGrant' }>);
    for (const flight of waitingEvents(turn)) advance(turn, flight);
  } else if (call.what === 'compactor')
    claimed(turn, response as Extract<KvResponse, { op: 'txn' }>);
}

/** Events that wait for a lease. */
function waitingEvents({ state }: ServerTurn) {
  const asks = new Set(state.etcd.calls.map((call) => call.for));
  return state.inFlight.filter(
    ({ stage, request }) => stage === 'storage' && !asks.has(request.id),
  );
}

function failEvents(turn: ServerTurn, error: string): void {
  for (const flight of waitingEvents(turn)) reply(turn, flight, refusal(unknownError(error)));
}

function hearStream(turn: ServerTurn, said: WatchResponseBody): void {
  const { cache } = turn.state;
  if (said.id !== cache.stream) {
    // A member that was silent too long speaks again.
    if (said.closed !== true) closeStream(turn, turn.event.from, said.id);
    return;
  }
  if (said.closed === true) {
    lose(turn, turn.event.from);
    return;
  }
  if (said.created === true) {
    opened(turn);
    const isFilling = turn.state.etcd.calls.some(({ what }) => what === 'fill');
    if (!cache.isReady && !isFilling) fillCache(turn);
    return;
  }
  if (said.canceled !== undefined) {
    closeWatchers(turn, () => true, true);
    forgetCache(turn);
    return;
  }
  const changes = hearCache(turn, said);
  checkChanged(turn, changes);
  tellWatchers(turn, changes, (key) => anyKindOfKey(turn, key));
  if (changes.some(concernsFairness)) askItself(turn, shareSeats(turn));
  if (noticeDefinitions(turn, changes)) tendDefinitions(turn);
  resumeReaders(turn);
}

/** A client or the member of etcd is out of reach. */
function lose(turn: ServerTurn, peer: string): void {
  const { etcd } = turn.state;
  if (!etcd.endpoints.includes(peer)) {
    closeWatchers(turn, ({ client }) => client === peer, false);
    return;
  }
  for (const { call, error } of lost(turn, peer)) fail(turn, call, error);
}

function fail(turn: ServerTurn, { for: id }: EtcdCall, error: string): void {
  const flight = turn.state.inFlight.find(({ request }) => request.id === id);
  if (flight !== undefined) reply(turn, flight, refusal(unknownError(error)));
}

function giveUp(turn: ServerTurn, id: string): void {
  const flight = turn.state.inFlight.find(({ request }) => request.id === id);
  const late = flight === undefined ? null : tooLate(turn, flight);
  if (flight !== undefined && late !== null) reply(turn, flight, late);
}

function hangUp(turn: ServerTurn, id: string): void {
  closeWatchers(turn, (one) => one.id === id, false);
  dropCalls(turn, id);
  for (const { request } of turn.state.inFlight)
    if (request.id === id) setFlight(turn, request, null);
}
