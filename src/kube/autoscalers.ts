import type { Condition, KubeObject, ResourceList } from './types';

/** `autoscaling/v2`, and the metrics that it goes by. */

export interface Autoscaler extends KubeObject {
  readonly kind: 'HorizontalPodAutoscaler';
  readonly spec: {
    readonly scaleTargetRef: Reference;
    readonly minReplicas: number;
    readonly maxReplicas: number;
    readonly metrics: readonly Metric[];
    readonly behavior?: { readonly scaleUp: Rules; readonly scaleDown: Rules };
  };
  readonly status: {
    readonly lastScaleTime?: string;
    readonly currentReplicas?: number;
    readonly desiredReplicas?: number;
    readonly currentMetrics?: readonly Metric[] | null;
    readonly conditions?: readonly Condition[];
  };
}
export interface Reference {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
}
export const SOURCES = ['object', 'external', 'pods', 'resource', 'containerResource'] as const;
export type SourceName = (typeof SOURCES)[number];
export type Metric = { readonly type: string } & Readonly<Partial<Record<SourceName, Source>>>;
export interface Source {
  readonly name?: string;
  readonly container?: string;
  readonly metric?: { readonly name: string };
  readonly describedObject?: Reference;
  readonly target: Amount;
  readonly current?: Amount;
}
interface Amount {
  readonly type?: string;
  readonly value?: string;
  readonly averageValue?: string;
  readonly averageUtilization?: number;
}
export interface Rules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy: string;
  readonly policies: readonly {
    readonly type: string;
    readonly value: number;
    readonly periodSeconds: number;
  }[];
}

export function sourceOf({ type }: Metric): SourceName | undefined {
  return SOURCES.find((name) => name.replace(/^./, (first) => first.toUpperCase()) === type);
}

export const METRICS = 'metrics.k8s.io/v1beta1';

export interface PodMetrics {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly timestamp: string;
  /** `15s`: the time before `timestamp` of which it speaks. */
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: ResourceList }[];
}

/** Seconds between two scrapes (--metric-resolution in the manifest of metrics-server). */
export const RESOLUTION = 15;

/** A kubelet's answer to a `Scrape`, which stands for GET /metrics/resource. */
export interface Scraped {
  readonly type: 'Scraped';
  readonly node: Pick<PodMetrics, 'timestamp' | 'window'> & { readonly usage: ResourceList };
  readonly pods: readonly PodMetrics[];
}
