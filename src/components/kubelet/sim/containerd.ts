import { draw } from '../../../kernel/draw';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Micros } from '../../../kernel/types';
import { dotted, type Span } from '../../../kube/addresses';
import type { Pod } from '../../../kube/types';
import type {
  Cgroup,
  ContainerEnd,
  Fault,
  KubeletSpec,
  Machine,
  Program,
  RuntimeContainer,
  RuntimePod,
} from '../types';
import { fullReference, knownImage, USUAL_BYTES } from './registry';
import { withFault } from './software';

/**
 * containerd and the network of one machine. Containers go on by themselves: each knows when it will end, so whether
 * it runs depends on nothing but the time, and the kubelet may be away meanwhile.
 */

export function newMachine({ images, pulled, joinsLater }: KubeletSpec): Machine {
  const references = [...new Set(pulled.map(fullReference))];
  return {
    boots: joinsLater ? 0 : 1,
    offSince: joinsLater ? 0 : null,
    images: SortedMap.of(
      references.map((one) => [one, knownImage(images, one)?.bytes ?? USUAL_BYTES] as const),
    ),
    pods: SortedMap.of(),
    lastAddress: 1,
    made: 0,
  };
}

export function isRunning({ end }: RuntimeContainer, now: Micros): boolean {
  return end === null || end.at > now;
}

/** The newest container of a name; null = there was none. */
export function newestOf(pod: RuntimePod | null, name: string): RuntimeContainer | null {
  return pod?.containers.findLast((one) => one.name === name) ?? null;
}

/** Makes what a pod's containers share, with an address of the machine's range; null = none is free. */
export function withSandbox(
  machine: Machine,
  pod: Pod,
  { first, size }: Span,
  now: Micros,
): Machine | null {
  const { uid, name, namespace = '' } = pod.metadata;
  const used = new Set(
    [...machine.pods.values()].map(({ sandbox }) => sandbox?.isReady && sandbox.address),
  );
  let last = machine.lastAddress;
  // From behind the one that was given out last, as the plugin host-local does; .1 is the machine itself.
  for (let tries = 0; tries < size - 3; tries += 1) {
    last = last >= size - 2 ? 2 : last + 1;
    const sandbox = { address: dotted(first + last), since: now, isReady: true };
    if (used.has(sandbox.address)) continue;
    const made: RuntimePod = {
      uid,
      name,
      namespace,
      containers: [],
      ...machine.pods.get(uid),
      sandbox,
    };
    return { ...machine, pods: machine.pods.with(uid, made), lastAddress: last };
  }
  return null;
}

/** Takes a pod's shared parts away; what its containers have left stays until the pod is forgotten. */
export function withoutSandbox(machine: Machine, uid: string): Machine {
  const pod = machine.pods.get(uid);
  if (pod === undefined || pod.sandbox === null) return machine;
  const sandbox = { ...pod.sandbox, isReady: false };
  return { ...machine, pods: machine.pods.with(uid, { ...pod, sandbox }) };
}

interface Started {
  readonly name: string;
  readonly image: string;
  readonly program: Program;
  readonly cgroup: Cgroup;
  readonly restarts: number;
  readonly now: Micros;
  /** Ids are drawn from it. */
  readonly stream: string;
}

export function withContainer(machine: Machine, uid: string, started: Started): Machine {
  const pod = machine.pods.get(uid);
  if (pod === undefined) return machine;
  const { name, image, program, cgroup, restarts, now, stream } = started;
  const container: RuntimeContainer = {
    id: digits(stream, machine.made),
    name,
    image,
    restarts,
    startedAt: now,
    program,
    cgroup,
    end: ownEnd(program, cgroup, now),
  };
  // Of those that have ended the newest stays (--maximum-dead-containers-per-container).
  const last = newestOf(pod, name);
  const kept = pod.containers.filter((one) => one.name !== name || one === last);
  const next = {
    ...pod,
    containers: [
      ...kept,
      pod.fault === undefined ? container : afflicted(container, pod.fault, now),
    ],
  };
  return { ...machine, pods: machine.pods.with(uid, next), made: machine.made + 1 };
}

