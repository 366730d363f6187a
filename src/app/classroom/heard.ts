import * as v from 'valibot';
import type { FollowState, Tally } from '../../following/classProtocol';
import { count, showingSchema } from '../../following/showingSchema';
import type { Lang } from '../../i18n/text';
import { readGuesses } from '../../store/guesses';
import type { Theme } from '../../store/view';
import { OPEN, type Shown } from './showing';
import { kept } from './tabMemory';

/** What a window hears from the presenter's other ones, or finds in its storage: either may be of another version. */

export interface Wall {
  readonly width: number;
  readonly height: number;
  readonly theme: Theme;
  readonly line: FollowState | null;
  /** null = no class follows. */
  readonly tally: Tally | null;
}

/** State, not commands: whoever comes late or has missed something needs only the last message. */
export type Message =
  | { readonly type: 'hello' | 'gone' | 'class' }
  | { readonly type: 'wall'; readonly wall: Wall }
  | {
      readonly type: 'shown';
      readonly shown: Shown;
      readonly lang: Lang;
      readonly round: 1 | 2;
    };

export const handsSchema = v.record(v.string(), count);

export const leadSchema = v.object({
  broker: v.string(),
  page: v.optional(v.string()),
  secret: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});

const messageSchema = v.variant('type', [
  v.object({ type: v.picklist(['hello', 'gone', 'class']) }),
  v.object({
    type: v.literal('wall'),
    wall: v.object({
      width: count,
      height: count,
      theme: v.picklist(['light', 'dark', 'projector']),
      line: v.nullable(
        v.picklist(['connecting', 'connected', 'lost', 'refused', 'silent', 'over']),
      ),
      tally: v.nullable(v.object({ present: count, polls: v.record(v.string(), handsSchema) })),
    }),
  }),
  v.object({
    type: v.literal('shown'),
    lang: v.picklist(['en', 'ko']),
    round: v.picklist([1, 2]),
    shown: v.object({
      ...showingSchema.entries,
      guesses: v.pipe(v.unknown(), v.transform(readGuesses)),
      view: v.record(v.picklist(OPEN), v.nullable(v.boolean())),
    }),
  }),
]);

/** null = it is none; the next one says everything again. */
export function readMessage(data: unknown): Message | null {
  const read = v.safeParse(messageSchema, data);
  return read.success ? (read.output as Message) : null;
}

/** JSON that this tab has kept; null = there is none of that shape. */
export function keptAs<T>(schema: v.GenericSchema<unknown, T>, name: string): T | null {
  try {
    return v.parse(schema, JSON.parse(kept(name) ?? ''));
  } catch {
    return null;
  }
}
