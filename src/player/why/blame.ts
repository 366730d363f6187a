/**
 * Decides which of a root cause's suspects to blame. A `certain` suspect is blamed directly. A
 * `possible` suspect is blamed only if the finding is gone in a replay, which is the same run
 * computed again without the suspect's action.
 *
 * A finding is something that a check has found wrong, and a suspect is a user's or a scenario's
 * change that may have caused it. `finding.ts` defines both, and the three grades of suspect.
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
import { ReplayNeededError, startReplay } from './replay';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';

/** How long after a change the checks first run to see its effect. Each further wait is twice as long. */
const FIRST_CHECK_MICROS = 35 * SECOND;
const SECOND_CHECK_MICROS = 2 * FIRST_CHECK_MICROS;
/**
 * Limits the replays for one answer. The limit is in events instead of wall-clock time, so that the
 * answer is the same on any computer.
 */
const MAX_REPLAYED_EVENTS = 40_000;
/** The maximum number of actions that one search tests with a replay. */
const MAX_TRIED_SUSPECTS = 6;
/**
 * The maximum number of actions that one search considers. It is higher because an action that came
 * after the finding is skipped without a replay.
 */
const MAX_CONSIDERED_SUSPECTS = 3 * MAX_TRIED_SUSPECTS;
/** A replay is extended to cover another suspect only if that adds fewer events than this. */
const MAX_EXTENSION_EVENTS = MAX_REPLAYED_EVENTS / 8;
/** If two faults are less than this far apart, one may mask the other. */
const OVERLAP_MICROS = 120 * SECOND;
/**
 * Extra time for a replay that tests a failed command, because the command may take longer when it
 * succeeds.
 */
export const COMMAND_MARGIN_MICROS = 5 * SECOND;

/** What the checks have found at one moment. */
interface Diagnosis {
  /** The IDs of the root causes. */
  readonly roots: ReadonlySet<string>;
  /** The IDs of all findings, including temporary ones such as a container that is starting. */
  readonly findingIds: ReadonlySet<string>;
  readonly scope: Scope;
}

function diagnose(scope: Scope): Diagnosis {
  const symptoms = listSymptoms(scope);
  return {
    roots: new Set(symptoms.flatMap(listRoots).map(({ id }) => id)),
    findingIds: new Set([...iterateFindings(symptoms)].map(({ id }) => id)),
    scope,
  };
}

/** Caches the IDs of a run's root causes at earlier moments, keyed by time. */
const getPastDiagnoses = memoizeByIdentity((_: History) => new Map<string, ReadonlySet<string>>());

/** What happened to a finding in a replay without some changes. `unclear` proves nothing. */
type Outcome = 'gone' | 'remains' | 'unclear';

/** Blames the root causes of one answer to "Why?", which share a budget of replayed events. */
export class Blamer {
  /** How many more events may be replayed. */
  private budget = MAX_REPLAYED_EVENTS;
  /** Whether a replay was skipped for lack of budget, so that not every suspect has been cleared. */
  private isIncomplete = false;
  /** The blamed suspects, by the root cause's ID. */
  private readonly verdicts = new Map<string, readonly Suspect[]>();
  /** Caches each replay's result, keyed by the IDs of the removed actions and the end time. */
  private readonly replays = new Map<string, Diagnosis>();

  /** If a failed command is being explained, `typedAt` is the time at which it was typed. */
  constructor(
    private readonly scope: Scope,
    private readonly typedAt: Micros | undefined,
  ) {}

  /** Returns the suspects to blame for a root cause, or [] if none can be determined. */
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
    const found = this.findSingleFault(root, possible) ?? this.findFaultPair(root, possible);
    if (found) return this.findEarlierFault(root, found, possible) ?? found;

