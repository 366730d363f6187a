import { type ComponentType, createContext, type ReactNode } from 'react';
import type { View } from '../../store/view';

/** The header's controls that belong to features above it. The app supplies them. */
export interface HeaderParts {
  readonly TalkMenu?: ComponentType<{
    readonly talk: NonNullable<View['talk']>;
    readonly children?: ReactNode;
  }>;
  readonly TalkTitle?: ComponentType<{ readonly children?: ReactNode }>;
  readonly AddToTalk?: ComponentType;
  readonly EditButton?: ComponentType<{ readonly className: string }>;
}

export const HeaderPartsContext = createContext<HeaderParts>({});
