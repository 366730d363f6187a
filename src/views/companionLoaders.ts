import { lazyImport } from '../hooks/lazyModule';
import type { PanelName } from '../scenario/panels';
import type { PanelLoader } from './panelLoaders';

const loadCharts = lazyImport(() => import('./charts/folded/RunningChart'));

/** What stands beside a panel of the stage, such as the statechart of what the panel draws. */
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
