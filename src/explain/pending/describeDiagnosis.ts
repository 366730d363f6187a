/**
 * Chooses and fills in the sentences of `pendingTexts.ts` for a diagnosis or a scheduler message.
 */

import type { ExplanationValues, FilterRefusal } from '../../sim/explanation';
import { getObjectKey } from '../../sim/kube/api';
import { formatResourceAmount } from '../refusalTexts';
import type { Diagnosis } from './diagnosis';
import type { DumpGap } from './dumpGaps';
import {
  type CountRange,
  type ParsedFailedMessage,
  type ParsedFragment,
  recognizeReason,
} from './failedMessage';
import { findDominantInitContainer } from './initRequests';
import { explainReason, isKnownFilter, KNOWN_REASONS } from './knownReasons';
import { type Headline, lowerFirst, pendingTexts } from './pendingTexts';
import type { Remedy, ReplicaFit } from './remedies';
import type { SuggestedFix } from './suggestedFix';

type Lang = 'en' | 'ko';

export const SHORT_DUMP_COMMAND = 'kubectl get nodes,pods -A -o yaml';
export const FULL_DUMP_COMMAND =
  'kubectl get nodes,pods,ns,pvc,pv,sc,csinodes,pdb,pc,rs,svc -A -o json';
const GAPS_FIXED_BY_FULL_DUMP: readonly DumpGap[] = [
  'volumes',
  'attach',
  'namespaces',
  'pods',
  'budgets',
  'owners',
];

export function needsFullDump({ gaps, state, isFullDump }: Diagnosis): boolean {
  // A cluster may really have no budgets, owners or CSINodes, so only these gaps still call for
  // another dump.
  const lacking: readonly DumpGap[] = isFullDump ? ['volumes', 'pods'] : GAPS_FIXED_BY_FULL_DUMP;
  return state === 'noNodes' || gaps.some((gap) => lacking.includes(gap));
}

export function formatDiagnosisHeadline(
  diagnosis: Diagnosis,
  replicas: ReplicaFit | null,
  lang: Lang,
): Headline {
  const texts = pendingTexts[lang];
  const { state, review, node, detail, feasible, wanted } = diagnosis;
  const victims = review.preemption?.victims.length ?? 0;
  const v = {
    pod: review.pod.metadata.name,
    nodes: review.nodes.length,
    fit: feasible.length,
    node,
    detail,
    victims,
  };
  if (state === 'fits') {
    if (wanted !== null && replicas?.next && replicas.count < wanted)
      return [texts.fits(v), texts.onlySomeReplicas(replicas.count, wanted)];
    if (diagnosis.isUnseen) return [texts.fits(v), texts.notSeenByScheduler];
    if (diagnosis.gaps.includes('configuration')) return [texts.fits(v), texts.defaultProfileUsed];
    if (!diagnosis.isCertain) return [texts.fits(v), texts.notFullyChecked];
    return [
      texts.fits(v),
      diagnosis.recorded
        ? texts.reasonGone
        : node === ''
          ? texts.tiedNodes(review.tied.length)
          : texts.wouldGoTo(v),
    ];
  }
  if (state === 'refused') {
    const reason = recognizeReason(detail);
    return texts.states.refused({
      ...v,
      detail: reason.id === 'unknown' ? '' : explainReason(reason, lang).title,
    });
  }
  if (state !== 'unschedulable') return texts.states[state](v);
  const noFitText = diagnosis.ownNode
    ? texts.daemonSetPod(v.pod, diagnosis.ownNode)
    : texts.fitsNowhere(v);
  if (diagnosis.cause)
    return [noFitText, texts.causes[diagnosis.cause.type](diagnosis.cause.values)[0]];
  const best = diagnosis.remedies[0]?.[0];
  if (review.refused !== null)
    return [
      noFitText,
      `${formatUnknownRefusal(review.refused) ?? explainReason(recognizeReason(review.refused.reasons.join(', ')), lang).title}.`,
    ];
  if (best === undefined) return [noFitText, diagnosis.isWithheld ? texts.notFullyChecked : ''];
  const getReasonTitle = (reason = '') => explainReason(recognizeReason(reason), lang).title;
  if (best.stuck !== null)
    return [
      noFitText,
      `${formatUnknownRefusal(best.stuck) ?? getReasonTitle(best.stuck.reasons[0])}. ${texts.noPodChangeHelps}`,
    ];
  const [first, second] = best.changes;
  const refusals = review.nodes.find(({ name }) => name === best.node)?.refusals ?? [];
  // Running without the pod's data is never the headline.
  if (best.changes.some(({ type }) => type === 'volume'))
    return [
      noFitText,
      `${getReasonTitle(refusals.find(({ plugin }) => plugin.includes('Volume'))?.reasons[0])}.`,
    ];
  if (second !== undefined && !diagnosis.ownNode)
    return [noFitText, texts.severalChanges(best.node, best.changes.length)];
  if (first?.type === 'less' && second === undefined) {
    const init = findDominantInitContainer(review.pod, String(first.values.resource));
    return [noFitText, texts.lacksResource(best.node, formatChangeValues(first), init?.name)];
  }
  const change = texts.singleChange(best.node, describeRemedy(best, lang));
  const namesCause = first && ['uncordon', 'tolerate', 'recover', 'label'].includes(first.type);
  return [noFitText, namesCause ? change : `${getReasonTitle(refusals[0]?.reasons[0])}. ${change}`];
}

