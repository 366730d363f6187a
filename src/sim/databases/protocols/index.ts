/** Registry of the consistency cluster's replication protocols. */

import type { ProtocolSpec } from '../../kube/config/consistencySpec';
import type { Protocol } from '../runtime/protocol';
import { leaderlessProtocol } from './leaderless';
import { multiMasterProtocol } from './multiMaster';
import { primaryProtocol } from './primary';
import { twoPhaseProtocol } from './primary2pc';
import { raftProtocol } from './raftLane';
import { timelineProtocol } from './recordTimeline';
import { singleProtocol } from './single';

type ProtocolKind = ProtocolSpec['kind'];

/** All replication protocols. To add one, create its folder and add a line here. */
const PROTOCOLS: Readonly<Record<ProtocolKind, unknown>> = {
  raft: raftProtocol,
  leaderless: leaderlessProtocol,
  primary: primaryProtocol,
  multiMaster: multiMasterProtocol,
  single: singleProtocol,
  timeline: timelineProtocol,
  primary2pc: twoPhaseProtocol,
};

export function getProtocol(kind: ProtocolKind): Protocol<ProtocolKind> {
  // The cast is safe: each protocol reads only the node states that it created itself.
  return PROTOCOLS[kind] as Protocol<ProtocolKind>;
}
