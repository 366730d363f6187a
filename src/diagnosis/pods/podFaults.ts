/**
 * Says what keeps a pod from becoming Ready. `diagnosePod` finds the step at which the pod is. This
 * module tells a fault from a step that only takes time, and adds what the fault is about.
 */

import { SECOND } from '../../sim/base/kernel/time';
import { getPlainEventMessage } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { PodScope } from '../../sim/cluster/inspection/controller-manager/scopes';
import { toRunMicros } from '../../sim/kube/api/time';
import type { Pod } from '../../sim/kube/api/types';
import { isStored, type MissingObject, parseMissingObject } from '../errorMessages';
import { diagnosePod, getUnreadyContainers } from '../shortfalls/podShortfall';
import type { Shortfall } from '../shortfalls/shortfallEvidence';

export type PodFault =
  | MissingObject
  | {
      readonly kind: 'keyMissing';
      readonly objectKind: string;
      readonly name: string;
      readonly key: string;
    }
  // `name` is that of the claim, the scheduler, the command or the init container.
  | {
      readonly kind:
        | 'claimUnbound'
        | 'schedulerAbsent'
        | 'commandMissing'
        | 'initFails'
        | 'initRuns';
      readonly name: string;
    }
  | { readonly kind: 'exited'; readonly code: number }
  // The cluster's own words, where no other kind fits.
  | { readonly kind: 'quoted' | 'unschedulable'; readonly message: string }
  | {
      readonly kind:
        | 'gated'
        | 'imageMissing'
        | 'imageInvalid'
        | 'imageNeverPulled'
        | 'runsAsRoot'
        | 'outOfMemory'
        | 'keepsExiting'
        | 'livenessFails'
        | 'notStarted' // the startup probe fails
        | 'probeFails' // the readiness probe fails
        | 'probeNotRun'
        | 'gateUnmet'
        | 'retryDue'; // the missing object exists by now
    };

/** A pod that is still starting after this time is reported with whatever is known about it. */
const START_PATIENCE_MICROS = 30 * SECOND;

/** Returns null if the pod is Ready or on its way, or if the fault is that of its node or its disk. */
export function findPodFault(scope: PodScope, pod: Pod): PodFault | null {
  if (pod.status.phase === 'Failed' && !pod.metadata.deletionTimestamp) return readFailure(pod);
  const shortfall = diagnosePod(scope, pod);
  const { cause, values } = shortfall;
  const message = readMessage(shortfall);
  switch (cause) {
    case 'gated':
      return { kind: 'gated' };
    case 'unjudged':
      return values.by === 'default-scheduler'
        ? null
        : { kind: 'schedulerAbsent', name: String(values.by) };
    case 'unschedulable':
      // The first sentence has the filters' reasons, and the rest is about preemption.
      return { kind: 'unschedulable', message: message.replace(/^\w+: |\.( .*)?$/g, '') };
    case 'claimMissing':
      // A controller is about to create the claim of an ephemeral volume.
      return message.includes('ephemeral')
        ? { kind: 'unschedulable', message }
        : { kind: 'objectMissing', objectKind: 'PersistentVolumeClaim', name: String(values.by) };
    case 'claimUnbound': {
      const missing = parseMissingObject(message);
      return missing && !isStored(scope, missing)
        ? missing
        : { kind: 'claimUnbound', name: String(values.by) };
    }
    case 'nodeSilent': {
      const name = String(values.node);
      return scope.get(`node/${name}`) || scope.isKubeletRunning(name)
        ? null
        : { kind: 'objectMissing', objectKind: 'Node', name };
    }
    case 'image':
      return readImageFault(pod);
    case 'config':
    case 'mount':
      return readSetupFault(scope, pod, message);
    case 'outOfMemory':
      return { kind: 'outOfMemory' };
    case 'killedByProbe':
      return { kind: message.startsWith('Startup') ? 'notStarted' : 'livenessFails' };
    case 'crashes':
      return readCrash(pod);
    case 'outlived':
      return getUnreadyContainers(pod).some(({ state }) => state.terminated)
        ? readFailure(pod)
        : null;
    case 'probe':
      return { kind: awaitsStartupProbe(pod) ? 'notStarted' : 'probeFails' };
    case 'readinessGate':
      return { kind: 'gateUnmet' };
    case 'initializing':
      return isOverdue(scope, pod) ? { kind: 'initRuns', name: String(values.container) } : null;
    case 'starting':
      return isOverdue(scope, pod) ? readSlowStart(scope, pod) : null;
    default:
      return null;
  }
}

