/**
 * Decides which of a root cause's suspects to blame. A change of exactly what blocks is blamed
 * outright. Any other is blamed only if a short replay without it removes the finding.
 */

import { memoizeByIdentity } from '../../sim/kernel/memoize';
import { SECOND } from '../../sim/kernel/time';
import type { Micros, SimEvent } from '../../sim/kernel/types';
import type { History } from '../history';
import { hasFailed } from './commands';
import { suspectFiles } from './fileChanges';
import { type Finding, isNeededFile, listRoots, type Suspect, sortLatestFirst } from './finding';
import { listObjectChanges, type ObjectChange } from './objectChanges';
import { listSettingOwners, suspectSettings } from './processChanges';
import { startReplay } from './replay';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';

/** The first moment after a change at which its effect is looked for. Then the wait doubles. */
const FIRST_LOOK_MICROS = 35 * SECOND;
/** Bounds the time of one chain. It counts events, so that the answer is the same on any computer. */
const MAX_REPLAYED_EVENTS = 40_000;
const MAX_TRIED_SUSPECTS = 6;
/** Suspects that came after the finding are skipped without a replay, so more may be looked at. */
const MAX_CONSIDERED_SUSPECTS = 3 * MAX_TRIED_SUSPECTS;
/** A replay is extended to cover another suspect only if that adds fewer events than this. */
const MAX_RIVAL_EVENTS = MAX_REPLAYED_EVENTS / 8;
/** Two faults within this time may hide one another. */
const NEAR_MICROS = 120 * SECOND;
/** A command that succeeds may take longer than one that fails. */
export const COMMAND_MARGIN_MICROS = 5 * SECOND;

/** What the checks have found at one moment. */
interface Diagnosis {
  /** The IDs of the root causes. */
  readonly roots: ReadonlySet<string>;
  /** The IDs of all findings, including passing ones such as a container that is starting. */
  readonly troubled: ReadonlySet<string>;
  readonly scope: Scope;
}

function diagnose(scope: Scope): Diagnosis {
  const symptoms = listSymptoms(scope);
  return {
    roots: new Set(symptoms.flatMap(listRoots).map(({ id }) => id)),
    troubled: new Set([...iterateFindings(symptoms)].map(({ id }) => id)),
    scope,
  };
}

/** The IDs of a run's root causes at earlier moments, by time. */
const getPastDiagnoses = memoizeByIdentity((_: History) => new Map<string, ReadonlySet<string>>());

/** What a replay without some changes shows. `unclear` proves nothing either way. */
type Outcome = 'gone' | 'remains' | 'unclear';

/** Blames the root causes of one chain, which share a budget. */
export class Blamer {
  /** How many more events may be replayed. */
  private budget = MAX_REPLAYED_EVENTS;
  /** Whether a replay was skipped for lack of budget, so that not every suspect has been cleared. */
  private isIncomplete = false;
  /** By the root cause's ID. */
  private readonly verdicts = new Map<string, readonly Suspect[]>();
  private readonly replays = new Map<string, Diagnosis>();

  /** `typedAt` is set if the chain is about a failed command. */
  constructor(
    private readonly scope: Scope,
    private readonly typedAt: Micros | undefined,
  ) {}

  /** Returns nothing if Orrery cannot tell. */
  blame(root: Finding): readonly Suspect[] {
    const suspects = this.verdicts.get(root.id) ?? this.decide(root);
    this.verdicts.set(root.id, suspects);
    return suspects;
  }

  /** Tries the certain suspects, then the possible ones, then the initial ones, then any change. */
  private decide(root: Finding): readonly Suspect[] {
    const { certain = [], possible = [], initial = [] } = root.listSuspects?.() ?? {};
    this.isIncomplete = false;
    if (certain.length > 0)
      return (
        this.findLaterFault(root, certain, possible) ?? [
          ...certain,
          ...this.findHiddenFault(root, certain, possible),
        ]
      );
    const found = this.findOne(root, possible) ?? this.findTwo(root, possible);
    if (found) return this.findEarlierFault(root, found, possible) ?? found;

    const tried = possible.map(({ action }) => action);
    const others = listAllChanges(this.scope).filter(({ action }) => !tried.includes(action));
    if (initial.length > 0 && this.hasLastedSince(root, initial, possible)) {
      // Something else may have broken it before the first look.
      const since = Math.max(...initial.map(({ event }) => this.getTime(event)));
      const isSoonAfter = ({ event }: Suspect) =>
        this.getTime(event) > since && this.getTime(event) < since + 2 * FIRST_LOOK_MICROS;
      return (
        this.findOne(root, others.filter(isSoonAfter)) ??
        this.findLaterFault(root, initial, []) ??
        initial
      );
    }
    const reverts = listReverts(this.scope).filter((revert) =>
      isRelatedRevert(root, revert, possible),
    );
    return this.findOne(root, [...reverts, ...others]) ?? [];
  }

