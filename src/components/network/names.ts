import type { Names } from '../contract';
import type { NetworkAction } from './types';

/** It notes what is done to it under the verb's own name, and when a connection breaks or is open again. */
const NOTES: Readonly<Record<NetworkAction['do'] | 'connection', true>> = {
  partition: true,
  heal: true,
  cut: true,
  isolate: true,
  link: true,
  mend: true,
  network: true,
  connection: true,
};

export const networkNames: Names = {
  happenings: Object.keys(NOTES),
};
