import type { ComponentType } from 'react';
import type { PanelName } from '../scenario/panels';
import type { PanelProps } from '../ui/viewProps';

export type PanelLoader = () => Promise<{ readonly default: ComponentType<PanelProps> }>;

/** Loaders by the ID of a panel part: a panel's name, or `NAME/foot` for its foot. */
export type PanelLoaders = Readonly<Partial<Record<string, PanelLoader>>>;

/** Imports the component of each panel in `PANELS`. The compiler reports a panel that has no line here. */
export const PANEL_LOADERS: PanelLoaders = {
  cluster: () => import('../components/apiserver/page/ClusterPanel'),
  raft: () => import('../components/etcd/page/RaftPanel'),
  'raft/foot': () => import('../components/etcd/page/LogPanel'),
  network: () => import('../components/network/page/NetworkPanel'),
  cap: () => import('../components/laboratory/page/LaboratoryPanel'),
  etcd: () => import('../components/etcd/page/StoreBrowser'),
  latency: () => import('../components/client/page/LatencyPanel'),
  workload: () => import('../components/controllers/page/WorkloadPanel'),
  services: () => import('../components/controllers/page/services/ServicesPanel'),
  namespace: async () => ({
    default: (await import('../components/controllers/page/services/NamespaceFigure'))
      .NamespacePanel,
  }),
  scheduler: () => import('../components/scheduler/page/board/BoardPanel'),
  placement: () => import('../components/scheduler/page/placement/PlacementPanel'),
  pipeline: () => import('../components/apiserver/page/gate/PipelinePanel'),
  disks: () => import('../components/storage/page/DisksPanel'),
  controllers: () => import('../components/controllers/page/lanes/LanesPanel'),
  heartbeats: async () => ({
    default: (await import('../components/kubelet/page/HeartbeatsFigure')).HeartbeatsPanel,
  }),
  cloud: () => import('../components/cloud/page/CloudPanel'),
  zones: async () => ({
    default: (await import('../components/network/page/ZonesFigure')).ZonesPanel,
  }),
  queue: async () => ({
    default: (await import('../components/controllers/page/lanes/QueueFigure')).QueuePanel,
  }),
  managers: async () => ({
    default: (await import('../components/controllers/page/lanes/ManagersFigure')).ManagersPanel,
  }),
  gate: async () => ({
    default: (await import('../components/apiserver/page/gate/GateFigure')).GatePanel,
  }),
  owners: async () => ({
    default: (await import('../components/controllers/page/OwnersFigure')).OwnersPanel,
  }),
  jobs: async () => ({
    default: (await import('../components/controllers/page/JobsFigure')).JobsPanel,
  }),
  copies: async () => ({
    default: (await import('../components/kubectl/page/CopiesFigure')).CopiesPanel,
  }),
} satisfies Record<PanelName, PanelLoader> & Partial<Record<`${PanelName}/foot`, PanelLoader>>;