  /** A change may have done no harm until a later one took away what it relied on. */
  private findLaterFault(
    root: Finding,
    blamed: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] | undefined {
    // A deletion, or an action such as a cut, does its harm at once.
    const isImmediate = ({ verb, action }: Suspect) =>
      verb === 'deleted' || (verb === 'acted' && action !== null);
    if (blamed.some(isImmediate)) return undefined;
    const since = Math.max(...blamed.map(({ event }) => event));
    const reverts = listReverts(this.scope).filter((revert) =>
      isRelatedRevert(root, revert, blamed),
    );
    // A restart only brings to light what was wrong already, unless both are in one file or template.
    const isFault = (later: Suspect) =>
      later.event > since &&
      (!causesRestart(later) ||
        blamed.some(({ change }) => change?.place === later.change?.place) ||
        takesToleration(later));
    return this.findOne(root, [...reverts, ...possible].filter(isFault));
  }

  /** An edit that restarts a program may only have exposed an earlier fault, which is then blamed. */
  private findEarlierFault(
    root: Finding,
    found: readonly Suspect[],
    tried: readonly Suspect[],
  ): Suspect[] | undefined {
    const [edit] = found;
    if (edit === undefined || !found.every(causesRestart)) return undefined;
    const mayBeLatent = (other: Suspect) =>
      other.event < edit.event &&
      !causesRestart(other) &&
      tried.every(({ action }) => action !== other.action) &&
      (other.change?.node === undefined
        ? LATENT_KIND.test(other.subject)
        : other.change.node === edit.change?.node);
    return this.findOne(root, listAllChanges(this.scope).filter(mayBeLatent));
  }

  /** Finds a second fault behind the certain ones. A program reports only the first that it meets. */
  private findHiddenFault(
    root: Finding,
    certain: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] {
    // A fault that came long before the certain ones would have shown by itself.
    const getActionTime = (suspect: Suspect | undefined) => suspect?.action?.at ?? 0;
    const isNear = (suspect: Suspect) =>
      getActionTime(suspect) > getActionTime(certain[0]) ||
      certain.some(
        (other) => Math.abs(getActionTime(other) - getActionTime(suspect)) < NEAR_MICROS,
      );
    const others = groupByAction(possible.filter(isNear))
      .filter(([first]) => certain.every(({ action }) => action !== first?.action))
      .slice(0, MAX_TRIED_SUSPECTS);
    const tryWithout = (more: readonly Suspect[]) =>
      this.tryWithout(root, [...certain, ...more], others.flat());
    if (others.length === 0 || tryWithout([]) !== 'remains') return [];
    const hidden = others.find((other) => tryWithout(other) === 'gone') ?? [];
    return hidden.map((suspect) => ({ ...suspect, isHidden: true }));
  }

  /** Returns the changes of the first action without which the finding is gone. */
  private findOne(root: Finding, suspects: readonly Suspect[]): Suspect[] | undefined {
    let tried = 0;
    for (const group of groupByAction(suspects).slice(0, MAX_CONSIDERED_SUSPECTS)) {
      // What came when the finding was already there can only be a second fault.
      if (this.wasPresent(root, (group[0]?.action?.at ?? 0) - 1)) continue;
      if (this.tryWithout(root, group, suspects) === 'gone') return group;
      if (++tried === MAX_TRIED_SUSPECTS) break;
    }
    return undefined;
  }

  /** Two faults are blamed together only if the finding outlives the removal of each. */
  private findTwo(root: Finding, suspects: readonly Suspect[]): Suspect[] | undefined {
    const groups = groupByAction(suspects).slice(0, MAX_TRIED_SUSPECTS);
    const tryWithout = (...removed: Suspect[][]) => this.tryWithout(root, removed.flat(), suspects);
    if (groups.length < 2 || tryWithout(...groups) === 'remains') return undefined;
    for (const [i, first] of groups.entries())
      for (const second of groups.slice(i + 1)) {
        if (tryWithout(first, second) !== 'gone') continue;
        const [withoutFirst, withoutSecond] = [tryWithout(first), tryWithout(second)];
        if (withoutFirst === 'gone') return first;
        if (withoutSecond === 'gone') return second;
        const areBothFaults = withoutFirst === 'remains' && withoutSecond === 'remains';
        return areBothFaults ? [...first, ...second] : undefined;
      }
    return undefined;
  }

