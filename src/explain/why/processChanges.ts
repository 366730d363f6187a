/**
 * Finds the actions that have stopped a process, or changed the flags and files that it reads. Part
 * of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { getName } from '../../diagnosis/instances';
import { memoizeByIdentity } from '../../sim/base/kernel/memoize';
import type { EventId, SimEvent } from '../../sim/base/kernel/types';
import { MANIFESTS_FOLDER, parseProgramId } from '../../sim/kube/config/topology';
import { findCertificate } from '../../sim/machines/install/pki/certificateFiles';
import { getPodComponent } from '../../sim/machines/os/staticPods';
import type { Daemon } from '../../sim/nodes/host/machineTypes';
import { type LoadBody, TRAFFIC_ID } from '../../sim/nodes/host/serviceTypes';
import { readTraffic } from '../../sim/nodes/kube-proxy/users';
import { findAction } from '../command-steps/findAction';
import { readLog } from './changeLog';
import { flattenFields, formatChanges, type LastingWrite, listLastingWrites } from './fieldBlame';
import {
  type FileChange,
  getFiles,
  listFileWrites,
  matchInputs,
  suspectFiles,
} from './fileChanges';
import { createStartSuspect, type Suspect, type Suspects, sortLatestFirst } from './finding';
import { suspectHandWritten } from './handWrittenFiles';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';
import type { Subject } from './types';

/**
 * Returns the action that caused `event` as a list of one suspect, or [] if no action caused it.
 */
export function suspectEvent(
  scope: Scope,
  event: EventId | undefined,
  subject: Subject,
): Suspect[] {
  const action = event === undefined ? undefined : findAction(scope.history, event);
  return action && event !== undefined ? [{ action, event, subject, verb: 'acted' }] : [];
}

/** Returns the first of the actions that have stopped or frozen an entity since it last ran. */
export function suspectStop(scope: Scope, entity: string, types = /^(STOP|WIPE)$/): Suspect[] {
  const deliveries = readLog(scope, 'deliveries').filter(({ to }) => to === entity);
  const lastStartIndex = deliveries.findLastIndex(({ body }) => /^(START|RESUME)$/.test(body.type));
  const stops = deliveries.slice(lastStartIndex + 1).filter(({ body }) => types.test(body.type));
  return suspectEvent(scope, stops[0]?.id, entity);
}

/**
 * Returns the latest `traffic` action for each Service that simulated users are sending requests
 * to.
 */
export function suspectLoads(scope: Scope): Suspect[] {
  const actions = readLog(scope, 'deliveries').filter(({ to }) => to === TRAFFIC_ID);
  return Object.keys(readTraffic(scope.world.entities)?.loads ?? {}).flatMap((service) => {
    const latest = actions.findLast(({ body }) => (body as LoadBody).service === service);
    return suspectEvent(scope, latest?.id, `service/${service}`);
  });
}

export type SettingChange = Suspect & Pick<LastingWrite, 'changes'>;

/** The messages that change a setting of an entity. */
const SETTING_MESSAGES = /^(FLAGS|TOKENS|RECONFIGURE|TERMS|FILL|SLOW|SET)$/;

/** The fields that hold settings, across the state types of all kinds of entity. */
interface Settings {
  readonly machine?: { readonly flags?: object; readonly tokens?: string; readonly taken?: object };
  /** A managed component's command line, by flag. */
  readonly line?: object;
  /** A managed component's configuration file. */
  readonly file?: object;
  /** The cloud provider's outage, rights and quotas. */
  readonly terms?: object;
  readonly slowDisk?: number | null;
}

/** Returns an entity's settings after `eventCount` events, flattened to fields. */
function readSettings(scope: Scope, entity: string, eventCount: EventId) {
  const world = eventCount === scope.eventCount ? scope.world : scope.history.worldAt(eventCount);
  if (entity === 'network') {
    const { spec, rules } = world.network;
    return flattenFields({ ...spec, links: rules });
  }
  const { machine, line, file, terms, slowDisk } = (world.entities.get(entity)?.state ??
    {}) as Settings;
  const flags = Object.entries({ ...machine?.flags, ...line }).map(([name, value]) => [
    `--${name}`,
    value,
  ]);
  const { tokens, taken } = machine ?? {};
  return flattenFields({
    ...Object.fromEntries(flags),
    ...file,
    ...terms,
    tokens,
    taken,
    slowDisk,
  });
}

