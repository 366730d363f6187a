/** Props of the PACELC plane, shared by the modules that draw it. */

import type { LaneView } from '../../sim/consistency/laneView';
import type { LabPanelTexts, Lang } from './labTexts';

export interface PacelcPlaneProps {
  readonly lanes: readonly LaneView[];
  readonly width: number;
  readonly scale: number;
  readonly selection: string | null;
  readonly tableView: boolean;
  readonly lang: Lang;
  readonly texts: LabPanelTexts;
  readonly onSelect: (id: string | null) => void;
}
