/** A finding is one step of a diagnosis: something that is wrong now, and where to look next. */

import type { Change, Evidence, Link, Subject } from '../../explain/why/types';
import type { LocalizedText } from '../../i18n/text';
import type { EventId, SimEvent } from '../../sim/kernel/types';

export interface Finding extends Pick<Link, 'text' | 'subject' | 'peer'> {
  /** Contains no generated name and no message, so that the same finding has the same ID in a replay. */
  readonly id: string;
  readonly quote?: string | undefined;
  readonly evidence?: Evidence | undefined;
  /** The findings that explain this one. */
  readonly causes?: readonly Finding[];
  /** Only a root cause has this. It is a function because it reads the run's history, which is slow. */
  readonly listSuspects?: () => Suspects;
  /** For a failed command, the time at which it was typed. A replay types it again. */
  readonly typedAt?: number;
}

/** A change that is still in effect, and the action that made it. */
export interface Suspect {
  /** Null if it is part of how the scenario began. */
  readonly action: SimEvent | null;
  /** Where the change took place. */
  readonly event: EventId;
  readonly subject: Subject;
  /** `acted` is a fault that changes no file or object, such as a network cut. */
  readonly verb: 'created' | 'changed' | 'deleted' | 'acted';
  readonly change?: Change;
  readonly evidence?: Evidence | undefined;
  /** It would break the same thing in another way, if the first fault were repaired. */
  readonly isHidden?: true;
  /** It has changed a file of a bare machine; see `handWrittenFiles.ts`. */
  readonly isOnBareMachine?: true;
  /** Describes a starting condition. Problems with the same one are one problem. */
  readonly condition?: LocalizedText;
}

export interface Suspects {
  /** Changes of exactly what blocks. All of them are blamed. */
  readonly certain?: readonly Suspect[];
  /** Likeliest first. One is blamed only if a replay without it removes the finding. */
  readonly possible?: readonly Suspect[];
  /** Blamed if the finding has been there ever since, as when an object was created broken. */
  readonly initial?: readonly Suspect[];
}

/** The root causes that a finding leads to. It has none if it is temporary, like a container's start. */
export function listRoots(finding: Finding): Finding[] {
  const deeper = finding.causes?.flatMap(listRoots) ?? [];
  return [...new Set(finding.listSuspects ? [finding, ...deeper] : deeper)];
}

/** Whether a finding is a real problem, which it is if it leads to a root cause. */
export function isWrong(finding: Finding | null | undefined): finding is Finding {
  return finding != null && listRoots(finding).length > 0;
}

/** Leaves out the checks that found nothing. */
export function collect(...findings: readonly (Finding | null | undefined | false)[]): Finding[] {
  return [...new Set(findings.filter((finding): finding is Finding => Boolean(finding)))];
}

/** Keeps only the latest suspect: when two things do not match, the last edit broke the match. */
export function pickLatest(suspects: readonly Suspect[]): Suspect[] {
  return suspects.toSorted((a, b) => a.event - b.event).slice(-1);
}

export function sortLatestFirst(suspects: readonly Suspect[]): Suspect[] {
  return suspects.toSorted((a, b) => b.event - a.event);
}

/**
 * Whether a suspect created a file, or edited /etc/hosts, in a cluster that is built by hand. Later
 * commands depend on that, so a replay without it would fail whatever is wrong.
 */
export const isNeededFile = ({ isOnBareMachine, verb, change }: Suspect): boolean =>
  isOnBareMachine === true && (verb === 'created' || change?.place === '/etc/hosts');

/** Blames the way the scenario began, instead of any action. */
export function createStartSuspect(subject: Subject, condition?: LocalizedText): Suspect {
  return { action: null, event: 0, subject, verb: 'acted', ...(condition && { condition }) };
}
