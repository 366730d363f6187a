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
import { isEdit, listObjectChanges } from './objectChanges';
import { listSettingOwners, suspectSettings } from './processChanges';
import { startReplay } from './replay';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';

/** The first moment after a change at which its effect is looked for. Then the wait doubles. */
const FIRST_LOOK_MICROS = 35 * SECOND;
/** Bounds the time of one chain. It counts events, so that the answer is the same on any computer. */
const MAX_REPLAYED_EVENTS = 40_000;
const MAX_TRIED_SUSPECTS = 6;
const NEAR_MICROS = 120 * SECOND;
/** A command that succeeds may take longer than one that fails. */
export const COMMAND_MARGIN_MICROS = 5 * SECOND;

/** What the checks have found at one moment. */
interface Diagnosis {
  readonly roots: ReadonlySet<string>;
  /** The subjects about which anything was found, even that they are starting. */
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

const getPastDiagnoses = memoizeByIdentity((_: History) => new Map<string, ReadonlySet<string>>());

/** What a replay without some changes shows. `unclear` proves nothing either way. */
type Outcome = 'gone' | 'remains' | 'unclear';

/** Blames the root causes of one chain, which share a budget. */
export class Blamer {
  private budget = MAX_REPLAYED_EVENTS;
  /** A replay was left out, so "none of them" is not known. */
  private isIncomplete = false;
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
    return (
      this.findOne(root, [
        ...listReverts(this.scope).filter((revert) => isAbout(root, revert, possible)),
        ...others,
      ]) ?? []
    );
  }

  /** A change may have done no harm until a later one took away what it relied on. */
  private findLaterFault(
    root: Finding,
    blamed: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] | undefined {
    if (blamed.some(({ verb, action }) => verb === 'deleted' || (verb === 'acted' && action)))
      return undefined;
    const since = Math.max(...blamed.map(({ event }) => event));
    const reverts = listReverts(this.scope).filter((revert) => isAbout(root, revert, blamed));
    // A restart only brings to light what was wrong already, unless both are in one file or template.
    const isFault = (later: Suspect) =>
      later.event > since &&
      (!causesRestart(later) ||
        blamed.some(({ change }) => change?.place === later.change?.place) ||
        takesToleration(later));
    return this.findOne(root, [...reverts, ...possible].filter(isFault));
  }

  /** Without an edit that restarts a program, an earlier fault would also have stayed unnoticed. */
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

  /** A program reports only the first mistake that it meets. */
  private findHiddenFault(
    root: Finding,
    certain: readonly Suspect[],
    possible: readonly Suspect[],
  ): Suspect[] {
    // Further apart, the first fault would have shown by itself.
    const isNear = ({ action }: Suspect) =>
      certain.some(
        (other) => Math.abs((other.action?.at ?? 0) - (action?.at ?? 0)) < NEAR_MICROS,
      ) || (action?.at ?? 0) > (certain[0]?.action?.at ?? 0);
    const others = groupByAction(possible.filter(isNear))
      .filter(([first]) => certain.every(({ action }) => action !== first?.action))
      .slice(0, MAX_TRIED_SUSPECTS);
    const tryWithout = (more: readonly Suspect[]) =>
      this.tryWithout(root, [...certain, ...more], others.flat());
    if (others.length === 0 || tryWithout([]) !== 'remains') return [];
    const hidden = others.find((other) => tryWithout(other) === 'gone') ?? [];
    return hidden.map((suspect) => ({ ...suspect, isHidden: true }));
  }

