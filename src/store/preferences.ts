/** Settings that persist between visits. The app works without them if storage is denied. */

import type { Lang } from '../i18n/text';
import type { Theme } from '../protocols/theme';
import type { Pace } from './commandSteps';
import { storageKey } from './storage/keys';
import { readStored, updateStored } from './storage/storage';
import type { View } from './view';

export interface Preferences {
  readonly lang: Lang | null;
  readonly bothLanguages: boolean;
  readonly theme: Theme | null;
  readonly reducedMotion: boolean | null;
  readonly hintSeen: boolean;
  /** Whether single-key shortcuts are enabled. */
  readonly letterKeys: boolean;
  readonly pace: Pace;
}

const KEY = storageKey('preferences');
const DEFAULT_PREFERENCES: Preferences = {
  lang: null,
  bothLanguages: false,
  theme: null,
  reducedMotion: null,
  hintSeen: false,
  letterKeys: true,
  pace: 'steps',
};

export function readPreferences(): Preferences {
  const stored = readStored(KEY) ?? {};
  // Fields of another release are left out, because the caller spreads these into the view.
  const known = Object.entries(stored).filter(([name]) => name in DEFAULT_PREFERENCES);
  return { ...DEFAULT_PREFERENCES, ...Object.fromEntries(known) };
}

export function writePreferences(changes: Partial<Preferences>): void {
  updateStored(KEY, (stored) => ({ ...DEFAULT_PREFERENCES, ...stored, ...changes }));
}

/** Returns the changes between two views that should be saved, or null. */
export function getPreferenceChanges(before: View, after: View): Partial<Preferences> | null {
  // Presentation mode sets the theme temporarily; that is not a preference.
  const isUserTheme = before.presenting === null && after.presenting === null;
  const changes: Partial<Preferences> = {
    ...(before.lang !== after.lang && { lang: after.lang }),
    ...(before.bothLanguages !== after.bothLanguages && { bothLanguages: after.bothLanguages }),
    ...(isUserTheme && before.theme !== after.theme && { theme: after.theme }),
    ...(before.reducedMotion !== after.reducedMotion && { reducedMotion: after.reducedMotion }),
    ...(before.letterKeys !== after.letterKeys && { letterKeys: after.letterKeys }),
    ...(before.pace !== after.pace && { pace: after.pace }),
    ...(before.hint && !after.hint && { hintSeen: true }),
  };
  return Object.keys(changes).length === 0 ? null : changes;
}
