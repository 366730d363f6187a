import { type ComponentType, createContext } from 'react';
import type { RunningTalk } from '../../protocols/talk';

/** The bar of a talk's chapters. The app supplies it, because no activity imports from `talk`. */
export const ChapterBarContext = createContext<ComponentType<{
  readonly talk: RunningTalk;
}> | null>(null);
