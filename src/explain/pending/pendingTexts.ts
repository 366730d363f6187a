/** Sentences that describe a pending pod's diagnosis, shared by the page and the command line. */

import type { ExplanationValues, FilterRefusal } from '../../sim/explanation';
import { getObjectKey } from '../../sim/kube/api';
import { formatResourceAmount } from '../refusalTexts';
import type { CommonCause } from './commonCause';
import type { Diagnosis, DumpGap } from './diagnosis';
import {
  type CountRange,
  type ParsedFailedMessage,
  type ParsedFragment,
  recognizeReason,
} from './failedMessage';
import type { SuggestedFix } from './fixSuggesters';
import { findDominantInitContainer } from './initRequests';
import { explainReason, type FilterStage, isKnownFilter, KNOWN_REASONS } from './knownReasons';
import type { Remedy, ReplicaFit } from './remedies';

type Lang = 'en' | 'ko';
/** A plain statement, followed by its key point. */
export type Headline = readonly [plain: string, point: string];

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
    if (diagnosis.isUnseen) return [texts.fits(v), texts.notYet];
    if (diagnosis.gaps.includes('configuration')) return [texts.fits(v), texts.byDefault];
    if (!diagnosis.isCertain) return [texts.fits(v), texts.unchecked];
    return [
      texts.fits(v),
      diagnosis.recorded
        ? texts.reasonGone
        : node === ''
          ? texts.tied(review.tied.length)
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
    ? texts.daemon(v.pod, diagnosis.ownNode)
    : texts.fitsNowhere(v);
  if (diagnosis.cause)
    return [noFitText, texts.causes[diagnosis.cause.type](diagnosis.cause.values)[0]];
  const best = diagnosis.remedies[0]?.[0];
  if (review.refused !== null)
    return [
      noFitText,
      `${formatUnknownRefusal(review.refused) ?? explainReason(recognizeReason(review.refused.reasons.join(', ')), lang).title}.`,
    ];
  if (best === undefined) return [noFitText, diagnosis.isWithheld ? texts.unchecked : ''];
  const getReasonTitle = (reason = '') => explainReason(recognizeReason(reason), lang).title;
  if (best.stuck !== null)
    return [
      noFitText,
      `${formatUnknownRefusal(best.stuck) ?? getReasonTitle(best.stuck.reasons[0])}. ${texts.hopeless}`,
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
      about: state === 'fits' ? `${texts.mayBeNew} ${texts.lease}` : texts.lease,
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
    ? pendingTexts[lang].withheld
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
  const [allocatableText, taken, free, wants] = amounts.map((amount) => `${amount / size}${unit}`);
  return {
    resource: resource === 'cpu' ? 'CPU' : resource,
    less: formatResourceAmount(resource, Number(less)),
    sum: `${allocatableText} − ${taken} = ${free} < ${wants}`,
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
      ? pendingTexts[lang].immovable
      : pendingTexts[lang].stuck(stuck.plugin);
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
    ...(state === 'starting' ? [texts.kubelet] : []),
    ...(isUnseen && state !== 'fits' && state !== 'unseen'
      ? [`${texts.mayBeNew} ${texts.lease}`]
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

export function formatCountRange({ min, max }: CountRange): string {
  return min === max ? String(min) : `${min}–${max}`;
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
  if (KNOWN_REASONS[main.id].hurdle === 'pod') return [texts.unasked, `${title}.`];
  if (nodes === null) return [texts.partialMessage, `${title}.`];
  const before = funnel.at(-2);
  if (isCut && tail.length === 0) return [texts.nodesRefuse(nodes), texts.cutShort];
  if (before === undefined) return [texts.nodesRefuse(nodes), `${title}.`];
  const resourcesIndex = funnel.findIndex(({ hurdle }) => hurdle === 'room');
  const [beforeResources, afterResources] = [funnel[resourcesIndex - 1], funnel[resourcesIndex]];
  return [
    texts.nodesRefuse(nodes),
    beforeResources && afterResources && order !== 'early'
      ? texts.rightKind(formatCountRange(beforeResources), formatCountRange(afterResources))
      : texts.furthest(formatCountRange(before), title),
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

export function describeEvictionOptions(line: ParsedFailedMessage, lang: Lang): string[] {
  const { fragments, tail, silent } = line;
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
  const sentences = [true, false].flatMap((yields) => {
    const matching = fragments.filter(({ id }) => canEvictionHelp(line, id) === yields);
    const titles = [
      ...new Set(matching.map((fragment) => lowerFirst(explainReason(fragment, lang).title))),
    ].join('; ');
    return titles === '' ? [] : pendingTexts[lang][yields ? 'canEvict' : 'cannotEvict'](titles);
  });
  return tooSmall > 0 ? [pendingTexts[lang].tooSmall(tooSmall), ...sentences] : sentences;
}

/** Returns notes on how to read the message's counts. */
export function getMessageNotes(line: ParsedFailedMessage, lang: Lang): string[] {
  const texts = pendingTexts[lang];
  const { nodes, counted, silent, isCut, earlier, order, fragments } = line;
  return [
    nodes !== null && counted > nodes && texts.overlap(counted, nodes),
    fragments.some(({ id }) => KNOWN_REASONS[id].hurdle !== 'pod') && texts.firstOnly,
    silent > 0 && (isCut ? texts.cut(silent) : texts.silent(silent)),
    order !== 'present' && texts[order],
    earlier > 0 && texts.earlier(earlier + 1),
  ].flatMap((note) => note || []);
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

const pluralize = (count: unknown, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;
type HeadlineTable<K extends string> = Record<K, (v: ExplanationValues) => Headline>;
const defineStateTexts = (
  table: HeadlineTable<Exclude<Diagnosis['state'], 'fits' | 'unschedulable'>>,
) => table;
const defineCauseTexts = (
  table: Record<
    CommonCause['type'],
    (v: ExplanationValues) => readonly [headline: string, step?: string, about?: string]
  >,
) => table;
const defineChangeTexts = (table: HeadlineTable<SuggestedFix['type']>) => table;

// biome-ignore format: a table, one line for each sentence
const en = {
  fitsNowhere: (v: ExplanationValues): string => (v.nodes === 1 ? `${v.pod} does not fit on the only node.` : `${v.pod} fits on none of ${v.nodes} nodes.`),
  lacksResource: (node: string, v: ExplanationValues, init?: string) => `On ${node} it lacks ${v.less} ${v.resource}${init ? ` for its init container “${init}”` : ''}.`,
  initContainerNote: (v: ExplanationValues) => `The pod requests ${v.request} ${v.resource} while its init container “${v.name}” runs, and ${v.running} afterwards. The scheduler counts the larger amount.`,
  singleChange: (node: string, change: string) => `For ${node}, ${change}.`,
  severalChanges: (node: string, count: number) => `The nearest, ${node}, needs ${count} changes.`,
  daemon: (pod: string, node: string) => `${pod} is a DaemonSet's pod for ${node}.`,
  onlyDaemonNode: (node: string) => `Its DaemonSet has made it for ${node}: no other node would help.`,
  withheld: 'No change is offered: the reason in its own condition could not be checked.',
  withoutVolumes: 'The volume filters were not checked: a node that passes here may still refuse it.',
  immovable: 'no room, and no pod to move that would make it',
  larger: 'Larger than any node',
  otherPlatform: (v: ExplanationValues) => `A last resort: the node is ${v.platform}. Unless its images are built for that too, the pod is placed and never runs.`,
  hopeless: 'No change to the pod would do.',
  fits: (v: ExplanationValues) => `${v.pod} fits on ${v.fit} of ${pluralize(v.nodes, 'node')}.`,
  wouldGoTo: (v: ExplanationValues) => `It would go to ${v.node}.`,
  tied: (count: number) => `Chance decides among the best ${count}.`,
  reasonGone: 'What refused it earlier is not in this dump.',
  unchecked: 'But not everything could be checked.',
  onlySomeReplicas: (count: number, desired: number) => `Only ${count} of its ${desired} replicas would.`,
  notYet: 'But no scheduler has looked at it yet.',
  byDefault: 'Judged with the default profile, not with yours.',
  checkScheduler: 'check kube-scheduler and its lease',
  mayBeNew: 'The pod has no condition PodScheduled; the dump does not show for how long.',
  lease: 'A scheduler that works answers a new pod within seconds, and keeps the renewTime of its lease fresh.',
  causes: defineCauseTexts({
    noClaim: (v) => [`The claim “${v.claim}” does not exist.`, `create the claim “${v.claim}”`, `It must be in the namespace ${v.namespace}; choose its size and class. Or correct claimName in the pod.`],
    noClass: (v) => [`The storage class “${v.class}” does not exist${v.others ? ` (there is: ${v.others})` : ''}.`, `give the claim “${v.claim}” a class that exists`, `A claim's class cannot be changed: make the claim anew. Or create the class “${v.class}”.`],
    unbound: (v) => [`The claim “${v.claim}” has no volume yet.`, `see why the claim “${v.claim}” is not bound`, 'No node is at fault. Its events say what it waits for.'],
    noVolume: (v) => [`No PersistentVolume exists for the claim “${v.claim}”.`, 'create a PersistentVolume', `The dump has none of the class “${v.class}”, which makes none by itself. The claim needs ${v.size}, on a node that takes the pod.`],
    unfit: (v) => [`No PersistentVolume is free and right for the claim “${v.claim}”.`, 'create or free a PersistentVolume', `The class “${v.class}” makes none by itself. The claim needs ${v.size}, on a node that takes the pod.`],
    classless: (v) => [`The claim “${v.claim}” names no class, and there is no default.`, `give the claim “${v.claim}” a class`, `${v.others ? `There is: ${v.others}. Name one in the claim, or make one the default.` : 'The dump has no StorageClass: create one, as the default.'} Without a class only a PersistentVolume that has none can be bound.`],
    noLabel: (v) => [`No node has ${v.key}=${v.value}${v.others ? ` (there is: ${v.others})` : `, or any label ${v.key}`}${v.near ? `; did you mean ${v.near}?` : '.'}`],
    platform: (v) => [`There is no ${v.value} node, only ${v.others}.`, `add a node that is ${v.value}`, 'The label says what the machine is. Writing it onto another node makes no image run there.'],
    podLimit: (v) => [`That node is at its limit of ${pluralize(v.most, 'pod')}.`, `raise maxPods on ${v.node}`, "It is a setting of the node's kubelet. The node's network must have an address for each pod."],
    nodeGone: () => ['That node is not in the dump.'],
    excluded: () => ["The scheduler's profile excludes these nodes (addedAffinity)."],
    unoffered: (v) => [`No node offers ${v.resource}.`, `add a node with ${v.resource}`, 'If one has the hardware, look at its device plugin, and at the spelling.'],
    tooLarge: (v) => [`It is larger than any node: ${v.request} ${v.resource}, where the largest has ${v.most}.`],
    unit: (v) => [`${v.request} CPU is larger than any node; did you mean ${v.meant}?`, `write ${v.meant}`, `Without m the number counts whole cores. The largest node has ${v.most}.`],
    nobody: (v) => [`No running pod${v.namespace ? ` in ${v.namespace}` : ''} has the label ${v.label}, which it seeks.`, `start a pod with ${v.label} first`, v.namespace ? 'Another namespace has one. It counts if the podAffinity names that namespace.' : 'Or correct the label in its podAffinity.'],
    closed: (v) => [`${v.count === 1 ? 'The only node it accepts is' : `The ${v.count} nodes it accepts are`} out of service: ${v.nodes}.`],
  }),
  states: defineStateTexts({
    refused: (v) => [`${v.pod} was refused for what cannot be checked here.`, v.detail ? `${v.detail}.` : 'Its own condition says why.'],
    unseen: (v) => [`No scheduler has looked at ${v.pod}.`, 'Check kube-scheduler and its lease.'],
    preempts: (v) => [`${v.pod} fits on no node as it is.`, `It would evict ${pluralize(v.victims, 'pod')} from ${v.node}.`],
    nominated: (v) => [`${v.node} is kept for ${v.pod}.`, v.detail ? `It waits for ${v.detail} to finish terminating.` : 'It waits for others to leave.'],
    gated: (v) => [`${v.pod} is not tried at all.`, `It is held by the gate ${v.detail}.`],
    noScheduler: (v) => [`${v.pod} waits for ${v.detail}.`, 'Nothing here shows that such a scheduler runs.'],
    otherScheduler: (v) => [`${v.pod} waits for ${v.detail}.`, 'That scheduler is at work, by rules of its own.'],
    noNodes: (v) => [`${v.pod} is here, but no node is.`, 'Add the nodes to see who refuses it.'],
    starting: (v) => [`${v.pod} has its node, ${v.node}.`, v.detail ? `It has not started: ${v.detail}.` : 'The kubelet has not started it yet.'],
    placed: (v) => [`${v.pod} has its node, ${v.node}.`, `Made anew, it would fit on ${v.fit} of ${v.nodes}.`],
    ended: (v) => [`${v.pod} has ended: ${v.detail}.`, 'It waits for nothing.'],
    deleted: (v) => [`${v.pod} is being deleted.`, 'The scheduler passes it over.'],
  }),
  changes: defineChangeTexts({
    uncordon: () => ['open it again (uncordon)', 'Somebody has closed it, perhaps to drain it.'],
    tolerate: (v) => [`tolerate ${v.taint}`, 'The taint keeps the node for pods that name it.'],
    recover: (v) => [`fix the node (${v.taint})`, 'The taint goes by itself when the node is well. This says what ails it.'],
    label: (v) => [`label the node ${v.label}`, 'Other pods that ask for this label may follow.'],
    respell: (v) => [`write ${v.label}`, 'The node has this value, which is nearly what the pod asks for.'],
    unselect: (v) => [`do without ${v.label}`, 'The node does not meet this requirement.'],
    accept: (v) => [`accept ${v.label} too`, 'That is what the node has.'],
    port: (v) => [`give up host port ${v.port}`, `${v.holder} holds it. A Service needs none.`],
    less: (v) => [`ask for ${v.less} less ${v.resource}`, `What the node has, less what others request (used or not): ${v.sum}.`],
    without: (v) => [`ask for no ${v.resource}`, `${v.sum}. None is left there.`],
    move: (v) => [`${v.lost ? 'delete' : 'move'} ${v.pod}${v.count === 1 ? '' : ` and ${Number(v.count) - 1} more`}${v.port ? ` to free host port ${v.port}` : v.lost ? '' : ' away'}`, v.lost ? `No owner makes ${v.lost} anew: such a pod is gone for good. Save its manifest first.` : 'Its owner makes a deleted pod anew, and that needs a place too.'],
    honor: (v) => [`set ${v.policy}: Honor`, 'Nodes that it cannot use count as empty domains of its spread.'],
    minDomains: (v) => ['do without minDomains', `With fewer values of ${v.key} than that, the emptiest counts as 0.`],
    skew: (v) => [`allow a skew of ${v.skew}`, `By ${v.key}, this domain would be so far ahead of the emptiest.`],
    anyway: (v) => [`only prefer to spread by ${v.key}`, 'The node has no such label.'],
    near: (v) => ['only prefer to be near', `No pod that it seeks has this node's ${v.key}.`],
    apart: (v) => ['only prefer to be apart', `A pod that it avoids has this node's ${v.key}.${v.others ? ` The rule must also go from ${pluralize(v.others, 'running pod')}.` : ''}${v.older ? ' This is a rollout: with maxUnavailable: 1 an old pod leaves first, and the rule can stay.' : ''}`],
    theirs: (v) => [`soften the rule of ${v.pod}`, `It avoids this pod. The rule stands in ${pluralize(v.others, 'running pod')}, to be made anew.`],
    volume: (v) => [`run without the volume ${v.claim}`, 'A last resort: an emptyDir starts empty, and its data goes with the pod.'],
  }),
  stuck: (plugin: string) => `no change found for ${plugin}`,
  replicas: (count: number): string => (count === 0 ? 'No replica fits as it is.' : `${pluralize(count, 'replica')} would fit, this one included.`),
  replicasAtLeast: (count: number) => `At least ${count} replicas would fit.`,
  replicasAfterFix: (count: string) => `No replica fits as it is; ${count} would after the smallest change.`,
  next: 'The next would hear:',
  kubelet: 'The scheduler has done its part. The events of kubectl describe pod tell the rest.',
  victims: (node: string, pods: string) => `To leave ${node} for it: ${pods}.`,
  differs: {
    no: "The pod's own condition says the same.",
    inWords: "The pod's own condition counts the same refusals, in these words:",
    yes: "The pod's own condition differs. The cluster has changed since, or its scheduler knows more than this dump:",
  },
  gaps: {
    volumes: 'Not checked: its volumes. The dump lacks their claims, volumes or classes.',
    ownClaims: 'Not checked: the claims that the StatefulSet would make.',
    attach: 'Not checked: how many volumes a node can attach. The dump has no CSINodes.',
    namespaces: 'Not checked: rules that choose namespaces by label. The dump has no namespaces.',
    devices: 'Not checked: its resourceClaims. Devices are not modelled.',
    admission: 'Not checked: what its PriorityClass or RuntimeClass adds when it is created.',
    pods: 'The dump has pods of one namespace at most. Without -A, nodes look emptier than they are.',
    configuration: 'Judged with the default profile: the KubeSchedulerConfiguration was dropped.',
    broken: 'What could not be read is not counted.',
    rules: "These are the default scheduler's verdicts. Add a KubeSchedulerConfiguration for others.",
    budgets: 'The dump has no disruption budgets; with them other pods might be evicted.',
    owners: 'Without ReplicaSets and Services the scores lack the spreading of replicas.',
    release: 'The rules are those of 1.32 to 1.34; of other releases only some differences are known.',
  } satisfies Record<DumpGap, string>,
  fullDumpHint: 'This has everything:',
  nodesRefuse: (nodes: number): string => (nodes === 1 ? 'The only node refuses.' : `${nodes} nodes refuse.`),
  unasked: 'No node was asked.',
  partialMessage: 'This is a part of a message.',
  cutShort: 'The message is cut off.',
  rightKind: (right: string, roomy: string) => `${right} ${right === '1' ? 'is' : 'are'} of the right kind, ${roomy === '0' ? 'but without room' : `and ${roomy} of these ${roomy === '1' ? 'has' : 'have'} room`}.`,
  furthest: (count: string, title: string) => `${count} came furthest: ${lowerFirst(title)}.`,
  evenAfterPreemption: 'Even with all pods of lower priority gone.',
  overlap: (reasons: number, nodes: number) => `${reasons} reasons for ${pluralize(nodes, 'node')}: one filter may give several, such as CPU and memory, and the node counts in each.`,
  firstOnly: 'A node is counted by the first filter that refuses it. Fix that, and the next may speak.',
  cut: (nodes: number) => `The text is cut off, with the reasons of at least ${pluralize(nodes, 'node')}.`,
  silent: (nodes: number) => `No reason is given for ${pluralize(nodes, 'node')}. Some releases leave out those that were not asked.`,
  canEvict: (titles: string) => `Eviction can fix this, if pods of lower priority are the cause: ${titles}.`,
  cannotEvict: (titles: string) => `Eviction cannot fix: ${titles}.`,
  tooSmall: (nodes: number) => `${pluralize(nodes, 'node')} would be too small for it even when empty.`,
  early: 'These are the words of 1.19 or before, which asked for room first and for taints late.',
  unsure: 'The order is that of 1.20 and later. Before, room came first and taints late.',
  earlier: (count: number) => `The text has ${count} messages. This is the last.`,
  nodes: 'nodes',
  stages: { pod: 'asked', named: 'worth asking', open: 'open', name: 'of that name', taints: 'with taints it tolerates', labels: 'with the right labels', ports: 'with its ports free', room: 'with room', disks: 'with its disks free', attach: 'able to attach more', volumes: 'in reach of its volumes', zone: "in its volumes' zone", spread: 'that keep the spread', company: 'in the right company', devices: 'with its devices', other: 'past the other filters' } satisfies Record<FilterStage, string>,
};

// biome-ignore format: a table, one line for each sentence
const ko: typeof en = {
  fitsNowhere: (v) => `${v.pod} 파드는 노드 ${v.nodes}개 어디에도 맞지 않아요.`,
  lacksResource: (node, v, init) => `${init ? `초기화 컨테이너 ${init} 때문에 ` : ''}${node}에는 ${v.resource} ${v.less}만큼 모자라요.`,
  initContainerNote: (v) => `파드의 ${v.resource} 요청량은 초기화 컨테이너(${v.name})가 실행되는 동안 ${v.request}, 그 뒤에는 ${v.running}만큼이에요. 스케줄러는 둘 중 큰 쪽으로 계산해요.`,
  singleChange: (node, change) => `${node}에 두려면: ${change}.`,
  severalChanges: (node, count) => `가장 가까운 ${node}도 ${count}가지를 바꿔야 해요.`,
  daemon: (pod, node) => `${pod} 파드는 ${node} 노드용 데몬셋 파드예요.`,
  onlyDaemonNode: (node) => `데몬셋이 ${node} 노드용으로 만든 파드라 다른 노드는 도움이 안 돼요.`,
  withheld: '컨디션에 기록된 이유를 확인할 수 없어서 변경을 제안하지 않아요.',
  withoutVolumes: '볼륨 필터는 확인하지 못했어요. 여기서 통과한 노드도 거절할 수 있어요.',
  immovable: '자리가 없고, 옮겨서 자리를 낼 파드도 없음',
  larger: '어느 노드보다도 커요',
  otherPlatform: (v) => `마지막 수단이에요. ${v.platform} 노드라서, 이미지가 이를 지원하지 않으면 배치되어도 실행되지 않아요.`,
  hopeless: '파드를 바꿔서는 해결되지 않아요.',
  fits: (v) => `${v.pod} 파드는 노드 ${v.nodes}개 중 ${v.fit}개에 맞아요.`,
  wouldGoTo: (v) => `${v.node}에 배치될 거예요.`,
  tied: (count) => `최고점 ${count}개 중에서 무작위로 정해요.`,
  reasonGone: '전에 거절된 원인은 이 덤프에 없어요.',
  unchecked: '다만 확인하지 못한 것이 있어요.',
  onlySomeReplicas: (count, desired) => `레플리카 ${desired}개 중 ${count}개만 들어가요.`,
  notYet: '다만 아직 어떤 스케줄러도 이 파드를 보지 않았어요.',
  byDefault: '넣은 설정이 아니라 기본 프로파일로 판정했어요.',
  checkScheduler: 'kube-scheduler와 리스 확인하기',
  mayBeNew: '파드에 PodScheduled 컨디션이 없어요. 얼마나 기다렸는지는 덤프로 알 수 없어요.',
  lease: '정상인 스케줄러는 새 파드에 몇 초 안에 답하고, 리스의 renewTime을 계속 갱신해요.',
  causes: {
    noClaim: (v) => [`${v.claim} 클레임이 없어요.`, `${v.claim} 클레임 만들기`, `크기와 클래스를 정해 ${v.namespace} 네임스페이스에 만드세요. 또는 파드의 claimName을 고치세요.`],
    noClass: (v) => [`${v.class} 스토리지 클래스가 없어요${v.others ? `(있는 것: ${v.others})` : ''}.`, `${v.claim} 클레임의 클래스 바로잡기`, `클레임의 클래스는 바꿀 수 없으니 클레임을 새로 만드세요. 또는 ${v.class} 클래스를 만드세요.`],
    unbound: (v) => [`${v.claim} 클레임에 아직 볼륨이 없어요.`, `${v.claim} 클레임이 바인딩되지 않는 이유 보기`, '노드 탓이 아니에요. 무엇을 기다리는지는 클레임의 이벤트에 있어요.'],
    noVolume: (v) => [`${v.claim} 클레임이 쓸 PersistentVolume이 없어요.`, 'PersistentVolume 만들기', `${v.class} 클래스는 볼륨을 스스로 만들지 않고, 덤프에도 없어요. 파드를 받는 노드에 ${v.size} 볼륨이 필요해요.`],
    unfit: (v) => [`${v.claim} 클레임에 맞는 빈 PersistentVolume이 없어요.`, 'PersistentVolume 만들거나 비우기', `${v.class} 클래스는 볼륨을 스스로 만들지 않아요. 파드를 받는 노드에 ${v.size} 볼륨이 필요해요.`],
    classless: (v) => [`${v.claim} 클레임에 클래스가 없고, 기본 클래스도 없어요.`, `${v.claim} 클레임에 클래스 정해 주기`, `${v.others ? `있는 것: ${v.others}. 하나를 클레임에 적거나 기본값으로 정하세요.` : '덤프에 StorageClass가 없어요. 기본 클래스를 만드세요.'} 클래스가 없으면 클래스 없는 PersistentVolume에만 바인딩돼요.`],
    noLabel: (v) => [`${v.key}=${v.value} 노드가 없어요(${v.others ? `있는 값: ${v.others}` : `${v.key} 라벨 자체가 없음`}).${v.near ? ` ${v.near} 아닌가요?` : ''}`],
    platform: (v) => [`${v.value} 노드가 없고 ${v.others}뿐이에요.`, `${v.value} 노드 추가하기`, '머신의 종류를 알리는 라벨이에요. 다른 노드에 붙여도 이미지는 실행되지 않아요.'],
    podLimit: (v) => [`그 노드는 파드 한도 ${v.most}개가 다 찼어요.`, `${v.node}의 maxPods 늘리기`, '그 노드의 kubelet 설정이에요. 노드의 네트워크에 파드마다 줄 주소도 있어야 해요.'],
    nodeGone: () => ['그 노드가 덤프에 없어요.'],
    excluded: () => ['스케줄러 프로파일이 이 노드들을 제외해요(addedAffinity).'],
    unoffered: (v) => [`${v.resource} 자원을 가진 노드가 없어요.`, `${v.resource} 자원이 있는 노드 추가하기`, '하드웨어가 있다면 장치 플러그인과 철자를 확인하세요.'],
    tooLarge: (v) => [`어느 노드보다도 커요: ${v.resource} 요청 ${v.request}, 가장 큰 노드 ${v.most}.`],
    unit: (v) => [`CPU ${v.request}개는 어느 노드보다도 커요. ${v.meant} 아닌가요?`, `${v.meant}으로 고치기`, `m이 없으면 코어 수예요. 가장 큰 노드의 CPU: ${v.most}.`],
    nobody: (v) => [`${v.namespace ? `${v.namespace}에서 ` : ''}실행 중인 파드에 ${v.label} 라벨이 없어요.`, `${v.label} 파드 먼저 띄우기`, v.namespace ? '다른 네임스페이스에는 있어요. podAffinity에 그 네임스페이스를 적어야 해요.' : '또는 podAffinity의 라벨을 고치세요.'],
    closed: (v) => [`조건에 맞는 노드 ${v.count}개를 지금 쓸 수 없어요: ${v.nodes}.`],
  },
  states: {
    refused: (v) => [`${v.pod} 파드는 여기서 확인할 수 없는 이유로 거절됐어요.`, v.detail ? `${v.detail}.` : '이유는 파드의 컨디션에 있어요.'],
    unseen: (v) => [`어떤 스케줄러도 ${v.pod} 파드를 보지 않았어요.`, 'kube-scheduler와 리스를 확인하세요.'],
    preempts: (v) => [`${v.pod} 파드는 지금 맞는 노드가 없어요.`, `${v.node}에서 파드 ${v.victims}개를 축출할 거예요.`],
    nominated: (v) => [`${v.pod} 파드는 ${v.node} 노드를 지명받았어요.`, v.detail ? `종료 중인 ${v.detail} 파드가 끝나기를 기다려요.` : '다른 파드가 떠나기를 기다려요.'],
    gated: (v) => [`${v.pod} 파드는 시도조차 되지 않아요.`, `${v.detail} 게이트에 막혀 있어요.`],
    noScheduler: (v) => [`${v.pod} 파드는 ${v.detail} 스케줄러를 기다려요.`, '그 스케줄러가 동작한 흔적이 없어요.'],
    otherScheduler: (v) => [`${v.pod} 파드는 ${v.detail} 스케줄러를 기다려요.`, '그 스케줄러는 자기 규칙대로 동작 중이에요.'],
    noNodes: (v) => [`${v.pod} 파드는 있지만 노드가 없어요.`, '노드도 넣으면 누가 거절하는지 보여요.'],
    starting: (v) => [`${v.pod} 파드는 ${v.node}에 배치됐어요.`, v.detail ? `아직 시작하지 못했어요: ${v.detail}.` : 'kubelet이 아직 시작하지 않았어요.'],
    placed: (v) => [`${v.pod} 파드는 ${v.node}에 배치됐어요.`, `새로 만들면 ${v.nodes}개 중 ${v.fit}개에 맞아요.`],
    ended: (v) => [`${v.pod} 파드는 끝났어요: ${v.detail}.`, '아무것도 기다리지 않아요.'],
    deleted: (v) => [`${v.pod} 파드는 삭제 중이에요.`, '스케줄러는 건너뛰어요.'],
  },
  changes: {
    uncordon: () => ['노드 다시 열기(uncordon)', '누군가 닫아 두었어요. 드레인 중일 수도 있어요.'],
    tolerate: (v) => [`${v.taint} 테인트 허용하기`, '이 테인트를 허용한 파드만 받는 노드예요.'],
    recover: (v) => [`노드 고치기(${v.taint})`, '노드가 정상이 되면 테인트는 저절로 사라져요. 원인은 이 명령으로 보세요.'],
    label: (v) => [`노드에 ${v.label} 라벨 붙이기`, '이 라벨을 찾는 다른 파드도 올 수 있어요.'],
    respell: (v) => [`${v.label} 값으로 고치기`, '노드가 가진 값이고, 파드에 적힌 값과 거의 같아요.'],
    unselect: (v) => [`${v.label} 조건 빼기`, '노드가 이 조건에 맞지 않아요.'],
    accept: (v) => [`${v.label}도 받아들이기`, '노드가 가진 값이에요.'],
    port: (v) => [`호스트 포트 ${v.port} 빼기`, `${v.holder} 파드가 쓰고 있어요. 서비스를 쓰면 필요 없어요.`],
    less: (v) => [`${v.resource} 요청 ${v.less} 줄이기`, `노드의 양에서 다른 파드의 요청량(사용량 아님)을 빼면: ${v.sum}.`],
    without: (v) => [`${v.resource} 요청 없애기`, `${v.sum}. 남은 것이 없어요.`],
    move: (v) => [`${v.port ? `${v.port}번 호스트 포트를 쓰는 ` : ''}${v.pod}${v.count === 1 ? '' : ` 외 ${Number(v.count) - 1}개`} 파드 ${v.lost ? '지우기' : '옮기기'}`, v.lost ? `${v.lost} 파드는 소유자가 없어서 지우면 영영 사라져요. 매니페스트를 먼저 저장하세요.` : '지운 파드는 소유자가 새로 만들고, 그 파드도 자리가 필요해요.'],
    honor: (v) => [`${v.policy}: Honor 설정하기`, '쓸 수 없는 노드가 분산 계산에서 빈 도메인으로 잡혀요.'],
    minDomains: (v) => ['minDomains 빼기', `${v.key} 값이 그보다 적으면 가장 빈 도메인을 0으로 봐요.`],
    skew: (v) => [`차이를 ${v.skew}까지 허용하기`, `${v.key} 기준으로 가장 빈 도메인보다 그만큼 많아져요.`],
    anyway: (v) => [`${v.key} 분산을 선호 조건으로 바꾸기`, '노드에 그 라벨이 없어요.'],
    near: (v) => ['어피니티를 선호 조건으로 바꾸기', `같은 ${v.key}에 함께할 파드가 없어요.`],
    apart: (v) => ['안티어피니티를 선호 조건으로 바꾸기', `같은 ${v.key}에 피하는 파드가 있어요.${v.others ? ` 실행 중인 파드 ${v.others}개의 규칙도 바꿔야 해요.` : ''}${v.older ? ' 롤아웃 중이니 maxUnavailable: 1로 이전 파드를 먼저 내보내면 규칙을 그대로 둘 수 있어요.' : ''}`],
    theirs: (v) => [`${v.pod}의 규칙 완화하기`, `그 파드가 이 파드를 피해요. 규칙을 가진 파드 ${v.others}개를 새로 만들어야 해요.`],
    volume: (v) => [`${v.claim} 볼륨 없이 실행하기`, '마지막 수단이에요. emptyDir은 빈 채로 시작하고, 데이터는 파드와 함께 사라져요.'],
  },
  stuck: (plugin) => `${plugin}에 맞는 변경을 찾지 못함`,
  replicas: (count) => (count === 0 ? '이대로는 레플리카가 하나도 들어가지 않아요.' : `이 파드를 포함해 레플리카 ${count}개가 들어가요.`),
  replicasAtLeast: (count) => `레플리카가 적어도 ${count}개 들어가요.`,
  replicasAfterFix: (count) => `이대로는 레플리카가 들어가지 않고, 가장 작은 변경 뒤에는 ${count}개가 들어가요.`,
  next: '그다음 파드가 받을 메시지:',
  kubelet: '스케줄러의 일은 끝났어요. 나머지는 kubectl describe pod의 이벤트에 있어요.',
  victims: (node, pods) => `${node}에서 비켜 줄 파드: ${pods}.`,
  differs: {
    no: '파드에 기록된 컨디션도 같아요.',
    inWords: '파드에 기록된 컨디션도 거절 이유는 같고 문구만 달라요:',
    yes: '파드에 기록된 컨디션은 달라요. 그 뒤 클러스터가 바뀌었거나, 스케줄러가 이 덤프에 없는 것을 알고 있어요:',
  },
  gaps: {
    volumes: '확인하지 못함: 볼륨. 덤프에 클레임, 볼륨 또는 스토리지 클래스가 없어요.',
    ownClaims: '확인하지 못함: 스테이트풀셋이 만들 클레임.',
    attach: '확인하지 못함: 노드에 붙일 수 있는 볼륨 수. 덤프에 CSINode가 없어요.',
    namespaces: '확인하지 못함: 라벨로 네임스페이스를 고르는 규칙. 덤프에 네임스페이스가 없어요.',
    devices: '확인하지 못함: resourceClaims. 장치는 모형에 없어요.',
    admission: '확인하지 못함: 생성할 때 PriorityClass나 RuntimeClass가 더하는 값.',
    pods: '덤프의 파드가 많아야 한 네임스페이스 것이에요. -A가 없으면 노드가 실제보다 비어 보여요.',
    configuration: 'KubeSchedulerConfiguration을 쓸 수 없어서 기본 프로파일로 판정했어요.',
    broken: '읽지 못한 부분은 계산에 넣지 않았어요.',
    rules: '기본 스케줄러의 판정이에요. 다른 규칙은 KubeSchedulerConfiguration을 함께 넣으세요.',
    budgets: '덤프에 PodDisruptionBudget이 없어요. 있다면 다른 파드가 축출될 수 있어요.',
    owners: '레플리카셋과 서비스가 없어서 점수에 레플리카 분산이 빠져 있어요.',
    release: '규칙은 1.32~1.34 기준이에요. 다른 버전은 일부 차이만 반영해요.',
  },
  fullDumpHint: '이 명령은 전부 담아요:',
  nodesRefuse: (nodes) => `노드 ${nodes}개가 거절해요.`,
  unasked: '어느 노드도 확인하지 않았어요.',
  partialMessage: '메시지의 일부예요.',
  cutShort: '메시지가 잘려 있어요.',
  rightKind: (right, roomy) => (roomy === '0' ? `${right}개는 조건이 맞지만 자리가 없어요.` : `${right}개는 조건이 맞고, 그중 ${roomy}개에 자리가 있어요.`),
  furthest: (count, title) => `가장 멀리 간 ${count}개: ${title}.`,
  evenAfterPreemption: '우선순위가 낮은 파드가 모두 떠나도 마찬가지예요.',
  overlap: (reasons, nodes) => `노드는 ${nodes}개, 이유는 ${reasons}개예요. 한 필터가 CPU와 메모리처럼 여러 이유를 대면 그 노드는 각각에 들어가요.`,
  firstOnly: '노드는 처음 거절한 필터에서만 세요. 그것을 고치면 다음 필터가 거절할 수 있어요.',
  cut: (nodes) => `글이 잘려서 적어도 노드 ${nodes}개의 이유가 빠졌어요.`,
  silent: (nodes) => `노드 ${nodes}개는 이유가 없어요. 확인하지 않은 노드를 적지 않는 버전이 있어요.`,
  canEvict: (titles) => `우선순위가 낮은 파드 때문이라면 축출로 해결돼요: ${titles}.`,
  cannotEvict: (titles) => `축출로는 해결되지 않아요: ${titles}.`,
  tooSmall: (nodes) => `노드 ${nodes}개는 비어 있어도 이 파드보다 작아요.`,
  early: '1.19 이하의 문구예요. 그때는 자리를 먼저, 테인트를 나중에 확인했어요.',
  unsure: '1.20 이후의 순서예요. 그 전에는 자리를 먼저, 테인트를 나중에 확인했어요.',
  earlier: (count) => `메시지 ${count}개 중 마지막 것이에요.`,
  nodes: '노드',
  stages: { pod: '확인함', named: '확인 대상', open: '열려 있음', name: '이름이 맞음', taints: '테인트 통과', labels: '라벨이 맞음', ports: '포트가 비어 있음', room: '자리가 있음', disks: '디스크 사용 가능', attach: '볼륨 연결 가능', volumes: '볼륨에 닿음', zone: '볼륨과 같은 존', spread: '분산 유지', company: '파드 간 규칙 통과', devices: '장치 있음', other: '그 밖의 필터 통과' },
};

export const pendingTexts = { en, ko };