const changesSetting = ({ body }: SimEvent) =>
  SETTING_MESSAGES.test(body.type) || ('do' in body && /^(link|network)$/.test(String(body.do)));

/** Returns the changes of an entity's settings that are still in effect, such as its flags. */
export function suspectSettings(scope: Scope, entity: string, fields = /./): SettingChange[] {
  const revisions = readLog(scope, 'deliveries')
    .filter((event) => event.to === entity && changesSetting(event))
    .map(({ id }) => ({
      event: id,
      before: readSettings(scope, entity, id),
      after: readSettings(scope, entity, id + 1),
    }));
  if (revisions.length === 0) return [];
  const current = readSettings(scope, entity, scope.eventCount);
  const writes = listLastingWrites(revisions, current).filter(({ isRevert }) => !isRevert);
  return writes.flatMap((write) => {
    // `--v` only sets the log verbosity, so it is never suspected.
    const changes = write.changes.filter(({ field }) => fields.test(field) && field !== '--v');
    const change = { place: getName(entity), ...formatChanges(changes) };
    const suspects = changes.length > 0 ? suspectEvent(scope, write.event, entity) : [];
    return suspects.map((suspect) => ({ ...suspect, change, changes }));
  });
}

/** Returns the entities whose settings an action has changed. */
export const listSettingOwners = memoizeByIdentity((scope: Scope): string[] => [
  ...new Set(
    readLog(scope, 'deliveries')
      .filter(changesSetting)
      .map(({ to }) => to),
  ),
]);

/** By unit, the paths that the program depends on although no unit file mentions them. */
const UNIT_INPUTS: Readonly<Record<string, readonly string[]>> = {
  kubelet: ['/usr/bin/kubelet', '/etc/hosts', '/etc/hostname', '/etc/fstab', '/proc/swaps'],
  containerd: ['/etc/containerd'],
};

/** A program's machine, and a predicate for the files that the program reads. */
export interface Program {
  readonly node: string;
  readonly isInput: (path: string) => boolean;
}

/**
 * Returns the `Program` of a systemd unit. Its inputs are the unit files and the files they
 * mention.
 */
export function describeUnit(scope: Scope, node: string, unit: string): Program {
  const files = getFiles(scope, node);
  const paths = [...Object.keys(files), ...listFileWrites(scope, node).keys()];
  const unitFiles = paths.filter(
    (path) => path.includes('/systemd/') && path.includes(`/${unit}.service`),
  );
  return { node, isInput: matchInputs(files, [...unitFiles, ...(UNIT_INPUTS[unit] ?? [])]) };
}

const listPaths = (argv: readonly string[]): string[] =>
  argv.flatMap((word) => /\/.*/.exec(word)?.[0] ?? []);

/** Returns the `Program` of a command line. Its inputs are the files that its arguments name. */
export function describeArguments(scope: Scope, node: string, { argv, cwd }: Daemon): Program {
  const values = argv.slice(1).map((word) => word.replace(/^-[\w-]+=?/, ''));
  const relativePaths = values.filter((value) => /^\w/.test(value)).map((it) => `${cwd}/${it}`);
  const seeds = [...listPaths(argv), ...relativePaths];
  return { node, isInput: matchInputs(getFiles(scope, node), seeds) };
}

/** Returns an entity's machine and input files, or null if it runs on no simulated machine. */
export function describeProgram(scope: Scope, entity: string): Program | null {
  const isKubelet = entity.startsWith('kubelet/');
  const { node = getName(entity), component } = parseProgramId(entity) ?? {};
  const { os } = scope.getKubelet(node) ?? {};
  if (os === undefined) return null;
  const { owner, argv = [] } = os.daemons.findLast((daemon) => daemon.entity === entity) ?? {};
  if (isKubelet || owner?.kind === 'unit')
    return describeUnit(scope, node, owner?.kind === 'unit' ? owner.unit : 'kubelet');
  const manifests = Object.values(os.staticPods)
    .filter(({ pod }) => getPodComponent(pod) === component)
    .map(({ file }) => file);
  const seeds = [`${MANIFESTS_FOLDER}/${component}.yaml`, ...manifests, ...listPaths(argv)];
  return { node, isInput: matchInputs(getFiles(scope, node), seeds) };
}

/**
 * Returns the changes to a process's input files that are still in effect, likeliest cause first.
 * For a process without a machine, returns the changes to its settings.
 */
