import { isSameJson } from '../../../kernel/json';
import { type ApiRequest, pathOf } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import { sinceStart, timestamp } from '../../../kube/time';
import type { Condition } from '../../../kube/types';
import { kindOfKey } from '../kinds';
import {
  type Definition,
  definedBy,
  definitionKind,
  holds,
  type Names,
  NO_NAMES,
} from '../kinds/definitionKind';
import type { Kind } from '../kinds/kind';
import type { CacheChange, RequestInfo } from '../types';
import { objectsUnder } from './cache';
import type { ServerTurn } from './etcd';
import { closeWatchers } from './fanout';
import { ownRequest } from './loopback';

/**
 * The life of CustomResourceDefinitions. Their controllers run inside every API server (apiextensions-apiserver
 * pkg/controller: status, establish, finalizer), and each server serves what its own cache knows as established.
 */

function definitionsIn(turn: ServerTurn): Definition[] {
  return objectsUnder(turn, definitionKind.prefix) as Definition[]; // nothing else lies there
}

function kindsNamed({ state }: ServerTurn, resource = '', group = ''): readonly Kind[] {
  return definedBy(
    state.cache.objects.get(`${definitionKind.prefix}${resource}.${group}`) as
      | Definition
      | undefined,
  );
}

/** In the order of discovery: by groups, the preferred version first. */
export function customKinds(turn: ServerTurn): Kind[] {
  const served = definitionsIn(turn)
    .flatMap(definedBy)
    .filter(({ custom }) => custom?.isServed);
  return served.sort((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1));
}

/** v2, v1, v1beta2, v1beta1, v1alpha1, and then all others (CompareKubeAwareVersionStrings). */
function rankOf({ apiVersion, resource }: Kind): string {
  const rank = apiVersion.replace(
    /\/v(\d+)(?:(beta|alpha)(\d+))?$/,
    (_, major, stage = '', minor = 0) => `/${stage.length}${9e9 - major}${9e9 - minor}`,
  );
  return `${rank} ${resource}`;
}

/** The server itself also reaches versions that are not served: their objects have to be deleted. */
export function customKindAt(
  turn: ServerTurn,
  { group, version, resource }: RequestInfo,
  { client }: ApiRequest,
): Kind | null {
  const kind = kindsNamed(turn, resource, group).find(
    (one) => one.apiVersion === `${group}/${version}` && one.resource === resource,
  );
  return kind && (kind.custom?.isServed || client === turn.self) ? kind : null;
}

export function anyKindOfKey(turn: ServerTurn, key: string): Kind | null {
  const known = kindOfKey(key);
  if (known !== null) return known;
  const [, , group, resource] = key.split('/');
  const versions = kindsNamed(turn, resource, group);
  return versions.find(({ custom }) => custom?.isServed) ?? versions[0] ?? null;
}

/** Ends the watches of kinds that are no longer what they were. Returns whether the controllers may have work. */
export function noticeDefinitions(turn: ServerTurn, changes: readonly CacheChange[]): boolean {
  let isDue = false;
  for (const { key, object, before } of changes) {
    const isDefinition = key.startsWith(definitionKind.prefix);
    isDue ||= isDefinition || anyKindOfKey(turn, key)?.custom?.isEnding === true;
    if (!isDefinition || !before || object?.metadata.generation === before.metadata.generation)
      continue;
    const [old] = definedBy(before as Definition);
    closeWatchers(turn, ({ kind }) => kind.prefix === old?.prefix, true);
  }
  return isDue;
}

