import type { Body } from '../../base/kernel/types';

/**
 * Real components watch or poll for rare work all the time. Here the API server wakes them when
 * there is some, outside the network, so that other runs have no events for it. A process remembers
 * a wake-up while it is stopped, and still does the work through the API.
 */
export interface WakeUp extends Body {
  readonly type: 'WAKE_UP';
  readonly topic:
    | 'attributesClasses'
    | 'bootstrapTokens'
    | 'certificates'
    | 'expansion'
    | 'nodeTtl'
    | 'policies'
    | 'serviceCidrs'
    | 'tokenSecrets';
  /** For a kubelet, the key of the claim whose file system must grow. */
  readonly claim?: string;
}

/** A Node that is written through the API without this annotation wakes the TTL controller. */
export const NODE_TTL_ANNOTATION = 'node.alpha.kubernetes.io/ttl';
