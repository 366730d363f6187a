/** Puts a node's outdated kube-proxy rules into words, and finds why they are not updated. */

import { findStaleRules } from '../../diagnosis/services/paths';
import { getShortName } from '../../sim/kube/contract/explanation';
import { PROXY_ID_PREFIX } from '../../sim/nodes/host/serviceTypes';
import { checkAccess } from './clients';
import { collect, isWrong, sortLatestFirst, type WhyFinding } from './finding';
import { isEdit, suspectFields } from './objectChanges';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';
import { TRAFFIC_TEXTS } from './trafficTexts';

const KUBE_PROXY = 'daemonset/kube-system/kube-proxy';

/**
 * Returns a finding if a node's kube-proxy rules for a Service differ from the objects in etcd. If
 * no cause is found, the rules merely lag, and the finding is temporary.
 */
export function checkRules(scope: Scope, node: string, service: string): WhyFinding | null {
  if (scope.getKubelet(node)?.machine.offSince !== null) return null;
  const fault = findStaleRules(scope.world.entities, node, service);
  if (fault === null) return null;
  const cause =
    fault === 'noProxy' ? checkProxyPod(scope, node) : checkAccess(scope, PROXY_ID_PREFIX + node);
  return {
    id: `rules:${node}:${service}`,
    subject: `node/${node}`,
    text: TRAFFIC_TEXTS.staleRules(node, getShortName(service)),
    evidence: scope.getKubelet(node)?.os && {
      command: 'iptables-save',
      node,
      shows: 'KUBE-SERVICES',
    },
    causes: collect(cause),
  };
}

/** Explains why no kube-proxy runs on a node. */
function checkProxyPod(scope: Scope, node: string): WhyFinding {
  const daemonSet = scope.run.get(KUBE_PROXY);
  const cause = daemonSet && scope.check(daemonSet);
  if (isWrong(cause)) return cause;
  const changes = () => suspectFields(scope, [KUBE_PROXY]).filter(isEdit);
  return {
    id: daemonSet ? `proxyPod:${node}` : `missing:${KUBE_PROXY}`,
    subject: KUBE_PROXY,
    text: WHY_TEXTS.notRunning(WHY_TEXTS.process('kube-proxy', node)),
    listSuspects: () =>
      daemonSet ? { possible: sortLatestFirst(changes()) } : { certain: changes() },
  };
}
