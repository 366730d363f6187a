/**
 * The statechart beside the map or an opened manager: that of whatever acts, unless one is pinned.
 *
 * While a story plays, it shows the moment of the story's sentence, and not that of the run.
 */

import { type ReactElement, useState } from 'react';
import type { Caption } from '../../../explain/captions/types';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import type { FoldedChartId } from '../../../sim/kube/contract/foldedChart';
import { findShownCaption } from '../../../store/captions';
import type { State } from '../../../store/store';
import { getCaptionMachine, getControllerMachine, getStoryCaptions } from './chartRequest';
import { RunningChart } from './RunningChart';

const CLOUD_MACHINES: readonly string[] = ['service', 'cloudNode', 'cloudNodeLifecycle', 'route'];
/** By the user's action. Their sentences may come too late to be known when the story begins. */
const NODE_MACHINES: Readonly<Record<string, FoldedChartId>> = {
  addNode: 'cloudNode',
  machine: 'cloudNodeLifecycle',
};

export default function StoryChart(props: PanelProps): ReactElement {
  return (
    <FollowingChart
      {...props}
      first="replicaSet"
      findActing={(state) => findLastTold(state, getCaptionMachine)}
    />
  );
}

export function CloudChart(props: PanelProps): ReactElement {
  return (
    <FollowingChart
      {...props}
      first="service"
      findActing={(state) => findController(state, true)}
    />
  );
}

function findLastTold(
  state: State,
  getMachine: (caption: Caption) => FoldedChartId | null,
): FoldedChartId | null {
  const caption = findShownCaption(state, (other) => getMachine(other) !== null);
  return caption && getMachine(caption);
}

/** Until one of a manager's controllers acts in a story, the one that is about to is shown. */
export function findController(state: State, isOfCloud: boolean): FoldedChartId | null {
  const getMachine = (caption: Caption) => getOwnMachine(caption, isOfCloud);
  const { told, coming } = getStoryCaptions(state);
  if (told.length === 0 || told.some(getMachine)) return findLastTold(state, getMachine);
  const touch = state.run?.input.actions.findLast(({ at }) => at <= state.instant.at);
  const expected = isOfCloud && touch ? NODE_MACHINES[touch.action.do] : undefined;
  return expected ?? coming.map(getMachine).find(Boolean) ?? findLastTold(state, getMachine);
}

function getOwnMachine(caption: Caption, isOfCloud: boolean): FoldedChartId | null {
  const machine = getControllerMachine(caption);
  return machine && CLOUD_MACHINES.includes(machine) === isOfCloud ? machine : null;
}

interface FollowingChartProps extends PanelProps {
  readonly first: FoldedChartId;
  readonly findActing: (state: State) => FoldedChartId | null;
}

export function FollowingChart({ first, findActing, ...props }: FollowingChartProps): ReactElement {
  const [pinned, setPinned] = useState<FoldedChartId | null>(null);
  const acting = useOrreryState(findActing);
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