  /** Whether the finding came with an object, before any of the later changes that might explain it. */
  private hasLastedSince(
    root: Finding,
    initial: readonly Suspect[],
    later: readonly Suspect[],
  ): boolean {
    const since = Math.max(...initial.map(({ event }) => this.getTime(event)));
    const lookTimes = [since + FIRST_LOOK_MICROS, since + 2 * FIRST_LOOK_MICROS];
    const seenAt = lookTimes
      .map((at) => Math.min(this.scope.at, at))
      .find((at) => this.wasPresent(root, at));
    if (seenAt === undefined) return false;
    // A suspect that no replay has cleared must have come after the finding was seen.
    return !this.isIncomplete || later.every(({ action }) => (action?.at ?? 0) > seenAt);
  }

  private getTime(event: number): Micros {
    return this.scope.history.event(event)?.at ?? 0;
  }

  private wasPresent(root: Finding, at: Micros): boolean {
    return this.listPastRoots(at).has(root.id);
  }

  private listPastRoots(at: Micros): ReadonlySet<string> {
    const { scope } = this;
    if (at >= scope.at) return diagnose(scope).roots;
    const cache = getPastDiagnoses(scope.history);
    const roots = cache.get(`${at}`) ?? diagnose(createScope(scope.history, Math.max(0, at))).roots;
    cache.set(`${at}`, roots);
    return roots;
  }

  /**
   * Replays the run without the actions of `suspects`. `rivals` are other suspects that may hide
   * behind them, so the replay lasts until those have had their effect too.
   */
  private tryWithout(
    root: Finding,
    suspects: readonly Suspect[],
    rivals: readonly Suspect[],
  ): Outcome {
    const { history, at: now, eventCount } = this.scope;
    const removed = [...new Set(suspects.flatMap(({ action }) => action ?? []))].sort(
      (a, b) => a.id - b.id,
    );
    const [first] = removed;
    if (first === undefined) return 'unclear';
    const getCost = (until: Micros) =>
      (until < now ? history.getEventCountAt(until) : eventCount) - first.id;
    // A finding that only a failed command shows is judged by that command's result in the replay.
    const typedAt = root.typedAt ?? (this.wasPresent(root, now) ? undefined : this.typedAt);
    if (typedAt !== undefined) {
      const replay = this.replay(removed, now + COMMAND_MARGIN_MICROS, getCost(now));
      if (replay === null) return 'unclear';
      return hasFailed(replay.scope, typedAt) ? 'remains' : 'gone';
    }
    // The checks do not reach it by themselves, so its absence would mean nothing.
    if (!this.wasPresent(root, now)) return 'unclear';
    const isAffordable = ({ action }: Suspect) => getCost(action?.at ?? 0) < MAX_RIVAL_EVENTS;
    const until = this.findReplayEnd(root, [...suspects, ...rivals.filter(isAffordable)]);
    const diagnosis = this.replay(removed, until, getCost(until));
    if (diagnosis === null || isAbsent(this.scope, diagnosis.scope, root.id)) return 'unclear';
    // A finding is also gone if something worse hides it.
    const known = new Set([...this.listPastRoots(until), ...this.listPastRoots(now)]);
    if (diagnosis.roots.has(root.id) || [...diagnosis.roots].some((id) => !known.has(id)))
      return 'remains';
    return diagnosis.troubled.has(root.id) || isUnsettled(diagnosis, root) ? 'unclear' : 'gone';
  }

  /** The first look after the last of some changes at which the real run showed the finding. */
  private findReplayEnd(root: Finding, changes: readonly Suspect[]): Micros {
    const now = this.scope.at;
    const lastChangeAt = Math.max(...changes.map(({ event }) => this.getTime(event)));
    let wait = FIRST_LOOK_MICROS;
    while (lastChangeAt + wait < now && !this.wasPresent(root, lastChangeAt + wait)) wait *= 2;
    return Math.max(lastChangeAt + FIRST_LOOK_MICROS, Math.min(now, lastChangeAt + wait));
  }

