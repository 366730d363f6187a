/** Explains why a scheduled pod is not ready, and reads the end of its logs. */

import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { isConditionTrue } from '../../../kube/api/conditions';
import type { ContainerStatus, Node, Pod } from '../../../kube/api/types';
import type { QueryContext, QueryHandlers } from '../../../kube/contract/contract';
import { findLastNotedEvent } from '../../../kube/contract/eventIndex';
import {
  createExplanation,
  type Explanation,
  type ExplanationReason,
} from '../../../kube/contract/explanation';
import {
  readJournalTail,
  readMachineFile,
  readMachineIdentities,
} from '../../../machines/os/inspect';
import type { KubeletState, PodWorker } from '../../../nodes/host/kubeletTypes';
import { readContainerLog } from '../../../nodes/kubelet/runtime/containerLogs';
import { NODE_ENVIRONMENT } from '../../loaders/terminalLoader';
import { listStoredObjects } from '../apiserver/objectViews';

type ReadinessSentence =
  | 'podUntended'
  | 'podOnNoNode'
  | 'podOnBareNode'
  | 'podUnheard'
  | 'podSandbox'
  | 'podPulls'
  | 'podStarts'
  | 'podNotReady'
  | 'podBehindGate'
  | 'podDoubted'
  | 'podUntold';
type ReasonCode = 'saidLast' | 'containerWaits' | 'containerEnded' | 'probeFails' | 'probeAwaited';
type ReadinessExplanation = Explanation<ReadinessSentence, ReasonCode>;
type Reason = ExplanationReason<ReasonCode>;

export const queryHandlers = {
  kinds: ['kubelet'],
  queries: {
    logTail: readLogTail,
    machineFile: readMachineFile,
    machineIdentities: readMachineIdentities,
    journalTail: readJournalTail,
  },
  /**
   * Explains a selection such as `ready/pod/default/web`. Returns null if the pod is ready,
   * unscheduled or terminating.
   */
  explain(moment, selection) {
    const key = /^ready\/pod\/([^/]+\/[^/]+)$/.exec(selection)?.[1];
    return key === undefined ? null : explainReadiness(moment, key);
  },
} satisfies QueryHandlers;

const TAIL_LINES = 5;
const MAX_TAIL_LINE_CHARS = 200;

/** Returns the last lines of the latest instance of each container that has printed something. */
function readLogTail(
  { world, at }: QueryContext,
  { node, uid }: { readonly node: string; readonly uid: string },
) {
  const state = world.entities.get(`kubelet/${node}`)?.state as KubeletState | undefined;
  const instances = state?.machine.pods.get(uid)?.containers ?? [];
  const latest = new Map(instances.map(({ name, id }) => [name, id]));
  const containers = [...latest].flatMap(([name, id]) => {
    const runtime = state && { state, now: at, environment: NODE_ENVIRONMENT };
    const lines = (runtime && readContainerLog(runtime, uid, id)?.lines) ?? [];
    const text = lines
      .slice(-TAIL_LINES)
      .map((line) => line.text.trimEnd().slice(0, MAX_TAIL_LINE_CHARS))
      .join('\n');
    return text === '' ? [] : { name, text };
  });
  return { uid, containers };
}

