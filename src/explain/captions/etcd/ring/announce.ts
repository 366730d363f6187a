/** Shows a caption of the election diagram, slowly enough that its messages can be seen. */

import type { Line } from '../../story';
import type { RingCaptionWriter } from './memory';
import { getTrafficSpeed, type Traffic } from './trafficSpeed';

/** Wall-clock seconds to pause at a new candidate, so that the user can switch it off. */
const CANDIDACY_SECONDS = 0.7;

/** `traffic` names the Raft messages to animate with the caption, which set the playback speed. */
export function announce(writer: RingCaptionWriter, line: Line, traffic: Traffic | null): void {
  writer.remember({ traffic });
  const speed = traffic && getTrafficSpeed(writer.status, traffic);
  writer.tell({
    ...line,
    ...(speed !== null && { speed }),
    ...(line.kind === 'candidacy' && { holdSeconds: CANDIDACY_SECONDS }),
  });
}
