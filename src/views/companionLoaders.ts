import { lazyImport } from '../hooks/lazyModule';
import type { PanelName } from '../scenario/panels';
import type { PanelLoader } from './panelLoaders';

const loadCharts = lazyImport(() => import('./charts/folded/RunningChart'));

/** Lazy loaders for the side panel (a statechart or a table) that accompanies each main panel. */
export const COMPANION_LOADERS: Partial<Record<PanelName, PanelLoader>> = {
  cap: lazyImport(() => import('./consistency/PacelcTable')),
  raft: async () => ({ default: (await loadCharts()).MemberChart }),
  cluster: async () => ({
    default: (await loadCharts()).ControllerChart,
  }),
  placement: async () => ({
    default: (await loadCharts()).SchedulerChart,
  }),
};
