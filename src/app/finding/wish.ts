import { parse, stringify } from 'yaml';
import type { Closing } from '../../scenario/types';
import { type Kind, READY, type Settings, type Written } from '../../search/goals';
import {
  AskError,
  type Piece,
  piecesOf,
  type Refusal,
  readyOf,
  refused,
  textOf,
} from '../../search/grammar';
import { type Ask, type Search, searchOf } from '../../search/question';

/** A question as it is typed, with whatever is still wrong in it, and the way from there to the search's `Ask`. */

export interface Sentence {
  readonly pieces: readonly Piece[];
  /** null = as long as its ready question says, or not at all. */
  readonly lasts: string | null;
  /** The same as `parseGoal` reads it. */
  readonly text: string;
}

/** What is null or absent is as the question has it. */
export interface Wish extends Sentence {
  /** Asked in the scenario on the stage; null = if it has parts of one's own, which are about that. */
  readonly here: boolean | null;
  readonly keepsSeed: boolean;
  readonly kinds: readonly Kind[] | null;
  readonly off: NonNullable<Ask['off']>;
  readonly numbers: Readonly<Partial<Record<'deeds' | 'budget' | 'seed' | 'until', string>>>;
  /** Those that were touched, by their paths. */
  readonly settings: Readonly<Record<string, Setting>>;
  /** Whether those vary that were not. */
  readonly variesUsual: boolean;
}

export interface Setting {
  readonly isOn: boolean;
  /** YAML, with commas between them. */
  readonly values: string;
}

/** Whoever writes no unit means seconds. */
const durationIn = (text: string) => text.replaceAll(' ', '').replace(/\d$/, '$&s');

export function sentenceOfPieces(pieces: readonly Piece[], lasts: string | null): Sentence {
  const duration = lasts && durationIn(lasts);
  return {
    pieces,
    lasts,
    text: pieces.map(textOf).join(' and ') + (duration ? ` for ${duration}` : ''),
  };
}

export const sentenceOfText = (text: string): Sentence => ({ text, ...piecesOf(text) });

export function valuesText(values: readonly unknown[]): string {
  const options = { collectionStyle: 'flow', lineWidth: 0, flowCollectionPadding: false } as const;
  return stringify(values, options).trim().slice(1, -1);
}

function settingsOf(settings: Settings, isOn: boolean): Record<string, Setting> {
  return Object.fromEntries(
    Object.entries(settings).map(([path, values]) => [path, { isOn, values: valuesText(values) }]),
  );
}

/** A lesson's question, or without one the first ready question. */
export function wishOf(find?: Closing['find']): Wish {
  const numbers = (['deeds', 'budget', 'seed', 'until'] as const).flatMap((name) =>
    find?.[name] === undefined ? [] : [[name, String(find[name])]],
  );
  return {
    ...sentenceOfText(find?.goal ?? READY[0]?.name ?? ''),
    here: find?.here ?? null,
    keepsSeed: find?.keepsSeed ?? false,
    kinds: find?.kinds ?? null,
    off: find?.off ?? [],
    numbers: Object.fromEntries(numbers),
    settings: settingsOf(find?.settings ?? {}, true),
    variesUsual: find?.settings === undefined,
  };
}

export function isAskedHere({ here, pieces }: Wish): boolean {
  return here ?? pieces.some((piece) => readyOf(piece) === undefined);
}

/** A sentence that can be asked of any cluster. */
export const ANYTHING = 'events.total > 0';

export interface Understood {
  /** With nothing but sentence and cluster given; null = not even the cluster can be searched. */
  readonly usual: Search | null;
  /** All that can be ticked. */
  readonly settings: Readonly<Record<string, Setting>>;
  readonly ask: Ask | Refusal;
}

/** `document` = the scenario in which it is asked; null = a plain cluster. */
export function understand(wish: Wish, document: Written | null): Understood {
  const where = document === null ? {} : { document };
  const own = refusing(() => searchOf({ goal: wish.text, ...where }));
  // What may vary stays in sight while the sentence is being written.
  const any = 'problem' in own ? refusing(() => searchOf({ goal: ANYTHING, ...where })) : own;
  const usual = 'problem' in any ? null : any;
  const settings = {
    ...settingsOf(usual?.offered ?? {}, false),
    ...settingsOf(usual?.settings ?? {}, wish.variesUsual),
    ...wish.settings,
  };
  if ('problem' in own) return { usual, settings, ask: own };
  const ask = refusing((): Ask => {
    const ticked = Object.entries(settings).filter(([, { isOn }]) => isOn);
    const numbers = Object.entries(wish.numbers).filter(([, text]) => text.trim() !== '');
    const whole: Ask = {
      goal: wish.text.trim(),
      ...where,
      ...Object.fromEntries(
        numbers.map(([name, text]) => [
          name,
          name === 'until' ? durationIn(text) : numberIn(name, text),
        ]),
      ),
      ...(wish.kinds !== null && { kinds: wish.kinds }),
      settings: Object.fromEntries(ticked.map(([path, one]) => [path, valuesIn(path, one.values)])),
      keepsSeed: wish.keepsSeed,
      // A laboratory's stores have no such rules, and the dialog shows none there.
      off: own.scenario.cluster.lab === null ? wish.off : [],
    };
    searchOf(whole);
    return whole;
  });
  return { usual, settings, ask };
}

function refusing<T>(make: () => T): T | Refusal {
  try {
    return make();
  } catch (error) {
    if (error instanceof AskError) return error.refusal;
    throw error;
  }
}

function numberIn(name: string, text: string): number {
  const digits = text.replace(/[\s,]/g, '');
  if (/^\d{1,10}$/.test(digits)) return Number(digits);
  throw refused(
    [`${name} cannot be "${text}"`, `쓸 수 없는 값이에요: ${name} "${text}"`],
    ['write a whole number', '정수를 쓰세요'],
  );
}

function valuesIn(path: string, text: string): unknown[] {
  try {
    const values: unknown = parse(`[${text}]`, { logLevel: 'error' });
    if (Array.isArray(values) && values.length > 0) return values;
  } catch {
    // The parser's own words are about brackets that nobody has typed.
  }
  throw refused(
    [`${path}: "${text}" is no list of values`, `${path}: 값의 목록이 아니에요: "${text}"`],
    ['write them with commas: 3, 5', '쉼표로 나눠 쓰세요: 3, 5'],
  );
}
