/**
 * Every kind of key in localStorage and sessionStorage, with its schema and its rule for merging
 * writes from two tabs. A comment such as "By lab and seed" says what follows the key's prefix.
 * Released names and formats must stay readable; see docs/compatibility.md.
 */

import { isTalk } from '../../protocols/talk';
import { byField, byItem, conflict, isSame, keepMine, type MergeRule, startsWith } from './merge';
import {
  anything,
  checked,
  count,
  flag,
  list,
  matching,
  nullable,
  object,
  oneOf,
  record,
  type Schema,
  text,
} from './schema';

/**
 * What a key holds, which decides what happens when something goes wrong:
 *
 * - `work` is kept as a copy if it conflicts or is damaged. While the browser refuses it, closing
 *   the tab needs a confirmation.
 * - A `setting` that the browser refuses lasts as long as the tab, with a notice.
 * - A `cache` is dropped without a word.
 */
export type Content = 'work' | 'setting' | 'cache';

export interface KeyKind<T> {
  /** The whole key, or what precedes the id if there are many keys of this kind. */
  readonly prefix: string;
  readonly holds: Content;
  /** Whether the key is in sessionStorage instead of localStorage. */
  readonly isPerTab?: boolean;
  /** Whether the value is a string that is stored as it is, instead of as JSON. */
  readonly isPlainText?: boolean;
  readonly schema: Schema<T>;
  /** Reverses `schema`, if that changes the value's shape. */
  readonly toJson?: (value: T) => unknown;
  /** The default is `conflict`. */
  readonly merge?: MergeRule<T>;
}

/** Infers the value's type from the schema alone. */
function json<T>(
  prefix: string,
  holds: Content,
  schema: Schema<T>,
  merge: NoInfer<MergeRule<T>> = conflict,
): KeyKind<T> {
  return { prefix, holds, schema, merge };
}

function plainText(prefix: string, holds: Content): KeyKind<string> {
  return { prefix, holds, schema: text, isPlainText: true };
}

function perTab<T>(kind: KeyKind<T>): KeyKind<T> {
  return { ...kind, isPerTab: true };
}

