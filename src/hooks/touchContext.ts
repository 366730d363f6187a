/** Connects the handles of a drawing to the run that it shows. */

import { createContext, useMemo } from 'react';
import type { AnyAction } from '../sim/cluster/dispatch';
import { useOrrery } from './useOrrery';

export interface TouchControls {
  /** Whether a handle with this action is drawn. */
  allows(action: AnyAction): boolean;
  /** Resolves when the action is on screen. */
  perform(action: AnyAction): Promise<unknown>;
}

/** Null where a drawing has no handles, as in an export or the other side of a comparison. */
export const TouchContext = createContext<TouchControls | null>(null);

/** The key of the handle that has a halo, which invites the first touch. */
export const InvitedHandleContext = createContext<string | null>(null);

/** In a lab, a handle follows the lab's rules, and has the timing of its other actions. */
export function useSessionTouch(): TouchControls {
  const { session, labRules } = useOrrery();
  return useMemo(
    () => ({
      allows: (action) => labRules?.allowsAction(action) ?? true,
      perform: (action) => (labRules ? session.act([action]) : session.touch(action)),
    }),
    [session, labRules],
  );
}
