/** The statechart beside the map: that of the component that acts, unless one is pinned. */

import { type ReactElement, useState } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import type { FoldedChartId } from '../../../sim/inspection/foldedChart';
import { findShownCaption } from '../../../store/captions';
import { getCaptionMachine } from './chartRequest';
import { RunningChart } from './RunningChart';

export default function StoryChart(props: PanelProps): ReactElement {
  const [pinned, setPinned] = useState<FoldedChartId | null>(null);
  const acting = useOrreryState((state) => {
    const caption = findShownCaption(state, (other) => getCaptionMachine(other) !== null);
    return caption && getCaptionMachine(caption);
  });
  const machine = pinned ?? acting ?? 'replicaSet';
  return (
    <RunningChart
      key={machine}
      {...props}
      machine={machine}
      // Until someone has acted, there is nothing to pin it against.
      isPinned={pinned === null && acting === null ? undefined : pinned !== null}
      onPin={() => setPinned(pinned === null ? machine : null)}
    />
  );
}
