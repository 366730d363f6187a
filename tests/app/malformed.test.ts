import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import fc from 'fast-check';
import mqtt from 'mqtt';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { handsSchema, keptAs, leadSchema, readMessage } from '../../src/app/classroom/heard';
import { roleOf } from '../../src/app/classroom/role';
import { createMirror } from '../../src/app/classroom/showing';
import { comeBack } from '../../src/app/sharing/comeBack';
import { resolve } from '../../src/app/sharing/resolve';
import { addBroker, BROKER_PATH } from '../../src/cli/start';
import { judgeAndTell } from '../../src/components/laboratory/checker/judge';
import { readHistories } from '../../src/components/laboratory/checker/parseHistory';
import { diagnose, findPod, listPods } from '../../src/explain/pending/diagnosis';
import { follow, lead, newSecret, roomOf, type Showing } from '../../src/following/classProtocol';
import { encodePayload, parseLink } from '../../src/link/link';
import { historyOf } from '../../src/player/history';
import type { Reply } from '../../src/player/wire';
import { createPlayer } from '../../src/player/workerPlayer';
import type { Scenario } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import { markStep, readDone, writeDone } from '../../src/store/done';
import { isRight } from '../../src/store/guesses';
import { readPreferences } from '../../src/store/preferences';
import { createOrreryStore } from '../../src/store/store';
import { node, pod, read } from '../sim/pending/dumps';
import { damagedJson, damagedText, damagedValue } from '../support/mutate';
import { fileOf, libraryOf, stage } from './support/stage';

/** 10,000 damaged links, files and messages in the full run, 300 every day: each is used, or refused in words. */

const ALL = process.env.ORRERY_FULL === '1' ? 10_000 : 300;

