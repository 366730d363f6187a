/**
 * The Deployment controller.
 *
 * Simplified: The `pod-template-hash` is computed over JSON, so it differs from the real one.
 * Rollback by annotation is absent.
 */

import { canonicalJson } from '../../../../base/kernel/json';
import { getObjectKey } from '../../../../kube/api/api';
import { selectorMatches } from '../../../../kube/api/labelSelectors';
import type { Deployment, Pod, ReplicaSet } from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  resolveControllerRef,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  defineController,
} from '../../../../kube/controller-runtime/controller';
import { deploymentChart } from './chart';
import { DeploymentSync } from './sync';

/**
 * Rolls a Deployment from one version to the next by scaling its ReplicaSets
 * (pkg/controller/deployment).
 */
export const deploymentController = defineController<null>({
  name: 'deployment-controller',
  workers: 'concurrent-deployment-syncs',
  retries: 15,
  memory: null,
  eventHandlers: {
    deployments: onDeploymentChange,
    replicasets: onReplicaSetChange,
    pods: onPodChange,
  },
  sync: (ctx) => {
    const deployment = getCached(ctx.caches, 'deployments', ctx.key);
    return deploymentChart.run(ctx, deployment && new DeploymentSync(ctx, deployment));
  },
});

function onDeploymentChange(
  { object }: InformerChange<Deployment>,
  ctx: ControllerContext<null>,
): void {
  ctx.enqueue(getObjectKey(object));
}

function onReplicaSetChange(
  { type, object: replicaSet, before }: InformerChange<ReplicaSet>,
  ctx: ControllerContext<null>,
): void {
  const { caches } = ctx;
  const queueOwner = (candidate: ReplicaSet) => {
    const owner = resolveControllerRef(caches, 'deployments', 'Deployment', candidate);
    if (owner !== null) ctx.enqueue(getObjectKey(owner));
  };
  const controllerChanged =
    before !== null && getControllerRef(before)?.uid !== getControllerRef(replicaSet)?.uid;
  if (controllerChanged) queueOwner(before);
  if (getControllerRef(replicaSet) !== null) {
    queueOwner(replicaSet);
    return;
  }
  if (type === 'deleted' || replicaSet.metadata.deletionTimestamp !== undefined) return;
  // The ReplicaSet is an orphan, so a matching Deployment may adopt it.
  const labelsChanged =
    canonicalJson(before?.metadata.labels) !== canonicalJson(replicaSet.metadata.labels);
  if (before !== null && !labelsChanged && !controllerChanged) return;
  for (const candidate of listCachedInNamespace(
    caches,
    'deployments',
    replicaSet.metadata.namespace,
  ))
    if (selectorMatches(candidate.spec.selector, replicaSet.metadata.labels))
      ctx.enqueue(getObjectKey(candidate));
}

/** A Deployment with the Recreate strategy waits for its last old pod to be deleted. */
function onPodChange({ type, object }: InformerChange<Pod>, ctx: ControllerContext<null>): void {
  if (type !== 'deleted') return;
  const replicaSet = resolveControllerRef(ctx.caches, 'replicasets', 'ReplicaSet', object);
  if (replicaSet === null) return;
  const owner = resolveControllerRef(ctx.caches, 'deployments', 'Deployment', replicaSet);
  if (owner?.spec.strategy.type === 'Recreate') ctx.enqueue(getObjectKey(owner));
}
