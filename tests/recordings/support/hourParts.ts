import { findShippedTalk } from '../../../src/features/talk/story/story';

/** The longest version of the first hour has every part. */
export const HOUR_PARTS = findShippedTalk('first-hour-75', 'en').parts;
