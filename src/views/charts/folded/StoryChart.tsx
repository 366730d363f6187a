/** The statechart beside the map or an opened manager: that of whatever acts, unless one is pinned. */

import { type ReactElement, useState } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Caption } from '../../../player/captions/types';
import type { FoldedChartId } from '../../../sim/kube/contract/foldedChart';
import { findShownCaption } from '../../../store/captions';
import { getCaptionMachine, getControllerMachine } from './chartRequest';
import { RunningChart } from './RunningChart';

const CLOUD_MACHINES: readonly string[] = ['service', 'cloudNode', 'cloudNodeLifecycle', 'route'];

export default function StoryChart(props: PanelProps): ReactElement {
  return <FollowingChart {...props} first="replicaSet" getMachine={getCaptionMachine} />;
}

export function ManagerChart(props: PanelProps): ReactElement {
  return (
    <FollowingChart {...props} first="deployment" getMachine={(it) => getOwnMachine(it, false)} />
  );
}

export function CloudChart(props: PanelProps): ReactElement {
  return <FollowingChart {...props} first="service" getMachine={(it) => getOwnMachine(it, true)} />;
}

function getOwnMachine(caption: Caption, isOfCloud: boolean): FoldedChartId | null {
  const machine = getControllerMachine(caption);
  return machine && CLOUD_MACHINES.includes(machine) === isOfCloud ? machine : null;
}

interface FollowingChartProps extends PanelProps {
  readonly first: FoldedChartId;
  readonly getMachine: (caption: Caption) => FoldedChartId | null;
}

function FollowingChart({ first, getMachine, ...props }: FollowingChartProps): ReactElement {
  const [pinned, setPinned] = useState<FoldedChartId | null>(null);
  const acting = useOrreryState((state) => {
    const caption = findShownCaption(state, (other) => getMachine(other) !== null);
    return caption && getMachine(caption);
  });
  const machine = pinned ?? acting ?? first;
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