/** The plugin's name and its own message, for a filter that has no texts in `knownReasons.ts`; otherwise null. */
function formatUnknownRefusal({
  plugin,
  reasons,
}: Pick<FilterRefusal, 'plugin' | 'reasons'>): string | null {
  return isKnownFilter(plugin) ? null : `${plugin}: ${reasons.join(', ')}`;
}

/** Returns what to do before any per-node change, or null if those changes cover everything. */
export function getFirstStep({ cause, isUnseen, state }: Diagnosis, lang: Lang) {
  const texts = pendingTexts[lang];
  if (isUnseen && (state === 'unseen' || state === 'fits')) {
    const lines = [
      'kubectl get pods -n kube-system -l component=kube-scheduler',
      'kubectl get lease -n kube-system kube-scheduler -o yaml',
    ];
    return {
      title: texts.checkScheduler,
      about:
        state === 'fits'
          ? `${texts.mayBeNew} ${texts.schedulerLeaseHint}`
          : texts.schedulerLeaseHint,
      lines,
    };
  }
  if (cause === null) return null;
  const [, title, about = ''] = texts.causes[cause.type](cause.values);
  return title === undefined ? null : { title, about, lines: cause.lines };
}

/**
 * Replicas are not counted if that would contradict the recorded reason, if no scheduler is
 * running, or for a DaemonSet.
 */
export function shouldCountReplicas({ review, state, isWithheld, ownNode }: Diagnosis): boolean {
  return review.nodes.length > 0 && !isWithheld && state !== 'unseen' && ownNode === '';
}

/** Returns why some rejecting nodes get no remedy, or '' if all get one. */
export function explainMissingRemedies({ isWithheld, ownNode }: Diagnosis, lang: Lang): string {
  return isWithheld
    ? pendingTexts[lang].noFixOffered
    : ownNode && pendingTexts[lang].onlyDaemonNode(ownNode);
}

function formatChangeValues({ values }: SuggestedFix): ExplanationValues {
  const { resource, less, request, used, allocatable } = values;
  if (typeof resource !== 'string') return values;
  const amounts = [allocatable, used, Number(allocatable) - Number(used), request].map(Number);
  // The arithmetic is easiest to follow in a single unit.
  const isBytes = /memory|storage|^hugepages-/.test(resource);
  const [unit, size] =
    resource === 'cpu'
      ? ['m', 1]
      : (isBytes &&
          BYTE_UNITS.find(([, unitSize]) =>
            amounts.every((amount) => amount % unitSize === 0),
          )) || ['', 1];
  const [allocatableText, usedText, freeText, requestText] = amounts.map(
    (amount) => `${amount / size}${unit}`,
  );
  return {
    resource: resource === 'cpu' ? 'CPU' : resource,
    less: formatResourceAmount(resource, Number(less)),
    sum: `${allocatableText} − ${usedText} = ${freeText} < ${requestText}`,
  };
}

