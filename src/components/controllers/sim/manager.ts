/** Assembles kube-controller-manager from its controllers. */

import type { ComponentModule, RunContext } from '../../contract';
import { isControllerEnabled, parseManagerFlags } from '../managerFlags';
import {
  clusterRoleAggregationController,
  rootCaPublisher,
  serviceAccountController,
} from './accounts';
import { cronJobController } from './cronjob';
import { daemonSetController } from './daemonset';
import { deploymentController } from './deployment';
import { disruptionController } from './disruption';
import { endpointSliceController, mirroringController } from './endpoints/slices';
import { endpointsController } from './endpoints/subsets';
import { ephemeralVolumeController } from './ephemeral';
import { garbageCollector, syncMonitors } from './garbagecollector';
import { jobController } from './job';
import { createManagerProcess } from './machinery/managing';
import type { Controller } from './machinery/syncing';
import { namespaceController } from './namespace';
import { nodeIpamController } from './nodeipam';
import { nodeLifecycleController } from './nodelifecycle';
import { volumeBinder } from './persistentvolume';
import { autoscalerController } from './podautoscaler';
import { podGarbageCollector } from './podgc';
import { claimProtectionController, volumeProtectionController } from './protection';
import { replicaSetController, replicationController } from './replicaset';
import { resourceQuotaController } from './resourcequota';
import { statefulSetController } from './statefulset';
import { taintEvictionController } from './tainteviction';
import { ttlAfterFinishedController } from './ttlafterfinished';

/**
 * All built-in controllers. To add one, create a file or folder next to this one and list it here.
 */
export const CONTROLLERS: readonly Controller[] = [
  deploymentController,
  replicaSetController,
  replicationController,
  statefulSetController,
  daemonSetController,
  jobController,
  cronJobController,
  ttlAfterFinishedController,
  nodeLifecycleController,
  taintEvictionController,
  nodeIpamController,
  garbageCollector,
  podGarbageCollector,
  namespaceController,
  serviceAccountController,
  rootCaPublisher,
  clusterRoleAggregationController,
  disruptionController,
  autoscalerController,
  endpointsController,
  endpointSliceController,
  mirroringController,
  resourceQuotaController,
  volumeBinder,
  claimProtectionController,
  volumeProtectionController,
  ephemeralVolumeController,
];

/**
 * A component that supplies its own controllers. Runs without that component do not load their
 * code.
 */
export interface ControllerProvider extends ComponentModule {
  controllers(
    cluster: RunContext['cluster'],
    defaults: readonly Controller[],
  ): readonly Controller[];
}

export function getClusterControllers({
  cluster,
  modules,
}: Pick<RunContext, 'cluster' | 'modules'>) {
  return (
    (modules.storage as ControllerProvider | undefined)?.controllers(cluster, CONTROLLERS) ??
    CONTROLLERS
  );
}

/**
 * Creates the kube-controller-manager process, whose controllers move the actual state toward the
 * desired state.
 */
export const createControllerManager = (controllers: readonly Controller[]) =>
  createManagerProcess({
    controllers,
    parseFlags: (line, release) =>
      parseManagerFlags(
        line,
        release,
        controllers.map(({ name }) => name),
      ),
    isEnabled: isControllerEnabled,
    collector: { controller: garbageCollector, handleEvent: syncMonitors },
  });
