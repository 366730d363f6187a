/** Types of `autoscaling/v2` and of the metrics that it uses. */

import type { Condition, KubeObject, ResourceList } from './types';

export interface Autoscaler extends KubeObject {
  readonly kind: 'HorizontalPodAutoscaler';
  readonly spec: {
    readonly scaleTargetRef: ScaleTargetReference;
    readonly minReplicas: number;
    readonly maxReplicas: number;
    readonly metrics: readonly Metric[];
    readonly behavior?: { readonly scaleUp: ScalingRules; readonly scaleDown: ScalingRules };
  };
  readonly status: {
    readonly observedGeneration?: number;
    readonly lastScaleTime?: string;
    readonly currentReplicas?: number;
    readonly desiredReplicas?: number;
    readonly currentMetrics?: readonly Metric[] | null;
    readonly conditions?: readonly Condition[];
  };
}
export interface ScaleTargetReference {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
}
export const METRIC_SOURCE_FIELDS = [
  'object',
  'external',
  'pods',
  'resource',
  'containerResource',
] as const;
export type MetricSourceName = (typeof METRIC_SOURCE_FIELDS)[number];
export type Metric = { readonly type: string } & Readonly<
  Partial<Record<MetricSourceName, MetricSource>>
>;
export interface MetricSource {
  readonly name?: string;
  readonly container?: string;
  readonly metric?: { readonly name: string };
  readonly describedObject?: ScaleTargetReference;
  readonly target: MetricTarget;
  readonly current?: MetricTarget;
}
interface MetricTarget {
  readonly type?: string;
  readonly value?: string;
  readonly averageValue?: string;
  readonly averageUtilization?: number;
}
export interface ScalingRules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy: string;
  /** A quantity, such as `50m` for 5 %. */
  readonly tolerance?: string;
  readonly policies: readonly {
    readonly type: string;
    readonly value: number;
    readonly periodSeconds: number;
  }[];
}

export function getMetricSourceName({ type }: Metric): MetricSourceName | undefined {
  return METRIC_SOURCE_FIELDS.find(
    (name) => name.replace(/^./, (first) => first.toUpperCase()) === type,
  );
}

export const METRICS_API_VERSION = 'metrics.k8s.io/v1beta1';

export interface PodMetrics {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly timestamp: string;
  /** The interval before `timestamp` that the sample covers, such as `15s`. */
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: ResourceList }[];
}

/** The scrape interval (--metric-resolution in the manifest of metrics-server). */
export const METRIC_RESOLUTION_SECONDS = 15;
/** A node's samples expire if it does not answer the next scrape within --kubelet-request-timeout. */
export const SAMPLE_TTL_MICROS = (METRIC_RESOLUTION_SECONDS + 10) * 1_000_000;

/** A kubelet's response to a `Scrape`, which models GET /metrics/resource. */
export interface ScrapeResponse {
  readonly type: 'Scraped';
  readonly node: Pick<PodMetrics, 'timestamp' | 'window'> & { readonly usage: ResourceList };
  readonly pods: readonly PodMetrics[];
}

/** An `autoscaling/v1` Scale: a workload's desired and current replicas. */
export interface Scale extends KubeObject {
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number; readonly selector?: string };
}
