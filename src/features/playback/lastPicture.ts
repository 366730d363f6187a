/**
 * Caches the cluster's picture and the terminal's transcript in sessionStorage, so that a reload
 * can show them while the run is computed again. A cache from another build, run or moment, or a
 * damaged one, counts as absent.
 */

import type { TranscriptEntry } from '../../player/types';
import type { ViewObject } from '../../sim/inspection/viewObject';
import { canonicalJson } from '../../sim/kernel/json';
import { randomUint32 } from '../../sim/kernel/random';
import type { Instant } from '../../store/instant';
import type { State } from '../../store/store';
import { ViewObjects } from '../../store/viewObjects';

const STORAGE_KEY = 'orrery.picture';
/** Leaves most of the tab's storage to what cannot be computed again. */
const MAX_CHARS = 1_500_000;

interface StoredPicture {
  readonly at: number;
  readonly eventCount: number;
  readonly objects: readonly (readonly [string, ViewObject])[];
  readonly transcript: readonly TranscriptEntry[];
}

interface LastPicture {
  readonly picture: Pick<Instant, 'at' | 'objects'>;
  readonly transcript: readonly TranscriptEntry[];
}

export function writeLastPicture(state: State, transcript: readonly TranscriptEntry[]): void {
  const { run, instant, view } = state;
  // A run without actions opens quickly, and a frame shares its tab's storage with other frames.
  const isInFrame = view.role === 'embed' || window.top !== window;
  if (!run?.input.actions.length || isInFrame) return;
  const { at, eventCount, objects } = instant;
  const entries = transcript.filter(({ since }) => since <= at);
  try {
    const stored: StoredPicture = { at, eventCount, objects: [...objects], transcript: entries };
    const json = JSON.stringify(stored);
    if (json.length <= MAX_CHARS)
      sessionStorage.setItem(STORAGE_KEY, `${computeChecksum(state, json)} ${json}`);
  } catch {
    // If storage is full or denied, the replay shows its own pictures.
  }
}

/** Returns the picture of the moment to which the run is replaying, or null. */
export function readLastPicture(state: State): LastPicture | null {
  const { playback } = state;
  const target = playback.state === 'seeking' ? playback.replayTo : undefined;
  if (typeof target !== 'object') return null;
  try {
    // The stored text is the checksum, a space and the JSON.
    const [, checksum, json = ''] =
      /^(\d+) (.*)/s.exec(sessionStorage.getItem(STORAGE_KEY) ?? '') ?? [];
    if (Number(checksum) !== computeChecksum(state, json)) return null;
    const { at, eventCount, objects, transcript }: StoredPicture = JSON.parse(json);
    const isSameMoment =
      'at' in target
        ? target.at === at
        : 'eventCount' in target && target.eventCount === eventCount;
    return isSameMoment ? { picture: { at, objects: ViewObjects.of(objects) }, transcript } : null;
  } catch {
    return null;
  }
}

/** Covers the build and the run as well as the text. */
function computeChecksum({ run }: State, json: string): number {
  const build = document.querySelector<HTMLMetaElement>('meta[name="version"]')?.content;
  const { scenario, seed = 0, actions } = run?.input ?? {};
  return randomUint32(seed, canonicalJson([build, scenario, actions]) + json, 0);
}