const BYTE_UNITS = [
  ['Gi', 2 ** 30],
  ['Mi', 2 ** 20],
  ['Ki', 2 ** 10],
] as const;

/** Returns what to do, and what to know about it. */
export function describeFix(change: SuggestedFix, lang: Lang): Headline {
  const texts = pendingTexts[lang];
  const [title, about] = texts.changes[change.type](formatChangeValues(change));
  return [title, change.values.platform ? texts.otherPlatform(change.values) : about];
}

export function describeRemedy({ changes, stuck }: Remedy, lang: Lang): string {
  return stuck === null
    ? changes.map((change) => describeFix(change, lang)[0]).join(', ')
    : stuck.plugin === 'NodeResourcesFit'
      ? pendingTexts[lang].noPodToMove
      : pendingTexts[lang].noFixForPlugin(stuck.plugin);
}

export function describeReplicaFit({ count, next, mended }: ReplicaFit, lang: Lang): string {
  if (mended)
    return pendingTexts[lang].replicasAfterFix(`${mended.count}${mended.next ? '' : '+'}`);
  return next === null
    ? pendingTexts[lang].replicasAtLeast(count)
    : pendingTexts[lang].replicas(count);
}

/** Returns additional notes on the diagnosis. */
export function getDiagnosisNotes(
  { review, state, gaps, cause, isUnseen }: Diagnosis,
  lang: Lang,
): string[] {
  const texts = pendingTexts[lang];
  const { refused, preemption } = review;
  const lacking = review.nodes
    .flatMap(({ refusals }) => refusals.filter(({ plugin }) => plugin === 'NodeResourcesFit'))
    .flatMap(({ operands }) => operands.map(({ resource }) => String(resource)));
  return [
    ...[...new Set(state === 'unschedulable' ? lacking : [])].flatMap((resource) => {
      const init = findDominantInitContainer(review.pod, resource);
      if (init === null) return [];
      return texts.initContainerNote({
        name: init.name,
        resource: resource === 'cpu' ? 'CPU' : resource,
        request: formatResourceAmount(resource, init.request),
        running: formatResourceAmount(resource, init.running),
      });
    }),
    ...(state === 'starting' ? [texts.waitingForKubelet] : []),
    ...(isUnseen && state !== 'fits' && state !== 'unseen'
      ? [`${texts.mayBeNew} ${texts.schedulerLeaseHint}`]
      : []),
    ...(refused && !cause
      ? [explainReason(recognizeReason(refused.reasons.join(', ')), lang).advice]
      : []),
    ...(preemption
      ? [texts.victims(preemption.node, preemption.victims.map(getObjectKey).join(', '))]
      : []),
    ...gaps.map((gap) => texts.gaps[gap]),
  ];
}

export function formatCountRange({ least, most }: CountRange): string {
  return least === most ? String(least) : `${least}–${most}`;
}