/** What the controllers ask for now, and have not asked for yet. */
export function definitionRequests(turn: ServerTurn): ApiRequest[] {
  const all = definitionsIn(turn).sort(
    (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
  );
  const naming = new Set<string>();
  const requests = all.flatMap((definition) => {
    const { metadata, spec } = definition;
    if (metadata.deletionTimestamp !== undefined) return cleaning(turn, definition);
    const next = named(
      turn,
      definition,
      all.filter((one) => one.spec.group === spec.group),
    );
    if (isSameJson(next, definition)) return establishing(turn, definition);
    // One of a group at a time, or two would be given the same name.
    if (naming.has(spec.group)) return [];
    naming.add(spec.group);
    return [writing(turn, next)];
  });
  return requests.filter(({ id }) => !turn.state.inFlight.some(({ request }) => request.id === id));
}

function writing(turn: ServerTurn, body: Definition): ApiRequest {
  const { name, resourceVersion } = body.metadata;
  return ownRequest(turn, `${turn.self}#${name}@${resourceVersion}`, {
    method: 'PUT',
    path: pathOf(definitionKind, { name, sub: 'status' }),
    body,
  });
}

/** Type, status and message of conditions, by their reasons. */
const SAID = {
  NoConflicts: ['NamesAccepted', 'True', 'no conflicts found'],
  NotAccepted: ['Established', 'False', 'not all names are accepted'],
  Installing: ['Established', 'False', 'the initial names have been accepted'],
  InitialNamesAccepted: ['Established', 'True', 'the initial names have been accepted'],
  InstanceDeletionPending: [
    'Terminating',
    'True',
    'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  ],
  InstanceDeletionInProgress: ['Terminating', 'True', 'CustomResource deletion is in progress'],
  InstanceDeletionCompleted: ['Terminating', 'False', 'removed all instances'],
} as const;

function said(reason: keyof typeof SAID): Condition {
  const [type, status, message] = SAID[reason];
  return { type, status, reason, message };
}

function saying(
  { state, now }: ServerTurn,
  definition: Definition,
  condition: Condition,
): Definition {
  const all = new Map(definition.status.conditions?.map((one) => [one.type, one]));
  const old = all.get(condition.type);
  const lastTransitionTime =
    (old?.status === condition.status && old.lastTransitionTime) || timestamp(state.epoch, now);
  all.set(condition.type, { ...condition, lastTransitionTime });
  return { ...definition, status: { ...definition.status, conditions: [...all.values()] } };
}

const CONFLICTS = [
  ['plural', 'PluralConflict'],
  ['singular', 'SingularConflict'],
  ['shortNames', 'ShortNamesConflict'],
  ['kind', 'KindConflict'],
  ['listKind', 'ListKindConflict'],
] as const;

/** It gets each of its names that no other one of its group has; of several conflicts the last is told. */
function named(turn: ServerTurn, definition: Definition, group: readonly Definition[]): Definition {
  const { spec, status } = definition;
  const taken = group
    .filter((one) => one !== definition)
    .flatMap((one) => CONFLICTS.flatMap(([which]) => one.status.acceptedNames?.[which] ?? []));
  const names = new Map<string, unknown>(Object.entries(spec.names));
  let verdict = said('NoConflicts');
  for (const [which, reason] of CONFLICTS) {
    const had = (status.acceptedNames ?? NO_NAMES)[which];
    const used = [spec.names[which] ?? []]
      .flat()
      .filter((name) => taken.includes(name))
      .map((name) => `"${name}" is already in use`);
    if (used.length === 0) continue;
    if (had === undefined) names.delete(which);
    else names.set(which, had);
    verdict = {
      ...verdict,
      status: 'False',
      reason,
      message: used.length === 1 ? used.join() : `[${used.join(', ')}]`,
    };
  }
  const acceptedNames = Object.fromEntries(names) as unknown as Names; // each from one or the other
  const next = saying(turn, { ...definition, status: { ...status, acceptedNames } }, verdict);
  return holds(next, 'Established')
    ? next
    : saying(turn, next, said(verdict.status === 'True' ? 'Installing' : 'NotAccepted'));
}

/** So that the other servers have heard of it before a client is told that it can be used (customresource_handler.go). */
const FOR_OTHERS = 5_000_000;

function establishing(turn: ServerTurn, definition: Definition): ApiRequest[] {
  const accepted = definition.status.conditions?.find(({ type }) => type === 'NamesAccepted');
  if (accepted?.status !== 'True' || holds(definition, 'Established')) return [];
  const { epoch, options } = turn.state;
  const left = sinceStart(epoch, accepted.lastTransitionTime ?? '') + FOR_OTHERS - turn.now;
  if (options['apiserver-count'] <= 1 || left <= 0)
    return [writing(turn, saying(turn, definition, said('InitialNamesAccepted')))];
  wake(turn, `establish/${definition.metadata.name}`, left, { type: 'ESTABLISH' });
  return [];
}

const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';

/** It stays until its objects have gone (registry/customresourcedefinition/etcd.go, Delete). */
export function endingDefinition(turn: ServerTurn, before: Definition): Definition {
  const finalizers = [...new Set([...(before.metadata.finalizers ?? []), CLEANUP])];
  const metadata = {
    ...before.metadata,
    finalizers,
    deletionTimestamp: timestamp(turn.state.epoch, turn.now),
  };
  return saying(turn, { ...before, metadata }, said('InstanceDeletionPending'));
}

function cleaning(turn: ServerTurn, definition: Definition): ApiRequest[] {
  const { finalizers = [] } = definition.metadata;
  if (!finalizers.includes(CLEANUP)) return [];
  const begun = saying(turn, definition, said('InstanceDeletionInProgress'));
  if (!isSameJson(begun, definition)) return [writing(turn, begun)];
  const [kind] = definedBy(definition);
  // What a built-in kind keeps under the same key is not its own.
  const left = kind && kindOfKey(kind.prefix) === null ? objectsUnder(turn, kind.prefix) : [];
  if (kind && left.length > 0)
    return left
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .map(({ metadata }) =>
        ownRequest(turn, `${turn.self}#${metadata.uid}`, {
          method: 'DELETE',
          path: pathOf(kind, metadata),
        }),
      );
  const metadata = {
    ...definition.metadata,
    finalizers: finalizers.filter((one) => one !== CLEANUP),
  };
  return [
    writing(turn, saying(turn, { ...definition, metadata }, said('InstanceDeletionCompleted'))),
  ];
}
