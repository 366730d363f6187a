/**
 * A hook with which code that re-executes part of a simulation can observe each API request
 * together with its response. The recorded events are not enough for that, because they do not
 * include the server's internal `InFlightRequest`.
 */

import type { InFlightRequest, Reply } from '../types';

type ReplyListener = (inFlight: InFlightRequest, outcome: Reply) => void;
let listener: ReplyListener | null = null;

/** Calls `listen` for each response sent during `play`, without affecting the simulation. */
export function observeReplies(listen: ReplyListener, play: () => void): void {
  listener = listen;
  try {
    play();
  } finally {
    listener = null;
  }
}

export function reportReply(inFlight: InFlightRequest, outcome: Reply): void {
  listener?.(inFlight, outcome);
}
