/**
 * Models metrics-server, for scenarios with `metrics` or with the add-on: it scrapes all kubelets and serves their
 * latest samples. The real one is a pod behind an APIService; here each API server does the work
 * itself.
 */

import {
  METRIC_RESOLUTION_SECONDS,
  METRICS_API_VERSION,
  type PodMetrics,
  SAMPLE_TTL_MICROS,
  type ScrapeResponse,
} from '../../../kube/api/autoscalers';
import { matchesRequirements, parseSelectorOrError } from '../../../kube/api/labelSelectors';
import { setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import { toRunMicros } from '../../../kube/api/time';
import type { Reply, RequestInfo } from '../types';
import { type ApiServerContext, REGISTRY_PREFIX } from './etcdClient';
import { getListOptions } from './requestOptions';
import { badRequestStatus } from './status';
import { listCachedByPrefix } from './watchCache';

const SCRAPE_INTERVAL_MICROS = METRIC_RESOLUTION_SECONDS * 1_000_000;

export function scrapeKubelets(ctx: ApiServerContext): void {
  const { metrics, nodes } = ctx.state;
  if (metrics === undefined) return;
  for (const node of nodes)
    ctx.effects.push({ kind: 'send', to: `kubelet/${node}`, body: { type: 'Scrape' } });
  setProcessTimer(ctx, 'scrape', SCRAPE_INTERVAL_MICROS, { type: 'SCRAPE' });
}

export function followMetricsAddon(ctx: ApiServerContext, isAvailable: boolean): void {
  const { metrics, hasMetricsAddon } = ctx.state;
  if (isAvailable ? metrics !== undefined : !hasMetricsAddon) return;
  ctx.state = { ...ctx.state, metrics: isAvailable ? {} : undefined, hasMetricsAddon: isAvailable };
  scrapeKubelets(ctx);
}

export function onScrapeResponse(ctx: ApiServerContext): void {
  if (ctx.state.metrics === undefined) return;
  const { from, body } = ctx.event;
  const metrics = { ...ctx.state.metrics, [from.slice('kubelet/'.length)]: body as ScrapeResponse };
  updateState(ctx, { metrics });
}

const METRICS_RESOURCES = [
  {
    name: 'nodes',
    singularName: '',
    namespaced: false,
    kind: 'NodeMetrics',
    verbs: ['get', 'list'],
  },
  { name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['get', 'list'] },
];

/** Returns null if the request is not for something that the metrics API serves. */
export function serveMetrics(ctx: ApiServerContext, info: RequestInfo): Reply | null {
  const { metrics, epoch } = ctx.state;
  if (metrics === undefined || `${info.group}/${info.version}` !== METRICS_API_VERSION) return null;
  if (!info.isResource)
    return {
      code: 200,
      body: {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: METRICS_API_VERSION,
        resources: METRICS_RESOURCES,
      },
    };
  const resource = METRICS_RESOURCES.find(
    ({ name, verbs }) => name === info.resource && verbs.includes(info.verb),
  );
  if (resource === undefined) return null;
  const selector = parseSelectorOrError(getListOptions(info).labelSelector);
  if (typeof selector === 'string') return { code: 400, body: badRequestStatus(selector) };
  const samples = new Map<string, PodMetrics | ScrapeResponse['node']>();
  for (const [name, { node, pods }] of Object.entries(metrics)) {
    if (ctx.now - toRunMicros(epoch, node.timestamp) > SAMPLE_TTL_MICROS) continue;
    samples.set(`/${name}`, node);
    for (const pod of pods) samples.set(`${pod.metadata.namespace}/${pod.metadata.name}`, pod);
  }
  const keyPrefix = resource.namespaced
    ? `pods/${info.namespace && `${info.namespace}/`}`
    : 'minions/';
  const items = listCachedByPrefix(ctx, REGISTRY_PREFIX + keyPrefix).flatMap(
    ({ metadata: { name, namespace = '', labels = {} } }) => {
      const sample = samples.get(`${namespace}/${name}`);
      const isSelected = name === (info.name || name) && matchesRequirements(selector, labels);
      return sample && isSelected
        ? { ...sample, metadata: { name, ...(namespace && { namespace }), labels } }
        : [];
    },
  );
  if (info.name === '')
    return {
      code: 200,
      body: { kind: `${resource.kind}List`, apiVersion: METRICS_API_VERSION, metadata: {}, items },
    };
  return items[0]
    ? { code: 200, body: { kind: resource.kind, apiVersion: METRICS_API_VERSION, ...items[0] } }
    : null;
}