    // No suspect of the check itself explains the finding, so the search widens to all changes.
    const triedActions = possible.map(({ action }) => action);
    const others = listAllChanges(this.scope).filter(
      ({ action }) => !triedActions.includes(action),
    );
    if (initial.length > 0 && this.hasLastedSince(root, initial, possible)) {
      // An unrelated change soon after the `initial` suspects may have caused the finding before it
      // was first observed, so those changes are tested first.
      const since = Math.max(...initial.map(({ event }) => this.getTime(event)));
      const isSoonAfter = ({ event }: Suspect) =>
        this.getTime(event) > since && this.getTime(event) < since + SECOND_CHECK_MICROS;
      return (
        this.findSingleFault(root, others.filter(isSoonAfter)) ??
        this.findLaterFault(root, initial, []) ??
        initial
      );
    }
    const reverts = listReverts(this.scope).filter((revert) =>
      isRelatedRevert(root, revert, possible),
    );
    return this.findSingleFault(root, [...reverts, ...others]) ?? [];
  }

  /**
   * Looks for a change after the `blamed` ones that is the real fault. A blamed change may have
   * been harmless until a later change removed something that it relied on.
   */
  private findLaterFault(
    root: Finding,
    blamed: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] | undefined {
    // A deletion, or an action such as a network cut, takes effect at once, so it stays blamed.
    const isImmediate = ({ verb, action }: Suspect) =>
      verb === 'deleted' || (verb === 'acted' && action !== null);
    if (blamed.some(isImmediate)) return undefined;
    const lastBlamedEvent = Math.max(...blamed.map(({ event }) => event));
    const reverts = listReverts(this.scope).filter((revert) =>
      isRelatedRevert(root, revert, blamed),
    );
    // An edit that restarts a program usually just exposes an existing fault. It is tested only if
    // it is to the same file or object as a blamed change, or if it removes a toleration.
    const isFault = (later: Suspect) =>
      later.event > lastBlamedEvent &&
      (!causesRestart(later) ||
        blamed.some(({ change }) => change?.place === later.change?.place) ||
        removesToleration(later));
    return this.findSingleFault(root, [...reverts, ...possible].filter(isFault));
  }

  /**
   * If all of `found` are edits that restart a program, looks for an earlier fault that the restart
   * has merely exposed. Returns undefined if there is no such fault.
   */
  private findEarlierFault(
    root: Finding,
    found: readonly Suspect[],
    tried: readonly Suspect[],
  ): Suspect[] | undefined {
    const [edit] = found;
    if (edit === undefined || !found.every(causesRestart)) return undefined;
    // A latent fault has no effect until the program's next start. The candidates are changes to
    // objects of a `LATENT_KIND`, and to files on the same machine as `edit`.
    const mayBeLatent = (other: Suspect) =>
      other.event < edit.event &&
      !causesRestart(other) &&
      tried.every(({ action }) => action !== other.action) &&
      (other.change?.node === undefined
        ? LATENT_KIND.test(other.subject)
        : other.change.node === edit.change?.node);
    return this.findSingleFault(root, listAllChanges(this.scope).filter(mayBeLatent));
  }

  /**
   * Finds a second fault that the `certain` suspects mask, since a program reports only its first
   * error.
   */
  private findHiddenFault(
    root: Finding,
    certain: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] {
    // Changes long before the `certain` suspects are skipped, because their effect would already
    // have been visible.
    const getActionTime = (suspect: Suspect | undefined) => suspect?.action?.at ?? 0;
    const mayOverlap = (suspect: Suspect) =>
      getActionTime(suspect) > getActionTime(certain[0]) ||
      certain.some(
        (other) => Math.abs(getActionTime(other) - getActionTime(suspect)) < OVERLAP_MICROS,
      );
    const others = groupByAction(possible.filter(mayOverlap))
      .filter(([first]) => certain.every(({ action }) => action !== first?.action))
      .slice(0, MAX_TRIED_SUSPECTS);
    const tryAlsoWithout = (more: readonly Suspect[]) =>
      this.tryWithout(root, [...certain, ...more], others.flat());
    // There is a second fault only if the finding remains without the `certain` suspects.
    if (others.length === 0 || tryAlsoWithout([]) !== 'remains') return [];
    const hidden = others.find((other) => tryAlsoWithout(other) === 'gone') ?? [];
    return hidden.map((suspect) => ({ ...suspect, isHidden: true }));
  }

  /** Returns the changes of the first action without which the finding is gone. */
  private findSingleFault(root: Finding, suspects: readonly Suspect[]): Suspect[] | undefined {
    let triedCount = 0;
    for (const group of groupByAction(suspects).slice(0, MAX_CONSIDERED_SUSPECTS)) {
      // An action that came when the finding was already there cannot have caused it.
      const justBeforeAction = (group[0]?.action?.at ?? 0) - 1;
      if (this.wasPresent(root, justBeforeAction)) continue;
      if (this.tryWithout(root, group, suspects) === 'gone') return group;
      if (++triedCount === MAX_TRIED_SUSPECTS) break;
    }
    return undefined;
  }

  /**
   * Finds two actions that each cause the finding, so that it disappears only if both are removed.
   */
  private findFaultPair(root: Finding, suspects: readonly Suspect[]): Suspect[] | undefined {
    const groups = groupByAction(suspects).slice(0, MAX_TRIED_SUSPECTS);
    const tryWithout = (...removed: Suspect[][]) => this.tryWithout(root, removed.flat(), suspects);
    // If the finding survives the removal of all suspects, no pair of them can explain it.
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

  /**
   * Whether the finding appeared soon after the `initial` suspects, and none of the `later`
   * suspects can have caused it.
   */
  private hasLastedSince(
    root: Finding,
    initial: readonly Suspect[],
    later: readonly Suspect[],
  ): boolean {
    const since = Math.max(...initial.map(({ event }) => this.getTime(event)));
    const checkTimes = [since + FIRST_CHECK_MICROS, since + SECOND_CHECK_MICROS];
    const seenAt = checkTimes
      .map((at) => Math.min(this.scope.at, at))
      .find((at) => this.wasPresent(root, at));
    if (seenAt === undefined) return false;
    // If replays were skipped, the `later` suspects are ruled out only if all came after `seenAt`.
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
   * Replays the run without the actions of `suspects`, and returns what happens to the finding.
   * `otherSuspects` may cause the same finding later, so the replay lasts until they have taken
   * effect too.
   */
  private tryWithout(
    root: Finding,
    suspects: readonly Suspect[],
    otherSuspects: readonly Suspect[],
  ): Outcome {
    const { history, at: now, eventCount } = this.scope;
    const removed = [...new Set(suspects.flatMap(({ action }) => action ?? []))].sort(
      (a, b) => a.id - b.id,
    );
    const [first] = removed;
    if (first === undefined) return 'unclear';
    // The number of events from the first removed action on, all of which are computed again.
    const getCost = (until: Micros) =>
      (until < now ? history.getEventCountAt(until) : eventCount) - first.id;
    // A finding that only a failed command shows is judged by that command's result in the replay.
    const typedAt = root.typedAt ?? (this.wasPresent(root, now) ? undefined : this.typedAt);
    if (typedAt !== undefined) {
      const replay = this.replay(removed, now + COMMAND_MARGIN_MICROS, getCost(now));
      if (replay === null) return 'unclear';
      return hasFailed(replay.scope, typedAt) ? 'remains' : 'gone';
    }
    // If `listSymptoms` does not reach the finding even in the real run, its absence from a replay
    // proves nothing.
    if (!this.wasPresent(root, now)) return 'unclear';
    const isAffordable = ({ action }: Suspect) => getCost(action?.at ?? 0) < MAX_EXTENSION_EVENTS;
    const until = this.findReplayEnd(root, [...suspects, ...otherSuspects.filter(isAffordable)]);
    const diagnosis = this.replay(removed, until, getCost(until));
    if (diagnosis === null || isAbsent(this.scope, diagnosis.scope, root.id)) return 'unclear';
    // A root cause that only the replay has may be hiding the finding, so it does not count as gone.
    const realRoots = new Set([...this.listPastRoots(until), ...this.listPastRoots(now)]);
    if (diagnosis.roots.has(root.id) || [...diagnosis.roots].some((id) => !realRoots.has(id)))
      return 'remains';
    return diagnosis.findingIds.has(root.id) || isUnsettled(diagnosis, root) ? 'unclear' : 'gone';
  }

  /**
   * Returns a replay's end time: the first time after the last of `changes` at which the real run
   * had the finding. It is searched for by doubling the wait, and is at least `FIRST_CHECK_MICROS`
   * after that change.
   */
  private findReplayEnd(root: Finding, changes: readonly Suspect[]): Micros {
    const now = this.scope.at;
    const lastChangeAt = Math.max(...changes.map(({ event }) => this.getTime(event)));
    let wait = FIRST_CHECK_MICROS;
    while (lastChangeAt + wait < now && !this.wasPresent(root, lastChangeAt + wait)) wait *= 2;
    return Math.max(lastChangeAt + FIRST_CHECK_MICROS, Math.min(now, lastChangeAt + wait));
  }

  /**
   * Diagnoses a replay at `until`. Returns null if `cost` exceeds the budget or the replay fails.
   */
  private replay(removed: readonly SimEvent[], until: Micros, cost: number): Diagnosis | null {
    const key = `${removed.map(({ id }) => id)} ${until}`;
    const cached = this.replays.get(key);
    if (cached !== undefined) return cached;
    this.isIncomplete ||= cost > this.budget;
    if (cost > this.budget) return null;
    this.budget -= cost;
    const { history, at, sharedReplays } = this.scope;
    const replay = sharedReplays?.get(key) ?? startReplay(history, removed, at, until);
    sharedReplays?.set(key, replay);
    if (sharedReplays !== null && !replay.isComplete) throw new ReplayNeededError(replay);
    replay.complete();
    if (replay.failure !== null) return null;
    const diagnosis = diagnose(createScope(replay, until));
    this.replays.set(key, diagnosis);
    return diagnosis;
  }
}

/**
 * Whether the finding's process still has a finding in the replay, without a root cause elsewhere.
 * It then fails in another way or is still starting, so the replay does not show that it works.
 */
function isUnsettled({ scope }: Diagnosis, { id, subject }: Finding): boolean {
  // The entity is taken from an ID such as `process:scheduler/a:error`, because the finding's
  // subject may be something else, such as the machine.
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
  // A finding's ID such as `pods:deployment/default/web` ends in its object's ID.
  const objectId = findingId.replace(/^\w+:/, '');
  return (
    original.kube !== null && original.run.get(objectId) !== undefined && !replay.run.get(objectId)
  );
}

/** The kinds of object whose change affects a program only from its next start on. */
const LATENT_KIND = /^(limitrange|(cluster)?role(binding)?|service(account)?|mutating\w+)\//;

/** An edit of a manifest or a pod template replaces the containers, whatever it changes. */
function causesRestart({ change, subject }: Suspect): boolean {
  return (
    change?.place.includes('/manifests/') || /^(deployment|statefulset|daemonset)\//.test(subject)
  );
}

const removesToleration = ({ change }: Suspect) =>
  change?.removed.some((line) => line.includes('.tolerations['));

/**
 * Groups suspects by their action. Skips actions that only wrote files which later commands need
 * (see `isNeededFile`).
 */
function groupByAction(suspects: readonly Suspect[]): Suspect[][] {
  const replayable = suspects.filter((suspect) => !isNeededFile(suspect));
  const actions = new Set(replayable.flatMap(({ action }) => action ?? []));
  return [...actions].map((action) =>
    suspects.filter((suspect) => suspect.action?.id === action.id),
  );
}

/**
 * Lists the writes that undid an earlier write, such as the removal of a label that a command had
 * added.
 */
const listReverts = memoizeByIdentity((scope: Scope): Suspect[] => {
  if (scope.kube === null) return [];
  const isOutsideScratch = (path: string) => !SCRATCH_FOLDER.test(path);
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, isOutsideScratch, { reverts: true }));
  return sortLatestFirst([...files, ...listObjectChanges(scope, { reverts: true })]);
});

