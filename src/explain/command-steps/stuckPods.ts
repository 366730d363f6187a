/** Ends a command's steps with why its pods are stuck or have failed, as `findPodFault` says. */

import { findPodFault, type PodFault } from '../../diagnosis/pods/podFaults';
import { chooseParticle } from '../../i18n/korean';
import { formatTemplate } from '../../i18n/template';
import type { Lang } from '../../i18n/text';
import type { History } from '../../player/history';
import { createPodScope } from '../../sim/cluster/inspection/controller-manager/scopes';
import type { Pod } from '../../sim/kube/api/types';
import { POD_FAULT_TEXTS, shortenQuote } from '../feed/podFaultTexts';
import type { FeedItem } from '../feed/types';

const MAX_QUOTE_CHARS = 140;
/** The steps `awaitsGates` and `awaitsScheduler` already say these. */
const TOLD_FAULTS: readonly PodFault['kind'][] = ['gated', 'schedulerAbsent'];

/** Returns an item for each of the objects that is a pod with a fault after `eventCount` events. */
export function describeStuckPods(
  history: History,
  eventCount: number,
  objectIds: readonly string[],
  lastKind: FeedItem['kind'] | undefined,
): Map<string, FeedItem> {
  const items = new Map<string, FeedItem>();
  const podIds = objectIds.filter((id) => id.startsWith('pod/'));
  if (podIds.length === 0) return items;
  const scope = createPodScope(
    history.worldAt(eventCount),
    history.runContext.cluster.kube?.epoch ?? 0,
    history.getTimeAfterEvents(eventCount),
  );
  for (const id of podIds) {
    const pod = scope.get<Pod>(id);
    const fault = pod && findPodFault(scope, pod);
    // The scheduler's refusal is repeated only if other pods' steps have followed it.
    if (fault?.kind === 'unschedulable' && lastKind === 'unschedulable') continue;
    if (fault && !TOLD_FAULTS.includes(fault.kind)) items.set(id, describeFault(pod, fault));
  }
  return items;
}

function describeFault({ metadata, spec, status }: Pod, fault: PodFault): FeedItem {
  const values =
    'message' in fault ? { message: shortenQuote(fault.message, MAX_QUOTE_CHARS) } : { ...fault };
  const format = (lang: Lang): string =>
    formatTemplate(POD_FAULT_TEXTS[fault.kind][lang], values, { count: 1, chooseParticle });
  const isOnNode = spec.nodeName && !('objectKind' in fault && fault.objectKind === 'Node');
  return {
    kind: status.phase === 'Failed' ? 'podsHaveFailed' : 'podsStuck',
    actor: isOnNode ? `kubelet/${spec.nodeName}` : 'scheduler',
    names: [metadata.name],
    // Pods with the same `reason` share a step.
    values: { en: format('en'), ko: format('ko'), reason: format('en') },
  };
}
