/** Keeps links to the last few sessions in each playground, so that a closed tab loses nothing. */

import { formatLink } from '../../protocols/link/link';
import { isJsonObject } from '../../sim/kernel/json';
import { randomUint32 } from '../../sim/kernel/random';
import type { Branch } from '../../store/branches';
import { markUnstored, storeItem } from '../../store/browserStorage';
import { getPresentTime } from '../../store/commandSteps';
import { getUserActions, type State, type Store } from '../../store/store';
import { buildLink } from './addressBar';

const KEY_PREFIX = 'orrery.session/';
const CLUSTERS = ['playground', 'two-nodes', 'empty-machines', 'bare-machines'];
/** A longer link would take the room that labs need for their work. */
const MAX_LINK_CHARS = 500_000;
const MAX_SESSIONS = 5;
/** The limit for all links of one playground together. */
const MAX_CLUSTER_CHARS = 2 * MAX_LINK_CHARS;

export interface SavedSession {
  /** With its `#`. */
  readonly link: string;
  readonly commands: number;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** A hash of its actions, by which a tab finds the session that it continues. */
  readonly actionsHash?: number;
}

interface LastSession extends SavedSession {
  /** Newest first. */
  readonly earlier: readonly SavedSession[];
}

/** Returns the id of the open playground, or null if this page keeps no session. */
export function getSessionCluster({ place, run, view }: State): string | null {
  const id = run?.input.scenario.id ?? '';
  const isLocalWorkspace =
    place.page === 'stage' && place.route.kind !== 'live' && view.role === 'own';
  return isLocalWorkspace && CLUSTERS.includes(id) && run?.input.scenario.lab === undefined
    ? id
    : null;
}

/** Whether any branch of the run has an action of the user's. */
export function hasOwnBranch({ branches }: State): boolean {
  return branches.list.some(({ actions }) => actions.length > 0);
}

/** Returns null if there is none. Damaged sessions are left out. */
export function readLastSession(cluster: string): LastSession | null {
  const [last, ...earlier] = readSessions(cluster);
  return last === undefined ? null : { ...last, earlier };
}

function readSessions(cluster: string): SavedSession[] {
  try {
    // Without a stored item, parsing '' throws.
    const { earlier, ...last } = JSON.parse(localStorage.getItem(KEY_PREFIX + cluster) ?? '');
    return [last, ...(Array.isArray(earlier) ? earlier : [])].filter(isSession);
  } catch {
    return [];
  }
}

function isSession(value: unknown): value is SavedSession {
  const { link, commands, savedAt } = Object(value);
  const hasLink = typeof link === 'string' && link.startsWith('#/');
  return hasLink && [commands, savedAt].every(Number.isSafeInteger);
}

/** Puts the session first, in the place of the one that it continues. Returns false if it cannot. */
function writeSession(cluster: string, session: SavedSession, continuedHash: number): boolean {
  const key = KEY_PREFIX + cluster;
  if (session.link.length > MAX_LINK_CHARS) {
    markUnstored(key, 'work');
    return false;
  }
  const earlier: SavedSession[] = [];
  let chars = session.link.length;
  for (const other of readSessions(cluster)) {
    if (other.actionsHash === continuedHash || other.actionsHash === session.actionsHash) continue;
    chars += other.link.length;
    if (chars <= MAX_CLUSTER_CHARS && earlier.length < MAX_SESSIONS - 1) earlier.push(other);
  }
  const last: LastSession = { ...session, earlier };
  return storeItem(() => localStorage, key, JSON.stringify(last), 'work');
}

function hashActions(branches: readonly Branch[]): number {
  // An action that is read from a link may list its fields in another order.
  const sortFields = (_: string, value: unknown): unknown =>
    isJsonObject(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  const actions = branches.map((branch) => branch.actions);
  return randomUint32(0, JSON.stringify(actions, sortFields), 0);
}

/**
 * Saves after each change, and when the present (the time at which the next command would run) has
 * moved on. A link that is only viewed is not saved. Returns a function that stops saving.
 */
export function saveLastSessions(store: Store): () => void {
  /** The latest save that has been started. */
  let latestSave: { readonly branches: State['branches']; readonly at: number } | null = null;
  /** The open run's branches as it was opened, or as it was last stored. */
  let visit = { branches: store.getState().branches.list };
  return store.subscribe((state) => {
    const { branches, playback, steps } = state;
    const cluster = getSessionCluster(state);
    const hasEdited = branches.past.length + branches.future.length > 0;
    if (!hasEdited) visit = { branches: branches.list };
    if (cluster === null || !hasEdited || !hasOwnBranch(state)) return;
    // While another run loads, the store has its place but still the earlier actions.
    if (playback.state === 'loading') return;
    // During playback the time moves in every frame. Following it would save constantly.
    const at = playback.state === 'playing' ? (steps.present ?? 0) : getPresentTime(state);
    const isSaved = latestSave?.branches === branches && at <= latestSave.at;
    if (isSaved) return;
    const thisSave = { branches, at };
    latestSave = thisSave;
    // Another run may have opened by the time that the link is ready.
    const thisVisit = visit;
    buildLinkAtPresent(state)
      .then(formatLink)
      .then((link) => {
        if (latestSave !== thisSave) return;
        const isStored = writeSession(
          cluster,
          describeSession(state, link),
          hashActions(thisVisit.branches),
        );
        if (isStored) thisVisit.branches = branches.list;
      })
      .catch(() => markUnstored(KEY_PREFIX + cluster, 'work'));
  });
}

/** The link opens where the next command would run, even if the user is looking at the past. */
function buildLinkAtPresent(state: State) {
  const instant = { ...state.instant, at: getPresentTime(state), event: null };
  return buildLink({ ...state, instant });
}

function describeSession(state: State, link: string): SavedSession {
  const commands = getUserActions(state).filter(({ action }) => isCommand(action.do)).length;
  return { link, commands, savedAt: Date.now(), actionsHash: hashActions(state.branches.list) };
}

/** What is typed into a running command does not count as another one. */
function isCommand(name: string): boolean {
  return !['input', 'interrupt', 'quit'].includes(name);
}
