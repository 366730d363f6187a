/** Assembles kube-controller-manager from its controllers. */

import type { BuiltInKind } from '../../kube/api/api';
import { isControllerEnabled, parseManagerFlags } from '../../kube/config/managerFlags';
import type { ComponentModule, RunContext } from '../../kube/contract/contract';
import type { Controller } from '../../kube/controller-runtime/controller';
import { createManagerProcess } from '../../kube/controller-runtime/managerProcess';
import {
  clusterRoleAggregationController,
  rootCaPublisher,
  serviceAccountController,
} from './controllers/accounts';
import { attributesClassProtectionController } from './controllers/attributesClassProtection';
import { bootstrapSigner, tokenCleaner } from './controllers/bootstrapTokens';
import {
  csrApprovingController,
  csrCleanerController,
  csrSigningController,
} from './controllers/certificates';
import { cronJobController } from './controllers/cronjob';
import { createCustomControllers } from './controllers/custom';
import { daemonSetController } from './controllers/daemonset';
import { deploymentController } from './controllers/deployment';
import { disruptionController } from './controllers/disruption';
import {
  endpointSliceController,
  mirroringController,
} from './controllers/endpoints/endpointSlices';
import { endpointsController } from './controllers/endpoints/endpoints';
import { ephemeralVolumeController } from './controllers/ephemeral';
import { garbageCollector, syncMonitors } from './controllers/garbageCollector';
import { jobController } from './controllers/job';
import { namespaceController } from './controllers/namespace';
import { nodeIpamController } from './controllers/nodeIpam';
import { nodeLifecycleController } from './controllers/nodeLifecycle';
import { ttlController } from './controllers/nodeTtl';
import { volumeBinder } from './controllers/persistentVolume';
import { autoscalerController } from './controllers/podautoscaler';
import { podGarbageCollector } from './controllers/podGc';
import { createPolicyStatusController } from './controllers/policyStatus';
import { replicaSetController, replicationController } from './controllers/replicaSet';
import { resourceQuotaController } from './controllers/resourceQuota';
import { serviceCidrController } from './controllers/serviceCidr';
import { statefulSetController } from './controllers/statefulset';
import {
  claimProtectionController,
  volumeProtectionController,
} from './controllers/storageProtection';
import { taintEvictionController } from './controllers/taintEviction';
import { tokenController } from './controllers/tokenSecrets';
import { ttlAfterFinishedController } from './controllers/ttlAfterFinished';
import { volumeExpander } from './controllers/volumeExpander';

/**
 * All built-in controllers. To add one, create a file or folder in the controllers folder and list
 * it here. `kinds` are those against which the expressions of admission policies are checked.
 */
export const listBuiltInControllers = (
  kinds: readonly BuiltInKind[] = [],
): readonly Controller[] => [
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
  volumeExpander,
  csrSigningController,
  csrApprovingController,
  csrCleanerController,
  tokenController,
  ttlController,
  createPolicyStatusController(kinds),
  serviceCidrController,
  attributesClassProtectionController,
  bootstrapSigner,
  tokenCleaner,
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
  const defaults = listBuiltInControllers(modules.apiserver?.builtInKinds);
  const builtIn =
    (modules.storage as ControllerProvider | undefined)?.controllers(cluster, defaults) ?? defaults;
  return [...builtIn, ...createCustomControllers(cluster.kube?.controllers.custom)];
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