export function suspectInputs(scope: Scope, entity: string, program?: Program): SettingChange[] {
  const { node, isInput } = program ?? describeProgram(scope, entity) ?? {};
  if (node === undefined || isInput === undefined) return suspectSettings(scope, entity).reverse();
  const changes = sortLatestFirst(suspectFiles(scope, node, isInput)) as FileChange[];
  // Manifest edits come last. Any such edit restarts the program, and so may merely have exposed an
  // earlier fault.
  const isManifest = ({ path }: FileChange) => path.includes('/manifests/');
  return [...changes.filter((change) => !isManifest(change)), ...changes.filter(isManifest)];
}

/**
 * Grades `changes` by whether `error` mentions them. If all mentioned changes come from one action,
 * they are `certain`. Otherwise all changes are `possible`, with the mentioned ones first. In a
 * cluster that is built by hand, a match from `suspectHandWritten` takes precedence.
 */
export function suspectByError(changes: readonly SettingChange[], error: string): Suspects {
  const certain = suspectHandWritten(
    changes.filter((change) => change.isHandWritten),
    error,
  );
  if (certain.length > 0) return { certain };
  const named = changes.filter((change) => isNamedBy(error, change, changes));
  const namesOneAction = new Set(named.map(({ action }) => action)).size === 1;
  const others = changes.filter((change) => !named.includes(change));
  if (namesOneAction) return { certain: named, possible: others };
  // No replay can test a new file that the program has read and rejected, only the flag that names it.
  const newFiles = error.includes('no such file')
    ? []
    : named.filter(({ verb }) => verb === 'created');
  return { possible: [...named, ...others], ...(newFiles.length > 0 && { otherSide: newFiles }) };
}

/** Shorter words, such as `tcp`, occur in too many messages to identify a change. */
const MIN_WORD_CHARS = 4;

/** Splits at blanks, punctuation and `://`, but keeps paths and `host:port` whole. Drops short words. */
const listWords = (text = '') =>
  text.split(/[\s=,"'()[\]{}\\]+|:(?!\d)\/*/).filter((word) => word.length >= MIN_WORD_CHARS);

/** Whether an error mentions a change: its file, its flag, or a distinctive word of its new value. */
function isNamedBy(error: string, suspect: SettingChange, all: readonly SettingChange[]): boolean {
  const { verb, changes, change } = suspect;
  const words = new Set(listWords(error));
  const isOnlyChange = all.every(
    (other) => other === suspect || other.change?.place !== change?.place,
  );
  // A file's path in the error identifies a change only if it is the only change to that file.
  if (change?.node && words.has(change.place) && isOnlyChange) return true;
  if (verb !== 'changed' && verb !== 'acted') return false;
  return changes.some(({ field, before, after }) => {
    const flag = /--[\w-]+/.exec(after ?? before ?? '')?.[0] ?? field;
    const oldWords = listWords(before);
    // Lowercase words and bare numbers or IP addresses are ignored, since any message may contain
    // them.
    const isDistinctive = (word: string) =>
      !oldWords.includes(word) && /[\d/.A-Z-]/.test(word) && !/^[\d.]+$/.test(word);
    return [flag, ...listWords(after).filter(isDistinctive)].some((word) => words.has(word));
  });
}

/** Returns what has made a certificate of a program expire: an action, or the cluster's age. */
export function suspectExpiry(scope: Scope, program: Program | null): Suspect[] {
  if (program === null) return [];
  const { node, isInput } = program;
  const now = (scope.kube?.epoch ?? 0) + scope.at;
  return Object.entries(getFiles(scope, node)).flatMap(([path, { text = '' }]) => {
    const certificate =
      /\.(crt|pem|conf)$|config$/.test(path) && isInput(path) && findCertificate(text);
    if (!certificate || certificate.notAfter > now) return [];
    const change = suspectFiles(scope, node, (other) => other === path).at(-1);
    const wasValid = (findCertificate(change?.originalText ?? text)?.notAfter ?? Infinity) > now;
    const suspect =
      change && wasValid
        ? change
        : createStartSuspect(`machine/${node}`, WHY_TEXTS.certificatesExpired());
    const command = `openssl x509 -noout -enddate -in ${path}`;
    const isPem = text.startsWith('-----BEGIN CERT');
    return { ...suspect, evidence: isPem ? { command, node, shows: 'notAfter' } : undefined };
  });
}
