/**
 * The statecharts of all controllers' reconcile functions. Importing this list loads the
 * controllers' code, so the UI thread does not import it, and gets the charts' structure from the
 * simulation's web worker instead.
 */

import {
  cloudNodeChart,
  cloudNodeLifecycleChart,
} from '../cloud-controller-manager/cloudNodeControllers';
import { routeChart } from '../cloud-controller-manager/routeController';
import { loadBalancerChart } from '../cloud-controller-manager/serviceController';
import { serviceAccountChart } from '../controller-manager/controllers/accounts';
import { signingChart } from '../controller-manager/controllers/certificates';
import { cronJobChart } from '../controller-manager/controllers/cronjob';
import { daemonSetChart } from '../controller-manager/controllers/daemonset';
import { deploymentChart } from '../controller-manager/controllers/deployment/chart';
import { endpointSliceChart } from '../controller-manager/controllers/endpoints/endpointSlices';
import { endpointsChart } from '../controller-manager/controllers/endpoints/endpoints';
import { garbageCollectorChart } from '../controller-manager/controllers/garbageCollector';
import { jobChart } from '../controller-manager/controllers/job/chart';
import { namespaceChart } from '../controller-manager/controllers/namespace';
import { nodeLifecycleChart } from '../controller-manager/controllers/nodeLifecycle/chart';
import { claimChart, volumeChart } from '../controller-manager/controllers/persistentVolume/chart';
import { replicaSetChart } from '../controller-manager/controllers/replicaSet';
import { statefulSetChart } from '../controller-manager/controllers/statefulset/chart';
import { protectionChart } from '../controller-manager/controllers/storageProtection';
import type { ReconcileChart } from '../controller-manager/runtime/reconcileChart';
import { attachDetachChart } from '../storage/attachDetach';
import { attacherChart } from '../storage/attacher';

export const RECONCILE_CHARTS: readonly ReconcileChart[] = [
  deploymentChart,
  statefulSetChart,
  replicaSetChart,
  daemonSetChart,
  jobChart,
  cronJobChart,
  endpointsChart,
  endpointSliceChart,
  loadBalancerChart,
  namespaceChart,
  serviceAccountChart,
  garbageCollectorChart,
  nodeLifecycleChart,
  cloudNodeChart,
  cloudNodeLifecycleChart,
  routeChart,
  claimChart,
  volumeChart,
  protectionChart,
  attachDetachChart,
  attacherChart,
  signingChart,
];
