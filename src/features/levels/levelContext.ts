/**
 * Gives a level's components the open level. A level is an exercise in which the student makes the
 * decisions of a component, such as the scheduler.
 */

import { createContext, useContext } from 'react';
import type { Level } from '../../scenario/levels/level';
import type { RoleContext, RoleView } from '../../views/levels/roleView';
import type { OpenedLab } from '../labs/openLab';

/** The open level, and the pictures and texts of its role. */
export interface OpenLevel {
  /** A level is a lab in which the student takes over a component. */
  readonly opened: OpenedLab;
  readonly level: Level;
  /** Draws and describes the decisions of the component that the student plays. */
  readonly view: RoleView;
  readonly context: RoleContext;
  /** The name of the real component. */
  readonly realName: string;
}

export const LevelContext = createContext<OpenLevel | null>(null);

export function useLevel(): OpenLevel {
  const level = useContext(LevelContext);
  if (level === null) throw new Error('LevelContext is provided by LevelWorkspace');
  return level;
}
