/** Chooses and fills in the sentences of `pendingTexts.ts` for a diagnosis. */

import { getObjectKey } from '../../sim/kube/api/api';
import type { ExplanationValues, FilterRefusal } from '../../sim/kube/contract/explanation';
import { formatResourceAmount } from '../refusalTexts';
import type { Diagnosis } from './diagnosis';
import type { DumpGap } from './dumpGaps';
import { recognizeReason } from './failedMessage';
import { findDominantInitContainer } from './initRequests';
import { explainReason, isKnownFilter } from './knownReasons';
import { formatSubjectHeadline } from './paste/describePaste';
import { blamesScheduler } from './paste/inferences';
import { type Headline, pendingTexts } from './pendingTexts';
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
  const { state, review, node, detail, feasible, wanted, events } = diagnosis;
  const victims = review.preemption?.victims.length ?? 0;
  const v = {
    pod: review.pod.metadata.name,
    nodes: review.nodes.length,
    fit: feasible.length,
    node,
    detail,
    victims,
  };
  if (events && diagnosis.isUnseen && blamesScheduler(events.inference))
    return formatSubjectHeadline(events, lang);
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
  // Without nodes, or for a reason that cannot be checked, the pod's own rows are all that is known.
  if (events?.inference && state === 'noNodes') return formatSubjectHeadline(events, lang);
  if (events?.cause && (state === 'noNodes' || state === 'otherScheduler'))
    return formatSubjectHeadline(events, lang);
  if (events?.state === 'blocked' && state === 'starting')
    return formatSubjectHeadline(events, lang);
  if (
    state === 'refused' &&
    events?.cause &&
    !events.cause.reasons &&
    events.state === 'unscheduled'
  )
    return formatSubjectHeadline(events, lang);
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
  // Undoing a resize costs less than deleting a pod.
  const resize = diagnosis.resizes.find((item) => item.node === best.node && item.isEnough);
  if (
    first?.type === 'move' &&
    resize &&
    refusals.length === 1 &&
    refusals[0]?.reasons.length === 1
  )
    return [
      noFitText,
      `${getReasonTitle(refusals[0].reasons[0])}. ${texts.undoResize(resize.node, resize.pod)}`,
    ];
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
  { review, state, gaps, cause, isUnseen, isNodeMissing, events, resizes }: Diagnosis,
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
    ...resizes.map(({ resource, held, counted, isEnough, pod, node }) =>
      texts.deferredResizeNote(
        {
          pod,
          node,
          resource: resource === 'cpu' ? 'CPU' : resource,
          held: formatResourceAmount(resource, held),
          counted: formatResourceAmount(resource, counted),
          freed: formatResourceAmount(resource, counted - held),
        },
        isEnough,
      ),
    ),
    ...(state === 'noNodes' && (events?.cause || events?.inference) ? [texts.addNodes] : []),
    ...(state === 'starting' && !events?.inference
      ? [isNodeMissing ? texts.missingNode : texts.waitingForKubelet]
      : []),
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
