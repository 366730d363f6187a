import { apiserverNames } from './apiserver/names';
import { clientNames } from './client/names';
import { cloudNames } from './cloud/names';
import type { Names } from './contract';
import { controllersNames } from './controllers/names';
import type { Deed } from './dispatch';
import { etcdNames } from './etcd/names';
import { kubectlNames } from './kubectl/names';
import { kubeletNames } from './kubelet/names';
import { laboratoryNames } from './laboratory/names';
import { networkNames } from './network/names';
import { schedulerNames } from './scheduler/names';
import type { ClusterSpec } from './spec';
import { storageNames } from './storage/names';

/**
 * What can be named, in the order in which the palette offers it. Not among the lines above: with them the page
 * would fetch how events are told, which only the run needs.
 */
const NAMES: readonly Names[] = [
  etcdNames,
  clientNames,
  apiserverNames,
  schedulerNames,
  controllersNames,
  kubeletNames,
  kubectlNames,
  storageNames,
  cloudNames,
  laboratoryNames,
  networkNames,
];

/** Kinds of entities that are known before anything runs. */
export function namedKinds(): string[] {
  return NAMES.flatMap(({ entities = {} }) => Object.keys(entities));
}

/** Ids of all entities of these kinds; `done` = what happens in the run. */
export function namedEntities(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return NAMES.flatMap(({ entities = {} }) =>
    Object.entries(entities).flatMap(([kind, namesIn]) =>
      namesIn(cluster, done).map((name) => `${kind}/${name}`),
    ),
  );
}

/** Short names of everything that can be stopped and started. */
export function namedProcesses(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  const named = NAMES.flatMap(({ processes = {} }) => Object.values(processes));
  return [...new Set(named.flatMap((namesIn) => namesIn(cluster, done)))];
}

/** Short names of the machines that all of that stands on. */
export function namedMachines(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return [...new Set(NAMES.flatMap(({ machines }) => machines?.(cluster, done) ?? []))];
}

/** Kinds of the entities that are such processes. */
export function processKinds(): string[] {
  return NAMES.flatMap(({ processes = {} }) => Object.keys(processes));
}

/** Short names of everybody that a condition may name: entities, and others who talk to each other. */
export function namedParties(cluster: ClusterSpec, done: readonly Deed[]): string[] {
  return [
    ...namedEntities(cluster, done).map((id) => id.slice(id.indexOf('/') + 1)),
    ...NAMES.flatMap(({ parties }) => parties?.(cluster) ?? []),
  ];
}

/** Types of messages and kinds of notes that a condition may wait for. */
export function happenings(): string[] {
  return NAMES.flatMap(({ happenings = [] }) => happenings);
}

/** Whether that happens only where there is more than etcd, or a laboratory. */
export function needsKubernetes(happening: string): boolean {
  const owners = NAMES.filter(({ happenings = [] }) => happenings.includes(happening));
  const others = [etcdNames, clientNames, networkNames, laboratoryNames];
  return owners.length > 0 && !owners.some((owner) => others.includes(owner));
}

/** Ids of the timeline's lanes, from top to bottom. */
export function getLaneIds(): string[] {
  return NAMES.flatMap(({ laneIds = [] }) => laneIds);
}

/** The lanes of such a document, where they are not all that there are. */
export function ownLanes(cluster: ClusterSpec): string[] {
  return NAMES.flatMap(({ ownLanes }) => ownLanes?.(cluster) ?? []);
}
