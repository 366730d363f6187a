/**
 * Schemas for messages from the presenter's other windows and for values in session storage. Either
 * may come from another version of the app.
 */

import * as v from 'valibot';
import type { Lang } from '../../../i18n/text';
import type { FollowState, Tally } from '../../../protocols/classroom/classProtocol';
import {
  nonNegativeNumber,
  presenterStateSchema,
} from '../../../protocols/classroom/presenterState';
import { isRunningTalk } from '../../../protocols/talk';
import type { Theme } from '../../../protocols/theme';
import { parseGuesses } from '../../../store/guesses';
import { DOCK_TABS } from '../../../store/view';
import { type SharedWindowState, SYNCED_VIEW_KEYS } from './stateSync';
import { accessTabStorage } from './tabStorage';
import type { HandCounts } from './voteCounts';

export interface ProjectorState {
  readonly width: number;
  readonly height: number;
  readonly theme: Theme;
  readonly line: FollowState | null;
  /** Null if no class is following. */
  readonly tally: Tally | null;
}

/**
 * Messages carry state, not commands, so a window that joins late or misses one needs only the
 * latest.
 */
export type WindowMessage =
  | { readonly type: 'hello' | 'gone' | 'class' }
  | { readonly type: 'hands'; readonly question: string; readonly hands: HandCounts }
  | { readonly type: 'wall'; readonly wall: ProjectorState }
  | {
      readonly type: 'shown';
      readonly shown: SharedWindowState;
      readonly lang: Lang;
      readonly round: 1 | 2;
    };

export const handsSchema = v.record(v.string(), nonNegativeNumber);

export const ballotsSchema = v.array(
  v.tuple([v.string(), v.array(v.tuple([v.string(), v.string()]))]),
);

export const savedClassSchema = v.object({
  broker: v.string(),
  page: v.optional(v.string()),
  secret: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});

const levelPollSchema = v.object({
  id: v.string(),
  link: v.string(),
  question: v.string(),
  options: v.array(v.string()),
  answer: v.optional(v.number()),
  reasons: v.optional(v.array(v.string())),
});

const messageSchema = v.variant('type', [
  v.object({ type: v.picklist(['hello', 'gone', 'class']) }),
  v.object({ type: v.literal('hands'), question: v.string(), hands: handsSchema }),
  v.object({
    type: v.literal('wall'),
    wall: v.object({
      width: nonNegativeNumber,
      height: nonNegativeNumber,
      theme: v.picklist(['light', 'dark', 'projector']),
      line: v.nullable(
        v.picklist(['connecting', 'connected', 'lost', 'refused', 'silent', 'over']),
      ),
      tally: v.nullable(
        v.object({ present: nonNegativeNumber, polls: v.record(v.string(), handsSchema) }),
      ),
    }),
  }),
  v.object({
    type: v.literal('shown'),
    lang: v.picklist(['en', 'ko']),
    round: v.picklist([1, 2]),
    shown: v.object({
      ...presenterStateSchema.entries,
      guesses: v.pipe(v.unknown(), v.transform(parseGuesses)),
      view: v.object({
        ...v.entriesFromList(SYNCED_VIEW_KEYS, v.exactOptional(v.boolean())),
        dock: v.exactOptional(v.nullable(v.picklist(DOCK_TABS))),
        timelineOpen: v.exactOptional(v.nullable(v.boolean())),
        talk: v.exactOptional(v.nullable(v.custom(isRunningTalk))),
        levelPoll: v.exactOptional(v.nullable(levelPollSchema)),
        pace: v.exactOptional(v.picklist(['steps', 'real'])),
      }),
    }),
  }),
]);

/** Returns null for an invalid message. The next message repeats the full state. */
export function parseWindowMessage(data: unknown): WindowMessage | null {
  const parsed = v.safeParse(messageSchema, data);
  return parsed.success ? (parsed.output as WindowMessage) : null;
}

/** Reads JSON from this tab's storage; null if it is missing or does not match the schema. */
export function readTabJson<T>(schema: v.GenericSchema<unknown, T>, name: string): T | null {
  try {
    return v.parse(schema, JSON.parse(accessTabStorage(name) ?? ''));
  } catch {
    return null;
  }
}
