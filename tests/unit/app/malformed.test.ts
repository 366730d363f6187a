/** Damaged links, files and messages. Each must be accepted or rejected with a message. */

import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import fc from 'fast-check';
import mqtt from 'mqtt';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { addBroker, BROKER_PATH } from '../../../src/cli/broker';
import { diagnose, findPod, listPods } from '../../../src/explain/pending/diagnosis';
import { setSearchListener } from '../../../src/explain/why/searchReports';
import { resolveLink } from '../../../src/features/session/links/resolveLink';
import { restoreAfterReload } from '../../../src/features/session/links/restoreAfterReload';
import { createMirror } from '../../../src/features/teaching/classroom/stateSync';
import {
  handsSchema,
  parseWindowMessage,
  readTabJson,
  savedClassSchema,
} from '../../../src/features/teaching/classroom/windowMessages';
import { readWindowRole } from '../../../src/features/teaching/classroom/windowRole';
import { createHistory } from '../../../src/player/history';
import {
  generateSecret,
  getRoomId,
  type PresenterState,
  startFollowing,
  startPresenting,
} from '../../../src/protocols/classroom/classProtocol';
import { encodePayload, parseLink } from '../../../src/protocols/link/link';
import type { Scenario } from '../../../src/scenario/format/types';
import { parseScenario } from '../../../src/scenario/read/yaml';
import { setProgressListener } from '../../../src/sim/base/kernel/progress';
import { checkHistoryForReport } from '../../../src/sim/databases/checker/checkHistory';
import { parseHistoryFile } from '../../../src/sim/databases/checker/parseHistory';
import { isCorrectGuess } from '../../../src/store/guesses';
import { markLessonStep, readProgress, writeProgress } from '../../../src/store/lessonProgress';
import { readPreferences } from '../../../src/store/preferences';
import { createOrreryStore } from '../../../src/store/store';
import { MAX_LOADING_SILENCE_MS } from '../../../src/worker/client/watchdog';
import { createPlayer } from '../../../src/worker/client/workerPlayer';
import type { WorkerReply } from '../../../src/worker/protocol/wire';
import { damagedJson, damagedText, damagedValue } from '../../support/mutate';
import { countRuns } from '../../support/seeds';
import { createTestLibrary, openApp, readScenarioFile } from '../../support/testApp';
import { node, parseDumpText, pod } from '../explain/pending/dumps';

const TOTAL_INPUTS = countRuns(300);

/**
 * `use` returns whether it accepted the input. Both outcomes must occur; otherwise the damage is
 * too heavy or too light to test anything.
 */
