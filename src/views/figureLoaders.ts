import type { ComponentType } from 'react';
import type { FigureName } from '../scenario/figures';
import type { FigureProps, NumbersTableBuilder } from '../ui/viewProps';

type FigureLoader = () => Promise<{ readonly default: ComponentType<FigureProps> }>;

/** Imports the component of each figure in `FIGURES`. The compiler reports a figure that has no line here. */
export const FIGURE_LOADERS: Readonly<Record<FigureName, FigureLoader>> = {
  ring: () => import('../components/etcd/page/RingFigure'),
  revisions: () => import('../components/etcd/page/RevisionsFigure'),
  stores: () => import('../components/laboratory/page/StoresFigure'),
  cluster: () => import('../components/apiserver/page/ClusterFigure'),
  replicas: () => import('../components/controllers/page/ReplicasFigure'),
  rollout: () => import('../components/controllers/page/RolloutFigure'),
  queue: () => import('../components/controllers/page/lanes/QueueFigure'),
  managers: () => import('../components/controllers/page/lanes/ManagersFigure'),
  heartbeats: () => import('../components/kubelet/page/HeartbeatsFigure'),
  cloud: () => import('../components/cloud/page/CloudFigure'),
  namespace: () => import('../components/controllers/page/services/NamespaceFigure'),
  placement: () => import('../components/scheduler/page/placement/PlacementFigure'),
  disks: () => import('../components/storage/page/DisksFigure'),
  owners: () => import('../components/controllers/page/OwnersFigure'),
  jobs: () => import('../components/controllers/page/JobsFigure'),
  copies: () => import('../components/kubectl/page/CopiesFigure'),
  gate: () => import('../components/apiserver/page/gate/GateFigure'),
  zones: () => import('../components/network/page/ZonesFigure'),
};

/**
 * Loads the table of underlying numbers that the reader can open over the figure. Absent if the
 * figure shows the numbers itself.
 */
export const NUMBERS_LOADERS: Readonly<
  Partial<Record<FigureName, () => Promise<NumbersTableBuilder>>>
> = {
  ring: async () => (await import('../components/etcd/page/RingFigure')).getRingNumbers,
  stores: async () => (await import('../components/laboratory/page/StoresFigure')).getStoreNumbers,
  cloud: async () => (await import('../components/cloud/page/CloudFigure')).getCloudTable,
  placement: async () =>
    (await import('../components/scheduler/page/placement/placementWords')).buildPlacementTable,
};
