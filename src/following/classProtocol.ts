import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import mqtt from 'mqtt';
import * as v from 'valibot';
import { count, type Showing, short, showingSchema } from './showingSchema';

/**
 * A class that follows, over MQTT 3.1.1 on WebSocket with any broker; docs/following.md is its reference. What travels
 * is a link: each phone computes the run itself. A room is named after the key that signs what is shown in it, so
 * whoever has the address can listen and answer, but not lead.
 */

export type { Showing };

const numberSchema = v.object({ number: count });
/** `showing` null = the class is over. */
const stateSchema = v.object({ ...numberSchema.entries, showing: v.nullable(showingSchema) });
const voteSchema = v.object({ voter: short, poll: short, choice: short });

/** How many follow, and for each poll how many have chosen what. */
export interface Tally {
  readonly present: number;
  readonly polls: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** `refused` = the broker has answered, and wants another name or password. */
export type LineState = 'connecting' | 'connected' | 'lost' | 'refused';

/** Milliseconds. A state is said again so often, which mends whatever a broker has lost. */
const REPEAT = 2_000;
/** Without a state for so long the presenter is gone. */
const SILENCE = 4 * REPEAT;
/** A follower says so often that it is there. */
const PRESENCE = 30_000;
const TALLY = 200;
const MOST_VOTERS = 20_000;
const MOST_POLLS = 50;

/** What is longer travels for itself, once: a state stays under 4 KB whatever the document and the deeds. */
const LONG = 1_000;
const PARTS = ['document', 'deeds'] as const;

/** 64 hex digits, known to the presenter alone. */
export function newSecret(): string {
  return bytesToHex(randomBytes(32));
}

/** 20 hex digits. */
export function roomOf(secret: string): string {
  return digest(ed25519.getPublicKey(hexToBytes(secret)));
}

function digest(bytes: Uint8Array): string {
  return bytesToHex(sha256(bytes)).slice(0, 20);
}

interface Ends {
  readonly onLine: (state: LineState) => void;
  readonly onMessage: (topic: string, text: string) => void;
}

/** Comes back by itself for as long as it is not closed. What is said while the line is down is not said later. */
function dial(broker: string, room: string, topics: readonly string[], ends: Ends) {
  const root = `orrery/1/${room}/`;
  const client = mqtt.connect(broker, {
    clientId: `orrery${bytesToHex(randomBytes(8))}`,
    keepalive: 15,
    connectTimeout: 5_000,
    // A hall comes back all at once.
    reconnectPeriod: 500 + 4 * (randomBytes(1)[0] ?? 0),
    queueQoSZero: false,
    resubscribe: false,
    timerVariant: 'native',
  });
  let isRefused = false;
  client.on('connect', () =>
    client.subscribe(
      topics.map((topic) => root + topic),
      (error) => ends.onLine(error ? 'refused' : 'connected'),
    ),
  );
  client.on('error', (error) => {
    isRefused = 'code' in error && typeof error.code === 'number';
  });
  client.on('close', () => ends.onLine(isRefused ? 'refused' : 'lost'));
  client.on('message', (topic, bytes) => ends.onMessage(topic.slice(root.length), String(bytes)));
  return {
    say(topic: string, text: string, retain = false): void {
      if (client.connected) client.publish(root + topic, text, { retain });
    },
    async close(): Promise<void> {
      client.removeAllListeners('close');
      await client.endAsync(!client.connected);
    },
  };
}

function read<T>(schema: v.GenericSchema<unknown, T>, text: string): T | null {
  try {
    return v.parse(schema, JSON.parse(text));
  } catch {
    return null;
  }
}

export interface Leading {
  show(showing: Showing): void;
  /** Tells the class that it is over, and leaves nothing on the broker. */
  end(): Promise<void>;
}

/** `broker` = `ws://…` or `wss://…`, perhaps with name and password. Votes are only ever counted, in memory. */
export function lead(
  broker: string,
  secret: string,
  hear: { readonly line: Ends['onLine']; readonly tally: (tally: Tally) => void },
): Leading {
  const key = hexToBytes(secret);
  const publicKey = bytesToHex(ed25519.getPublicKey(key));
  const seen = new Map<string, number>();
  const polls = new Map<string, Map<string, string>>();
  let current: Showing | null = null;
  let sent: string[] = [];
  let number = 0;
  let repeat: ReturnType<typeof setTimeout> | undefined;
  let told = '';

  const line = dial(broker, roomOf(secret), ['votes'], {
    onLine(state) {
      hear.line(state);
      // The broker may have started anew.
      sent = [];
      if (state === 'connected' && current !== null) show(current);
    },
    onMessage(_topic, text) {
      const vote = read(voteSchema, text);
      if (vote === null || (seen.size >= MOST_VOTERS && !seen.has(vote.voter))) return;
      seen.set(vote.voter, Date.now());
      if (vote.choice !== '') polls.get(vote.poll)?.set(vote.voter, vote.choice);
    },
  });

  function signed(showing: Showing | null): string {
    // From the clock, so that it rises across a reload too.
    number = Math.max(number + 1, Date.now());
    const body = JSON.stringify({ number, showing });
    return `${publicKey}${bytesToHex(ed25519.sign(utf8ToBytes(body), key))}${body}`;
  }

  function show(showing: Showing): void {
    current = showing;
    if (showing.poll !== '' && !polls.has(showing.poll)) polls.set(showing.poll, new Map());
    for (const old of [...polls.keys()].slice(0, -MOST_POLLS)) polls.delete(old);
    const pieces = showing.link.split(/\?(.*)/s, 2).map((piece, i) => {
      if (piece.length <= LONG) return piece;
      if (sent[i] !== piece) line.say(PARTS[i] ?? '', piece, true);
      sent[i] = piece;
      return `@${digest(utf8ToBytes(piece))}`;
    });
    line.say('state', signed({ ...showing, link: pieces.join('?') }), true);
    clearTimeout(repeat);
    repeat = setTimeout(() => show(showing), REPEAT);
  }

  const counting = setInterval(() => {
    for (const [voter, at] of seen) if (Date.now() - at > 2.5 * PRESENCE) seen.delete(voter);
    const sums = [...polls].map(([poll, votes]) => {
      const sum = new Map<string, number>();
      for (const choice of votes.values()) sum.set(choice, (sum.get(choice) ?? 0) + 1);
      return [poll, Object.fromEntries(sum)] as const;
    });
    const tally = { present: seen.size, polls: Object.fromEntries(sums) };
    if (JSON.stringify(tally) !== told) hear.tally(tally);
    told = JSON.stringify(tally);
  }, TALLY);

  return {
    show,
    end() {
      clearTimeout(repeat);
      clearInterval(counting);
      line.say('state', signed(null));
      for (const topic of ['state', ...PARTS]) line.say(topic, '', true);
      return line.close();
    },
  };
}

export interface Following {
  /** Only the last choice for a poll counts. */
  vote(poll: string, choice: string): void;
  close(): Promise<void>;
}

/** `silent` = the broker is there, but the presenter is not. `unreadable` = the presenter speaks, but as another version does. */
export type FollowState = LineState | 'silent' | 'unreadable' | 'over';

/** What all followers in one process have in common: a bench has a thousand, a phone one. */
let lastOpened: { readonly text: string; readonly room: string } | null = null;

/** The room whose key has signed a message; '' = none has. */
function signerOf(text: string): string {
  if (lastOpened?.text === text) return lastOpened.room;
  try {
    const [key, signature] = [hexToBytes(text.slice(0, 64)), hexToBytes(text.slice(64, 192))];
    if (!ed25519.verify(signature, utf8ToBytes(text.slice(192)), key)) return '';
    lastOpened = { text, room: digest(key) };
    return lastOpened.room;
  } catch {
    return '';
  }
}

/** `voter` is drawn by chance and says nothing of anybody; it keeps one phone from being counted twice. */
export function follow(
  broker: string,
  { room, voter }: { readonly room: string; readonly voter: string },
  hear: { readonly line: (state: FollowState) => void; readonly show: (showing: Showing) => void },
): Following {
  const parts = new Map<string, string>();
  let own = { poll: '', choice: '' };
  let newest = 0;
  let waiting: Showing | null = null;
  let state: FollowState = 'connecting';
  let silence: ReturnType<typeof setTimeout> | undefined;

  function become(next: FollowState): void {
    if (next !== state) hear.line(next);
    state = next;
    clearTimeout(silence);
    if (next === 'connected' || next === 'unreadable')
      silence = setTimeout(() => become('silent'), SILENCE);
  }

  const sayVote = () => line.say('votes', JSON.stringify({ voter, ...own }));

  /** As soon as all that it names is here. */
  function pass(): void {
    if (waiting === null) return;
    const pieces = waiting.link
      .split(/\?(.*)/s, 2)
      .map((piece) => (piece.startsWith('@') ? parts.get(piece.slice(1)) : piece));
    if (pieces.includes(undefined)) return;
    hear.show({ ...waiting, link: pieces.join('?') });
    waiting = null;
  }

  const line = dial(broker, room, ['state', ...PARTS], {
    onLine(next) {
      become(next);
      if (next === 'connected') sayVote();
    },
    onMessage(topic, text) {
      if (topic !== 'state') {
        parts.set(digest(utf8ToBytes(text)), text);
        for (const old of [...parts.keys()].slice(0, -16)) parts.delete(old);
        return pass();
      }
      // What strangers say is worth no word: they could else disturb a whole hall.
      if (signerOf(text) !== room) return;
      const body = text.slice(192);
      if ((read(numberSchema, body)?.number ?? Number.POSITIVE_INFINITY) <= newest) return;
      const said = read(stateSchema, body);
      if (said === null) return become('unreadable');
      // Whoever was away, or has only just begun, has not heard what was voted.
      if (newest === 0 || said.number - newest > 1.5 * REPEAT) sayVote();
      newest = said.number;
      become(said.showing === null ? 'over' : 'connected');
      waiting = said.showing;
      pass();
    },
  });
  const presence = setInterval(sayVote, PRESENCE);

  return {
    vote(poll, choice) {
      own = { poll, choice };
      sayVote();
    },
    close() {
      clearInterval(presence);
      clearTimeout(silence);
      return line.close();
    },
  };
}
