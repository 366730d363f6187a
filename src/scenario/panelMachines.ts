import type { FoldedChartId } from '../sim/inspection/foldedChart';
import type { PanelName } from './panels';

/** The statechart that stands beside a panel. */
export const PANEL_MACHINES: Partial<Record<PanelName, FoldedChartId>> = {
  cluster: 'replicaSet',
  raft: 'raft',
  placement: 'scheduling',
};
