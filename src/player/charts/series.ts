/** Turns samples into the lines of the charts, and chooses the charts that are worth drawing. */

import { CHART_NAMES, type ChartName, MAX_CHARTS } from '../../sim/inspection/chartNames';
import type { ChartSeries, UsersSeries } from '../../sim/inspection/chartsView';
import { sumBy } from '../../sim/kernel/lists';
import { SECOND } from '../../sim/kernel/time';
import {
  type Distribution,
  estimateQuantile,
  FSYNC_BOUNDS,
  mergeDistributions,
  REQUEST_BOUNDS,
  subtractDistribution,
} from '../../sim/metrics/distribution';
import { DNS_WORKLOAD, type Sample, type WorkloadSample } from './sample';

/** Rates, shares and percentiles are those of at least this much time before a sample. */
const WINDOW_MICROS = 5 * SECOND;

interface Process {
  readonly name: string;
  readonly isRunning: boolean;
  readonly starts: number;
}

/** A sample, the one at the start of its window, and the ID of the workload to draw. */
interface Window {
  readonly now: Sample;
  readonly before: Sample;
  readonly workload: string;
}

interface ChartSource {
  read(window: Window): number | null;
  /** The ID of what is measured. Of several processes, it is the one that is worst off. */
  getSubject(window: Window): string;
  countRestarts?(sample: Sample, workload: string): number;
  /** The values must spread by this much to count as moving. */
  readonly minSpread: number;
}

const listRunning = <P extends Process>(all: readonly P[]) => all.filter((it) => it.isRunning);

/** A counter starts at 0 with its process, so an earlier process's reading does not count. */
function findEarlier<P extends Process>(process: P, earlier: readonly P[]): P | undefined {
  return earlier.find(
    ({ name, starts, isRunning }) =>
      name === process.name && starts === process.starts && isRunning,
  );
}

function readRate({ now, before }: Window, counter: 'responses' | 'tooManyRequests') {
  const servers = listRunning(now.apiServers);
  if (servers.length === 0 || now.at === before.at) return null;
  const increase = sumBy(
    servers,
    (server) => server[counter] - (findEarlier(server, before.apiServers)?.[counter] ?? 0),
  );
  return (increase * SECOND) / (now.at - before.at);
}

function subtract(later: Distribution, earlier: Distribution | undefined): Distribution {
  return earlier === undefined ? later : subtractDistribution(later, earlier);
}

function readLatency({ now, before }: Window): number | null {
  const [first, ...others] = listRunning(now.apiServers).map((server) =>
    subtract(server.requestDurations, findEarlier(server, before.apiServers)?.requestDurations),
  );
  if (first === undefined) return null;
  const all = others.reduce((sum, other) => mergeDistributions(sum, other), first);
  return estimateQuantile(all, REQUEST_BOUNDS, 0.99);
}

function findSlowestDisk({ now, before }: Window) {
  return listRunning(now.etcd)
    .flatMap((member) => {
      const earlier = findEarlier(member, before.etcd)?.fsyncDurations;
      const seconds = estimateQuantile(
        subtract(member.fsyncDurations, earlier),
        FSYNC_BOUNDS,
        0.99,
      );
      return seconds === null ? [] : { name: member.name, seconds };
    })
    .sort((a, b) => b.seconds - a.seconds)[0];
}

function readMax<P extends Process>(all: readonly P[], read: (process: P) => number) {
  const running = listRunning(all);
  return running.length === 0 ? null : Math.max(...running.map(read));
}

function readSum<P extends Process>(all: readonly P[], read: (process: P) => number) {
  const running = listRunning(all);
  return running.length === 0 ? null : sumBy(running, read);
}

/** Totals fall when a load replaces pods as the users. */
const getIncrease = (later: number, earlier: number) => (later < earlier ? later : later - earlier);

function readServedShare({ now, before }: Window): number | null {
  const served = getIncrease(now.users.served, before.users.served);
  const all = served + getIncrease(now.users.failed, before.users.failed);
  return all === 0 ? null : (100 * served) / all;
}

function getApiServer({ now: { apiServers } }: Window): string {
  const [worst] = apiServers.toSorted(
    (a, b) => Number(a.isRunning) - Number(b.isRunning) || b.memoryBytes - a.memoryBytes,
  );
  return `apiserver/${worst?.name}`;
}

function findWorkload({ workloads }: Sample, id: string): WorkloadSample | undefined {
  return workloads.find((workload) => workload.id === id);
}

function defineWorkloadChart(field: 'milliCpu' | 'ready' | 'bytes', minSpread: number, id = '') {
  return {
    read: ({ now, workload }) => findWorkload(now, id || workload)?.[field] ?? null,
    getSubject: ({ workload }) => id || workload,
    ...(field === 'bytes' && {
      countRestarts: (sample, workload) => findWorkload(sample, id || workload)?.restarts ?? 0,
    }),
    minSpread,
  } satisfies ChartSource;
}

const MIB = 2 ** 20;

