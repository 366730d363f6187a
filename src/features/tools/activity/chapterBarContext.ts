import { type ComponentType, createContext } from 'react';
import type { RunningTalk } from '../../../protocols/talk';

/**
 * Passes the `ChapterBar` component (a talk's progress bar) to `ActivityBar`. The app provides it
 * through a context, because activities must not import from `features/talk`.
 */
export const ChapterBarContext = createContext<ComponentType<{
  readonly talk: RunningTalk;
}> | null>(null);
