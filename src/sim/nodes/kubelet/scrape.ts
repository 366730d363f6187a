/**
 * The kubelet's answer when metrics-server scrapes it, which ends up in `kubectl top`. Memory is
 * the present value. CPU is the time used between two scrapes, divided by that window
 * (metrics-server pkg/storage).
 *
 * Simplified: A first scrape reports the present usage, where metrics-server would wait for a
 * second one.
 */

import { sumBy } from '../../base/kernel/lists';
import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import {
  METRIC_RESOLUTION_SECONDS,
  SAMPLE_TTL_MICROS,
  type ScrapeResponse,
} from '../../kube/api/autoscalers';
import { formatTimestamp } from '../../kube/api/time';
import type { ResourceList } from '../../kube/api/types';
import type { KubeletContext } from '../host/kubeletContext';
import type { RuntimeContainer } from '../host/kubeletTypes';
import type { CpuReading } from '../host/serving/types';
import { copyKubelet } from '../host/updates';
import { advanceReading } from './cpuMeter';
import {
  computeContainerCpu,
  getContainerBytes,
  getPodMemoryBytes,
  getRunningContainers,
} from './usage';

/** A younger container has no sample yet (freshContainerMinMetricsResolution). */
const MIN_WINDOW_MICROS = 10 * SECOND;

interface CpuSample {
  readonly milliCpu: number;
  readonly seconds: number;
}

interface CpuSamples {
  readonly node: CpuSample;
  ofContainer(container: RuntimeContainer): CpuSample;
}

export function handleScrape(ctx: KubeletContext): void {
  const cpu = sampleCpu(ctx);
  const { state, now, event, effects } = ctx;
  const timestamp = formatTimestamp(state.epoch, now);
  const runtimePods = [...state.machine.pods.values()];
  const pods = runtimePods.flatMap((pod) => {
    const running = getRunningContainers(state.machine, pod, now);
    const [first] = running;
    if (!first || running.some(({ startedAt }) => now - startedAt < MIN_WINDOW_MICROS)) return [];
    return {
      metadata: { name: pod.name, namespace: pod.namespace },
      timestamp,
      window: formatWindow(cpu.ofContainer(first)),
      containers: running.map((container) => ({
        name: container.name,
        usage: formatUsage(cpu.ofContainer(container), getContainerBytes(container, 'memory', now)),
      })),
    };
  });
  const bytes = sumBy(runtimePods, (pod) => getPodMemoryBytes(state.machine, pod, now));
  const node = { timestamp, window: formatWindow(cpu.node), usage: formatUsage(cpu.node, bytes) };
  const body: ScrapeResponse = { type: 'Scraped', node, pods };
  effects.push({ kind: 'send', to: event.from, body });
}

const formatWindow = ({ seconds }: CpuSample): string => `${Number(seconds.toFixed(1))}s`;

function formatUsage({ milliCpu }: CpuSample, bytes: number): ResourceList {
  return { cpu: `${Math.round(milliCpu)}m`, memory: `${Math.floor(bytes / 1_024)}Ki` };
}

/** Reads the CPU meter, and keeps the reading for the same scraper's next visit. */
function sampleCpu(ctx: KubeletContext): CpuSamples {
  const { state, now, event } = ctx;
  const meter = state.cpuMeter;
  const latest = meter
    ? advanceReading(state, meter.latest, now)
    : { at: now, node: 0, byContainer: {} };
  const byScraper = { ...meter?.byScraper, [event.from]: latest };
  ctx.state = copyKubelet(state, { cpuMeter: { latest, byScraper } });
  const previous = meter?.byScraper[event.from];
  const hasWindow = previous && previous.at < now && now - previous.at <= SAMPLE_TTL_MICROS;
  return hasWindow ? averageBetween(previous, latest) : samplePresentUsage(ctx);
}

/** A container that started between the readings is averaged since its start. */
function averageBetween(previous: CpuReading, latest: CpuReading): CpuSamples {
  const average = (used: number, since: Micros): CpuSample => {
    const seconds = (latest.at - since) / SECOND;
    return { milliCpu: used / seconds, seconds };
  };
  return {
    node: average(latest.node - previous.node, previous.at),
    ofContainer: ({ id, startedAt }) => {
      const used = (latest.byContainer[id] ?? 0) - (previous.byContainer[id] ?? 0);
      return average(used, Math.max(previous.at, startedAt));
    },
  };
}

/** Without a recent reading to compare with, the present usage stands for a whole window. */
function samplePresentUsage({ state, now }: KubeletContext): CpuSamples {
  const getCpu = computeContainerCpu(state, now);
  const containers = [...state.machine.pods.values()].flatMap((pod) => pod.containers);
  const seconds = METRIC_RESOLUTION_SECONDS;
  return {
    node: { milliCpu: sumBy(containers, (container) => getCpu(container).used), seconds },
    ofContainer: (container) => ({ milliCpu: getCpu(container).used, seconds }),
  };
}
