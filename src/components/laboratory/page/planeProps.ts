import type { LaneView } from '../laneView';
import type { LabPanelTexts, Lang } from './texts';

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
