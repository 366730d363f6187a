import { createContext } from 'react';
import type { ShownCaption } from '../player/captions/types';

/** The caption that a picture illustrates. Null unless a touch is shown. */
export const CaptionContext = createContext<ShownCaption | null>(null);
