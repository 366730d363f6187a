/**
 * The machines of all controllers' reconciles. Importing this list loads the controllers' code, so
 * the page gets shapes from the worker instead.
 */

import {
  cloudNodeLifecycleMachine,
  cloudNodeMachine,
} from '../cloud-controller-manager/cloudNodeControllers';
import { routeMachine } from '../cloud-controller-manager/routeController';
import { loadBalancerMachine } from '../cloud-controller-manager/serviceController';
import { serviceAccountMachine } from '../controller-manager/controllers/accounts';
import { signingMachine } from '../controller-manager/controllers/certificates';
import { cronJobMachine } from '../controller-manager/controllers/cronjob';
import { daemonSetMachine } from '../controller-manager/controllers/daemonset';
import { deploymentMachine } from '../controller-manager/controllers/deployment/machine';
import { endpointSliceMachine } from '../controller-manager/controllers/endpoints/endpointSlices';
import { endpointsMachine } from '../controller-manager/controllers/endpoints/endpoints';
import { garbageCollectorMachine } from '../controller-manager/controllers/garbageCollector';
import { jobMachine } from '../controller-manager/controllers/job/machine';
import { namespaceMachine } from '../controller-manager/controllers/namespace';
import { nodeLifecycleMachine } from '../controller-manager/controllers/nodeLifecycle/machine';
import {
  claimMachine,
  volumeMachine,
} from '../controller-manager/controllers/persistentVolume/machine';
import { replicaSetMachine } from '../controller-manager/controllers/replicaSet';
import { statefulSetMachine } from '../controller-manager/controllers/statefulset/machine';
import { protectionMachine } from '../controller-manager/controllers/storageProtection';
import type { ReconcileMachine } from '../controller-manager/runtime/reconcileMachine';
import { attachDetachMachine } from '../storage/attachDetach';
import { attacherMachine } from '../storage/attacher';

export const RECONCILE_MACHINES: readonly ReconcileMachine[] = [
  deploymentMachine,
  statefulSetMachine,
  replicaSetMachine,
  daemonSetMachine,
  jobMachine,
  cronJobMachine,
  endpointsMachine,
  endpointSliceMachine,
  loadBalancerMachine,
  namespaceMachine,
  serviceAccountMachine,
  garbageCollectorMachine,
  nodeLifecycleMachine,
  cloudNodeMachine,
  cloudNodeLifecycleMachine,
  routeMachine,
  claimMachine,
  volumeMachine,
  protectionMachine,
  attachDetachMachine,
  attacherMachine,
  signingMachine,
];