  /** Returns null if the budget does not cover `cost` events, or the replay fails. */
  private replay(removed: readonly SimEvent[], until: Micros, cost: number): Diagnosis | null {
    const key = `${removed.map(({ id }) => id)} ${until}`;
    const known = this.replays.get(key);
    if (known !== undefined) return known;
    this.isIncomplete ||= cost > this.budget;
    if (cost > this.budget) return null;
    this.budget -= cost;
    const replay = startReplay(this.scope.history, removed, this.scope.at, until);
    replay.complete();
    if (replay.failure !== null) return null;
    const diagnosis = diagnose(createScope(replay, until));
    this.replays.set(key, diagnosis);
    return diagnosis;
  }
}

/** A process that fails in another way, or that is only just starting, has not been shown to work. */
function isUnsettled({ scope }: Diagnosis, { id, subject }: Finding): boolean {
  // An ID such as `process:scheduler/a:error` names the entity, whatever the subject is.
  const entity = /^\w+:(\w+\/[\w.-]+)/.exec(id)?.[1] ?? subject;
  if (scope.getState(entity) === undefined) return false;
  const isElsewhere = (root: Finding) => root.subject !== entity && !root.id.includes(entity);
  const hasOutsideCause = ({ causes = [] }: Finding) => causes.flatMap(listRoots).some(isElsewhere);
  return [...iterateFindings(listSymptoms(scope))].some(
    (finding) => finding.subject === entity && !hasOutsideCause(finding),
  );
}

/** Whether the object that a finding is about exists in a run, but not in its replay. */
export function isAbsent(original: Scope, replay: Scope, findingId: string): boolean {
  const id = findingId.replace(/^\w+:/, '');
  return original.kube !== null && original.run.get(id) !== undefined && !replay.run.get(id);
}

/** The kinds of object whose change affects a program only from its next start on. */
const LATENT_KIND = /^(limitrange|(cluster)?role(binding)?|service(account)?|mutating\w+)\//;

/** An edit of a manifest or a pod template replaces the containers, whatever it changes. */
function causesRestart({ change, subject }: Suspect): boolean {
  return (
    change?.place.includes('/manifests/') || /^(deployment|statefulset|daemonset)\//.test(subject)
  );
}

const takesToleration = ({ change }: Suspect) =>
  change?.removed.some((line) => line.includes('.tolerations['));

/** Returns the groups that are worth a replay. */
function groupByAction(suspects: readonly Suspect[]): Suspect[][] {
  const replayable = suspects.filter((suspect) => !isNeededFile(suspect));
  const actions = new Set(replayable.flatMap(({ action }) => action ?? []));
  return [...actions].map((action) =>
    suspects.filter((suspect) => suspect.action?.id === action.id),
  );
}

/** Writes that took back an earlier one, such as the removal of a label that a command had added. */
const listReverts = memoizeByIdentity((scope: Scope): Suspect[] => {
  if (scope.kube === null) return [];
  const isOutsideScratch = (path: string) => !SCRATCH_FOLDER.test(path);
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, isOutsideScratch, { reverts: true }));
  return sortLatestFirst([...files, ...listObjectChanges(scope, { reverts: true })]);
});

/** Most reverts are repairs, so one of a file is worth a replay only if that file is in question. */
function isRelatedRevert(
  { subject }: Finding,
  { change }: Suspect,
  related: readonly Suspect[],
): boolean {
  if (change?.node === undefined) return true;
  return (
    subject.endsWith(change.node) || related.some((other) => other.change?.place === change.place)
  );
}

/** No component reads the files in these folders. */
const SCRATCH_FOLDER = /^\/(root|home|tmp|var\/log)\//;

/** Every change that is still in effect, for a finding whose own suspects explain nothing. */
const listAllChanges = memoizeByIdentity((scope: Scope): Suspect[] => {
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, (path) => !SCRATCH_FOLDER.test(path)));
  const settings = listSettingOwners(scope).flatMap((entity) => suspectSettings(scope, entity));
  const objects = scope.kube === null ? [] : listObjectChanges(scope);
  return sortLatestFirst([...files, ...settings, ...objects.filter(mayBreakOthers)]);
});

const POLICY_KIND = /Policy|Webhook|Quota|LimitRange|APIService|FlowSchema/;
/** A change of these moves pods, and so may hide a fault without ending it. */
const POD_MOVING_FIELD = /^metadata|replicas|restartedAt|unschedulable/;

/** Whether a change of an object is worth a replay for a finding about something else. */
function mayBreakOthers({ verb, before, after, changes }: ObjectChange): boolean {
  if (verb === 'created') return POLICY_KIND.test(after.kind);
  if (before.kind === 'Pod') return false;
  if (verb === 'deleted') return true;
  // Scaling to zero does count.
  return changes.some((change) => change.after === '0' || !POD_MOVING_FIELD.test(change.field));
}