function explainReadiness(moment: QueryContext, key: string): ReadinessExplanation | null {
  const { world } = moment;
  const stored = listStoredObjects(getNewestStore(listMembers(world)));
  const pod = stored.find(
    (object): object is Pod =>
      object.kind === 'Pod' && `${object.metadata.namespace}/${object.metadata.name}` === key,
  );
  const node = pod?.spec.nodeName ?? '';
  if (pod === undefined || node === '' || pod.metadata.deletionTimestamp !== undefined) return null;
  if (isConditionTrue(pod.status?.conditions, 'Ready')) return null;
  const values = { pod: pod.metadata.name, node };
  const slot = world.entities.get(`kubelet/${node}`);
  const kubelet = slot?.state as KubeletState | undefined; // only kubelets have this ID prefix
  if (kubelet === undefined) {
    const nodeExists = stored.some(
      ({ kind, metadata }) => kind === 'Node' && metadata.name === node,
    );
    return createExplanation(nodeExists ? 'podOnBareNode' : 'podOnNoNode', values);
  }
  if (kubelet.status !== 'running') return createExplanation('podUntended', values);
  const worker = kubelet.workers.get(pod.metadata.uid);
  if (worker === undefined) return createExplanation('podUnheard', values);
  const nodeObject = stored.find(({ kind, metadata }) => kind === 'Node' && metadata.name === node);
  if (
    isConditionTrue(worker.status.conditions, 'Ready') &&
    !isConditionTrue((nodeObject as Node | undefined)?.status.conditions, 'Ready')
  )
    return createExplanation('podDoubted', values);
  const lastEvent = getLastEventReason(moment, node, pod.metadata.name);
  const container = worker.activePodSync?.container ?? '';
  const image = pod.spec.containers.find(({ name }) => name === container)?.image ?? container;
  const [sentence, because] = describeWorkerState(worker, image, container);
  const containerReasons = sentence === 'podNotReady' ? explainUnreadyContainers(worker) : [];
  return createExplanation(sentence, values, because, [...containerReasons, ...lastEvent]);
}

/** Returns the sentence for the worker's current operation, and its image, container or message. */
function describeWorkerState(
  { chart, status }: PodWorker,
  image: string,
  container: string,
): readonly [ReadinessSentence, string] {
  switch (chart.value) {
    case 'creatingSandbox':
      return ['podSandbox', ''];
    case 'pulling':
      return ['podPulls', image];
    case 'starting':
      return ['podStarts', container];
    default:
      if (isConditionTrue(status.conditions, 'Ready')) return ['podUntold', ''];
      return [
        isConditionTrue(status.conditions, 'ContainersReady') ? 'podBehindGate' : 'podNotReady',
        status.conditions?.find(({ type }) => type === 'Ready')?.message ?? '',
      ];
  }
}

/** Returns one reason for each container that is not ready. */
function explainUnreadyContainers({ status, probes }: PodWorker): Reason[] {
  return (status.containerStatuses ?? [])
    .filter(({ ready }) => !ready)
    .map((containerStatus) => {
      const { name: member, state } = containerStatus;
      if (state.waiting !== undefined) {
        const { reason = '', message = '' } = state.waiting;
        return createReason('containerWaits', { member, reason, message });
      }
      if (state.terminated !== undefined) {
        const { exitCode, reason = '' } = state.terminated;
        return createReason('containerEnded', { member, exitCode, reason });
      }
      return explainProbe(containerStatus, probes);
    });
}

/** The container is running, so only a probe can keep it from being ready. */
function explainProbe({ name: member }: ContainerStatus, probes: PodWorker['probes']): Reason {
  const pendingProbes = probes.filter(
    ({ container, result }) => container === member && result !== 'success',
  );
  const probe = pendingProbes.find(({ last }) => last === 'failure') ?? pendingProbes[0];
  const type = probe?.type ?? '';
  return probe?.last === 'failure'
    ? createReason('probeFails', { member, type, count: probe.consecutiveResults })
    : createReason('probeAwaited', { member, type });
}

function createReason(code: ReasonCode, values: Reason['values']): Reason {
  return { code, values, holds: false, event: null, at: null };
}

/** Returns the kubelet's latest Event about a pod, verbatim. */
function getLastEventReason(
  { history, eventCount }: QueryContext,
  node: string,
  pod: string,
): Reason[] {
  const isAbout = (object: unknown) => object === `pod/${pod}`;
  const id = findLastNotedEvent(history, eventCount, 'reported', node, ({ data }) =>
    isAbout(data.object),
  );
  const event = id === null ? undefined : history.event(id);
  const note = event?.notes.findLast(
    ({ reason, data }) => reason === 'reported' && isAbout(data.object),
  );
  if (event === undefined || note === undefined) return [];
  const values = { member: node, message: String(note.data.message) };
  return [{ code: 'saidLast', values, holds: true, event: event.id, at: event.at }];
}
