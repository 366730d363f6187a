/** Shows a caption of the election diagram, slowly enough that its messages can be seen. */

import type { Line } from '../../story';
import type { RingTeller } from './memory';
import { getTrafficSpeed, type Traffic } from './situation';

/** Time stands still for a candidate, so that the user can switch it off. */
const CANDIDACY_SECONDS = 0.7;

export function announce(teller: RingTeller, line: Line, traffic: Traffic | null): void {
  teller.remember({ traffic });
  const speed = traffic && getTrafficSpeed(teller.status, traffic);
  teller.tell({
    ...line,
    ...(speed !== null && { speed }),
    ...(line.kind === 'candidacy' && { holdSeconds: CANDIDACY_SECONDS }),
  });
}
