import { existsSync, readFileSync } from 'node:fs';
import { toLessonDigest } from '../../src/features/activities/lesson/lessonDigest';
import { toCatalogEntry } from '../../src/features/session/catalog/catalogEntry';
import { createLibrary } from '../../src/features/session/catalog/library';
import { createAddressBar } from '../../src/features/session/links/addressBar';
import { resolveLink } from '../../src/features/session/links/resolveLink';
import { createSession } from '../../src/features/session/playback/session';
import type { StoredStartLoader } from '../../src/player/stored-start/loadStoredStart';
import { parseLink } from '../../src/protocols/link/link';
import { computeEdition } from '../../src/scenario/editions/computeEdition';
import type { Scenario } from '../../src/scenario/format/types';
import { computeRevision } from '../../src/scenario/saved-work/revisions';
import type { AddressBar } from '../../src/store/services/addressBar';
import type { LessonDigest, Library } from '../../src/store/services/library';
import type { Session } from '../../src/store/services/session';
import { createOrreryStore, type Store } from '../../src/store/store';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import { readRecordedFacts } from '../../tools/build/lessonFacts';
import { parseScenarioOnce } from './parsedScenarios';
import { loadSharedStart } from './sharedStarts';

/** The app without a browser: real scenarios, the real player and the real session. */
export interface TestApp {
  readonly store: Store;
  readonly session: Session;
  readonly address: AddressBar;
  readonly library: Library;
}

/** Reads the YAML of a lesson or an example. `older/ID` names the older form of that lesson. */
export function readScenarioFile(id: string): string {
  if (id.startsWith('older/')) return readFileSync(`tests/unit/scenario/${id}.yaml`, 'utf8');
  if (id.includes('.')) return readFileSync(`public/archive/editions/${id}.yaml`, 'utf8');
  const folder = existsSync(`public/examples/${id}.yaml`) ? 'examples' : 'scenarios';
  return readFileSync(`public/${folder}/${id}.yaml`, 'utf8');
}

/** Uses the lesson's recorded facts, so nothing is run. */
export function readDigest(scenario: Scenario): LessonDigest {
  return toLessonDigest(
    scenario,
    readRecordedFacts(scenario.id) ?? { steps: [], summary: {}, real: [] },
  );
}

export function createTestLibrary(...ids: readonly string[]): Library {
  const scenarios = ids.map((id) => {
    const parsed = parseScenarioOnce(readScenarioFile(id));
    if (!('scenario' in parsed)) throw new Error(`${id} cannot be read`);
    const document = Object(parsed.document);
    const isLesson = existsSync(`public/scenarios/${id}.yaml`);
    return {
      ...parsed.scenario,
      revision: computeRevision(document),
      ...(isLesson && { edition: computeEdition(document) }),
    };
  });
  return createLibrary({
    entries: async () => scenarios.map(toCatalogEntry),
    digests: async () => scenarios.filter(({ lesson }) => lesson.length > 0).map(readDigest),
    firstPicture: async () => null,
    read: async (id) => scenarios.find((scenario) => scenario.id === id) ?? null,
    text: async (id) => readScenarioFile(id),
    archivedText: async (name) =>
      readFileSync(`public/archive/${name.includes('.') ? 'editions/' : ''}${name}.yaml`, 'utf8'),
  });
}

export async function openApp(hash: string, ...extraIds: readonly string[]): Promise<TestApp> {
  const opened = await launchApp(hash, extraIds, loadSharedStart);
  await opened.session.waitUntilComputed();
  await opened.session.waitUntilSettled();
  return opened;
}

/** Like `openApp`, but returns while the run is still being computed. */
export function startApp(hash: string, ...extraIds: readonly string[]): Promise<TestApp> {
  return launchApp(hash, extraIds);
}

async function launchApp(
  hash: string,
  extraIds: readonly string[],
  loadStart?: StoredStartLoader,
): Promise<TestApp> {
  const library = createTestLibrary('minority-leader', 'first-election', ...extraIds);
  const { place, openOptions, view } = await resolveLink(await parseLink(hash), hash, library);
  const store = createOrreryStore(view);
  const session = createSession({
    store,
    createPlayer: () => new InProcessPlayer(undefined, loadStart),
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
  if (openOptions !== null) await session.open(openOptions);
  return {
    store,
    session,
    library,
    address: createAddressBar({ browserWindow: bar, store, session, library }),
  };
}