async function feedInputs<T>(
  percent: number,
  inputs: fc.Arbitrary<T>,
  use: (input: T) => boolean | Promise<boolean>,
) {
  const outcomes = new Set<boolean>();
  const faults = new Map<string, string>();
  for (const input of fc.sample(inputs, (TOTAL_INPUTS * percent) / 100))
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

const library = createTestLibrary('minority-leader', 'first-election');
const files = readdirSync('tests/unit/scenario/fixtures')
  .map((name) => readFileSync(`tests/unit/scenario/fixtures/${name}`, 'utf8'))
  .filter((text) => !/^---/m.test(text));
const documents = files.map((text) => parse(text));

/**
 * Starts running an accepted input. If the model fails, the run reports the failure and does not
 * throw.
 */
async function startRun(input: Parameters<typeof createHistory>[0]): Promise<void> {
  (await createHistory(input)).extend(40);
}

describe('links', () => {
  const PACKED_ACTIONS = [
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
    const { place, openOptions } = await resolveLink(await parseLink(hash), hash, library);
    if (openOptions !== null) await startRun(openOptions.input);
    const notice = 'notice' in place ? place.notice : null;
    // Opening the home page without a notice is correct only for the remains of a link to home.
    if (place.page === 'home' && notice === null) expect(hash).not.toMatch(/^#\/[sx]\/\w/);
    return notice === null;
  }

  test('damaged in transit', async () => {
    const real = [
      '#/s/minority-leader?t=4.106s&seed=7&f=etcd/e3/106&lang=ko&theme=dark&rate=2&p=raft,net',
      '#/s/first-election?step=3&m=1s,2s&mn=a,b&k=40&h=0123abcd&e=8&free=1',
      `#/s/minority-leader?t=3s&b=B&d=A&a=${await encodePayload(PACKED_ACTIONS)}`,
      `#/x/${await encodePayload(documents[0])}?t=1s`,
    ];
    await feedInputs(16, damagedText(real), opens);
  });

  test('intact but with damaged actions', () =>
    feedInputs(30, damagedValue([PACKED_ACTIONS]), async (actions) =>
      opens(`#/s/minority-leader?a=${await encodePayload(actions)}`),
    ));

  test('intact but with a damaged document', () =>
    feedInputs(10, damagedValue(documents), async (document) =>
      opens(`#/x/${await encodePayload(document)}`),
    ));
});

describe('files', () => {
  test('scenarios', () =>
    feedInputs(14, fc.oneof(damagedText(files), damagedJson(documents)), async (text) => {
      const parsed = parseScenario(text);
      if ('scenario' in parsed) await startRun({ scenario: parsed.scenario, seed: 1, actions: [] });
      else
        expect(parsed.problems[0]).toMatchObject({
          message: expect.stringMatching(/./),
          fix: expect.stringMatching(/./),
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
    return feedInputs(12, damagedJson([{ apiVersion: 'v1', kind: 'List', items }]), (text) => {
      const dump = parseDumpText(text);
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
      return histories.slice(0, 6).map((item: unknown) => ({ format, histories: [item] }));
    });
    return feedInputs(10, damagedJson(real), (text) => {
      const parsed = parseHistoryFile(text);
      if ('problems' in parsed) expect(parsed.problems[0]?.message).toMatch(/./);
      else for (const history of parsed.histories) checkHistoryForReport(history, 10_000, 0);
      return !('problems' in parsed);
    });
  });

  test('stored values, with any value under any key', async () => {
    const hash = '#/s/minority-leader';
    const shown = (await openApp(hash)).store.getState();
    const guesses = { 1: { state: 'guessed', guess: { kind: 'order', order: [1, 0] } } };
    const real = [
      { lang: 'ko', theme: 'dark', reducedMotion: true, hintSeen: true },
      [{ lesson: 'first-election', step: 2, isFinished: true }],
      { hash, guesses, open: 'shareOpen' },
      { broker: '/mqtt', secret: 'a'.repeat(64) },
      { a: 3, b: 12 },
    ];
    await feedInputs(8, damagedJson(real), (text) => {
      const storage = { getItem: () => text, setItem: () => {}, removeItem: () => {} };
      const window = {
        location: { hash, search: '' },
      } as unknown as Window;
      vi.stubGlobal('window', window)
        .stubGlobal('sessionStorage', storage)
        .stubGlobal('localStorage', storage);
      const { theme, lang } = readPreferences();
      const store = createOrreryStore(readWindowRole(window), readProgress());
      expect(store.getState().view.presenting).toBeNull();
      markLessonStep(store, 'quorum-loss', 1);
      writeProgress(store.getState().lessonProgress);
      restoreAfterReload(store);
      store.setState({ place: shown.place, run: shown.run, playback: shown.playback });
      for (const item of Object.values(store.getState().guesses))
        if (item.state !== 'skipped')
          isCorrectGuess(item.guess, { kind: 'order', order: [0] } as never);
      const found = [
        theme,
        lang,
        readTabJson(savedClassSchema, 'led'),
        readTabJson(handsSchema, 'hands'),
      ];
      return found.some((item) => item !== null);
    });
  });
});

describe('messages', () => {
  const showing: PresenterState = {
    ...{ link: '#/s/first-election?t=1s&free=1', cue: 1, isPlaying: false, millis: null },
    ...{ until: 2_000_000, passed: [1], poll: '1/1/1/first-election' },
  };

  test('signed classroom states and votes; the next valid message still arrives', async () => {
    const server = createServer();
    const endBroker = await addBroker(server);
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const broker = `ws://127.0.0.1:${(server.address() as AddressInfo).port}${BROKER_PATH}`;
    const secret = generateSecret();
    const [key, room] = [hexToBytes(secret), getRoomId(secret)];
    const name = bytesToHex(ed25519.getPublicKey(key));
    const received: PresenterState[] = [];
    let [lines, present, number] = [0, 0, 0];
    let onGood = () => {};
    const line = (state: string) => (lines += Number(state === 'connected'));
    const presenter = startPresenting(broker, secret, {
      line,
      tally: (tally) => (present = tally.present),
    });
    const show = (item: PresenterState) => (item.link === 'good' ? onGood() : received.push(item));
    const phone = startFollowing(broker, { room, voter: 'one' }, { line, show });
    const client = await mqtt.connectAsync(broker);
    await expect.poll(() => lines, { timeout: 20_000 }).toBe(2);
    function publishState(json: string): void {
      const body = `{"number":${++number},"showing":${json}}`;
      const signature = bytesToHex(ed25519.sign(utf8ToBytes(body), key));
      client.publish(`orrery/1/${room}/state`, name + signature + body);
    }
    const votes = damagedJson([{ voter: 'two', poll: showing.poll, choice: '{}' }]);
    await feedInputs(
      4,
      fc.tuple(damagedJson([showing, { ...showing, more: [1, 2, 3, 4, 5, 6] }]), votes),
      async ([state, vote]) => {
        client.publish(`orrery/1/${room}/votes`, vote);
        publishState(state);
        await new Promise<void>((done) => {
          onGood = done;
          publishState(JSON.stringify({ ...showing, link: 'good' }));
        });
        const item = received.pop();
        if (item !== undefined) await resolveLink(await parseLink(item.link), item.link, library);
        return item !== undefined;
      },
    );
    client.publish(`orrery/1/${room}/votes`, '{"voter":"three","poll":"","choice":""}');
    await expect.poll(() => present, { timeout: 20_000 }).toBeGreaterThan(1);
    await Promise.all([phone.close(), presenter.end(), client.endAsync()]);
    await endBroker();
    server.close();
  });

  test("between the presenter's windows", async () => {
    const orrery = await openApp(showing.link);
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
    await feedInputs(8, damagedValue(real), async (data) => {
      const message = parseWindowMessage(data);
      mirror.cancel();
      if (message?.type === 'shown') await mirror.show(message.shown);
      expect(orrery.store.getState().playback.state).not.toBe('broken');
      return message !== null;
    });
  });

  describe('between page and worker', () => {
    const scenario = {
      ...(parseScenario(readScenarioFile('first-election')) as { scenario: Scenario }).scenario,
      until: 2_000_000,
    };
    const input = { scenario, seed: 1, actions: [] };
    const options = { at: 'start', branch: 'A', otherBranches: {}, breaks: [] } as const;

    test('the worker answers each damaged call, and a valid call after it', async () => {
      let onMessage = (_event: { data: unknown }) => {};
      let onReply = (_reply: WorkerReply) => {};
      vi.stubGlobal(
        'addEventListener',
        (_type: string, listener: typeof onMessage) => (onMessage = listener),
      );
      vi.stubGlobal(
        'postMessage',
        (reply: WorkerReply) => 'progress' in reply || 'isLoading' in reply || onReply(reply),
      );
      // The worker installs listeners that post messages, and later test files share their modules.
      onTestFinished(() => setProgressListener(null));
      onTestFinished(() => setSearchListener(null));
      // With real timers the worker would prefetch all components.
      vi.useFakeTimers({ toFake: ['setTimeout'] });
      await import('../../../src/worker/worker');
      vi.useRealTimers();
      const ask = (data: unknown) =>
        new Promise<WorkerReply>((done) => {
          onReply = done;
          onMessage({ data });
        });
      const calls = [
        { id: 1, call: 'seek', to: { at: 1_000_000, eventCount: 9 }, within: 2_000_000 },
        { id: 1, call: 'seek', to: 'next' },
        { id: 1, call: 'query', name: 'event', ask: { id: 3 } },
        { id: 1, call: 'query', name: 'chain', ask: { selection: 'event/30' } },
        { id: 1, call: 'query', name: 'view', ask: { actions: [], at: 500_000 } },
        { id: 1, call: 'open', options },
      ];
      await ask({ id: 0, call: 'open', input, options });
      await feedInputs(5, damagedValue(calls), async (call) => {
        const reply = await ask(typeof call === 'object' && call ? { input, ...call } : call);
        if ('error' in reply) expect(reply.error).toMatch(/./);
        expect(await ask({ id: 2, call: 'open', input, options })).toMatchObject({
          answer: { frame: { at: 0 } },
        });
        return !('error' in reply);
      });
    });

    test('the page replaces a worker whose reply is invalid, and settles the pending call', async () => {
      const progress = { patch: { f: { timeline: { v: {} } } } };
      const real = [
        { id: 0, answer: { run: progress } },
        { id: 0, error: 'no' },
        { id: 0, progress },
      ];
      vi.useFakeTimers();
      await feedInputs(3, damagedValue(real), async (data) => {
        const workers: Worker[] = [];
        const player = createPlayer(() => {
          workers.push({ postMessage() {}, terminate() {} } as unknown as Worker);
          return workers.at(-1) as Worker;
        });
        const listener = { onProgress() {}, onRestarted() {} };
        const outcome = player.open(input, options, listener).catch((error: Error) => error);
        workers[0]?.onmessage?.({ data } as MessageEvent);
        const isUnderstood = workers.length === 1;
        // These workers never start, so each of the four gets the time for loading.
        vi.advanceTimersByTime(5 * MAX_LOADING_SILENCE_MS);
        await vi.advanceTimersByTimeAsync(0);
        expect(await Promise.race([outcome, 'waits'])).not.toBe('waits');
        player.close();
        return isUnderstood;
      });
    });
  });
});
