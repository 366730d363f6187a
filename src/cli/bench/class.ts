import { createServer } from 'node:http';
import { type AddressInfo, connect, createServer as listen, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { follow, lead, newSecret, roomOf, type Showing } from '../../following/following';
import { formatLink, parseLink } from '../../link/link';
import { InProcessPlayer } from '../../player/inProcess';
import { packActions } from '../../scenario/packing';
import { loadInput } from '../input';
import { addBroker, BROKER_PATH } from '../start';
import { openAtRest, withStand } from './browser';
import { fiftyActions } from './link';
import { type Figures, quantile, rounded } from './measure';

const LESSON = 'minority-leader';
const PRESSES = 20;
/** Virtual microseconds: where the presenter ends. */
const END = 2_000_000;

/**
 * `bench -- class [FOLLOWERS [BROKER]]`. Followers are the page's own clients, each on its own WebSocket; they share a
 * process, so a signature is checked once for all, and without a BROKER (`ws://…`) the broker shares it too.
 */
export async function benchClass(asked: {
  readonly names: readonly string[];
  readonly dist?: string;
}): Promise<Figures> {
  const [followers = 1_000, broker] = asked.names;
  return { ...(await hall(Number(followers), broker)), ...(await twoWindows(asked.dist)) };
}

async function until(isSo: () => boolean, what: string): Promise<void> {
  for (const end = performance.now() + 60_000; !isSo(); await sleep(5))
    if (performance.now() > end) throw new Error(`waited in vain until ${what}`);
}

async function hall(count: number, given: string | undefined): Promise<Figures> {
  const server = createServer().listen(0, '127.0.0.1');
  const endBroker = await addBroker(server);
  await until(() => server.listening, 'the broker listens');
  const broker = given ?? `ws://127.0.0.1:${(server.address() as AddressInfo).port}${BROKER_PATH}`;
  const cable = await cableTo(broker);
  const secret = newSecret();
  let [isUp, counted] = [false, 0];
  const leading = lead(cable.address, secret, {
    line(state) {
      isUp = state === 'connected';
    },
    tally({ polls }) {
      counted = Object.values(polls.poll ?? {}).reduce((sum, votes) => sum + votes, 0);
    },
  });
  const sentAt = new Map<number, number>();
  const behind: number[] = [];
  const seen: (Showing | null)[] = [];
  let [cue, link, present] = [0, '', 0];

  function join(i: number) {
    seen[i] = null;
    return follow(
      broker,
      { room: roomOf(secret), voter: String(i) },
      {
        line(state) {
          if (state === 'connected') present += 1;
        },
        show(showing) {
          const at = sentAt.get(showing.cue);
          if (at !== undefined && showing.cue !== seen[i]?.cue) behind.push(performance.now() - at);
          seen[i] = showing;
        },
      },
    );
  }

  async function press(isTimed: boolean): Promise<void> {
    cue += 1;
    const actions = packActions(fiftyActions(END).slice(0, cue));
    const view = { t: Math.min(END, (END * cue) / PRESSES), actions };
    link = await formatLink({ route: { kind: 'scenario', id: LESSON }, view });
    if (isTimed) sentAt.set(cue, performance.now());
    leading.show({
      link,
      cue,
      isPlaying: false,
      millis: null,
      until: null,
      passed: [],
      poll: 'poll',
    });
  }
  const allThere = () => until(() => seen.every((one) => one?.cue === cue), 'all have caught up');

  const phones = [];
  // A hall does not scan in one instant, and a listening socket has a short queue.
  while (phones.length < count) {
    phones.push(join(phones.length));
    if (phones.length % 100 === 0)
      await until(() => present >= phones.length, 'phones have joined');
  }
  await until(() => isUp && present >= count, 'all have joined');
  for (let i = 0; i < PRESSES; i += 1) {
    await press(true);
    await Promise.all([allThere(), sleep(300)]);
  }
  sentAt.clear();

  // The presenter goes on without a connection, and the class answers meanwhile.
  cable.pull(true);
  await until(() => !isUp, 'the presenter is cut off');
  await press(false);
  for (const [i, phone] of phones.entries()) phone.vote('poll', String(i % 3));
  await sleep(4_000);
  const back = performance.now();
  cable.pull(false);
  await allThere();
  const caughtUp = performance.now() - back;
  await until(() => counted === count, 'every answer is counted');
  phones.push(join(count));
  await allThere();

  const links = seen.map((one) => one?.link ?? '');
  await Promise.all([leading.end(), ...phones.map((phone) => phone.close())]);
  cable.close();
  await endBroker();
  server.close();
  const own = await fingerprintOf(link);
  let same = 0;
  for (const one of links) if ((await fingerprintOf(one)) === own) same += 1;
  return {
    followers: count,
    'behind p50 ms': rounded(quantile(behind, 0.5)),
    'behind p95 ms': rounded(quantile(behind, 0.95)),
    'behind most ms': rounded(quantile(behind, 1)),
    'caught up after the drop ms': rounded(caughtUp),
    'answers counted': counted,
    'same fingerprint, one came late': `${same} of ${links.length}`,
    'bytes from the presenter a press': Math.round(cable.bytes() / cue),
  };
}

/** Each follower computes the run for itself. */
async function fingerprintOf(link: string): Promise<string> {
  const loaded = await loadInput(link, { seed: null, until: END });
  if ('errors' in loaded) throw new Error(loaded.errors.join());
  const player = new InProcessPlayer();
  await player.load(loaded.input);
  await player.seek({ at: (await parseLink(link)).link.view.t ?? 0 });
  return (await player.query('fingerprint', {})).fingerprint;
}

/** A way to a broker that can be pulled out, and put back. */
async function cableTo(broker: string) {
  const url = new URL(broker);
  const [host, port] = [url.hostname, Number(url.port || 80)];
  const open = new Set<Socket>();
  let [isOut, bytes] = [false, 0];
  const relay = listen({ noDelay: true }, (near) => {
    const far = connect({ host, port, noDelay: true });
    for (const socket of [near, far]) open.add(socket.on('error', () => undefined));
    near.on('data', ({ length }) => {
      bytes += length;
    });
    near.pipe(far).pipe(near);
    pull(isOut);
  }).listen(0, '127.0.0.1');
  function pull(out: boolean): void {
    isOut = out;
    if (out) for (const socket of open) socket.destroy();
  }
  await until(() => relay.listening, 'the relay listens');
  url.host = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
  return { address: String(url), pull, bytes: () => bytes, close: () => relay.close() };
}

/** As text, since tsx would add helpers to a function that the page does not have. */
const WATCH = `
  addEventListener('keydown', () => { window.pressedAt = Date.now(); }, true);
  window.moved = () => new Promise((resolve) => {
    const said = () => document.querySelector('.track [aria-current]')?.ariaLabel;
    const before = said();
    const look = () => (said() === before ? requestAnimationFrame(look) : resolve(Date.now()));
    look();
  });`;

/** From a key in one window to the frame in which the other one shows the next step. */
function twoWindows(dist: string | undefined): Promise<Figures> {
  return withStand(
    async (stand) => {
      const wall = await openAtRest(stand, `#/s/${LESSON}`);
      const [speaker] = await Promise.all([wall.waitForEvent('popup'), wall.keyboard.press('s')]);
      await speaker.locator('.speaker-next').waitFor();
      await sleep(6_000);
      for (const page of [wall, speaker]) await page.evaluate(WATCH);
      const figures: Record<string, number> = {};
      for (const [name, from, to] of [
        ['speaker to wall', speaker, wall],
        ['wall to speaker', wall, speaker],
      ] as const) {
        const times: number[] = [];
        for (let i = 0; i < PRESSES; i += 1) {
          const moved = to.evaluate<number>('moved()');
          await sleep(300);
          await from.keyboard.press(i % 2 === 0 ? 'PageDown' : 'PageUp');
          times.push((await moved) - (await from.evaluate<number>('pressedAt')));
        }
        figures[`${name} p50 ms`] = rounded(quantile(times, 0.5));
        figures[`${name} most ms`] = quantile(times, 1);
      }
      return figures;
    },
    dist === undefined ? {} : { dist },
  );
}
