/** Finds the actions that have stopped a process, or changed the flags and files that it reads. */

import { WHY_TEXTS } from '../../explain/why/texts';
import type { Subject } from '../../explain/why/types';
import { memoizeByIdentity } from '../../sim/kernel/memoize';
import type { EventId, SimEvent } from '../../sim/kernel/types';
import { type LoadBody, TRAFFIC_ID } from '../../sim/kube-proxy/types';
import { readTraffic } from '../../sim/kube-proxy/users';
import { findCertificate } from '../../sim/kubeadm/pki/certificateFiles';
import { getPodComponent } from '../../sim/node/staticPods';
import { MANIFESTS_FOLDER, parseProgramId } from '../../sim/node/topology';
import { findAction } from '../findAction';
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
import { getNameFromId } from './ids';
import type { Scope } from './scope';

/** The action behind an event as a suspect, or nothing if there is none. */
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

/** Returns the `traffic` action behind each load that runs. */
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

/** The fields in which the states of the various entities keep their settings. */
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

/** An entity's settings after `eventCount` events, flattened to fields. */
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
    // The log's verbosity breaks nothing.
    const changes = write.changes.filter(({ field }) => fields.test(field) && field !== '--v');
    const change = { place: getNameFromId(entity), ...formatChanges(changes) };
    const suspects = changes.length > 0 ? suspectEvent(scope, write.event, entity) : [];
    return suspects.map((suspect) => ({ ...suspect, change, changes }));
  });
}

/** The entities whose settings an action has changed. */
export const listSettingOwners = memoizeByIdentity((scope: Scope): string[] => [
  ...new Set(
    readLog(scope, 'deliveries')
      .filter(changesSetting)
      .map(({ to }) => to),
  ),
]);

/** What a kubelet and containerd depend on without any file naming it. */
const UNIT_INPUTS: Readonly<Record<string, readonly string[]>> = {
  kubelet: ['/usr/bin/kubelet', '/etc/hosts', '/etc/hostname', '/etc/fstab', '/proc/swaps'],
  containerd: ['/etc/containerd'],
};

/** A program on a machine. */
export interface Program {
  readonly node: string;
  readonly isInput: (path: string) => boolean;
}

/** A unit's program reads the unit's files, and all the files that they name. */
export function describeUnit(scope: Scope, node: string, unit: string): Program {
  const files = getFiles(scope, node);
  const paths = [...Object.keys(files), ...listFileWrites(scope, node).keys()];
  const unitFiles = paths.filter((path) => path.includes(`/${unit}.service`));
  return { node, isInput: matchInputs(files, [...unitFiles, ...(UNIT_INPUTS[unit] ?? [])]) };
}

/** Returns null for a process that runs on no machine. */
export function describeProgram(scope: Scope, entity: string): Program | null {
  const isKubelet = entity.startsWith('kubelet/');
  const { node = getNameFromId(entity), component } = parseProgramId(entity) ?? {};
  const { os } = scope.getKubelet(node) ?? {};
  if (os === undefined) return null;
  const { owner, argv = [] } = os.daemons.findLast((daemon) => daemon.entity === entity) ?? {};
  if (isKubelet || owner?.kind === 'unit')
    return describeUnit(scope, node, owner?.kind === 'unit' ? owner.unit : 'kubelet');
  const manifests = Object.values(os.staticPods)
    .filter(({ pod }) => getPodComponent(pod) === component)
    .map(({ file }) => file);
  const pathArguments = argv.flatMap((word) => /\/.*/.exec(word)?.[0] ?? []);
  const seeds = [`${MANIFESTS_FOLDER}/${component}.yaml`, ...manifests, ...pathArguments];
  return { node, isInput: matchInputs(getFiles(scope, node), seeds) };
}

/** Returns the lasting changes of all that a process reads, the likeliest to break it first. */
export function suspectInputs(scope: Scope, entity: string, program?: Program): SettingChange[] {
  const { node, isInput } = program ?? describeProgram(scope, entity) ?? {};
  if (node === undefined || isInput === undefined) return suspectSettings(scope, entity).reverse();
  const changes = sortLatestFirst(suspectFiles(scope, node, isInput)) as FileChange[];
  // Any edit of a manifest restarts its program, and so may only bring out an earlier fault.
  const isManifest = ({ path }: FileChange) => path.includes('/manifests/');
  return [...changes.filter((change) => !isManifest(change)), ...changes.filter(isManifest)];
}

/** If the error names the changes of exactly one action, they are certain. Otherwise they are tried first. */
export function suspectByError(changes: readonly SettingChange[], error: string): Suspects {
  const certain = suspectHandWritten(
    changes.filter((change) => change.isOnBareMachine),
    error,
  );
  if (certain.length > 0) return { certain };
  const named = changes.filter((change) => isNamedBy(error, change, changes));
  const namesOneAction = new Set(named.map(({ action }) => action)).size === 1;
  const others = changes.filter((change) => !named.includes(change));
  return namesOneAction
    ? { certain: named, possible: others }
    : { possible: [...named, ...others] };
}

/** Shorter words, such as `tcp`, are in too many messages to point at a change. */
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
  // An error that names a file points at a change only if the file has no other.
  if (change?.node && words.has(change.place) && isOnlyChange) return true;
  if (verb !== 'changed' && verb !== 'acted') return false;
  return changes.some(({ field, before, after }) => {
    const flag = /--[\w-]+/.exec(after ?? before ?? '')?.[0] ?? field;
    const oldWords = listWords(before);
    // A plain word, or the address of every machine, may be in any message.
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
