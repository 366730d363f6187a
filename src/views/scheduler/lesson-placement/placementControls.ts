/**
 * Lays out an experiment's controls at the left of the scheduling figure. Controls that are `on` the
 * same thing share a card in its color.
 */

import { groups } from 'd3-array';
import { splitPodName } from '../../../explain/podNames';
import type { FigureControl } from '../../../hooks/viewProps';
import type { Area } from '../../../viz/geometry';
import { createControl, measureControl } from '../../../viz/kit/control';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { createKitMark } from '../../../viz/kit/kitMark';
import type { Mark, Tone } from '../../../viz/marks';
import { measureTracks, splitRow, splitStack } from '../../../viz/stack';
import type { PlacementContext } from './placementContext';

const GAP = 6;
const PADDING = 8;

/** Returns the width of the cards, which is 0 without controls. */
export function measureControlCards({ controls = [] }: PlacementContext): number {
  return Math.max(0, ...controls.map((control) => measureControl(control).width + 2 * PADDING));
}

export function layoutControlCards({ controls = [] }: PlacementContext, column: Area): Mark[] {
  const cards = groups(controls, ({ on }) => on ?? '');
  const listHeights = (members: readonly FigureControl[]) =>
    members.map((control) => measureControl(control).height);
  const boxes = splitStack(
    column,
    cards.map(([, members]) => measureTracks(listHeights(members), GAP) + 2 * GAP),
    { gap: GAP },
  );
  return cards.flatMap(([thing, members], i) => {
    const box = boxes[i] ?? column;
    const [, inside] = splitRow(box, [PADDING, {}, PADDING]);
    const rows = splitStack(inside, listHeights(members), { gap: GAP, justify: 'center' });
    return [
      createKitMark('box', { id: `card-${thing}` }, getTone(thing), box, {
        body: { radius: 10, fill: 'wash', stroke: 'tone' },
      }),
      ...members.flatMap((control, row) =>
        createControl(control, rows[row] ?? inside, inside.width),
      ),
    ];
  });
}

function getTone(thing: string): Tone {
  const [kind, ...path] = thing.split('/');
  const name = path.at(-1);
  if (kind === 'scheduler') return 'scheduler';
  if (kind === 'node') return 'kubelet';
  return name === undefined ? 'muted' : getWorkloadTone(splitPodName(name).workload);
}
