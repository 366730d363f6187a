/**
 * The cluster map's captions for where the users' requests go. Each node's kube-proxy routes them by
 * the endpoints that it has last received, so one that is cut off keeps its old rules.
 */

import {
  findNodeInstance,
  getProvider,
  hasUsers,
  isAvailable,
  judgeUsers,
  listRoutes,
  listStored,
  listUnnoticedLostNodes,
  listUsedServices,
  type Status,
} from '../../../diagnosis/clusterStatus';
import { getSubject, isWorking } from '../../../diagnosis/instances';
import type { TypedNote } from '../../../diagnosis/notes';
import { hasDeadCall } from '../../../diagnosis/services/calls';
import { SECOND } from '../../../sim/base/kernel/time';
import type { Micros } from '../../../sim/base/kernel/types';
import { getObjectKey } from '../../../sim/kube/api/api';
import { isReady } from '../../../sim/kube/api/conditions';
import type { Service } from '../../../sim/kube/api/types';
import type { OldRoute } from '../../../sim/nodes/host/serviceTypes';
import { isRunning } from '../../../sim/nodes/kube-proxy/usersStatus';
import { LABELS } from '../../wording/mapLabels';
import { nameNodes } from '../../wording/nameNodes';
import type { Line } from '../story';
import { createLostMessage } from './details';
import type { MapCaptionWriter } from './memory';
import { listStoppedBackends } from './nodeFailures';
import { buildSentence } from './texts';

/** Adds a caption for the first user request that times out because its pod's node is down. */
export function readFailedRequest(writer: MapCaptionWriter, { reason, data }: TypedNote): void {
  if (reason !== 'requestEnded') return;
  const { source, result, destination } = data;
  if (source !== 'load' || result?.outcome !== 'timeout' || !destination) return;
  if (!writer.tryMention(`failed on ${destination.node}`, 1)) return;
  const instance = findNodeInstance(writer.status, destination.node);
  const isListed = listRoutes(writer.status).some(({ pod }) => pod === destination.pod);
  if (!instance || isWorking(instance) || !isListed || !writer.tryMention('requestFailed', 1))
    return;
  const node = getSubject(instance);
  writer.tell({
    kind: 'requestFailed',
    sentence: buildSentence('requestFailed', { node: instance.name }),
    subjects: ['users', 'service', node, `pod/${destination.pod}`],
    details: { message: createLostMessage('service', node, LABELS.request) },
  });
}

/** How long to wait for the users' requests to show a change of their routes. */
const MAX_VERDICT_WAIT_MICROS = 20 * SECOND;

function listOldRoutes({ users }: Status): OldRoute[] {
  return users.flatMap(({ oldRoutes }) => oldRoutes);
}

/** Whether some request is bound to fail, even if none has yet. */
export function hasDeadRoute(status: Status): boolean {
  if (listStoppedBackends(status).length > 0 || hasDeadCall(status)) return true;
  const routes = [...listRoutes(status), ...listOldRoutes(status)];
  return lacksCloudPath(status) || routes.some((route) => !isRunning(status.world.entities, route));
}

/** Whether users need a load balancer or a route that the provider does not have. */
export function lacksCloudPath(status: Status): boolean {
  const provider = getProvider(status);
  if (!provider?.carriesTraffic) return false;
  const hasRoute = (node: string) => provider.routes.some(({ targetNode }) => targetNode === node);
  const direct = listStored<Service>(status.world, 'services/specs')
    .filter(({ spec }) => spec.type !== 'LoadBalancer')
    .map(getObjectKey);
  const needsBalancer = listUsedServices(status.world).some((key) => !direct.includes(key));
  return (
    (needsBalancer && provider.loadBalancers.length === 0) ||
    listRoutes(status).some(({ node }) => !hasRoute(node))
  );
}

/** The users' verdict follows a change of the routes only after some requests. */
export function isVerdictBehind(status: Status, waited: Micros): boolean {
  if (!hasUsers(status) || waited >= MAX_VERDICT_WAIT_MICROS) return false;
  const verdict = judgeUsers(status);
  return verdict === null || verdict === (hasDeadRoute(status) ? 'served' : 'someFail');
}

/** Whether a kube-proxy that can reach the API server has yet to replace its old rules. */
export function isProxyBehind(status: Status): boolean {
  const behind = listOldRoutes(status).flatMap(({ from }) => findNodeInstance(status, from) ?? []);
  return behind.some(isWorking);
}

/** Only the controller manager removes an endpoint, so without it one outlives its pod. */
export function isDeletedPodListed(status: Status): boolean {
  if (isAvailable(status, 'controller-manager')) return false;
  const pods = new Set([...status.pods, ...status.terminatingPods].map(getObjectKey));
  return listRoutes(status).some(({ pod }) => pod !== '' && !pods.has(pod));
}

export function tellRouting(writer: MapCaptionWriter): void {
  const { status, memory } = writer;
  if (!hasUsers(status)) return;
  if (memory.isReroutingDue) tellRerouting(writer);
  const dead = listOldRoutes(status).filter((route) => !route.isRunning);
  const isFailing = status.users.some(({ verdict }) => verdict !== 'allServed');
  const isDead = dead.length > 0 || isDeletedPodListed(status);
  if (!isDead && memory.hasToldDeadRoute) writer.remember({ hasToldDeadRoute: false });
  if (!isDead || !isFailing || memory.hasToldDeadRoute) return;
  writer.remember({ hasToldDeadRoute: true });
  const subjects = ['service', 'users', 'controller-manager'];
  if (dead.length > 0) writer.tell(describeOldRules('failsOnOldRules', dead));
  else
    writer.tell({
      kind: 'stillListed',
      sentence: buildSentence('stillListed'),
      subjects,
      holdSeconds: 0,
    });
}

/** Waits until all silent nodes are NotReady, and the Service has dropped their pods. */
function tellRerouting(writer: MapCaptionWriter): void {
  const { status } = writer;
  const nodes = status.nodes.filter((node) => !isReady(node)).map(({ metadata }) => metadata.name);
  const routes = listRoutes(status);
  if (listUnnoticedLostNodes(status).length > 0 || routes.some(({ node }) => nodes.includes(node)))
    return;
  writer.remember({ isReroutingDue: false });
  const dropped = status.pods
    .filter((pod) => pod.status.podIP && nodes.includes(pod.spec.nodeName ?? ''))
    .map(getObjectKey);
  if (dropped.length === 0 || !writer.tryMention('endpoints')) return;
  const old = listOldRoutes(status);
  const kept = old.filter(({ pod }) => dropped.includes(pod));
  if (kept.length > 0) writer.tell(describeOldRules('keepsOldRules', kept));
  else if (old.length === 0)
    writer.tell({
      kind: 'endpoints',
      sentence: buildSentence(routes.length === 0 ? 'noEndpoints' : 'endpointRemoved'),
      subjects: ['service', 'users'],
      ...(routes.length > 0 && {
        details: { note: { on: 'service', text: LABELS.endpointRemoved } },
      }),
    });
}

function describeOldRules(
  key: 'keepsOldRules' | 'failsOnOldRules',
  routes: readonly OldRoute[],
): Line {
  const nodes = [...new Set(routes.map(({ from }) => from))];
  return {
    kind: 'oldRules',
    sentence: buildSentence(key, { node: nameNodes(nodes) }),
    subjects: ['service', 'users', ...nodes.map((node) => `node/${node}`)],
    details: { note: { on: 'service', text: LABELS.oldRules } },
  };
}
