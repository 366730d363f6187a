/**
 * Lets code that replays a part of a run see each request together with its response. The events
 * alone do not keep the server's internal record of a request.
 */

import type { InFlightRequest, Reply } from '../types';

type ReplyListener = (inFlight: InFlightRequest, outcome: Reply) => void;
let listener: ReplyListener | null = null;

/** Calls `listen` for each response sent during `play`. This affects no world or event. */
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
