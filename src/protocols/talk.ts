/** A talk, as links and browser storage hold it. */

export interface TalkPart {
  readonly kind: 'lesson' | 'lab' | 'moment';
  /** The id of a lesson or lab, or the fragment of a moment's link. */
  readonly target: string;
  readonly minutes: number;
  /** A moment's name. */
  readonly title?: string | undefined;
  /** The ids of a lesson's first and last step, if only some are shown. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

export interface Talk {
  readonly version: 1;
  readonly title: string;
  readonly parts: readonly TalkPart[];
}

export interface RunningTalk extends Talk {
  /** The part on screen. */
  readonly index: number;
  /** Set if a student plays it alone. `name` keys their progress, and `payload` is the link's. */
  readonly alone?: { readonly name: string; readonly payload: string };
}

export const MAX_TALK_PARTS = 60;
export const MAX_PART_MINUTES = 240;

/** Names a part in a student's progress, which outlasts changes to the talk's other parts. */
export function getPartKey({ kind, target, from = '' }: TalkPart): string {
  return [kind, target, from].join(' ').trim();
}

function isPart(value: unknown): boolean {
  const { kind, target, minutes, title = '', from = '', to = '' } = Object(value);
  return (
    ['lesson', 'lab', 'moment'].includes(kind) &&
    [target, title, from, to].every((text) => typeof text === 'string') &&
    (kind === 'moment' ? /^#\/(?:s|x|lab)\/\S+$/ : /^[\w-]+$/).test(target) &&
    /^[\w-]*$/.test(from + to) &&
    Number.isInteger(minutes) &&
    minutes >= 0 &&
    minutes <= MAX_PART_MINUTES
  );
}

export function isTalk(value: unknown): value is Talk {
  const { version, title, parts } = Object(value);
  return (
    version === 1 &&
    typeof title === 'string' &&
    Array.isArray(parts) &&
    parts.length <= MAX_TALK_PARTS &&
    parts.every(isPart)
  );
}

export function isRunningTalk(value: unknown): value is RunningTalk {
  return isTalk(value) && 'index' in value && value.parts.some((_, i) => i === value.index);
}

/** Returns null unless the stored text is JSON that passes the check. */
export function parseStoredTalk<T>(
  text: string | null,
  check: (value: unknown) => value is T,
): T | null {
  try {
    const value: unknown = JSON.parse(text ?? '');
    return check(value) ? value : null;
  } catch {
    return null;
  }
}
