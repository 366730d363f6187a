/**
 * To model a large cluster cheaply, a scenario's `standsFor` lets one simulated object, node or
 * client count as many real ones. That number is its weight.
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { isLegacyToken } from '../../../kube/api/accountTokens';
import type { KubeObject, Pod } from '../../../kube/api/types';
import type { ObjectRule } from '../../../kube/config/apiServerSpec';
import { podKind } from '../kinds/podKind';
import type { InFlightRequest, WatchCache } from '../types';
import type { LoadSettings } from './types';

/** The size of an object as JSON. */
const getJsonBytes = memoizeByIdentity((object: object) => JSON.stringify(object).length);

export function getObjectWeight(settings: LoadSettings, object: KubeObject): number {
  const rule = settings.standsFor.objects.find((candidate) => matchesRule(object, candidate));
  return rule?.count ?? getNodeWeight(settings, getOwningNode(object));
}

/** A field that the rule leaves out matches any object. */
function matchesRule(object: KubeObject, { kind, namespace, name, label }: ObjectRule): boolean {
  return (
    kind === object.kind &&
    (namespace === undefined || namespace === object.metadata.namespace) &&
    (name === undefined || name === object.metadata.name) &&
    (label === undefined || hasLabel(object, label))
  );
}

function hasLabel({ metadata }: KubeObject, label: string): boolean {
  const [key = '', value] = label.split('=');
  return metadata.labels?.[key] === value;
}

function getOwningNode(object: KubeObject): string {
  const { kind, metadata } = object;
  if (kind === 'Pod') return (object as Pod).spec?.nodeName ?? '';
  const isNodeLease = kind === 'Lease' && metadata.namespace === 'kube-node-lease';
  return kind === 'Node' || isNodeLease ? metadata.name : '';
}

export function getNodeWeight({ standsFor, workers }: LoadSettings, node: string): number {
  return workers.includes(node) ? standsFor.worker : 1;
}

/** Returns the key of the pod that a request's token is bound to, or ''. */
export function getClientPod({ identity }: InFlightRequest): string {
  const claims = identity?.claims;
  if (claims === undefined || isLegacyToken(claims)) return '';
  const { namespace, pod } = claims['kubernetes.io'];
  return pod === undefined ? '' : `${namespace}/${pod.name}`;
}

/** Returns the weight of the client's pod, or else of the node that the client runs on. */
export function getClientWeight(
  settings: LoadSettings,
  cache: WatchCache,
  inFlight: InFlightRequest,
): number {
  const pod = cache.objects.get(podKind.prefix + getClientPod(inFlight));
  if (pod !== undefined) return getObjectWeight(settings, pod);
  // A client's ID is its kind and its host, such as `kubelet/node-a`.
  const { client } = inFlight.request;
  const host = client.slice(client.indexOf('/') + 1);
  return getNodeWeight(settings, host);
}

/** A number of real objects, and their total size as JSON. */
export interface Volume {
  readonly count: number;
  readonly bytes: number;
}

export function measureObjects(settings: LoadSettings, objects: Iterable<KubeObject>): Volume {
  let count = 0;
  let bytes = 0;
  for (const object of objects) {
    const weight = getObjectWeight(settings, object);
    count += weight;
    bytes += weight * getJsonBytes(object);
  }
  return { count, bytes };
}