const SOURCES: Readonly<Record<ChartName, ChartSource>> = {
  users: {
    read: readServedShare,
    getSubject: ({ now: { users } }) =>
      users.lastFailure?.subject ?? `service/${users.services[0] ?? ''}`,
    minSpread: 0,
  },
  requests: { read: (it) => readRate(it, 'responses'), getSubject: getApiServer, minSpread: 100 },
  latency: { read: readLatency, getSubject: getApiServer, minSpread: 0.5 },
  rejected: {
    read: (it) => readRate(it, 'tooManyRequests'),
    getSubject: getApiServer,
    minSpread: 0.1,
  },
  queued: {
    read: ({ now }) => readSum(now.apiServers, ({ inQueue }) => inQueue),
    getSubject: getApiServer,
    minSpread: 5,
  },
  memory: {
    read: ({ now }) => readMax(now.apiServers, ({ memoryBytes }) => memoryBytes),
    getSubject: getApiServer,
    countRestarts: ({ apiServers }) => sumBy(apiServers, ({ starts }) => Math.max(0, starts - 1)),
    minSpread: 100 * MIB,
  },
  fsync: {
    read: (it) => findSlowestDisk(it)?.seconds ?? null,
    getSubject: (it) => {
      const member = findSlowestDisk(it);
      return member === undefined ? 'etcd' : `etcd/${member.name}`;
    },
    minSpread: 0.05,
  },
  leader: {
    read: ({ now }) => readSum(now.etcd, ({ hasLeader }) => Number(hasLeader)),
    getSubject: () => 'etcd',
    minSpread: 1,
  },
  database: {
    read: ({ now }) => readMax(now.etcd, ({ dbBytes }) => dbBytes),
    getSubject: () => 'etcd',
    minSpread: MIB,
  },
  pending: {
    read: ({ now }) => now.pendingPods,
    getSubject: ({ workload }) => workload,
    minSpread: 1,
  },
  cpu: defineWorkloadChart('milliCpu', 50),
  replicas: defineWorkloadChart('ready', 1),
  podMemory: defineWorkloadChart('bytes', 20 * MIB),
  dns: defineWorkloadChart('bytes', 10 * MIB, DNS_WORKLOAD),
};

/** Causes come before their echoes. */
const PRIORITY: readonly ChartName[] = [
  'users',
  'leader',
  'fsync',
  'latency',
  'rejected',
  'memory',
  'dns',
  'cpu',
  'replicas',
  'pending',
  'podMemory',
  'database',
  'queued',
  'requests',
];
/** These fill the places that nothing moving takes. */
const FALLBACKS: readonly ChartName[] = ['replicas', 'requests', 'latency', 'memory', 'pending'];

export function buildUsersSeries(samples: readonly Sample[]): UsersSeries {
  const listIncreases = (outcome: 'served' | 'failed') =>
    samples.map(({ users }, i) => getIncrease(users[outcome], samples[i - 1]?.users[outcome] ?? 0));
  const failed = listIncreases('failed');
  return {
    served: listIncreases('served'),
    failed,
    failures: samples.map(({ users }, i) => (failed[i] === 0 ? null : users.lastFailure)),
  };
}

/** `current` is the sample at the cursor. */
export function buildSeries(
  names: readonly ChartName[],
  samples: readonly Sample[],
  current: Sample,
): ChartSeries[] {
  const workload = chooseWorkload(samples);
  const openWindow = (now: Sample): Window => {
    const before = samples.findLast(({ at }) => at <= now.at - WINDOW_MICROS) ?? samples[0] ?? now;
    return { now, before, workload };
  };
  const [windows, latest] = [samples.map(openWindow), openWindow(current)];
  return names.map((name) => {
    const { read, getSubject, countRestarts } = SOURCES[name];
    const counts = samples.map((sample) => countRestarts?.(sample, workload) ?? 0);
    const subject = getSubject(latest);
    const isNamed = name === 'fsync' ? subject !== 'etcd' : WORKLOAD_CHARTS.includes(name);
    const about =
      name === 'users' ? (samples.at(-1)?.users.services ?? []) : isNamed ? [subject] : [];
    return {
      name,
      subject,
      about: about.map((id) => id.slice(id.lastIndexOf('/') + 1)).join(', '),
      values: windows.map(read),
      current: read(latest),
      restarts: samples.flatMap(({ at }, i) => {
        const added = (counts[i] ?? 0) - (counts[i - 1] ?? counts[i] ?? 0);
        return Array.from({ length: Math.max(0, added) }, () => at);
      }),
    };
  });
}

const WORKLOAD_CHARTS: readonly ChartName[] = ['cpu', 'replicas', 'podMemory'];

/** The workload behind the busiest Service, or else the user's workload with the most CPU. */
function chooseWorkload(samples: readonly Sample[]): string {
  const [service = ''] = samples.at(-1)?.users.services ?? [];
  const all = samples.flatMap(({ workloads }) => workloads);
  const serving = all.findLast(({ services }) => services.includes(service));
  if (serving !== undefined) return serving.id;
  const own = all.filter(({ id }) => !id.includes('/kube-system/'));
  return own.sort((a, b) => (b.milliCpu ?? 0) - (a.milliCpu ?? 0))[0]?.id ?? '';
}

/** What a cluster does while it starts is no news. */
const START_MICROS = 10 * SECOND;

export function chooseCharts(
  all: readonly ChartSeries[],
  samples: readonly Sample[],
): ChartSeries[] {
  const first = samples.findIndex(({ at }) => at >= START_MICROS);
  const listValues = (name: ChartName) =>
    (all.find((series) => series.name === name)?.values ?? [])
      .slice(Math.max(0, first))
      .filter((value) => value !== null);
  const isMoving = (name: ChartName) => {
    const values = listValues(name);
    const hasRestarted = all.some((series) => series.name === name && series.restarts.length > 0);
    // These two have a gap only while their processes are down.
    const hasGap =
      /^(leader|memory)$/.test(name) && values.length < samples.length - Math.max(0, first);
    return (
      hasRestarted || hasGap || Math.max(...values) - Math.min(...values) >= SOURCES[name].minSpread
    );
  };
  const fallbacks = FALLBACKS.filter((name) => listValues(name).length > 0);
  const chosen = [...new Set([...PRIORITY.filter(isMoving), ...fallbacks])].slice(0, MAX_CHARTS);
  return all
    .filter(({ name }) => chosen.includes(name))
    .sort((a, b) => CHART_NAMES.indexOf(a.name) - CHART_NAMES.indexOf(b.name));
}
