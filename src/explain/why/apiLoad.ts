/**
 * Finds API servers that lack CPU, memory or seats (the units of concurrency in API Priority and
 * Fairness), and the client that causes the load. Part of the "Why?" diagnosis, whose terms are
 * defined in `finding.ts`.
 */

import { listExpected } from '../../diagnosis/components/processes';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { findHeaviestClient } from '../../sim/control-plane/apiserver/load/demands';
import type { ClientDemand, ServerLoad } from '../../sim/control-plane/apiserver/load/types';
import type { ApiServerState } from '../../sim/control-plane/apiserver/types';
import { parseProgramId } from '../../sim/kube/config/topology';
import { getPodComponent } from '../../sim/machines/os/staticPods';
import { readLog } from './changeLog';
import { labelProcess } from './components';
import { formatObjectName, showObject } from './evidence';
import {
  collect,
  createStartSuspect,
  type Suspects,
  sortLatestFirst,
  type WhyFinding,
} from './finding';
import { LOAD_TEXTS } from './loadTexts';
import { listOwners, suspectSpec } from './podSpecs';
import { describeProgram, suspectEvent, suspectInputs } from './processChanges';
import type { Scope } from './scope';

/**
 * How long the CPU must be saturated to be reported. This ignores bursts such as the relists after
 * a restart.
 */
const OVERLOAD_MICROS = 10 * SECOND;
/**
 * A server that serves again is still reported for this long after its OOM kill, because it may be
 * killed again.
 */
const RECENT_KILL_MICROS = 60 * SECOND;
/** A request that has been queued for longer than this is starved. */
const STARVATION_MICROS = SECOND;
const BYTES_PER_MIB = 2 ** 20;

export function listOverloads(scope: Scope): WhyFinding[] {
  return collect(
    ...listExpected(scope, 'apiserver').map(
      (id) => checkServerMemory(scope, id) ?? checkServerLoad(scope, id),
    ),
  );
}

function checkServerLoad(scope: Scope, entity: string): WhyFinding | null {
  return scope.once(`overload:${entity}`, () => {
    const { load, inFlight } = scope.getState<ApiServerState>(entity) as ApiServerState;
    if (load === undefined) return null;
    const heaviest = findHeaviestClient(load, scope.at);
    // The heaviest client's requests are meant to be queued, so only other users can be starved.
    const starvedRequest = inFlight.find(
      ({ stage, since, user }) =>
        stage === 'fairness' &&
        user?.name !== heaviest?.user &&
        scope.at - since > STARVATION_MICROS,
    );
    const isCpuFull = scope.at - (load.saturatedSince ?? scope.at) >= OVERLOAD_MICROS;
    if (!isCpuFull && !(starvedRequest && heaviest)) return null;
    const label = labelProcess(scope, entity);
    return {
      id: `overload:${entity}`,
      subject: entity,
      text: isCpuFull
        ? LOAD_TEXTS.noCpu(label)
        : LOAD_TEXTS.noSeats(label, starvedRequest?.flow?.level ?? ''),
      ...(heaviest
        ? { causes: [describeClient(scope, entity, heaviest)] }
        : { listSuspects: () => ({}) }),
    };
  });
}

export function checkServerMemory(scope: Scope, entity: string): WhyFinding | null {
  return scope.once(`memory:${entity}`, () => findMemoryShortage(scope, entity));
}

function findMemoryShortage(scope: Scope, entity: string): WhyFinding | null {
  const { load, isServing } = scope.getState<ApiServerState>(entity) as ApiServerState;
  const killedAt = load && (load.killedAt ?? findContainerKill(scope, entity));
  if (load === undefined || killedAt === undefined) return null;
  if (isServing && scope.at - killedAt > RECENT_KILL_MICROS) return null;
  const [largestDemand] = load.demands.toSorted((a, b) => b.bytes - a.bytes);
  // A client is to blame if its requests hold more than half as much memory as the watch cache.
  const isClientToBlame = largestDemand !== undefined && largestDemand.bytes > load.cacheBytes / 2;
  return {
    id: `memory:${entity}`,
    subject: entity,
    text: LOAD_TEXTS.noMemory(labelProcess(scope, entity)),
    quote: 'OOMKilled',
    evidence: showContainers(scope, entity),
    causes: [
      isClientToBlame
        ? describeClient(scope, entity, largestDemand)
        : describeCache(scope, entity, load),
    ],
  };
}