/** `use` says whether it took the input. Both must happen, or the damage is too much or too little to show anything. */
async function feed<T>(
  percent: number,
  inputs: fc.Arbitrary<T>,
  use: (input: T) => boolean | Promise<boolean>,
) {
  const outcomes = new Set<boolean>();
  const faults = new Map<string, string>();
  for (const input of fc.sample(inputs, (ALL * percent) / 100))
    try {
      outcomes.add(await use(input));
    } catch (error) {
      const where = String((error as Error).stack)
        .split('\n')
        .slice(0, 3)
        .join(' ');
      faults.set(where, JSON.stringify(input).slice(0, 700));
    }
  expect([...faults]).toEqual([]);
  expect([...outcomes].sort()).toEqual([false, true]);
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const library = libraryOf('minority-leader', 'first-election');
const files = readdirSync('tests/scenario/fixtures')
  .map((name) => readFileSync(`tests/scenario/fixtures/${name}`, 'utf8'))
  .filter((text) => !/^---/m.test(text));
const documents = files.map((text) => parse(text));

/** What is accepted begins to run; where the model gives up, the run says so. */
async function begin(input: Parameters<typeof historyOf>[0]): Promise<void> {
  (await historyOf(input)).extend(40);
}

describe('links', () => {
  const DEEDS = [
    [
      2_000_000,
      'partition',
      {
        groups: [
          ['e1', 'e2', 'e3'],
          ['e4', 'e5'],
        ],
      },
    ],
    [500_000, 'put', { key: 'x', value: '1', via: 'e1' }],
    [1_500_000, 'heal', {}],
  ];
  async function opens(hash: string): Promise<boolean> {
    const { place, opening } = await resolve(await parseLink(hash), hash, library);
    if (opening !== null) await begin(opening.input);
    const notice = 'notice' in place ? place.notice : null;
    // Home without a word is right only for what is left of a link to home.
    if (place.page === 'gallery' && notice === null) expect(hash).not.toMatch(/^#\/[sx]\/\w/);
    return notice === null;
  }

  test('that were damaged on their way', async () => {
    const real = [
      '#/s/minority-leader?t=4.106s&seed=7&f=etcd/e3/106&lang=ko&theme=dark&rate=2&p=raft,net',
      '#/s/first-election?step=3&m=1s,2s&mn=a,b&k=40&h=0123abcd&e=8&free=1',
      `#/s/minority-leader?t=3s&b=B&d=A&a=${await encodePayload(DEEDS)}`,
      `#/x/${await encodePayload(documents[0])}?t=1s`,
    ];
    await feed(16, damagedText(real), opens);
  });

  test('that are whole, around damaged deeds', () =>
    feed(10, damagedValue([DEEDS]), async (deeds) =>
      opens(`#/s/minority-leader?a=${await encodePayload(deeds)}`),
    ));

  test('that are whole, around a damaged document', () =>
    feed(10, damagedValue(documents), async (document) =>
      opens(`#/x/${await encodePayload(document)}`),
    ));
});

describe('files', () => {
  test('scenarios', () =>
    feed(14, fc.oneof(damagedText(files), damagedJson(documents)), async (text) => {
      const parsed = parseScenario(text);
      if ('scenario' in parsed) await begin({ scenario: parsed.scenario, seed: 1, actions: [] });
      else
        expect(parsed.problems[0]).toMatchObject({
          message: expect.stringMatching(/./),
          remedy: expect.stringMatching(/./),
          line: expect.any(Number),
        });
      return 'scenario' in parsed;
    }));

  test('dumps', () => {
    const labelSelector = { matchLabels: { app: 'web' } };
    const rules = {
      tolerations: [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }],
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'zone' }],
        },
      },
      topologySpreadConstraints: [
        { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector },
      ],
    };
    const items = [
      node('a', { taints: [{ key: 'gpu', effect: 'NoSchedule' }] }, { zone: 'a' }),
      pod('old', '3', { nodeName: 'a' }, { phase: 'Running' }),
      pod('web', '2', rules, { phase: 'Pending' }),
    ];
    return feed(12, damagedJson([{ apiVersion: 'v1', kind: 'List', items }]), (text) => {
      const dump = read(text);
      for (const { key } of listPods(dump)) {
        const found = findPod(dump, key);
        if (!Array.isArray(found)) diagnose(dump, found);
      }
      return dump.problems.length === 0;
    });
  });

  test('histories', () => {
    const real = ['basic', 'cas', 'pending'].flatMap((group) => {
      const file = `tests/conformance/vectors/consistency/histories-${group}.json`;
      const { format, histories } = JSON.parse(readFileSync(file, 'utf8'));
      return histories.slice(0, 6).map((one: unknown) => ({ format, histories: [one] }));
    });
    return feed(10, damagedJson(real), (text) => {
      const parsed = readHistories(text);
      if ('problems' in parsed) expect(parsed.problems[0]?.message).toMatch(/./);
      else for (const history of parsed.histories) judgeAndTell(history, 10_000, 0);
      return !('problems' in parsed);
    });
  });

  test('stored values, whichever is found under any key', async () => {
    const hash = '#/s/minority-leader';
    const shown = (await stage(hash)).store.getState();
    const guesses = { 1: { state: 'guessed', guess: { kind: 'order', order: [1, 0] } } };
    const real = [
      { lang: 'ko', theme: 'dark', reducedMotion: true, hintSeen: true },
      [{ lesson: 'first-election', step: 2, isFinished: true }],
      { hash, guesses, open: 'shareOpen' },
      { broker: '/mqtt', secret: 'a'.repeat(64) },
      { a: 3, b: 12 },
    ];
    await feed(8, damagedJson(real), (text) => {
      const shelf = { getItem: () => text, setItem: () => {}, removeItem: () => {} };
      const window = { sessionStorage: shelf, location: { hash, search: '' } } as unknown as Window;
      vi.stubGlobal('window', window).stubGlobal('sessionStorage', shelf);
      const { theme, lang } = readPreferences(() => shelf);
      const store = createOrreryStore(
        roleOf(window),
        readDone(() => shelf),
      );
      expect(store.getState().view.presenting).toBeNull();
      markStep(store, 'quorum-loss', 1);
      writeDone(() => shelf, store.getState().done);
      comeBack(store);
      store.setState({ place: shown.place, run: shown.run, playback: shown.playback });
      for (const one of Object.values(store.getState().guesses))
        if (one.state !== 'skipped') isRight(one.guess, { kind: 'order', order: [0] } as never);
      const found = [theme, lang, keptAs(leadSchema, 'led'), keptAs(handsSchema, 'hands')];
      return found.some((one) => one !== null);
    });
  });
});

