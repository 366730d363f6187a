import * as v from 'valibot';
import type { Lang } from '../../i18n/text';
import type { Guess } from '../../store/guesses';
import type { Theme } from '../../store/view';

/** What a page and the Orrery in its frame say to each other (docs/embedding.md). Pure: no window is known here. */

const whole = (most: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(most));

/** Each field of a command: what it may be, and how to say so. */
const FIELDS = {
  id: [v.union([v.pipe(v.string(), v.maxLength(100)), v.number()]), 'a number or a short text'],
  t: [v.pipe(v.number(), v.minValue(0), v.maxValue(999_999)), 'seconds of the run, such as 4.1'],
  step: [whole(99), 'the number of a step, from 1'],
  by: [v.picklist([1, -1]), '1 or -1'],
  lang: [v.picklist(['en', 'ko']), '"en" or "ko"'],
  theme: [v.picklist(['light', 'dark', 'projector']), '"light", "dark" or "projector"'],
} as const;

type Field = keyof typeof FIELDS;

/** Exactly one of a command's fields stands in it. */
export const COMMANDS = {
  play: [],
  pause: [],
  seek: ['t', 'step'],
  step: ['by'],
  setLang: ['lang'],
  setTheme: ['theme'],
  getState: [],
} as const satisfies Record<string, readonly Field[]>;

type Id = string | number;

export type HostCommand = { readonly id?: Id } & (
  | { readonly type: 'play' | 'pause' | 'getState' }
  | { readonly type: 'seek'; readonly t: number }
  | { readonly type: 'seek'; readonly step: number }
  | { readonly type: 'step'; readonly by: 1 | -1 }
  | { readonly type: 'setLang'; readonly lang: Lang }
  | { readonly type: 'setTheme'; readonly theme: Theme }
);

export interface Refusal {
  /** The field at fault; `address` = the frame's own. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
  readonly id?: Id;
}

export interface FrameState {
  readonly scenario: string;
  readonly view: 'lesson' | 'explore';
  /** Counted as in links, from 1; 0 = there is no lesson. */
  readonly step: number;
  readonly steps: number;
  /** Seconds of the run. */
  readonly t: number;
  readonly end: number;
  readonly playing: boolean;
  readonly lang: Lang;
  readonly theme: Theme;
  /** This moment in a window of its own. */
  readonly url: string;
}

export type FrameNews =
  | ({ readonly type: 'ready' | 'state'; readonly id?: Id } & FrameState)
  | { readonly type: 'event'; readonly t: number; readonly k: number; readonly label: string }
  | { readonly type: 'step'; readonly step: number; readonly steps: number }
  | {
      readonly type: 'answer';
      readonly scenario: string;
      readonly step: number;
      readonly guess: Guess;
      /** null = the run could not tell. */
      readonly right: boolean | null;
    }
  | { readonly type: 'height'; readonly height: number }
  | ({ readonly type: 'error' } & Refusal);

/** Reads whatever `postMessage` can carry; never throws. null = it is not meant for Orrery: pages post much else. */
export function readCommand(
  data: unknown,
): { readonly command: HostCommand } | { readonly refusal: Refusal } | null {
  if (typeof data === 'string' && /^\s*\{.*"orrery"/s.test(data.slice(0, 1_000)))
    return { refusal: { path: '', message: 'it is a text', remedy: 'post the object itself' } };
  if (typeof data !== 'object' || data === null || !Object.hasOwn(data, 'orrery')) return null;
  const { orrery, type, ...given } = data as Record<string, unknown>;
  const id = v.is(FIELDS.id[0], given.id) && { id: given.id };
  const refuse = (path: string, message: string, remedy: string) => ({
    refusal: { path: path.slice(0, 40), message, remedy, ...id },
  });
  if (orrery !== 1) return refuse('orrery', 'this version is not known', 'write orrery: 1');
  if (typeof type !== 'string' || !Object.hasOwn(COMMANDS, type))
    return refuse('type', 'there is no such command', `write ${Object.keys(COMMANDS).join(', ')}`);
  const own: readonly Field[] = COMMANDS[type as keyof typeof COMMANDS];
  for (const [name, value] of Object.entries(given)) {
    const field = [...own, 'id' as const].find((one) => one === name);
    if (field === undefined) return refuse(name, `${type} has no such field`, 'leave it out');
    const [schema, help] = FIELDS[field];
    if (!v.is(schema, value)) return refuse(name, `${name} cannot be read`, `write ${help}`);
  }
  const [first] = own;
  const [one, second] = own.filter((name) => Object.hasOwn(given, name));
  if (first !== undefined && one === undefined)
    return refuse(first, `${type} needs ${own.join(' or ')}`, `write ${FIELDS[first][1]}`);
  if (second !== undefined) return refuse(second, `${one} is given as well`, 'leave one out');
  // Every field has been looked at.
  return { command: { type, ...given } as HostCommand };
}

export const UIS = ['full', 'min', 'none'] as const;

export interface Framing {
  readonly ui: (typeof UIS)[number];
  /** The one page that is heard and told; null = nobody. */
  readonly origin: string | null;
  /** Parameters that cannot be read. */
  readonly unread: readonly ('ui' | 'origin')[];
}

/** From what stands before the `#`. `*` and `null` are no origins. */
export function readFraming(search: string): Framing {
  const asked = new URLSearchParams(search);
  const ui = UIS.find((one) => one === (asked.get('ui') ?? 'full'));
  const named = asked.get('origin') ?? '';
  const isPage = /^https?:\/\/[^*]+$/i.test(named) && URL.canParse(named);
  return {
    ui: ui ?? 'full',
    origin: isPage ? new URL(named).origin : null,
    unread: [
      ...(ui === undefined ? (['ui'] as const) : []),
      ...(asked.has('origin') && !isPage ? (['origin'] as const) : []),
    ],
  };
}
