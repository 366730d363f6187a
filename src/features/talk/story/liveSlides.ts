/** The slides of the introductory talk, "The first hour", by their ids. */

import { shop } from './chapters/meet';
import type { Slide } from './types';

export const SLIDES: Readonly<Record<string, Slide>> = { shop };
