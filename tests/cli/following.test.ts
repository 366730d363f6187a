import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import mqtt from 'mqtt';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addBroker, BROKER_PATH } from '../../src/cli/start';
import {
  type FollowState,
  follow,
  lead,
  newSecret,
  roomOf,
  type Showing,
  type Tally,
} from '../../src/following/classProtocol';

const server = createServer();
const ends: (() => Promise<unknown>)[] = [];
let broker = '';

beforeAll(async () => {
  ends.push(await addBroker(server));
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  broker = `ws://127.0.0.1:${(server.address() as AddressInfo).port}${BROKER_PATH}`;
});
afterAll(async () => {
  for (const end of ends.reverse()) await end();
  server.close();
});

const soon = <T>(look: () => T) => expect.poll(look, { timeout: 20_000, interval: 10 });

function showing(link: string, poll = ''): Showing {
  return { link, cue: 1, isPlaying: false, millis: null, until: null, passed: [], poll };
}

function presenter(secret = newSecret()) {
  const heard = { tally: null as Tally | null };
  const own = lead(broker, secret, {
    line: () => undefined,
    tally: (tally) => Object.assign(heard, { tally }),
  });
  ends.push(own.end);
  return Object.assign(heard, own, { room: roomOf(secret) });
}

function phone(room: string, voter: string) {
  const heard = { links: [] as string[], line: '' as FollowState | '', lines: [] as string[] };
  const own = follow(
    broker,
    { room, voter },
    {
      line: (line) => Object.assign(heard, { line }).lines.push(line),
      show: ({ link }) => heard.links.push(link),
    },
  );
  ends.push(own.close);
  return Object.assign(heard, own);
}

/** Anybody with the address: hears all of a room, and may say anything in it. */
async function stranger(room: string) {
  const client = await mqtt.connectAsync(broker);
  const heard = new Map<string, string>();
  client.on('message', (topic, bytes) => heard.set(topic.split('/')[3] ?? '', String(bytes)));
  await client.subscribeAsync(`orrery/1/${room}/#`);
  ends.push(() => client.endAsync());
  const say = (topic: string, text: string) =>
    client.publishAsync(`orrery/1/${room}/${topic}`, text, { qos: 1 });
  return { heard, say };
}

test('who joins late gets the whole link, though the retained state stays under 4 KB', async () => {
  const link = `#/x/1.${'d'.repeat(30_000)}?t=4s&a=1.${'a'.repeat(9_000)}`;
  const { room, show, end } = presenter();
  show(showing(link));
  const early = phone(room, 'a');
  await soon(() => early.links.at(-1)).toBe(link);
  const late = phone(room, 'b');
  await soon(() => late.links.at(-1)).toBe(link);
  const { heard } = await stranger(room);
  await soon(() => heard.get('state')?.length).toBeLessThan(4_096);

  await end();
  await soon(() => late.line).toBe('over');
  await soon(() => [...heard.values()]).toEqual(['', '', '']);
});

test('nobody but the presenter leads: not with another key, a changed state or an old one', async () => {
  const [own, other] = [presenter(), presenter()];
  const [inside, outside] = await Promise.all([stranger(own.room), stranger(other.room)]);
  const { links } = phone(own.room, 'a');
  own.show(showing('#/s/first'));
  await soon(() => links.length > 0 && inside.heard.has('state')).toBe(true);
  const old = inside.heard.get('state') ?? '';
  own.show(showing('#/s/second'));
  other.show(showing('#/s/forged'));
  await soon(() => links.at(-1) === '#/s/second' && outside.heard.has('state')).toBe(true);
  links.length = 0;
  const changed = old.replace('first', 'forged').replace(/"number":\d/, '"number":9');
  for (const text of [old, changed, outside.heard.get('state') ?? '', '{', ''])
    await inside.say('state', text);
  own.show(showing('#/s/third'));
  await soon(() => links.at(-1)).toBe('#/s/third');
  expect(links.filter((link) => !/second|third/.test(link))).toEqual([]);
});

test('a phone counts once, with its last answer, and only for a question that was put', async () => {
  const own = presenter();
  own.show(showing('#/s/a', 'asked'));
  const phones = ['a', 'b', 'c'].map((voter) => phone(own.room, voter));
  await soon(() => phones.every(({ links }) => links.length > 0)).toBe(true);
  await (await stranger(own.room)).say('votes', '{"voter":1}');
  phones[0]?.vote('asked', '1');
  phones[0]?.vote('asked', '2');
  phones[1]?.vote('asked', '2');
  phones[2]?.vote('never asked', '1');
  await soon(() => own.tally).toEqual({ present: 3, polls: { asked: { 2: 2 } } });
});

test("what the presenter says and cannot be read is told once, and a stranger's never", async () => {
  const secret = newSecret();
  const own = phone(roomOf(secret), 'a');
  const { say } = await stranger(roomOf(secret));
  const sign = (state: unknown, by = secret) => {
    const [key, body] = [hexToBytes(by), JSON.stringify(state)];
    const seal = [ed25519.getPublicKey(key), ed25519.sign(utf8ToBytes(body), key)];
    return say('state', seal.map(bytesToHex).join('') + body);
  };
  await soon(() => own.line).toBe('connected');
  await say('state', '{');
  await sign({ number: 1, showing: 'forged' }, newSecret());
  await sign({ number: 2, showing: showing('#/s/a') });
  await soon(() => own.links).toEqual(['#/s/a']);
  expect(own.lines).toEqual(['connected']);

  const newer = { number: 3, showing: { slide: 7 } };
  for (const state of [newer, { ...newer, number: 4 }, 'quite another form']) await sign(state);
  await sign({ number: 5, showing: showing('#/s/b') });
  // Said again by whoever has recorded it.
  await sign(newer);
  await sign({ number: 6, showing: showing('#/s/c') });
  await soon(() => own.links).toEqual(['#/s/a', '#/s/b', '#/s/c']);
  expect(own.lines).toEqual(['connected', 'unreadable', 'connected']);
});
