/** Lazy imports of the lesson figures and their tables of numbers. */

import type { ComponentType } from 'react';
import type { FigureProps, NumbersTableBuilder } from '../hooks/viewProps';
import type { FigureName } from '../scenario/format/figures';

type FigureLoader = () => Promise<{ readonly default: ComponentType<FigureProps> }>;

/** Imports the component of each figure in `FIGURES`. The compiler reports a figure that has no line here. */
export const FIGURE_LOADERS: Readonly<Record<FigureName, FigureLoader>> = {
  ring: () => import('./etcd/ring/EtcdRingFigure'),
  revisions: () => import('./etcd/keyspace/RevisionsFigure'),
  stores: () => import('./databases/stores/DatabaseStoresFigure'),
  cluster: () => import('./map/MapFigure'),
  machines: () => import('./machines/MachinesFigure'),
  replicas: () => import('./controller-manager/objects/ReplicasFigure'),
  rollout: () => import('./controller-manager/RolloutFigure'),
  queue: async () => ({
    default: (await import('./controller-manager/work-queue/WorkQueueFigure')).WorkQueueFigure,
  }),
  reconcile: () => import('./controller-manager/work-queue/WorkQueueFigure'),
  attempts: async () => ({ default: (await import('./charts/PathFigure')).AttemptsFigure }),
  managers: () => import('./controller-manager/leader-election/ManagersFigure'),
  heartbeats: () => import('./kubelet/HeartbeatsFigure'),
  cloud: () => import('./cloud-controller-manager/provider/CloudProviderFigure'),
  services: () => import('./controller-manager/services/ServicesFigure'),
  namespace: () => import('./controller-manager/services/NamespaceFigure'),
  placement: () => import('./scheduler/lesson-placement/PlacementFigure'),
  disks: () => import('./storage/DisksFigure'),
  owners: () => import('./controller-manager/objects/OwnersFigure'),
  jobs: () => import('./controller-manager/JobsFigure'),
  copies: () => import('./kubectl/CopiesFigure'),
  fields: () => import('./kubectl/FieldsFigure'),
  fairness: () => import('./apiserver/fairness/FairnessFigure'),
  gate: () => import('./apiserver/gates/ApiServerGatesFigure'),
  charts: () => import('./metrics/ChartsFigure'),
  zones: () => import('./network/ZonesFigure'),
};

/**
 * Loads the table of underlying numbers that the reader can open over the figure. Absent if the
 * figure shows the numbers itself.
 */
export const NUMBERS_LOADERS: Readonly<
  Partial<Record<FigureName, () => Promise<NumbersTableBuilder>>>
> = {
  ring: async () => (await import('./etcd/ring/EtcdRingFigure')).getRingNumbers,
  stores: async () => (await import('./databases/stores/DatabaseStoresFigure')).getStoreNumbers,
  cloud: async () =>
    (await import('./cloud-controller-manager/provider/CloudProviderFigure')).getCloudTable,
  placement: async () =>
    (await import('./scheduler/lesson-placement/PlacementFigure')).buildPlacementTable,
};
