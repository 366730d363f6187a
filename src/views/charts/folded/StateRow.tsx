/** A statechart in a box that is too low for its arrows: the states in a row, with who is in each. */

import './foldedChart.css';
import { type ReactElement, useMemo } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import type { MachineInput } from './layoutMachine';
import { layoutMachineRow } from './layoutMachineRow';
import { readOccupancy } from './occupancy';

/** In pixels. A lower box gets a `StateRow`. */
export const MIN_CHART_HEIGHT = 150;

export function StateRow(props: Pick<MachineInput, 'view' | 'objects' | 'subject'>): ReactElement {
  const { view, objects, subject } = props;
  const lang = useOrreryState((state) => state.view.lang);
  const [ref, size] = useSize<HTMLDivElement>();
  const occupancy = JSON.stringify(readOccupancy(view, objects, subject));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the objects change with every frame, and `occupancy` is all that the layout reads from them.
  const drawing = useMemo(
    () => size && layoutMachineRow({ ...props, size, lang }),
    [occupancy, view.machine, size, lang],
  );
  return (
    <div ref={ref} className="state-row" data-statechart={view.machine}>
      {drawing && (
        <Drawing
          className="folded-chart-drawing"
          caption={drawing.caption}
          marks={drawing}
          draw={drawMarks}
          scale={1}
          onSelect={() => undefined}
        />
      )}
    </div>
  );
}