/** Returns the words of the last object in the chain of evidence. */
function readMessage({ evidence }: Shortfall): string {
  const { object, event, getMessage } = evidence.at(-1) ?? {};
  return event ? getPlainEventMessage(event) : (getMessage?.(object as never) ?? '');
}

function readImageFault(pod: Pod): PodFault {
  const reasons = getUnreadyContainers(pod).map(({ state }) => state.waiting?.reason);
  if (reasons.includes('InvalidImageName')) return { kind: 'imageInvalid' };
  return { kind: reasons.includes('ErrImageNeverPull') ? 'imageNeverPulled' : 'imageMissing' };
}

/** Reads why the kubelet cannot mount a volume or create a container. */
function readSetupFault(scope: PodScope, pod: Pod, message: string): PodFault {
  const missing = parseMissingObject(message);
  if (missing)
    return isStored(scope, missing, pod.metadata.namespace) ? { kind: 'retryDue' } : missing;
  const [, key, objectKind = '', name = ''] =
    /couldn't find key (\S+) in (\w+) [^/]+\/(\S+)/.exec(message) ?? [];
  if (key) return { kind: 'keyMissing', objectKind, name, key };
  if (/runAsNonRoot and image will run as root|breaks non-root policy/.test(message))
    return { kind: 'runsAsRoot' };
  return quote(
    message.replace(/^(MountVolume\.\w+ failed for volume "[^"]*" |CreateContainer\w+): /, ''),
  );
}

/** Returns null after a single exit, from which a restart may recover. */
function readCrash(pod: Pod): PodFault | null {
  const container = getUnreadyContainers(pod).find(
    // Between two backoffs the state is `terminated`, not CrashLoopBackOff.
    ({ state, restartCount }) =>
      /BackOff|Err/.test(state.waiting?.reason ?? '') || restartCount > 1,
  );
  if (container === undefined) return null;
  const { name, state, lastState } = container;
  const end = state.terminated ?? lastState.terminated;
  if (end?.reason === 'StartError') return readStartError(end.message ?? end.reason);
  const isInit = pod.spec.initContainers?.some((init) => init.name === name);
  return isInit ? { kind: 'initFails', name } : { kind: 'keepsExiting' };
}

function readStartError(message: string): PodFault {
  const name = /exec: "([^"]+)": .*(not found|no such file)/.exec(message)?.[1];
  return name
    ? { kind: 'commandMissing', name }
    : quote(message.replace(/.*container (process|init): /, ''));
}

/** Reads why a container has ended for good, or why the kubelet has given up the pod. */
function readFailure(pod: Pod): PodFault {
  const { message, reason = 'Failed' } = pod.status;
  const [end] = getUnreadyContainers(pod).flatMap(({ state }) => state.terminated ?? []);
  if (message || end === undefined) return quote(message ?? reason);
  if (end.reason === 'OOMKilled') return { kind: 'outOfMemory' };
  return end.reason === 'StartError'
    ? readStartError(end.message ?? end.reason)
    : { kind: 'exited', code: end.exitCode };
}

function awaitsStartupProbe(pod: Pod): boolean {
  return getUnreadyContainers(pod).some(({ state, started }) => state.running && !started);
}

function isOverdue({ epoch, now }: PodScope, { status: { startTime } }: Pod): boolean {
  return startTime !== undefined && now - toRunMicros(epoch, startTime) >= START_PATIENCE_MICROS;
}

/** No rule fits, so this quotes the latest Event if it is a Warning, and otherwise the waiting reason. */
function readSlowStart(scope: PodScope, pod: Pod): PodFault | null {
  const event = scope.getEvents(pod).at(-1);
  if (event?.type === 'Warning') return quote(getPlainEventMessage(event));
  const states = getUnreadyContainers(pod).map(({ state }) => state);
  const [waiting] = states.flatMap((state) => state.waiting ?? []);
  if (waiting) return quote(waiting.message ?? waiting.reason ?? 'Waiting');
  const hasProbe = pod.spec.containers.some((it) => it.readinessProbe ?? it.startupProbe);
  return hasProbe && states.some(({ running }) => running) ? { kind: 'probeNotRun' } : null;
}

function quote(message: string): PodFault {
  return { kind: 'quoted', message };
}
