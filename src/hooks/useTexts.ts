/**
 * Looks up texts by key. Both languages are bundled because they can be shown side by side, so all
 * that is needed from an i18n library is interpolation.
 */

import { en, type TextKey } from '../i18n/en';
import { ko } from '../i18n/ko';
import { formatTemplate } from '../i18n/template';
import type { Lang } from '../i18n/text';
import { useOrreryState } from './useOrrery';

export type Translate<Key extends string = TextKey> = (
  key: Key,
  values?: Readonly<Record<string, string | number>>,
) => string;

const translators: Readonly<Record<Lang, Translate>> = {
  en: createTranslator(en),
  ko: createTranslator(ko),
};

/** Returns the same function for a language every time. */
export function getTranslator(lang: Lang): Translate {
  return translators[lang];
}

/** Translates into the user's language. */
export function useTranslate(): Translate {
  return getTranslator(useOrreryState(({ view }) => view.lang));
}

/** Translates into a given language, for lines shown next to the user's. */
export function useTranslator(lang: Lang): Translate {
  return getTranslator(lang);
}

/** Creates a function that fills `{name}` placeholders. */
export function createTranslator<Key extends string>(
  texts: Readonly<Record<Key, string>>,
): Translate<Key> {
  return (key, values = {}) => formatTemplate(texts[key], values);
}
