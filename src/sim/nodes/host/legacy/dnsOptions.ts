/** Before engine 21, a pod's resolver had no limits, and no option but a numeric ndots. */

import type { Pod } from '../../../kube/api/types';
import type { ResolverConfig } from '../serviceTypes';

/** `merge` adds a pod's `dnsConfig` to what its policy gives. */
export function buildLegacyResolverConfig(
  pod: Pod,
  merge: (pod: Pod) => ResolverConfig,
): ResolverConfig {
  const merged = merge(pod);
  const hasOwnNdots = merged.options?.includes(`ndots:${merged.ndots}`);
  const policyOnly = { ...pod, spec: { ...pod.spec, dnsConfig: {} } };
  const { ndots } = hasOwnNdots ? merged : merge(policyOnly);
  return { nameservers: merged.nameservers, searches: merged.searches, ndots };
}
