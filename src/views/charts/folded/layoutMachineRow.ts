/** Lays out a simplified statechart as one row of states, in which the occupied ones are solid. */

import type { Size } from '../../../scenario/panel';
import { area } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { layoutStateRow, type RowState } from '../../../viz/statechart/layoutStateRow';
import { getMachineTone, type MachineInput } from './layoutMachine';
import { getFoldedTexts } from './machineTexts';
import { readOccupancy } from './occupancy';

interface RowDrawing extends Size {
  readonly marks: readonly Mark[];
  /** Says what the solid states show. */
  readonly caption: string;
}

/** In pixels. It keeps the outlines inside the drawing. */
const MARGIN = 2;

export function layoutMachineRow(input: Omit<MachineInput, 'variant'>): RowDrawing {
  const { view, size } = input;
  const texts = getFoldedTexts(view.machine, input.lang);
  const { tokens, unusedState, isOff = false } = readOccupancy(view, input.objects, input.subject);
  function describeState(name: string): RowState {
    const inside = tokens.filter(({ state }) => state === name);
    return {
      name,
      title: texts.states[name]?.at(-1) ?? name,
      isOccupied: inside.length > 0 || (isOff && name === 'off'),
      occupants: tokens.length > 1 ? inside.map((token) => token.name) : [],
    };
  }
  const states = [...view.states.map(({ name }) => name), 'off']
    .map(describeState)
    .filter(({ name, isOccupied }) => (name === 'off' ? isOccupied : name !== unusedState));
  const tone = isOff ? 'muted' : getMachineTone(view.machine);
  const marks = layoutStateRow(
    { title: texts.titles.at(-1) ?? '', tone, states, edges: view.edges },
    area(MARGIN, 0, size.width - 2 * MARGIN, size.height),
  );
  const occupied = states
    .filter(({ isOccupied }) => isOccupied)
    .map(({ title, occupants }) => [title, ...occupants].join(' '));
  return { ...size, marks, caption: [texts.titles[0], ...occupied].join('. ') };
}