export function formatMessageHeadline(
  { nodes, fragments, tail, funnel, isCut, order }: ParsedFailedMessage,
  lang: Lang,
): Headline {
  const texts = pendingTexts[lang];
  const last = funnel.at(-1);
  const furthest = fragments
    .filter(
      ({ id }) => id !== 'cut' && id !== 'company' && KNOWN_REASONS[id].hurdle === last?.hurdle,
    )
    .sort((a, b) => (b.count ?? 0) - (a.count ?? 0));
  const [main = { id: 'cut', name: '' } as const] = [...furthest, ...fragments, ...tail];
  const { title } = explainReason(main, lang);
  if (KNOWN_REASONS[main.id].hurdle === 'pod') return [texts.noNodeEvaluated, `${title}.`];
  if (nodes === null) return [texts.partialMessage, `${title}.`];
  const before = funnel.at(-2);
  if (isCut && tail.length === 0) return [texts.nodesRefuse(nodes), texts.messageTruncated];
  if (before === undefined) return [texts.nodesRefuse(nodes), `${title}.`];
  const resourcesIndex = funnel.findIndex(({ hurdle }) => hurdle === 'room');
  const [beforeResources, afterResources] = [funnel[resourcesIndex - 1], funnel[resourcesIndex]];
  return [
    texts.nodesRefuse(nodes),
    beforeResources && afterResources && order !== 'early'
      ? texts.matchingNodes(formatCountRange(beforeResources), formatCountRange(afterResources))
      : texts.closestNodes(formatCountRange(before), title),
  ];
}

/**
 * After `preemption:`, a filter's reason means that it still applies with all lower-priority pods
 * removed.
 */
export function explainPreemptionFragment(
  fragment: ParsedFragment,
  lang: Lang,
): { readonly title: string; readonly advice: string } {
  const meaning = explainReason(fragment, lang);
  const { hurdle } = KNOWN_REASONS[fragment.id];
  return hurdle === null || hurdle === 'other'
    ? meaning
    : { ...meaning, advice: pendingTexts[lang].evenAfterPreemption };
}

/** Returns null if the message does not say. */
export function canEvictionHelp(
  { nodes, tail }: ParsedFailedMessage,
  id: ParsedFragment['id'],
): boolean | null {
  const { hurdle, isFixedByEviction = false } = KNOWN_REASONS[id];
  if (hurdle === 'other' || id === 'company') return null;
  return (
    isFixedByEviction &&
    !tail.some((fragment) => fragment.id === 'hopeless' && fragment.count === nodes)
  );
}

export function describeEvictionOptions(message: ParsedFailedMessage, lang: Lang): string[] {
  const { fragments, tail, silent } = message;
  // Since 1.34, a node that is smaller than the request is counted among those where preemption
  // does not help.
  const hopeless = tail.find(({ id }) => id === 'hopeless')?.count ?? 0;
  const hopelessByOtherReasons = fragments.reduce(
    (sum, { id, count }) => sum + (KNOWN_REASONS[id].isFixedByEviction ? 0 : (count ?? 0)),
    silent,
  );
  const tooSmall = fragments.some(({ id }) => KNOWN_REASONS[id].hurdle === 'room')
    ? hopeless - hopelessByOtherReasons
    : 0;
  const sentences = [true, false].flatMap((canHelp) => {
    const matching = fragments.filter(({ id }) => canEvictionHelp(message, id) === canHelp);
    const titles = [
      ...new Set(matching.map((fragment) => lowerFirst(explainReason(fragment, lang).title))),
    ].join('; ');
    return titles === '' ? [] : pendingTexts[lang][canHelp ? 'canEvict' : 'cannotEvict'](titles);
  });
  return tooSmall > 0 ? [pendingTexts[lang].tooSmall(tooSmall), ...sentences] : sentences;
}

/** Returns notes on how to read the message's counts. */
export function getMessageNotes(message: ParsedFailedMessage, lang: Lang): string[] {
  const texts = pendingTexts[lang];
  const { nodes, counted, silent, isCut, earlier, order, fragments } = message;
  return [
    nodes !== null && counted > nodes && texts.overlappingReasons(counted, nodes),
    fragments.some(({ id }) => KNOWN_REASONS[id].hurdle !== 'pod') && texts.firstFilterOnly,
    silent > 0 && (isCut ? texts.truncatedReasons(silent) : texts.nodesWithoutReason(silent)),
    order !== 'present' && texts[order],
    earlier > 0 && texts.earlierMessages(earlier + 1),
  ].flatMap((note) => note || []);
}
