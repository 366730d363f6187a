/** Benchmark of a class on phones and of the speaker view. */

import { createServer } from 'node:http';
import { type AddressInfo, connect, createServer as listen, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { addBroker, BROKER_PATH } from '../../src/cli/broker';
import { loadInput } from '../../src/cli/input';
import {
  generateSecret,
  getRoomId,
  type PresenterState,
  startFollowing,
  startPresenting,
} from '../../src/protocols/classroom/classProtocol';
import { formatLink, parseLink } from '../../src/protocols/link/link';
import { packActions } from '../../src/scenario/saved-work/packBranches';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import { openAndSettle, withBrowserHarness } from './browser';
import { createFiftyActions } from './link';
import { type BenchResults, quantile, roundTo } from './measure';

const LESSON = 'minority-leader';
const PRESSES = 20;
/** The simulated time at which the presenter ends. */
const END_MICROS = 2_000_000;

/**
 * `bench -- class [FOLLOWERS [BROKER]]`. Followers use the page's own client code, each with its
 * own WebSocket. They share one process, so a signature is verified once for all. Without a BROKER
 * (`ws://…`), the broker runs in that process too.
 */
export async function benchClass(options: {
  readonly names: readonly string[];
  readonly dist?: string;
}): Promise<BenchResults> {
  const [followers = 1_000, broker] = options.names;
  return {
    ...(await benchFollowers(Number(followers), broker)),
    ...(await benchTwoWindows(options.dist)),
  };
}

async function waitUntil(condition: () => boolean, description: string): Promise<void> {
  for (const end = performance.now() + 60_000; !condition(); await sleep(5))
    if (performance.now() > end) throw new Error(`waited in vain until ${description}`);
}

async function benchFollowers(
  count: number,
  externalBroker: string | undefined,
): Promise<BenchResults> {
  const server = createServer().listen(0, '127.0.0.1');
  const stopBroker = await addBroker(server);
  await waitUntil(() => server.listening, 'the broker listens');
  const broker =
    externalBroker ?? `ws://127.0.0.1:${(server.address() as AddressInfo).port}${BROKER_PATH}`;
  const relay = await createRelay(broker);
  const secret = generateSecret();
  let [isPresenterConnected, voteCount] = [false, 0];
  const presenter = startPresenting(relay.address, secret, {
    line(state) {
      isPresenterConnected = state === 'connected';
    },
    tally({ polls }) {
      voteCount = Object.values(polls.poll ?? {}).reduce((sum, votes) => sum + votes, 0);
    },
  });
  const sentAt = new Map<number, number>();
  const lags: number[] = [];
  const lastShown: (PresenterState | null)[] = [];
  let [cue, link, connectedCount] = [0, '', 0];

  function join(i: number) {
    lastShown[i] = null;
    return startFollowing(
      broker,
      { room: getRoomId(secret), voter: String(i) },
      {
        line(state) {
          if (state === 'connected') connectedCount += 1;
        },
        show(showing) {
          const at = sentAt.get(showing.cue);
          if (at !== undefined && showing.cue !== lastShown[i]?.cue)
            lags.push(performance.now() - at);
          lastShown[i] = showing;
        },
      },
    );
  }

  async function press(isTimed: boolean): Promise<void> {
    cue += 1;
    const actions = packActions(createFiftyActions(END_MICROS).slice(0, cue));
    const view = { t: Math.min(END_MICROS, (END_MICROS * cue) / PRESSES), actions };
    link = await formatLink({ route: { kind: 'scenario', id: LESSON }, view });
    if (isTimed) sentAt.set(cue, performance.now());
    presenter.show({
      link,
      cue,
      isPlaying: false,
      millis: null,
      until: null,
      passed: [],
      poll: 'poll',
    });
  }
  const waitForAllFollowers = () =>
    waitUntil(() => lastShown.every((item) => item?.cue === cue), 'all have caught up');

  const phones = [];
  // Join in batches: a class does not scan all at once, and the listen backlog is short.
  while (phones.length < count) {
    phones.push(join(phones.length));
    if (phones.length % 100 === 0)
      await waitUntil(() => connectedCount >= phones.length, 'phones have joined');
  }
  await waitUntil(() => isPresenterConnected && connectedCount >= count, 'all have joined');
  for (let i = 0; i < PRESSES; i += 1) {
    await press(true);
    await Promise.all([waitForAllFollowers(), sleep(300)]);
  }
  sentAt.clear();

  // The presenter continues while disconnected, and the class votes meanwhile.
  relay.setDisconnected(true);
  await waitUntil(() => !isPresenterConnected, 'the presenter is cut off');
  await press(false);
  for (const [i, phone] of phones.entries()) phone.vote('poll', String(i % 3));
  await sleep(4_000);
  const reconnectedAt = performance.now();
  relay.setDisconnected(false);
  await waitForAllFollowers();
  const caughtUp = performance.now() - reconnectedAt;
  await waitUntil(() => voteCount === count, 'every answer is counted');
  phones.push(join(count));
  await waitForAllFollowers();

  const links = lastShown.map((item) => item?.link ?? '');
  await Promise.all([presenter.end(), ...phones.map((phone) => phone.close())]);
  relay.close();
  await stopBroker();
  server.close();
  const presenterFingerprint = await computeFingerprint(link);
  let matchCount = 0;
  for (const item of links)
    if ((await computeFingerprint(item)) === presenterFingerprint) matchCount += 1;
  return {
    followers: count,
    'behind p50 ms': roundTo(quantile(lags, 0.5)),
    'behind p95 ms': roundTo(quantile(lags, 0.95)),
    'behind most ms': roundTo(quantile(lags, 1)),
    'caught up after the drop ms': roundTo(caughtUp),
    'answers counted': voteCount,
    'same fingerprint, one came late': `${matchCount} of ${links.length}`,
    'bytes from the presenter a press': Math.round(relay.bytes() / cue),
  };
}

/** Each follower computes the run independently. */
async function computeFingerprint(link: string): Promise<string> {
  const loaded = await loadInput(link, { seed: null, until: END_MICROS });
  if ('errors' in loaded) throw new Error(loaded.errors.join());
  const player = new InProcessPlayer();
  await player.load(loaded.input);
  await player.seek({ at: (await parseLink(link)).link.view.t ?? 0 });
  return (await player.query('fingerprint', {})).fingerprint;
}

/** A TCP relay to the broker that can be disconnected and reconnected. */
async function createRelay(broker: string) {
  const url = new URL(broker);
  const [host, port] = [url.hostname, Number(url.port || 80)];
  const open = new Set<Socket>();
  let [isDisconnected, bytes] = [false, 0];
  const server = listen({ noDelay: true }, (downstream) => {
    const upstream = connect({ host, port, noDelay: true });
    for (const socket of [downstream, upstream]) open.add(socket.on('error', () => undefined));
    downstream.on('data', ({ length }) => {
      bytes += length;
    });
    downstream.pipe(upstream).pipe(downstream);
    setDisconnected(isDisconnected);
  }).listen(0, '127.0.0.1');
  function setDisconnected(shouldDisconnect: boolean): void {
    isDisconnected = shouldDisconnect;
    if (shouldDisconnect) for (const socket of open) socket.destroy();
  }
  await waitUntil(() => server.listening, 'the relay listens');
  url.host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { address: String(url), setDisconnected, bytes: () => bytes, close: () => server.close() };
}

/** Passed as a string, because tsx would inject helpers that the page does not have. */
const STEP_WATCHER_SCRIPT = `
  addEventListener('keydown', () => { window.pressedAt = Date.now(); }, true);
  window.moved = () => new Promise((resolve) => {
    const said = () => document.querySelector('.story-marks [aria-checked=true]')?.title;
    const before = said();
    const look = () => (said() === before ? requestAnimationFrame(look) : resolve(Date.now()));
    look();
  });`;

/**
 * Measures the time from a key press in one window to the frame in which the other shows the next
 * step.
 */
function benchTwoWindows(dist: string | undefined): Promise<BenchResults> {
  return withBrowserHarness(
    async (harness) => {
      const projector = await openAndSettle(harness, `#/s/${LESSON}`);
      const [speaker] = await Promise.all([
        projector.waitForEvent('popup'),
        projector.keyboard.press('s'),
      ]);
      await speaker.locator('.speaker-next').waitFor();
      await sleep(6_000);
      for (const page of [projector, speaker]) await page.evaluate(STEP_WATCHER_SCRIPT);
      const results: Record<string, number> = {};
      for (const [name, from, to] of [
        ['speaker to wall', speaker, projector],
        ['wall to speaker', projector, speaker],
      ] as const) {
        const times: number[] = [];
        for (let i = 0; i < PRESSES; i += 1) {
          const moved = to.evaluate<number>('moved()');
          await sleep(300);
          await from.keyboard.press(i % 2 === 0 ? 'PageDown' : 'PageUp');
          times.push((await moved) - (await from.evaluate<number>('pressedAt')));
        }
        results[`${name} p50 ms`] = roundTo(quantile(times, 0.5));
        results[`${name} most ms`] = quantile(times, 1);
      }
      return results;
    },
    dist === undefined ? {} : { dist },
  );
}
