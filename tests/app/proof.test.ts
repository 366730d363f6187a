import { expect, test } from 'vitest';
import { createSession } from '../../src/app/playback/session';
import { createAddress } from '../../src/app/sharing/address';
import { formatLink } from '../../src/link/link';
import { InProcessPlayer } from '../../src/player/inProcess';
import type { Player } from '../../src/player/types';
import { createOrreryStore } from '../../src/store/store';
import { stage } from './support/stage';

/** As on a slow machine: the first frame is the run's beginning, and the moment that was asked for comes later. */
class SlowPlayer extends InProcessPlayer {
  override async open(...[input, opening, listener]: Parameters<Player['open']>) {
    return { ...(await super.open(input, { ...opening, at: 'start' }, listener)), isEarly: true };
  }

  override async seek(...asked: Parameters<Player['seek']>) {
    await new Promise((resolve) => setTimeout(resolve));
    return super.seek(...asked);
  }
}

test.each([
  [{}, null],
  [{ fingerprint: '00000000' }, { kind: 'mismatch', at: 3_000_000 }],
])(
  'a link is proved at its own moment, however late that is computed: %j',
  async (forged, notice) => {
    const { address: sharing, library } = await stage('#/s/minority-leader?t=3s');
    const link = await sharing.linkOfMoment();
    const hash = await formatLink({ ...link, view: { ...link.view, ...forged } });
    const store = createOrreryStore({});
    const nothing = () => undefined;
    const session = createSession({
      store,
      createPlayer: () => new SlowPlayer(),
      clock: { request: () => 0, cancel: nothing },
      onLessonStop: nothing,
    });
    const bar = {
      location: { href: `http://orrery.test/${hash}`, hash },
      history: { pushState: nothing, replaceState: nothing },
      addEventListener: nothing,
      removeEventListener: nothing,
    };
    await createAddress({ bar, store, session, library }).followAgain();
    expect(store.getState().place).toMatchObject({ page: 'stage', notice });
  },
);

test.each([
  ['nothing else happens', '', /^#\/s\/minority-leader\?t=4s/],
  [
    'a link is followed, of which the browser has not told yet',
    'clicked',
    /^#\/s\/first-election$/,
  ],
  ['the same link is opened once more', 'opened', /^#\/s\/minority-leader\?t=3s$/],
])('while the address of a moment is being proved, %s', async (_, meanwhile, expected) => {
  const hash = '#/s/minority-leader?t=3s';
  const { store, session, library } = await stage(hash);
  const location = { href: `http://orrery.test/${hash}`, hash };
  const go = (_state: unknown, _title: string, to: unknown) =>
    Object.assign(location, { hash: to });
  const nothing = () => undefined;
  const address = createAddress({
    bar: {
      location,
      history: { pushState: go, replaceState: go },
      addEventListener: nothing,
      removeEventListener: nothing,
    },
    store,
    session,
    // The link is still being fetched when the proof comes: the stage has not changed by then.
    library: new Proxy(library, { get: () => () => new Promise(nothing) }),
  });
  session.step({ at: 4_000_000 });
  await session.settled();
  address.keepMoment();
  if (meanwhile === 'clicked') location.hash = '#/s/first-election';
  if (meanwhile === 'opened') void address.open(hash, {});
  // The same questions, asked later, are answered later.
  await address.urlOf(await address.linkOfMoment());
  expect(location.hash).toMatch(expected);
});
