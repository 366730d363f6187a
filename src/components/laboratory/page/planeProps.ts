import type { LaneView } from '../laneView';
import type { CapTexts, Lang } from './texts';

export interface PlaneProps {
  readonly lanes: readonly LaneView[];
  readonly width: number;
  readonly scale: number;
  readonly selection: string | null;
  readonly tableView: boolean;
  readonly lang: Lang;
  readonly texts: CapTexts;
  readonly onSelect: (id: string | null) => void;
}