describe('messages', () => {
  const showing: Showing = {
    ...{ link: '#/s/first-election?t=1s&free=1', cue: 1, isPlaying: false, millis: null },
    ...{ until: 2_000_000, passed: [1], poll: '1/1/1/first-election' },
  };

  test('of a class: signed by its presenter, or votes; the next good one is heard', async () => {
    const server = createServer();
    const endBroker = await addBroker(server);
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const broker = `ws://127.0.0.1:${(server.address() as AddressInfo).port}${BROKER_PATH}`;
    const secret = newSecret();
    const [key, room] = [hexToBytes(secret), roomOf(secret)];
    const name = bytesToHex(ed25519.getPublicKey(key));
    const heard: Showing[] = [];
    let [lines, present, number] = [0, 0, 0];
    let onGood = () => {};
    const line = (state: string) => (lines += Number(state === 'connected'));
    const presenter = lead(broker, secret, { line, tally: (tally) => (present = tally.present) });
    const show = (one: Showing) => (one.link === 'good' ? onGood() : heard.push(one));
    const phone = follow(broker, { room, voter: 'one' }, { line, show });
    const client = await mqtt.connectAsync(broker);
    await expect.poll(() => lines, { timeout: 20_000 }).toBe(2);
    function say(json: string): void {
      const body = `{"number":${++number},"showing":${json}}`;
      const signature = bytesToHex(ed25519.sign(utf8ToBytes(body), key));
      client.publish(`orrery/1/${room}/state`, name + signature + body);
    }
    const votes = damagedJson([{ voter: 'two', poll: showing.poll, choice: '{}' }]);
    await feed(
      4,
      fc.tuple(damagedJson([showing, { ...showing, more: [1, 2, 3, 4, 5, 6] }]), votes),
      async ([state, vote]) => {
        client.publish(`orrery/1/${room}/votes`, vote);
        say(state);
        await new Promise<void>((done) => {
          onGood = done;
          say(JSON.stringify({ ...showing, link: 'good' }));
        });
        const one = heard.pop();
        if (one !== undefined) await resolve(await parseLink(one.link), one.link, library);
        return one !== undefined;
      },
    );
    client.publish(`orrery/1/${room}/votes`, '{"voter":"three","poll":"","choice":""}');
    await expect.poll(() => present, { timeout: 20_000 }).toBeGreaterThan(1);
    await Promise.all([phone.close(), presenter.end(), client.endAsync()]);
    await endBroker();
    server.close();
  });

  test("between the presenter's windows", async () => {
    const orrery = await stage(showing.link);
    const mirror = createMirror(orrery);
    const guesses = { 1: { state: 'guessed', guess: { kind: 'choice', option: 0 }, answer: null } };
    const tally = { present: 2, polls: { a: { b: 1 } } };
    const real = [
      {
        type: 'shown',
        lang: 'en',
        round: 1,
        shown: { ...showing, guesses, view: { isBlack: false } },
      },
      { type: 'wall', wall: { width: 800, height: 600, theme: 'dark', line: 'connected', tally } },
    ];
    await feed(8, damagedValue(real), async (data) => {
      const message = readMessage(data);
      mirror.letGo();
      if (message?.type === 'shown') await mirror.show(message.shown);
      expect(orrery.store.getState().playback.state).not.toBe('broken');
      return message !== null;
    });
  });

  describe('on the wire', () => {
    const scenario = {
      ...(parseScenario(fileOf('first-election')) as { scenario: Scenario }).scenario,
      until: 2_000_000,
    };
    const input = { scenario, seed: 1, actions: [] };
    const opening = { at: 'start', branch: 'A', others: {}, breaks: [] } as const;

    test('the worker answers each call, and then a good one', async () => {
      let hear = (_event: { data: unknown }) => {};
      let onReply = (_reply: Reply) => {};
      vi.stubGlobal(
        'addEventListener',
        (_type: string, listener: typeof hear) => (hear = listener),
      );
      vi.stubGlobal('postMessage', (reply: Reply) => 'grown' in reply || onReply(reply));
      // Else it would fetch all components ahead.
      vi.useFakeTimers({ toFake: ['setTimeout'] });
      await import('../../src/player/worker');
      vi.useRealTimers();
      const ask = (data: unknown) =>
        new Promise<Reply>((done) => {
          onReply = done;
          hear({ data });
        });
      const calls = [
        { id: 1, call: 'seek', to: { at: 1_000_000, step: 9 }, within: 2_000_000 },
        { id: 1, call: 'seek', to: 'next' },
        { id: 1, call: 'query', name: 'event', ask: { id: 3 } },
        { id: 1, call: 'query', name: 'chain', ask: { selection: 'event/30' } },
        { id: 1, call: 'query', name: 'view', ask: { actions: [], at: 500_000 } },
        { id: 1, call: 'open', opening },
      ];
      await ask({ id: 0, call: 'open', input, opening });
      await feed(5, damagedValue(calls), async (call) => {
        const reply = await ask(typeof call === 'object' && call ? { input, ...call } : call);
        if ('error' in reply) expect(reply.error).toMatch(/./);
        expect(await ask({ id: 2, call: 'open', input, opening })).toMatchObject({
          answer: { frame: { at: 0 } },
        });
        return !('error' in reply);
      });
    });

    test('the page replaces a worker that it cannot understand, and its call is settled', async () => {
      const grown = { names: ['A'], patch: { f: { timelines: { v: {} } } } };
      const real = [
        { id: 0, answer: { run: grown } },
        { id: 0, error: 'no' },
        { id: 0, grown },
      ];
      vi.useFakeTimers();
      await feed(3, damagedValue(real), async (data) => {
        const workers: Worker[] = [];
        const player = createPlayer(() => {
          workers.push({ postMessage() {}, terminate() {} } as unknown as Worker);
          return workers.at(-1) as Worker;
        });
        const listener = { onGrown() {}, onRestarted() {} };
        const outcome = player.open(input, opening, listener).catch((error: Error) => error);
        workers[0]?.onmessage?.({ data } as MessageEvent);
        const isUnderstood = workers.length === 1;
        await vi.advanceTimersByTimeAsync(60_000);
        expect(await Promise.race([outcome, 'waits'])).not.toBe('waits');
        player.close();
        return isUnderstood;
      });
    });
  });
});
