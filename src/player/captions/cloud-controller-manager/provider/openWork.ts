/** Finds what the cloud's controllers have yet to do, by comparing the cluster with its provider. */

import type { ControllerId } from '../../../../actions/controllerSwitches';
import { getObjectKey } from '../../../../sim/kube/api/api';
import { isReady } from '../../../../sim/kube/api/conditions';
import { getProvider, hasAddress, isUninitialized, type Status } from '../../map/status';
import type { Sentence } from '../../sentences';
import { say } from './texts';

export interface OpenWork {
  /** Null for the CSI driver. */
  readonly controller: ControllerId | null;
  /** What stays undone meanwhile. */
  readonly undone: Sentence;
}

export function listOpenWork(status: Status): OpenWork[] {
  const provider = getProvider(status);
  if (provider === undefined) return [];
  const work: OpenWork[] = [];
  const add = (controller: ControllerId | null, undone: Sentence): void => {
    work.push({ controller, undone });
  };
  const names = status.nodes.map(({ metadata }) => metadata.name);
  for (const item of status.nodes) {
    const node = item.metadata.name;
    const isDeleted = provider.machines.some((it) => it.name === node && it.state === 'deleted');
    const hasRoute = provider.routes.some(({ targetNode }) => targetNode === node);
    if (isDeleted && !isReady(item)) add('cloudNode', say('nodeStays', { node }));
    else if (isUninitialized(item)) add('cloudNode', say('staysUninitialized', { node }));
    else if (!isDeleted && !hasRoute) add('route', say('hasNoRoute', { node }));
  }
  const stale = provider.routes.find(({ targetNode }) => !names.includes(targetNode));
  if (stale) add('route', say('routeStays', { node: stale.targetNode }));
  for (const service of status.balancers) {
    const { name, deletionTimestamp } = service.metadata;
    const hosts = provider.loadBalancers.find((it) => it.service === getObjectKey(service))?.hosts;
    if (deletionTimestamp) add('service', say('balancerStays', { name }));
    else if (!hasAddress(service)) add('service', say('staysPending', { name }));
    else if (hosts && hosts.toSorted().join() !== names.toSorted().join())
      add('service', say('hostsOutdated', { name }));
  }
  const waiting = status.pods.find(
    ({ spec, status: { phase } }) =>
      phase === 'Pending' &&
      spec.volumes?.some((volume) => volume.persistentVolumeClaim) &&
      !provider.volumes.some(({ attachedTo }) => attachedTo === spec.nodeName),
  );
  if (waiting) add(null, say('awaitsDisk', { name: waiting.metadata.name }));
  return work;
}
