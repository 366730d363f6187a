import type { ComponentType } from 'react';
import type { FigureName } from '../scenario/figures';
import type { FigureProps, NumbersOf } from '../ui/viewProps';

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

/** What a lesson unfolds over the picture for whoever wants the numbers behind it; absent = the picture says them. */
export const NUMBERS_LOADERS: Readonly<Partial<Record<FigureName, () => Promise<NumbersOf>>>> = {
  ring: async () => (await import('../components/etcd/page/RingFigure')).numbersOf,
  stores: async () => (await import('../components/laboratory/page/StoresFigure')).numbersOf,
  cloud: async () => (await import('../components/cloud/page/CloudFigure')).numbers,
  placement: async () =>
    (await import('../components/scheduler/page/placement/placementWords')).numbersOf,
};
