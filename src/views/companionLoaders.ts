import type { PanelName } from '../scenario/panels';
import type { PanelLoader } from './panelLoaders';

/** What stands beside a panel of the stage, such as the statechart of what the panel draws. */
export const COMPANION_LOADERS: Partial<Record<PanelName, PanelLoader>> = {
  cap: () => import('./consistency/PacelcTable'),
  raft: async () => ({ default: (await import('./charts/folded/RunningChart')).MemberChart }),
  cluster: async () => ({
    default: (await import('./charts/folded/RunningChart')).ControllerChart,
  }),
  placement: async () => ({
    default: (await import('./charts/folded/RunningChart')).SchedulerChart,
  }),
};