  private findOne(root: Finding, suspects: readonly Suspect[]): Suspect[] | undefined {
    let tried = 0;
    for (const group of groupByAction(suspects).slice(0, 3 * MAX_TRIED_SUSPECTS)) {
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
        const alone = [first, second].map((group) => tryWithout(group));
        if (alone.every((outcome) => outcome === 'remains')) return [...first, ...second];
        return [first, second][alone.indexOf('gone')];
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
    const looks = [1, 2].map((n) => Math.min(this.scope.at, since + n * FIRST_LOOK_MICROS));
    const look = looks.find((at) => this.wasPresent(root, at));
    return (
      look !== undefined &&
      (!this.isIncomplete || later.every(({ action }) => (action?.at ?? 0) > look))
    );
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

  /** `rivals` may hide behind the removed changes, so the replay lasts until they have had their effect. */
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
    const typedAt = root.typedAt ?? (this.wasPresent(root, now) ? undefined : this.typedAt);
    if (typedAt !== undefined) {
      const replay = this.replay(removed, now + COMMAND_MARGIN_MICROS, getCost(now));
      return replay === null ? 'unclear' : hasFailed(replay.scope, typedAt) ? 'remains' : 'gone';
    }
    // The checks do not reach it by themselves, so its absence would mean nothing.
    if (!this.wasPresent(root, now)) return 'unclear';
    const isNear = ({ action }: Suspect) => getCost(action?.at ?? 0) < MAX_REPLAYED_EVENTS / 8;
    const changes = [...suspects, ...rivals.filter(isNear)];
    const last = Math.max(...changes.map(({ event }) => this.getTime(event)));
    let wait = FIRST_LOOK_MICROS;
    while (last + wait < now && !this.wasPresent(root, last + wait)) wait *= 2;
    const until = Math.max(last + FIRST_LOOK_MICROS, Math.min(now, last + wait));
    const diagnosis = this.replay(removed, until, getCost(until));
    if (diagnosis === null || isAbsent(this.scope, diagnosis.scope, root.id)) return 'unclear';
    // A finding is also gone if something worse hides it.
    const known = new Set([...this.listPastRoots(until), ...this.listPastRoots(now)]);
    if (diagnosis.roots.has(root.id) || [...diagnosis.roots].some((id) => !known.has(id)))
      return 'remains';
    return diagnosis.troubled.has(root.id) || isUnsettled(diagnosis, root) ? 'unclear' : 'gone';
  }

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
  const entity = /^\w+:(\w+\/[\w.-]+)/.exec(id)?.[1] ?? subject;
  if (scope.getState(entity) === undefined) return false;
  return [...iterateFindings(listSymptoms(scope))].some(
    (finding) =>
      finding.subject === entity &&
      !finding.causes?.some((cause) =>
        listRoots(cause).some((root) => root.subject !== entity && !root.id.includes(entity)),
      ),
  );
}

/** Whether the object that a finding is about exists in a run, but not in its replay. */
export function isAbsent(original: Scope, replay: Scope, findingId: string): boolean {
  const id = findingId.replace(/^\w+:/, '');
  return original.kube !== null && original.run.get(id) !== undefined && !replay.run.get(id);
}

/** These affect a program only from its next start on. */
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
  const isRead = (path: string) => !SCRATCH_FOLDER.test(path);
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, isRead, { reverts: true }));
  return sortLatestFirst([...files, ...listObjectChanges(scope, { reverts: true })]);
});

/** Most reverts are repairs, so one of a file is worth a replay only if that file is in question. */
function isAbout({ subject }: Finding, { change }: Suspect, related: readonly Suspect[]): boolean {
  if (change?.node === undefined) return true;
  return (
    subject.endsWith(change.node) || related.some((other) => other.change?.place === change.place)
  );
}

const SCRATCH_FOLDER = /^\/(root|home|tmp|var\/log)\//;

/** Every change that is still in effect, for a finding whose own suspects explain nothing. */
const listAllChanges = memoizeByIdentity((scope: Scope): Suspect[] => {
  const files = scope
    .listKubelets()
    .flatMap(({ spec }) => suspectFiles(scope, spec.name, (path) => !SCRATCH_FOLDER.test(path)));
  const settings = listSettingOwners(scope).flatMap((entity) => suspectSettings(scope, entity));
  const objects = scope.kube === null ? [] : listObjectChanges(scope);
  const isPolicy = (kind: string) =>
    /Policy|Webhook|Quota|LimitRange|APIService|FlowSchema/.test(kind);
  // A change of labels or of the number of pods moves pods, and so may hide a fault without ending it.
  const edits = objects.filter((change) =>
    isEdit(change)
      ? change.before.kind !== 'Pod' &&
        (change.verb === 'deleted' ||
          change.changes.some(
            ({ field, after }) =>
              after === '0' || !/^metadata|replicas|restartedAt|unschedulable/.test(field),
          ))
      : isPolicy(change.after.kind),
  );
  return sortLatestFirst([...files, ...settings, ...edits]);
});
