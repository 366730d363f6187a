/** Lets a lesson wait for presses on the handles of its figure. */

import { createContext } from 'react';
import type { Canvas, Mark } from './marks';

export interface GestureControls {
  /** Returns the marks with `gesture` set on the awaited handles, or null if they have no place. */
  mark(canvas: Canvas): readonly Mark[] | null;
  /** Learns whether the drawing shows the awaited handles. */
  onDrawn(hasHandles: boolean): void;
  press(thing: string): void;
  /** Learns of a use of any other handle with an action, and returns whether to perform that. */
  confirmDetour(key: string): boolean;
}

/** Null while no gesture is awaited. */
export const GestureContext = createContext<GestureControls | null>(null);
