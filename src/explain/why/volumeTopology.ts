/**
 * For the "Why?" panel: says in which zone or on which node the volumes of an unschedulable pod
 * are, if their node affinity rules out nodes.
 */

import { findTopologyConflict } from '../../diagnosis/storage/volumeTopology';
import type { LocalizedText } from '../../i18n/text';
import type { PersistentVolume } from '../../sim/kube/api/storage';
import type { Pod } from '../../sim/kube/api/types';
import { showObject } from './evidence';
import type { WhyFinding } from './finding';
import { PLACEMENT_TEXTS as TEXTS } from './placementTexts';
import type { Scope } from './scope';
import { joinSentences } from './statusTexts';

/**
 * If the scheduler's message blames a volume's node affinity or zone, inserts a finding that says
 * where the disks are between the pod's finding and its causes.
 */
export function withVolumeTopology(scope: Scope, pod: Pod, finding: WhyFinding): WhyFinding {
  const conflict = findTopologyConflict(scope.run, pod, finding.quote ?? '');
  const [first] = conflict?.disks ?? [];
  if (conflict === null || first === undefined) return finding;
  const { cause, disks, commonNodes } = conflict;
  const noNodeText = cause === 'unreachable' ? TEXTS.noNodeThere() : TEXTS.noCommonNode();
  const text = joinSentences(
    ...disks.map(({ claim, volume }) => TEXTS.diskIs(claim, describeTopology(volume))),
    cause === 'confined' ? TEXTS.onlyOn(commonNodes.join(', ')) : noNodeText,
  );
  const evidence = showObject('describe', first.volume, 'Node Affinity');
  const { listSuspects: _, ...symptom } = finding;
  return { ...symptom, causes: [{ ...finding, text, quote: undefined, evidence }] };
}

function describeTopology({ spec }: PersistentVolume): LocalizedText {
  const selectorTerms = (spec.nodeAffinity?.required?.nodeSelectorTerms ?? []).map(
    ({ matchExpressions = [] }) => matchExpressions,
  );
  const requirements = selectorTerms.flat();
  const isOnlyBy = (label: string) =>
    requirements.every(({ key, operator }) => key === label && operator === 'In');
  const names = [...new Set(requirements.flatMap(({ values = [] }) => values))].join(', ');
  if (isOnlyBy('topology.kubernetes.io/zone')) return TEXTS.inZone(names);
  if (isOnlyBy('kubernetes.io/hostname')) return TEXTS.onNode(names);
  const alternatives = selectorTerms.map((term) =>
    term.map(({ key, operator, values = [] }) => `${key} ${operator} [${values}]`).join(', '),
  );
  return TEXTS.onNodesWith(alternatives.join(' | '));
}