const session = object(
  { link: matching(/^#\//), commands: count, savedAt: count },
  { actionsHash: count },
);

/** `question`, `chosen` and `correct` are display texts, in the language used when answering. */
const talkAnswer = object({
  /** The part of the talk that asked the question, as returned by `getPartKey`. */
  part: text,
  /** Identifies the question within that part. */
  id: text,
  question: text,
  chosen: text,
  correct: text,
  isRight: flag,
});

/** Opens a part of a talk as it was left: a lesson's step, or a slide or lab with its work. */
const partLink = matching(/^#\/(?:s|lab|talk\/slide)\//);

/** Returns the work in all parts of a played talk, by their keys. */
export function listPartLinks(played: {
  readonly part: string;
  readonly link?: string | undefined;
  readonly work?: Readonly<Record<string, string>> | undefined;
}): Record<string, string> {
  return { ...played.work, ...(played.link && { [played.part]: played.link }) };
}

/** What tells a corrected copy of a document from another document. */
const description = {
  /** A hash of what affects the result, such as the cluster and checks, but not the prose. */
  revision: text,
  name: text,
  title: text,
  /** Hashes of the first distinct lines of the document's English text. */
  lines: list(count),
};

const testHistory = object(
  {
    /** The ids of the questions to ask again, oldest first. */
    missed: list(text),
    /** The ids in the latest test of each chapter, and of the course. */
    latest: record(list(text)),
  },
  {
    /**
     * By question, when it was last missed or, if `missed` lacks it, when it left the review. In
     * milliseconds since the epoch, as is `takenAt`.
     */
    answeredAt: record(count),
    /** By missed question of a test, the wrong answer that was chosen. */
    chosen: record(text),
    /** By chapter, the right first answers in its latest finished test. */
    scores: record(object({ correct: count, count, takenAt: count })),
  },
);

const namedTexts = list(object({ name: text, text }));
const mergeFiles = byItem<{ readonly name: string; readonly text: string }>(({ name }) => name);

const ownApp = object(
  { title: text, files: namedTexts, unread: list(text), savedAt: count },
  {
    draft: namedTexts,
    /** The files from which a tool makes manifests. `ToolSource` explains the fields. */
    sources: list(
      object({ tool: oneOf('helm', 'kompose', 'kustomize'), file: text, command: text }),
    ),
    /** `KustomizeChoice` explains these two. */
    overlay: text,
    added: list(text),
    /** `AppFiles` explains this, and `AppCall` its fields. */
    secretCalls: list(object({ from: text, to: text, port: count, isOptional: flag })),
  },
);

const KINDS = {
  preferences: json(
    'orrery.preferences',
    'setting',
    object(
      {},
      {
        lang: nullable(oneOf('en', 'ko')),
        bothLanguages: flag,
        theme: nullable(oneOf('light', 'dark', 'projector')),
        reducedMotion: nullable(flag),
        hintSeen: flag,
        letterKeys: flag,
        pace: oneOf('steps', 'real'),
      },
    ),
    byField({}),
  ),
  lessons: json(
    'orrery.lessons',
    'setting',
    list(object({ lesson: text, step: count, isFinished: flag }, { stepId: text, edition: text })),
    byItem(
      ({ lesson }) => lesson,
      (_, mine, theirs) => ({ ...mine, isFinished: mine.isFinished || theirs.isFinished }),
    ),
  ),
  /** By scenario and number of instances: for each cell of the failure table, whether it will work. */
  failurePredictions: json('orrery.failures/', 'work', record(flag), byField({}, keepMine)),
  selfTests: json(
    'orrery.selfTests',
    'work',
    testHistory,
    byField<NonNullable<ReturnType<typeof testHistory>>>({
      missed: byItem((id) => id),
      latest: byField({}, keepMine),
      answeredAt: byField({}, keepMine),
      chosen: byField({}, keepMine),
      scores: byField({}, keepMine),
    }),
  ),

  /** By the draft's name. */
  builderDraft: plainText('orrery.draft/', 'work'),
  lastDraft: plainText('orrery.lastDraft', 'setting'),
  lastDraftOfTab: perTab(plainText('orrery.lastDraft', 'setting')),
  /** By the scenario's id, newest first. The latest is stored with the others in `earlier`. */
  sessions: {
    ...json(
      'orrery.session/',
      'work',
      (value, onDamage) => {
        const { earlier = [], ...latest } = Object(value);
        return list(session)([latest].concat(earlier), onDamage);
      },
      byItem(({ link }) => link, keepMine),
    ),
    toJson: ([latest, ...earlier]: readonly object[]) => ({ ...latest, earlier }),
  },
  /** By app. Its files, and in `draft` those that have edits which have not run yet. */
  ownApp: json(
    'orrery.ownApp/',
    'work',
    ownApp,
    byField<NonNullable<ReturnType<typeof ownApp>>>(
      { files: mergeFiles, draft: mergeFiles },
      keepMine,
    ),
  ),
  /** By app and a hash. The scenario that one run of an own app plays, as a link's payload. */
  appDocument: json('orrery.appDocument/', 'setting', object({ payload: text, savedAt: count })),
  /** By scenario, scheduler and the expression that is in force. */
  scoringRule: plainText('orrery.rule ', 'work'),

  /** By lab and seed. `SavedWork` explains the fields. */
  labWork: json(
    'orrery.labs work ',
    'work',
    object(
      {
        lab: text,
        seed: count,
        actions: list(anything),
        at: count,
        hints: count,
        isSolved: flag,
        hasGivenUp: flag,
        savedAt: count,
      },
      { engine: count, revision: text },
    ),
    (base, mine, theirs, onConflict) => {
      const before = base?.actions ?? [];
      const hasActed = !isSame(before, mine.actions);
      const includesTheirs = startsWith(mine.actions, theirs.actions);
      if (hasActed && !includesTheirs && !isSame(before, theirs.actions)) onConflict();
      // The time, the engine and the revision belong to the actions.
      return {
        ...(hasActed ? mine : theirs),
        hints: Math.max(mine.hints, theirs.hints),
        isSolved: mine.isSolved || theirs.isSolved,
        hasGivenUp: mine.hasGivenUp || theirs.hasGivenUp,
      };
    },
  ),
  /**
   * By lab and seed, or `workspace` outside labs. The editor's files, by the `kubectl edit` line, or
   * by '' for applying.
   */
  editorDrafts: json(
    'orrery.labs drafts ',
    'work',
    record(list(object({ name: text, text, isEdited: flag }))),
    byField(
      {},
      byItem(({ name }) => name),
    ),
  ),
  /** By lab and seed. The number of the open part. */
  guidePart: json('orrery.labs part ', 'setting', count),
  /** By lab and seed. */
  guideAnswers: json(
    'orrery.labs answers ',
    'work',
    list(
      object({
        part: count,
        /** The question's index within its part, starting at 0. */
        index: count,
        /** The latest choice. After an undo, a prediction can be answered again. */
        option: count,
        /** Whether the first choice was right. Null in homework, which omits the correct answers. */
        isRight: nullable(flag),
      }),
    ),
    byItem(({ part, index }) => `${part} ${index}`),
  ),
  /** By the hash of a document from a file. It leads a later copy of that file to the work. */
  ownDocument: json(
    'orrery.labs document ',
    'setting',
    object({ workKey: text, ...description }, { hasEarlierStart: flag }),
  ),
  /** By the key of the work on a guide. The starting cluster on which that work began. */
  guideStart: json(
    'orrery.labs start ',
    'setting',
    object(
      { start: object({ fields: record(anything), time: text }) },
      { origin: object({ filesId: text, ...description }) },
    ),
  ),
  exam: json(
    'orrery.labs exam',
    'work',
    nullable(
      object({
        /** Every lab of the exam uses this seed. */
        seed: count,
        /** Wall-clock times, in milliseconds since the epoch. Finishing early moves `endsAt`. */
        startedAt: count,
        endsAt: count,
        /** The index of the lab on screen. */
        current: count,
        /** `met` and `total` count goals at the last check in time, and are 0 before the first. */
        labs: list(object({ id: text, met: count, total: count })),
      }),
    ),
    (base, mine, theirs, onConflict) => {
      if (theirs === null) return mine;
      if (mine?.seed !== theirs.seed) return conflict(base, mine, theirs, onConflict);
      const mergeExams = byField<typeof theirs>(
        { labs: byItem(({ id }) => id, keepMine) },
        keepMine,
      );
      return mergeExams(base ?? undefined, mine, theirs, onConflict);
    },
  ),

  /** By assignment. The name that was last entered, and the index of the open lab. */
  student: json('orrery.labs student ', 'setting', object({ student: text }, { current: count })),
  /**
   * By assignment and seed. The written answer for each lab. `guideAnswers` has the same prefix, so
   * neither kind can be listed.
   */
  homeworkAnswers: json(
    'orrery.labs answers ',
    'work',
    list(text, ''),
    byItem(
      (_, index) => index,
      // A blank answer is no work.
      (base, mine, theirs, onConflict) =>
        mine && theirs ? conflict(base, mine, theirs, onConflict) : mine || theirs,
    ),
  ),
  /** By quiz and seed. The option that was chosen first, by question. */
  homeworkChoices: json('orrery.labs choices ', 'work', record(count), byField({})),
  /** The assignments that were made in this browser, newest first. */
  assignments: json(
    'orrery.labs assignments',
    'work',
    list(object({ id: text })),
    byItem(({ id }) => id),
  ),
  /** By assignment. What the instructor has typed or accepted, by hand-in and lab. */
  points: json('orrery.labs points ', 'work', record(text), byField({})),
  /** By form. What was typed or chosen in it, as JSON by field; see `useStoredForm`. */
  form: json('orrery.form/', 'work', record(text), byField({})),

  talkDraft: json('orrery.talk', 'work', checked(isTalk), byField({})),
  /** Present from opening a run for a talk until its moment is added. */
  pendingMoment: json('orrery.talk.pending', 'setting', flag),
  /** By the talk's name. A student's progress without a presenter. */
  playedTalk: json(
    'orrery.played/',
    'work',
    object(
      {
        /** The key of the furthest part. If the talk no longer has it, `chapter` is used. */
        part: text,
        chapter: count,
        isFinished: flag,
        answers: list(talkAnswer),
      },
      {
        /** The furthest part's index, by which two records of one talk are compared. */
        index: count,
        /** The work in the furthest part. */
        link: partLink,
        /** The work in the other parts, by their keys. */
        work: record(partLink),
      },
    ),
    (base, mine, theirs, onConflict) => {
      const mergeAnswers = byItem<(typeof mine.answers)[number]>(({ part, id }) => `${part} ${id}`);
      const mergeWork = byField<Record<string, string>>({});
      const furthest =
        (theirs.chapter - mine.chapter || (theirs.index ?? 0) - (mine.index ?? 0)) > 0
          ? theirs
          : mine;
      const { [furthest.part]: link, ...work } = mergeWork(
        base && listPartLinks(base),
        listPartLinks(mine),
        listPartLinks(theirs),
        onConflict,
      );
      return {
        ...furthest,
        link,
        work,
        answers: mergeAnswers(base?.answers, mine.answers, theirs.answers, onConflict),
      };
    },
  ),
  /** By lesson and step, or by part of a talk. */
  speakerNote: plainText('orrery.notes.', 'work'),
  /** By name. The windows, the room and the votes of a class. */
  classState: perTab(plainText('orrery.class.', 'setting')),
  /** By name. What all tabs know of a class: its room and votes, or a phone's id and votes. */
  classRecord: plainText('orrery.class.', 'setting'),

  /** By lesson, edition and seed. The guesses by step, which `parseGuesses` validates. */
  guesses: json('orrery.guesses/', 'work', record(object({ state: text })), byField({})),
  /** The tries by experiment, oldest first. `ExperimentTry` explains the fields. */
  tries: json(
    'orrery.tries',
    'work',
    list(
      object({
        id: text,
        tries: list(
          object({
            setting: list(count),
            outcome: count,
            isWon: flag,
            isShown: flag,
            short: object({ en: text, ko: text }),
          }),
        ),
      }),
    ),
    byItem(({ id }) => id),
  ),
  /** By chapter. The test or review that is under way. `Card` and `OpenRound` explain the fields. */
  testRound: json(
    'orrery.round/',
    'setting',
    object(
      {
        cards: list(
          object(
            { id: text, options: list(text), misses: count, isSolved: flag },
            { question: text },
          ),
        ),
        day: count,
      },
      { choice: text, review: object({ isPractice: flag, removed: count }) },
    ),
  ),
  /** What a reload that the page itself starts has to restore, and links do not contain. */
  reloadState: perTab(
    json('orrery.answers', 'cache', object({ hash: text }, { guesses: anything, open: text })),
  ),
  /** A page was left with the URL hash `hash` while it showed the fragment `to`. */
  lastPosition: perTab(
    json('orrery.left', 'cache', object({ hash: text, to: text }, { entryKey: text })),
  ),
  lastPicture: perTab(plainText('orrery.picture', 'cache')),

  /** By a hash of the content. Work that was about to be overwritten, as it was stored. */
  copy: json(
    'orrery.copy/',
    'work',
    object({
      /** The key that held the work. */
      kind: text,
      id: text,
      text,
      reason: oneOf('conflict', 'damaged', 'replaced'),
      savedAt: count,
      /** Whether the user has been told. */
      isSeen: flag,
    }),
    byField({ text: conflict }, keepMine),
  ),
  /** The values that the browser has refused, so that they survive a reload. */
  unstored: perTab(
    json(
      'orrery.unstored',
      'cache',
      list(
        object({
          kind: text,
          id: text,
          text,
          /** What storage held for the key at the time. */
          base: nullable(text),
        }),
      ),
    ),
  ),
};

export type KindName = keyof typeof KINDS;
export type Stored<Name extends KindName> =
  (typeof KINDS)[Name]['schema'] extends Schema<infer T> ? T : never;

export const KEY_KINDS: { readonly [Name in KindName]: KeyKind<Stored<Name>> } = KINDS;

export interface StorageKey<T> extends KeyKind<T> {
  readonly kind: KindName;
  readonly id: string;
  /** The key in the browser's storage. */
  readonly name: string;
}

export function storageKey<Name extends KindName>(kind: Name, id = ''): StorageKey<Stored<Name>> {
  return { ...KEY_KINDS[kind], kind, id, name: KEY_KINDS[kind].prefix + id };
}

/** For a kind that is read from storage. Returns null if this release does not know it. */
export function findStorageKey(kind: string, id: string): StorageKey<unknown> | null {
  if (!Object.hasOwn(KEY_KINDS, kind)) return null;
  return storageKey(kind as KindName, id) as StorageKey<unknown>;
}

export interface Decoded<T> {
  /** The intact part of the value. Undefined if there is none. */
  readonly value: T | undefined;
  readonly isDamaged: boolean;
}

export function decode<T>(kind: KeyKind<T>, stored: string | null): Decoded<T> {
  if (stored === null) return { value: undefined, isDamaged: false };
  let isDamaged = false;
  try {
    const value = kind.schema(kind.isPlainText ? stored : JSON.parse(stored), () => {
      isDamaged = true;
    });
    return { value, isDamaged: isDamaged || value === undefined };
  } catch {
    return { value: undefined, isDamaged: true };
  }
}

export function encode<T>(kind: KeyKind<T>, value: T): string {
  return kind.isPlainText ? String(value) : JSON.stringify(kind.toJson?.(value) ?? value);
}
