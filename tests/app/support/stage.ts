import { readFileSync } from 'node:fs';
import { createLibrary } from '../../../src/app/gallery/library';
import { entryOf } from '../../../src/app/gallery/poster';
import { createSession } from '../../../src/app/playback/session';
import { createAddress } from '../../../src/app/sharing/address';
import { resolve } from '../../../src/app/sharing/resolve';
import { parseLink } from '../../../src/link/link';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { parseScenario } from '../../../src/scenario/yaml';
import type { Address } from '../../../src/store/services/address';
import type { Library } from '../../../src/store/services/library';
import type { Session } from '../../../src/store/services/session';
import { createOrreryStore, type Store } from '../../../src/store/store';

/** The page without a browser: real scenarios, the real player, the real session. */
export interface TestStage {
  readonly store: Store;
  readonly session: Session;
  readonly address: Address;
  readonly library: Library;
}

/** `older/ID` = that lesson in its older form. */
export function fileOf(id: string): string {
  if (id.startsWith('older/')) return readFileSync(`tests/scenario/${id}.yaml`, 'utf8');
  return readFileSync(`public/scenarios/${id}.yaml`, 'utf8');
}

export function libraryOf(...ids: readonly string[]): Library {
  const scenarios = ids.map((id) => {
    const parsed = parseScenario(fileOf(id));
    if (!('scenario' in parsed)) throw new Error(`${id} cannot be read`);
    return parsed.scenario;
  });
  return createLibrary({
    entries: async () => scenarios.map(entryOf),
    picture: async () => null,
    read: async (id) => scenarios.find((one) => one.id === id) ?? null,
    text: async (id) => fileOf(id),
  });
}

export async function stage(hash: string, ...more: readonly string[]): Promise<TestStage> {
  const opened = await openStage(hash, ...more);
  await opened.session.computed();
  await opened.session.settled();
  return opened;
}

/** The same while its run is still being computed. */
export async function openStage(hash: string, ...more: readonly string[]): Promise<TestStage> {
  const library = libraryOf('minority-leader', 'first-election', ...more);
  const { place, opening, view } = await resolve(await parseLink(hash), hash, library);
  const store = createOrreryStore(view);
  const session = createSession({
    store,
    createPlayer: () => new InProcessPlayer(),
    clock: { request: () => 0, cancel: () => undefined },
    onLessonStop: () => undefined,
  });
  const bar = {
    location: { href: `http://orrery.test/${hash}`, hash },
    history: { pushState: () => undefined, replaceState: () => undefined },
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  };
  store.setState({ place });
  if (opening !== null) await session.open(opening);
  return { store, session, library, address: createAddress({ bar, store, session, library }) };
}