/**
 * Whether a revert should be tested with a replay. A revert on an object always is. A revert in a
 * file is usually a repair, and is tested only if the finding is about that machine or a `related`
 * suspect changed the same file.
 */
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

/**
 * Lists the changes to files, settings and objects that are still in effect. They are tested when a
 * finding's own suspects do not explain it.
 */
const listAllChanges = memoizeByIdentity((scope: Scope): Suspect[] => {
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, (path) => !SCRATCH_FOLDER.test(path)));
  const settings = listSettingOwners(scope).flatMap((entity) => suspectSettings(scope, entity));
  const objects = scope.kube === null ? [] : listObjectChanges(scope);
  return sortLatestFirst([...files, ...settings, ...objects.filter(mayBreakOthers)]);
});

const POLICY_KIND = /Policy|Webhook|Quota|LimitRange|APIService|FlowSchema/;
/** Changing these fields moves pods, which may hide a fault without repairing it. */
const POD_MOVING_FIELD = /^metadata|replicas|restartedAt|unschedulable/;

/**
 * Whether a change to an object could break other objects, and so should be tested with a replay.
 */
function mayBreakOthers({ verb, before, after, changes }: ObjectChange): boolean {
  if (verb === 'created') return POLICY_KIND.test(after.kind);
  // A single pod's edit or deletion is taken to affect only that pod.
  if (before.kind === 'Pod') return false;
  if (verb === 'deleted') return true;
  // A change to `0` is included, because scaling to zero removes pods instead of moving them.
  return changes.some((change) => change.after === '0' || !POD_MOVING_FIELD.test(change.field));
}
