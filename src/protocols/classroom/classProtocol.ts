/**
 * The classroom follow-along protocol, over MQTT 3.1.1 on WebSocket with any broker;
 * docs/following.md is its reference. Only links are sent, and each phone computes the run itself.
 * A room is named after the key that signs its state, so anyone with the address can listen and
 * vote but cannot present.
 *
 * Devices share state, not commands, so a late joiner needs only the last message. The signatures
 * come from `@noble/curves`, because a laptop serves a class over plain http, where browsers offer
 * no Web Crypto.
 */

import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import mqtt from 'mqtt';
import { parseClassState, parseStateNumber, parseVote } from './classMessages';
import type { PresenterState } from './presenterState';

export type { PresenterState };

/** The number of followers, and the votes per choice for each poll. */
export interface Tally {
  readonly present: number;
  readonly polls: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** `refused` means the broker responded but rejected the username or password. */
export type ConnectionState = 'connecting' | 'connected' | 'lost' | 'refused';

/** The state is republished at this interval, which recovers from messages that the broker lost. */
const STATE_REPEAT_MS = 2_000;
/** The presenter counts as gone after this long without a state. */
const PRESENTER_TIMEOUT_MS = 4 * STATE_REPEAT_MS;
/** How often a follower announces its presence. */
const PRESENCE_INTERVAL_MS = 30_000;
const TALLY_INTERVAL_MS = 200;
const MAX_VOTERS = 20_000;
const MAX_POLLS = 50;

/**
 * Longer link parts are published once on their own topic, so a state stays under 4 KB regardless
 * of the document and actions.
 */
const MAX_INLINE_CHARS = 1_000;
const PAYLOAD_TOPICS = ['document', 'actions'] as const;

/** Returns 64 hex digits that only the presenter knows. */
export function generateSecret(): string {
  return bytesToHex(randomBytes(32));
}

/** Returns 20 hex digits derived from the secret's public key. */
export function getRoomId(secret: string): string {
  return digest(ed25519.getPublicKey(hexToBytes(secret)));
}

function digest(bytes: Uint8Array): string {
  return bytesToHex(sha256(bytes)).slice(0, 20);
}

interface Payload {
  /** What stands for the payload in a state's link. */
  readonly reference: string;
  readonly text: string;
}

function getReference(payload: string): string {
  return `@${digest(utf8ToBytes(payload))}`;
}

/** Splits a link into its document and, if it has any, its parameters. */
function splitLink(link: string): string[] {
  return link.split(/\?(.*)/s, 2);
}

interface ConnectionHandlers {
  readonly onConnectionChange: (state: ConnectionState) => void;
  readonly onMessage: (topic: string, text: string) => void;
}

/**
 * CONNACK codes for "bad user name or password" and "not authorized": 4 and 5 in MQTT 3.1.1, 0x86
 * and 0x87 in MQTT 5. Any other refusal, such as "server unavailable", may be temporary.
 */
const BAD_CREDENTIALS_CODES: readonly unknown[] = [4, 5, 0x86, 0x87];

/**
 * Reconnects automatically until closed, or until the broker rejects the credentials. Messages
 * published while disconnected are dropped. If the connection breaks, the broker clears the retained
 * message of `clearedTopic`.
 */
function connectToBroker(
  broker: string,
  room: string,
  topics: readonly string[],
  handlers: ConnectionHandlers,
  clearedTopic?: string,
) {
  const root = `orrery/1/${room}/`;
  const client = mqtt.connect(broker, {
    clientId: `orrery${bytesToHex(randomBytes(8))}`,
    keepalive: 15,
    connectTimeout: 5_000,
    // Random jitter, because a whole class reconnects at once.
    reconnectPeriod: 500 + 4 * (randomBytes(1)[0] ?? 0),
    reconnectOnConnackError: true,
    queueQoSZero: false,
    resubscribe: false,
    timerVariant: 'native',
    ...(clearedTopic && { will: { topic: root + clearedTopic, payload: '', retain: true } }),
  });
  let isRefused = false;
  client.on('connect', () =>
    client.subscribe(
      topics.map((topic) => root + topic),
      (error, _granted, suback) => {
        // An error without a SUBACK means that the connection closed, which `close` reports.
        if (!error || suback) handlers.onConnectionChange(error ? 'refused' : 'connected');
      },
    ),
  );
  client.on('error', (error) => {
    if (!('code' in error && BAD_CREDENTIALS_CODES.includes(error.code))) return;
    isRefused = true;
    client.options.reconnectPeriod = 0;
  });
  client.on('close', () => handlers.onConnectionChange(isRefused ? 'refused' : 'lost'));
  client.on('message', (topic, bytes) =>
    handlers.onMessage(topic.slice(root.length), String(bytes)),
  );
  return {
    publish(topic: string, text: string, retain = false): void {
      if (client.connected) client.publish(root + topic, text, { retain });
    },
    /** Subscribing again makes the broker repeat the topic's retained message. */
    requestRetained(topic: string): void {
      // A failure means that the connection has closed, and the next one subscribes anyway.
      if (client.connected) client.subscribe(root + topic, () => undefined);
    },
    async close(): Promise<void> {
      client.removeAllListeners('close');
      await client.endAsync(!client.connected);
    },
  };
}

/** For each poll, each voter's choice. */
export type Ballots = [poll: string, votes: [voter: string, choice: string][]][];

export interface PresenterSession {
  /** Returns both rounds of the latest question, for a presenter who reloads. */
  getBallots(): Ballots;
  show(presenterState: PresenterState): void;
  /** Tells followers that the class is over, and clears the retained messages on the broker. */
  end(): Promise<void>;
}

/**
 * `broker` is a `ws://` or `wss://` URL, optionally with username and password. Votes are only
 * counted, in memory.
 */
export function startPresenting(
  broker: string,
  secret: string,
  listeners: {
    readonly line: ConnectionHandlers['onConnectionChange'];
    readonly tally: (tally: Tally) => void;
  },
  ballots: Ballots = [],
): PresenterSession {
  const key = hexToBytes(secret);
  const publicKey = bytesToHex(ed25519.getPublicKey(key));
  const lastSeenByVoter = new Map<string, number>();
  const polls = new Map(ballots.map(([poll, votes]) => [poll, new Map(votes)]));
  for (const [voter] of ballots.flatMap(([, votes]) => votes))
    lastSeenByVoter.set(voter, Date.now());
  let current: PresenterState | null = null;
  /** By payload topic, what the broker retains, as far as this presenter knows. */
  const retained = new Map<string, string>();
  let number = 0;
  let repeatTimer: ReturnType<typeof setTimeout> | undefined;
  let lastTallyJson = '';

  const handlers: ConnectionHandlers = {
    onConnectionChange(state) {
      listeners.line(state);
      // The broker may have restarted and lost its retained messages.
      retained.clear();
      if (state === 'connected' && current !== null) show(current);
    },
    onMessage(topic, text) {
      // A payload that was cleared or overwritten is published again with the next state.
      if (topic !== 'votes') return void retained.set(topic, text);
      const vote = parseVote(text);
      if (vote === null || (lastSeenByVoter.size >= MAX_VOTERS && !lastSeenByVoter.has(vote.voter)))
        return;
      lastSeenByVoter.set(vote.voter, Date.now());
      if (vote.choice !== '') polls.get(vote.poll)?.set(vote.voter, vote.choice);
    },
  };
  const topics = ['votes', ...PAYLOAD_TOPICS];
  const connection = connectToBroker(broker, getRoomId(secret), topics, handlers, 'state');

  function signState(presenterState: PresenterState | null): string {
    // Based on the clock, so that it also increases across a reload.
    number = Math.max(number + 1, Date.now());
    const body = JSON.stringify({ number, showing: presenterState });
    return `${publicKey}${bytesToHex(ed25519.sign(utf8ToBytes(body), key))}${body}`;
  }

  function show(presenterState: PresenterState): void {
    current = presenterState;
    if (presenterState.poll !== '') {
      // The poll on screen goes last, also if the presenter has returned to it.
      const votes = polls.get(presenterState.poll) ?? new Map();
      polls.delete(presenterState.poll);
      polls.set(presenterState.poll, votes);
    }
    for (const old of [...polls.keys()].slice(0, -MAX_POLLS)) polls.delete(old);
    const pieces = splitLink(presenterState.link).map((piece, i) => {
      if (piece.length <= MAX_INLINE_CHARS) return piece;
      const topic = PAYLOAD_TOPICS[i] ?? '';
      if (retained.get(topic) !== piece) connection.publish(topic, piece, true);
      retained.set(topic, piece);
      return getReference(piece);
    });
    connection.publish('state', signState({ ...presenterState, link: pieces.join('?') }), true);
    clearTimeout(repeatTimer);
    repeatTimer = setTimeout(() => show(presenterState), STATE_REPEAT_MS);
  }

  const tallyTimer = setInterval(() => {
    for (const [voter, at] of lastSeenByVoter)
      if (Date.now() - at > 2.5 * PRESENCE_INTERVAL_MS) lastSeenByVoter.delete(voter);
    const sums = [...polls].map(([poll, votes]) => {
      const sum = new Map<string, number>();
      for (const choice of votes.values()) sum.set(choice, (sum.get(choice) ?? 0) + 1);
      return [poll, Object.fromEntries(sum)] as const;
    });
    const tally = { present: lastSeenByVoter.size, polls: Object.fromEntries(sums) };
    if (JSON.stringify(tally) !== lastTallyJson) listeners.tally(tally);
    lastTallyJson = JSON.stringify(tally);
  }, TALLY_INTERVAL_MS);

  return {
    show,
    getBallots: () => [...polls].slice(-2).map(([poll, votes]) => [poll, [...votes]]),
    end() {
      clearTimeout(repeatTimer);
      clearInterval(tallyTimer);
      connection.publish('state', signState(null));
      for (const topic of ['state', ...PAYLOAD_TOPICS]) connection.publish(topic, '', true);
      return connection.close();
    },
  };
}

export interface FollowerSession {
  /** Only the last choice for a poll counts. */
  vote(poll: string, choice: string): void;
  close(): Promise<void>;
}

/**
 * `silent`: the broker is connected but the presenter is not. `unreadable`: the presenter uses an
 * incompatible version.
 */
export type FollowState = ConnectionState | 'silent' | 'unreadable' | 'over';

/**
 * Caches the last verified message for all followers in the process: a thousand in a benchmark, one
 * on a phone.
 */
let lastVerified: { readonly text: string; readonly room: string } | null = null;

/** Returns the room whose key signed a message, or '' if the signature is invalid. */
function getSigningRoom(text: string): string {
  if (lastVerified?.text === text) return lastVerified.room;
  try {
    const [key, signature] = [hexToBytes(text.slice(0, 64)), hexToBytes(text.slice(64, 192))];
    if (!ed25519.verify(signature, utf8ToBytes(text.slice(192)), key)) return '';
    lastVerified = { text, room: digest(key) };
    return lastVerified.room;
  } catch {
    return '';
  }
}

/**
 * `voter` is a random id that identifies no person; it keeps one phone from being counted twice.
 */
export function startFollowing(
  broker: string,
  { room, voter }: { readonly room: string; readonly voter: string },
  listeners: {
    readonly line: (state: FollowState) => void;
    readonly show: (presenterState: PresenterState) => void;
  },
): FollowerSession {
  /** By topic. The presenter's next state refers to no other payload. */
  const latestPayloads = new Map<string, Payload>();
  /** The payloads of the state on screen, which outlast whatever else arrives on their topics. */
  let shownPayloads: readonly Payload[] = [];
  let ownVote = { poll: '', choice: '' };
  let newestNumber = 0;
  let pendingState: PresenterState | null = null;
  let state: FollowState = 'connecting';
  let timeoutTimer: ReturnType<typeof setTimeout> | undefined;

  function setState(next: FollowState): void {
    if (next !== state) listeners.line(next);
    state = next;
    clearTimeout(timeoutTimer);
    if (next === 'connected' || next === 'unreadable')
      timeoutTimer = setTimeout(() => setState('silent'), PRESENTER_TIMEOUT_MS);
  }

  const publishVote = () => connection.publish('votes', JSON.stringify({ voter, ...ownVote }));

  /** Returns the pieces of a state's link, with undefined for a payload that has not arrived. */
  function resolvePieces({ link }: PresenterState): (Payload | undefined)[] {
    const known = [...latestPayloads.values(), ...shownPayloads];
    return splitLink(link).map((piece) =>
      piece.startsWith('@')
        ? known.find(({ reference }) => reference === piece)
        : { reference: piece, text: piece },
    );
  }

  /** Delivers the pending state once all payloads that it refers to have arrived. */
  function deliverWhenComplete(): void {
    if (pendingState === null) return;
    const pieces = resolvePieces(pendingState);
    if (!pieces.every((piece) => piece !== undefined)) return;
    shownPayloads = pieces;
    listeners.show({ ...pendingState, link: pieces.map(({ text }) => text).join('?') });
    pendingState = null;
  }

  function requestMissingPayloads(incomplete: PresenterState): void {
    for (const [i, piece] of resolvePieces(incomplete).entries())
      if (piece === undefined) connection.requestRetained(PAYLOAD_TOPICS[i] ?? '');
  }

  const connection = connectToBroker(broker, room, ['state', ...PAYLOAD_TOPICS], {
    onConnectionChange(next) {
      setState(next);
      if (next === 'connected') publishVote();
    },
    onMessage(topic, text) {
      if (topic !== 'state') {
        latestPayloads.set(topic, { reference: getReference(text), text });
        return deliverWhenComplete();
      }
      // Messages from other signers are ignored silently; otherwise a stranger could disrupt a
      // whole class.
      if (getSigningRoom(text) !== room) return;
      const body = text.slice(192);
      if ((parseStateNumber(body) ?? Number.POSITIVE_INFINITY) <= newestNumber) return;
      const message = parseClassState(body);
      if (message === null) return setState('unreadable');
      // A presenter that was away or has just started has not received the vote.
      if (newestNumber === 0 || message.number - newestNumber > 1.5 * STATE_REPEAT_MS)
        publishVote();
      newestNumber = message.number;
      setState(message.showing === null ? 'over' : 'connected');
      const wasIncomplete = pendingState !== null;
      pendingState = message.showing;
      deliverWhenComplete();
      // A payload that two states in a row lack was lost on its way.
      if (wasIncomplete && pendingState !== null) requestMissingPayloads(pendingState);
    },
  });
  const presence = setInterval(publishVote, PRESENCE_INTERVAL_MS);

  return {
    vote(poll, choice) {
      ownVote = { poll, choice };
      publishVote();
    },
    close() {
      clearInterval(presence);
      clearTimeout(timeoutTimer);
      return connection.close();
    },
  };
}