/**
 * Returns when the server's container last ended, if that was an OOM kill. Editing the manifest
 * creates a new pod, which has no record of earlier kills.
 */
function findContainerKill(scope: Scope, entity: string): Micros | undefined {
  const kubelet = scope.getKubelet(parseProgramId(entity)?.node ?? '');
  const source = Object.values(kubelet?.os?.staticPods ?? {}).find(
    ({ pod }) => getPodComponent(pod) === 'kube-apiserver',
  );
  const { containers = [] } = kubelet?.machine.pods.get(source?.pod.metadata.uid ?? '') ?? {};
  const end = containers.findLast(
    (container) => container.end && container.end.at <= scope.at,
  )?.end;
  return end?.reason === 'OOMKilled' ? end.at : undefined;
}

/** Builds the root cause for a server whose watch cache does not fit into its memory. */
function describeCache(scope: Scope, entity: string, { cacheBytes }: ServerLoad): WhyFinding {
  const listSuspects = (): Suspects => {
    const memoryEdits = suspectInputs(scope, entity).filter(({ changes }) =>
      changes.some(({ field, after }) => /memory/.test(`${field} ${after}`)),
    );
    return memoryEdits.length > 0
      ? { certain: sortLatestFirst(memoryEdits).slice(0, 1) }
      : { initial: [createStartSuspect(entity)] };
  };
  const text = LOAD_TEXTS.largeCache(Math.round(cacheBytes / BYTES_PER_MIB));
  return { id: `cache:${entity}`, subject: entity, text, listSuspects };
}

/** Builds the finding for the client that causes the load: a workload's pods, or a user. */
function describeClient(scope: Scope, entity: string, demand: ClientDemand): WhyFinding {
  const { user, client, request } = demand;
  const base = { id: `client:${user}`, subject: client };
  const pod = scope.run.get(`pod/${demand.pod}`);
  if (pod !== undefined) {
    const owners = listOwners(scope, pod);
    const workload = owners.at(-1) ?? pod;
    const listSuspects = (): Suspects => {
      const suspects = suspectSpec(
        scope,
        owners,
        /\.(image|command|args|replicas)$|\.env\[|nodeSelector/,
      );
      // If no action created or edited the workload, another change may have made its requests
      // expensive, so all changes are suspected first.
      const isOriginalWorkload = suspects.certain?.every(({ action }) => action === null);
      return isOriginalWorkload ? { initial: suspects.certain ?? [] } : suspects;
    };
    const text = LOAD_TEXTS.heavyPods(formatObjectName(workload), request);
    return {
      ...base,
      subject: getObjectId(pod),
      evidence: showObject('get', workload, workload.metadata.name, '-o wide'),
      text,
      listSuspects,
    };
  }
  const text = LOAD_TEXTS.heavyUser(user, request);
  // The pod that sent the requests is gone, so the load is temporary and has no suspects.
  if (demand.pod !== '') return { ...base, text };
  const listSuspects = (): Suspects => {
    // `FLOOD` is the message of an action that sends a large number of requests.
    const flood = readLog(scope, 'deliveries').findLast(({ body }) => body.type === 'FLOOD');
    return flood && client.startsWith('kubectl/')
      ? { certain: suspectEvent(scope, flood.id, entity) }
      : {};
  };
  return { ...base, text, listSuspects };
}

/** A managed server has no machine on which its killed container could be listed. */
function showContainers(scope: Scope, entity: string): WhyFinding['evidence'] {
  const node = describeProgram(scope, entity)?.node;
  return node === undefined
    ? undefined
    : { command: 'crictl ps -a --name kube-apiserver', node, shows: 'Exited' };
}
