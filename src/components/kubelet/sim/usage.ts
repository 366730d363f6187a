import type { Micros } from '../../../kernel/types';
import { milliValueOf, unitsOf } from '../../../kube/quantity';
import type { Container } from '../../../kube/types';
import type {
  Cgroup,
  CpuUse,
  KubeletState,
  Machine,
  RuntimeContainer,
  RuntimePod,
  Scarce,
} from '../types';

/** What programs really use of their machine. It follows from the time alone, and no scheduler hears of it. */

/** pkg/kubelet/cm/helpers_linux.go, MilliCPUToShares. */
const SHARES = { perCpu: 1_024, least: 2 };

export function cgroupOf({ resources }: Container): Cgroup {
  const shares = Math.floor((milliValueOf(resources?.requests?.cpu) * SHARES.perCpu) / 1_000);
  return {
    shares: Math.max(SHARES.least, shares),
    milliCpu: milliValueOf(resources?.limits?.cpu),
    bytes: unitsOf(resources?.limits?.memory),
  };
}

function runningIn({ offSince }: Machine, pod: RuntimePod, now: Micros): RuntimeContainer[] {
  return offSince === null ? pod.containers.filter(({ end }) => end === null || end.at > now) : [];
}

/** Nobody gets more than the limit; where the machine has too little, it is shared in proportion to requests. */
export function cpuUse({ machine, spec }: KubeletState, now: Micros): (pod: RuntimePod) => CpuUse {
  const most = ({ program: { uses }, cgroup }: RuntimeContainer) =>
    Math.min(uses.milliCpu, cgroup.milliCpu || uses.milliCpu);
  // The modest first: what they leave of their share goes to the others.
  const all = [...machine.pods.values()]
    .flatMap((pod) => runningIn(machine, pod, now))
    .sort((a, b) => most(a) / a.cgroup.shares - most(b) / b.cgroup.shares);
  let left = milliValueOf(spec.capacity.cpu);
  let shares = sumOf(all, ({ cgroup }) => cgroup.shares);
  const given = new Map<RuntimeContainer, number>();
  for (const one of all) {
    const used = Math.min(most(one), Math.floor((left * one.cgroup.shares) / shares));
    given.set(one, used);
    left -= used;
    shares -= one.cgroup.shares;
  }
  return (pod) => {
    const own = runningIn(machine, pod, now);
    return {
      used: sumOf(own, (one) => given.get(one) ?? 0),
      wanted: sumOf(own, ({ program }) => program.uses.milliCpu),
    };
  };
}

/** Bytes. */
export function memoryUse(machine: Machine, pod: RuntimePod, now: Micros): number {
  return sumOf(runningIn(machine, pod, now), (one) => bytesUsed(one, 'memory', now));
}

export function bytesUsed(container: RuntimeContainer, resource: Scarce, now: Micros): number {
  const { uses } = container.program;
  const { bytes = 0, grows = 0 } = (resource === 'memory' ? uses : uses.disk) ?? {};
  return Math.floor(bytes + (grows * (now - container.startedAt)) / 1_000_000);
}

export function sumOf<T>(all: readonly T[], amount: (one: T) => number): number {
  return all.reduce((sum, one) => sum + amount(one), 0);
}
