import type { SimPart, Watched } from '../../contract';
import { flagsOf, isSwitchedOn } from '../managerFlags';
import { roleAggregation, rootCaPublisher, serviceAccountController } from './accounts';
import { cronJobController } from './cronjob';
import { daemonSetController } from './daemonset';
import { deploymentController } from './deployment';
import { disruptionController } from './disruption';
import { endpointSliceController, mirroringController } from './endpoints/slices';
import { endpointsController } from './endpoints/subsets';
import { ephemeralVolumeController } from './ephemeral';
import { garbageCollector, tendMonitors } from './garbagecollector';
import { jobController } from './job';
import { managerOf } from './machinery/managing';
import type { Controller } from './machinery/syncing';
import { namespaceController } from './namespace';
import { nodeIpamController } from './nodeipam';
import { nodeLifecycleController } from './nodelifecycle';
import { volumeBinder } from './persistentvolume';
import { autoscalerController } from './podautoscaler';
import { podGarbageCollector } from './podgc';
import { claimProtection, volumeProtection } from './protection';
import { replicaSetController, replicationController } from './replicaset';
import { resourceQuotaController } from './resourcequota';
import { statefulSetController } from './statefulset';
import { taintEvictionController } from './tainteviction';
import { ttlAfterFinishedController } from './ttlafterfinished';

/** All that run. A new one is a file or a folder beside this one, and a line here. */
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
  roleAggregation,
  disruptionController,
  autoscalerController,
  endpointsController,
  endpointSliceController,
  mirroringController,
  resourceQuotaController,
  volumeBinder,
  claimProtection,
  volumeProtection,
  ephemeralVolumeController,
];

/** A component that brings controllers with it: runs without it fetch none of their code. */
export interface Lender extends SimPart {
  controllers(cluster: Watched['cluster'], usual: readonly Controller[]): readonly Controller[];
}

export function controllersIn({ cluster, parts }: Pick<Watched, 'cluster' | 'parts'>) {
  return (parts.storage as Lender | undefined)?.controllers(cluster, CONTROLLERS) ?? CONTROLLERS;
}

/** kube-controller-manager: its controllers make what there is into what is wanted. */
export const controllersProcess = (controllers: readonly Controller[]) =>
  managerOf({
    controllers,
    flagsOf: (line, release) =>
      flagsOf(
        line,
        release,
        controllers.map(({ name }) => name),
      ),
    isSwitchedOn,
    collector: { controller: garbageCollector, tend: tendMonitors },
  });