/** A program ends by itself, unless the kernel has killed it before for more memory than its limit. */
function ownEnd({ ends, uses }: Program, cgroup: Cgroup, now: Micros): ContainerEnd | null {
  const own = ends === null ? null : endOf(now + ends.after, ends.exitCode);
  const left = cgroup.bytes - uses.bytes;
  if (cgroup.bytes === 0 || (left >= 0 && uses.grows === 0)) return own;
  const at = now + (left < 0 ? 0 : Math.ceil((left / uses.grows) * 1_000_000));
  return own !== null && own.at < at ? own : { at, exitCode: KILLED, reason: 'OOMKilled' };
}

/** One fault takes the place of another. A new start cures a hang, and nothing else. */
export function afflicting(pod: RuntimePod, fault: Fault, now: Micros): RuntimePod {
  // Only a new start can be slow.
  const { fault: _before, ...rest } = fault === 'startSlowly' ? killing(pod, now, null) : pod;
  const containers = rest.containers.map((one) =>
    isRunning(one, now) ? afflicted(one, fault, now) : one,
  );
  return { ...rest, containers, ...(fault !== 'hang' && fault !== 'recover' && { fault }) };
}

function afflicted(container: RuntimeContainer, fault: Fault, now: Micros): RuntimeContainer {
  const { healthy = container.program, ...rest } = container;
  const { cgroup, startedAt } = container;
  // Whoever has been asked to end does so as planned.
  if (container.end?.at !== ownEnd(container.program, cgroup, startedAt)?.at) return container;
  const program = withFault(healthy, fault, now - startedAt);
  const end = ownEnd(program, cgroup, startedAt);
  return {
    ...rest,
    program,
    end: end && { ...end, at: Math.max(end.at, now) },
    ...(program !== healthy && { healthy }),
  };
}

function digits(stream: string, n: number): string {
  return Array.from({ length: 8 }, (_, i) =>
    draw(0, `${stream}/${i}`, n).toString(16).padStart(8, '0'),
  ).join('');
}

function endOf(at: Micros, exitCode: number): ContainerEnd {
  return { at, exitCode, reason: exitCode === 0 ? 'Completed' : 'Error' };
}

/** 128 and the number of SIGKILL. */
const KILLED = 137;
/** Nobody gets less (kuberuntime_manager.go, minimumGracePeriodInSeconds). */
const LEAST_GRACE = 2_000_000;

/** Ends a container: its hook, then SIGTERM, and SIGKILL when the grace is over. Whoever would end before does so. */
export function stopping(
  pod: RuntimePod,
  given: {
    readonly now: Micros;
    readonly grace: Micros;
    /** How long the hook takes. */
    readonly hook: Micros;
    readonly name: string;
  },
): RuntimePod {
  const { now, grace, name } = given;
  const hook = Math.min(given.hook, grace);
  const left = Math.max(grace - hook, LEAST_GRACE);
  const stop = (one: RuntimeContainer): RuntimeContainer => {
    if (one.name !== name || !isRunning(one, now)) return one;
    const { stops } = one.program;
    const hears = stops !== null && stops <= left;
    const end = hears ? endOf(now + hook + stops, 0) : endOf(now + hook + left, KILLED);
    return one.end !== null && one.end.at <= end.at ? one : { ...one, end };
  };
  return { ...pod, containers: pod.containers.map(stop) };
}

/** SIGKILL, now. */
export function killing(
  pod: RuntimePod,
  now: Micros,
  only: string | null,
  reason = 'Error',
): RuntimePod {
  const end = { at: now, exitCode: KILLED, reason };
  const containers = pod.containers.map((one) =>
    isRunning(one, now) && (only === null || one.name === only) ? { ...one, end } : one,
  );
  return { ...pod, containers };
}

/** Switches a machine on that had lost its power: of what ran then containerd knows only that it is gone. */
export function booted(machine: Machine, now: Micros): Machine {
  const off = machine.offSince ?? now;
  const end: ContainerEnd = { at: now, exitCode: 255, reason: 'Unknown' };
  const lose = (pod: RuntimePod): RuntimePod => ({
    ...pod,
    sandbox: pod.sandbox === null ? null : { ...pod.sandbox, isReady: false },
    containers: pod.containers.map((one) => (isRunning(one, off) ? { ...one, end } : one)),
  });
  const pods = SortedMap.of([...machine.pods].map(([uid, pod]) => [uid, lose(pod)] as const));
  return { ...machine, boots: machine.boots + 1, offSince: null, pods };
}
