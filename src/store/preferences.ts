/** Settings that persist between visits. The app works without them if storage is denied. */

import type { Lang } from '../i18n/text';
import type { Theme } from '../protocols/theme';
import { type KeyValueStorage, storeItem } from './browserStorage';
import type { Pace } from './commandSteps';
import type { View } from './view';

export interface Preferences {
  readonly lang: Lang | null;
  readonly bothLanguages: boolean;
  readonly theme: Theme | null;
  readonly reducedMotion: boolean | null;
  readonly hintSeen: boolean;
  /** Whether single-key shortcuts are enabled. */
  readonly letterKeys: boolean;
  readonly lanesOpen: boolean;
  readonly pace: Pace;
}

const STORAGE_KEY = 'orrery.preferences';
const DEFAULT_PREFERENCES: Preferences = {
  lang: null,
  bothLanguages: false,
  theme: null,
  reducedMotion: null,
  hintSeen: false,
  letterKeys: true,
  lanesOpen: false,
  pace: 'steps',
};

export function readPreferences(getStorage: () => KeyValueStorage): Preferences {
  try {
    return parsePreferences(JSON.parse(getStorage().getItem(STORAGE_KEY) ?? '{}'));
  } catch {
    return DEFAULT_PREFERENCES;
  }
}

export function writePreferences(
  getStorage: () => KeyValueStorage,
  changes: Partial<Preferences>,
): void {
  const preferences = { ...readPreferences(getStorage), ...changes };
  storeItem(getStorage, STORAGE_KEY, JSON.stringify(preferences), 'setting');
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
    ...(before.lanesOpen !== after.lanesOpen && { lanesOpen: after.lanesOpen }),
    ...(before.pace !== after.pace && { pace: after.pace }),
    ...(before.hint && !after.hint && { hintSeen: true }),
  };
  return Object.keys(changes).length === 0 ? null : changes;
}

function parsePreferences(raw: unknown): Preferences {
  if (typeof raw !== 'object' || raw === null) return DEFAULT_PREFERENCES;
  const { lang, bothLanguages, theme, reducedMotion, hintSeen, letterKeys, lanesOpen, pace } =
    raw as Record<string, unknown>;
  return {
    lang: lang === 'en' || lang === 'ko' ? lang : null,
    bothLanguages: bothLanguages === true,
    theme: theme === 'light' || theme === 'dark' || theme === 'projector' ? theme : null,
    reducedMotion: typeof reducedMotion === 'boolean' ? reducedMotion : null,
    hintSeen: hintSeen === true,
    letterKeys: letterKeys !== false,
    lanesOpen: lanesOpen === true,
    pace: pace === 'real' ? pace : 'steps',
  };
}
