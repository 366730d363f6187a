import { METRICS, type PodMetrics, RESOLUTION, type Scraped } from '../../../kube/autoscalers';
import { wake } from '../../../kube/daemon';
import { matches, readSelector } from '../../../kube/labelSelectors';
import { sinceStart } from '../../../kube/time';
import type { Reply, RequestInfo } from '../types';
import { objectsUnder } from './cache';
import { REGISTRY, type ServerTurn } from './etcd';
import { badRequest } from './status';

/**
 * What metrics-server does, where a scenario has `metrics`: it asks all kubelets, and serves what they said last. The
 * real one is a pod behind an APIService; here each API server does it itself.
 */

const EVERY = RESOLUTION * 1_000_000;

export function scrape(turn: ServerTurn): void {
  const { metrics, nodes } = turn.state;
  if (metrics === undefined) return;
  for (const node of nodes)
    turn.effects.push({ kind: 'send', to: `kubelet/${node}`, body: { type: 'Scrape' } });
  wake(turn, 'scrape', EVERY, { type: 'SCRAPE' });
}

export function hearScraped(turn: ServerTurn): void {
  const { from, body } = turn.event;
  const metrics = { ...turn.state.metrics, [from.slice('kubelet/'.length)]: body as Scraped };
  turn.state = { ...turn.state, metrics };
}

/** Who has not answered the next scrape within --kubelet-request-timeout is forgotten. */
const KEPT = EVERY + 10_000_000;

const RESOURCES = [
  {
    name: 'nodes',
    singularName: '',
    namespaced: false,
    kind: 'NodeMetrics',
    verbs: ['get', 'list'],
  },
  { name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['get', 'list'] },
];

/** null = it serves no such thing. */
export function serveMetrics(turn: ServerTurn, info: RequestInfo): Reply | null {
  const { metrics, epoch } = turn.state;
  if (metrics === undefined || `${info.group}/${info.version}` !== METRICS) return null;
  if (!info.isResource)
    return {
      code: 200,
      body: {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: METRICS,
        resources: RESOURCES,
      },
    };
  const served = RESOURCES.find(
    ({ name, verbs }) => name === info.resource && verbs.includes(info.verb),
  );
  if (served === undefined) return null;
  const selector = readSelector(info.query.labelSelector ?? '');
  if (typeof selector === 'string') return { code: 400, body: badRequest(selector) };
  const samples = new Map<string, PodMetrics | Scraped['node']>();
  for (const [name, { node, pods }] of Object.entries(metrics)) {
    if (turn.now - sinceStart(epoch, node.timestamp) > KEPT) continue;
    samples.set(`/${name}`, node);
    for (const pod of pods) samples.set(`${pod.metadata.namespace}/${pod.metadata.name}`, pod);
  }
  const place = served.namespaced ? `pods/${info.namespace && `${info.namespace}/`}` : 'minions/';
  const items = objectsUnder(turn, REGISTRY + place).flatMap(
    ({ metadata: { name, namespace = '', labels = {} } }) => {
      const sample = samples.get(`${namespace}/${name}`);
      const isAsked = name === (info.name || name) && matches(selector, labels);
      return sample && isAsked
        ? { ...sample, metadata: { name, ...(namespace && { namespace }), labels } }
        : [];
    },
  );
  if (info.name === '')
    return {
      code: 200,
      body: { kind: `${served.kind}List`, apiVersion: METRICS, metadata: {}, items },
    };
  return items[0]
    ? { code: 200, body: { kind: served.kind, apiVersion: METRICS, ...items[0] } }
    : null;
}
