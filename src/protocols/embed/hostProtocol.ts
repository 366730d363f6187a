/**
 * The messages between a host page and the embedded Orrery (docs/embedding.md). This module does
 * not touch the DOM.
 */

import * as v from 'valibot';
import type { Lang } from '../../i18n/text';
import type { Guess } from '../guess';
import type { Theme } from '../theme';

const positiveInteger = (max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max));

/** Each command field's schema and its description for error messages. */
const FIELDS = {
  id: [v.union([v.pipe(v.string(), v.maxLength(100)), v.number()]), 'a number or a short string'],
  t: [v.pipe(v.number(), v.minValue(0), v.maxValue(999_999)), 'a time in seconds, such as 4.1'],
  step: [
    v.union([positiveInteger(99), v.pipe(v.string(), v.regex(/^[a-z][a-z0-9-]{0,31}$/))]),
    'the number of a step, from 1',
  ],
  by: [v.picklist([1, -1]), '1 or -1'],
  lang: [v.picklist(['en', 'ko']), '"en" or "ko"'],
  theme: [v.picklist(['light', 'dark', 'projector']), '"light", "dark" or "projector"'],
} as const;

type Field = keyof typeof FIELDS;

/** A command with fields takes exactly one of them. */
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
  | { readonly type: 'seek'; readonly step: number | string }
  | { readonly type: 'step'; readonly by: 1 | -1 }
  | { readonly type: 'setLang'; readonly lang: Lang }
  | { readonly type: 'setTheme'; readonly theme: Theme }
);

export interface HostCommandError {
  /** The invalid field; `address` means the frame's own URL. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
  readonly id?: Id;
}

export interface FrameStep {
  /** The number that `seek` takes; 0 if there is no lesson. In a lab, the number of goals that are met. */
  readonly step: number;
  /** The last step's number. */
  readonly steps: number;
  readonly stepId?: string;
}

export interface FrameState extends FrameStep {
  readonly scenario: string;
  readonly view: 'lesson' | 'explore' | 'lab';
  /** Simulated time in seconds. */
  readonly t: number;
  readonly end: number;
  readonly playing: boolean;
  readonly lang: Lang;
  readonly theme: Theme;
  /** A link that opens this moment in the full app. */
  readonly url: string;
}

export type FrameMessage =
  | ({ readonly type: 'ready' | 'state'; readonly id?: Id } & FrameState)
  | { readonly type: 'event'; readonly t: number; readonly k: number; readonly label: string }
  | ({ readonly type: 'step' } & FrameStep)
  | {
      readonly type: 'answer';
      readonly scenario: string;
      readonly step: number;
      readonly stepId?: string;
      readonly guess: Guess | { readonly kind: 'goals'; readonly met: readonly string[] };
      /** Null if the run yields no answer. */
      readonly right: boolean | null;
    }
  | { readonly type: 'height'; readonly height: number }
  | ({ readonly type: 'error' } & HostCommandError);

/**
 * Parses anything that `postMessage` can carry and never throws. Returns null for messages not
 * meant for Orrery, which are common.
 */
export function parseHostCommand(
  data: unknown,
): { readonly command: HostCommand } | { readonly refusal: HostCommandError } | null {
  if (typeof data === 'string' && /^\s*\{.*"orrery"/s.test(data.slice(0, 1_000)))
    return {
      refusal: { path: '', message: 'the message is a string', remedy: 'post the object itself' },
    };
  if (typeof data !== 'object' || data === null || !Object.hasOwn(data, 'orrery')) return null;
  const { orrery, type, ...fields } = data as Record<string, unknown>;
  const id = v.is(FIELDS.id[0], fields.id) && { id: fields.id };
  const refuse = (path: string, message: string, remedy: string) => ({
    refusal: { path: path.slice(0, 40), message, remedy, ...id },
  });
  if (orrery !== 1)
    return refuse('orrery', 'this protocol version is not supported', 'write orrery: 1');
  if (typeof type !== 'string' || !Object.hasOwn(COMMANDS, type))
    return refuse('type', 'there is no such command', `write ${Object.keys(COMMANDS).join(', ')}`);
  const allowedFields: readonly Field[] = COMMANDS[type as keyof typeof COMMANDS];
  for (const [name, value] of Object.entries(fields)) {
    const field = [...allowedFields, 'id' as const].find((candidate) => candidate === name);
    if (field === undefined) return refuse(name, `${type} has no such field`, 'remove it');
    const [schema, help] = FIELDS[field];
    if (!v.is(schema, value)) return refuse(name, `${name} is not valid`, `write ${help}`);
  }
  const [first] = allowedFields;
  const [candidate, second] = allowedFields.filter((name) => Object.hasOwn(fields, name));
  if (first !== undefined && candidate === undefined)
    return refuse(
      first,
      `${type} needs ${allowedFields.join(' or ')}`,
      `write ${FIELDS[first][1]}`,
    );
  if (second !== undefined) return refuse(second, `${candidate} is also set`, 'remove one of them');
  // All fields have been validated above.
  return { command: { type, ...fields } as HostCommand };
}

export const UI_MODES = ['full', 'min', 'none'] as const;

export interface EmbedOptions {
  readonly ui: (typeof UI_MODES)[number];
  /** The only origin that messages are exchanged with; null disables messaging. */
  readonly origin: string | null;
  /** Parameters whose values are invalid. */
  readonly invalidParams: readonly ('ui' | 'origin')[];
}

/** Reads the query string before the `#`. `*` and `null` are not accepted as origins. */
export function parseEmbedOptions(search: string): EmbedOptions {
  const params = new URLSearchParams(search);
  const ui = UI_MODES.find((candidate) => candidate === (params.get('ui') ?? 'full'));
  const originParam = params.get('origin') ?? '';
  const isValidOrigin = /^https?:\/\/[^*]+$/i.test(originParam) && URL.canParse(originParam);
  return {
    ui: ui ?? 'full',
    origin: isValidOrigin ? new URL(originParam).origin : null,
    invalidParams: [
      ...(ui === undefined ? (['ui'] as const) : []),
      ...(params.has('origin') && !isValidOrigin ? (['origin'] as const) : []),
    ],
  };
}
