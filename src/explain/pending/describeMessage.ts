/** Chooses and fills in the sentences of `pendingTexts.ts` for a scheduler's message. */

import type { Lang } from '../../i18n/text';
import type { CountRange, ParsedFailedMessage, ParsedFragment } from './failedMessage';
import { explainReason, FILTER_STAGES, KNOWN_REASONS } from './knownReasons';
import { type Headline, lowerFirst, pendingTexts } from './pendingTexts';

export function formatCountRange({ least, most }: CountRange): string {
  return least === most ? String(least) : `${least}–${most}`;
}

/** `pod` is '' if the text does not name the pod. */
export function formatMessageHeadline(
  message: ParsedFailedMessage,
  lang: Lang,
  pod = '',
): Headline {
  const texts = pendingTexts[lang];
  const { format, nodes, isCut, tail } = message;
  const [main] = findMainCauses(message);
  const isAboutPod = main !== undefined && KNOWN_REASONS[main.id].stage === 'pod';
  const plain = isAboutPod
    ? texts.notScheduled(pod)
    : format === 'partial' && nodes === null
      ? texts.partialMessage
      : texts.noNodeFits(pod, nodes);
  if (isCut && (main === undefined || main.id === 'cut')) return [plain, texts.messageTruncated];
  const warning = isCut && tail.length === 0 ? ` ${texts.messageTruncated}` : '';
  return [plain, `${describeMainCauses(message, lang)}.${warning}`];
}

/** Such as `Not enough CPU (8 of 9 nodes)`. */
export function describeMainCauses(message: ParsedFailedMessage, lang: Lang): string {
  const texts = pendingTexts[lang];
  const causes = findMainCauses(message).map((fragment, i) => {
    const { id, count, reason } = fragment;
    const { title } = explainReason(fragment, lang);
    const text = id === 'unknown' ? `“${reason}”` : i === 0 ? title : lowerFirst(title);
    const isCounted = count !== null && KNOWN_REASONS[id].stage !== 'pod' && message.nodes !== 1;
    return isCounted ? `${text} (${texts.nodeShare(count, i === 0 ? message.nodes : null)})` : text;
  });
  return causes.join('; ') || texts.noReasonGiven;
}

/**
 * How much a reason says about why the pod waits, least first. A cluster is meant to have nodes that
 * are not for this pod, so the nodes that passed those checks and failed a later one matter most.
 */
const RANKS = ['none', 'expected', 'selection', 'volume', 'volumeNode', 'capacity', 'pod'] as const;
type Rank = (typeof RANKS)[number];

const isOutOfService = ({ id }: ParsedFragment) =>
  id === 'unwell' || KNOWN_REASONS[id].stage === 'open';
const isVolumeElsewhere = ({ id }: ParsedFragment) =>
  id === 'volumeElsewhere' || id === 'volumeZone';

function rankReason(
  fragment: ParsedFragment,
  { format, nodes }: ParsedFailedMessage,
  hasVolume: boolean,
): Rank {
  const { id, name, count } = fragment;
  const { stage } = KNOWN_REASONS[id];
  if (id === 'cut' || (id === 'company' && format !== 'predicates')) return 'none';
  // Old schedulers report every failed check of a node, so only the counts tell them apart.
  if (format === 'predicates') return 'capacity';
  if (stage === 'pod' || (nodes !== null && count === nodes)) return 'pod';
  const isFargate = id === 'taint' && name === 'eks.amazonaws.com/compute-type';
  if (id === 'controlPlane' || id === 'named' || isFargate) return 'expected';
  // Every node outside the volume's zone reports this, whatever is wrong inside it.
  if (isVolumeElsewhere(fragment)) return 'volume';
  // So does every node without the pod that it must be near, which may run on a full node.
  if (id === 'seeks') return 'volume';
  if (isOutOfService(fragment)) return hasVolume ? 'volumeNode' : 'selection';
  return stage === 'name' || stage === 'taints' || stage === 'labels' ? 'selection' : 'capacity';
}

/** Returns the one or two reasons that the headline names. */
export function findMainCauses(message: ParsedFailedMessage): ParsedFragment[] {
  const { fragments, tail } = message;
  const hasVolume = fragments.some(isVolumeElsewhere);
  const getRank = (fragment: ParsedFragment) =>
    RANKS.indexOf(rankReason(fragment, message, hasVolume));
  const getStage = ({ id }: ParsedFragment) =>
    FILTER_STAGES.indexOf(KNOWN_REASONS[id].stage ?? 'other');
  const [main, ...others] = (fragments.length > 0 ? fragments : tail).toSorted(
    (a, b) =>
      getRank(b) - getRank(a) || (b.count ?? 0) - (a.count ?? 0) || getStage(b) - getStage(a),
  );
  if (main === undefined) return [];
  const peers = others.filter((other) => getRank(other) === getRank(main) && getRank(main) > 0);
  // The volume limits the choice of nodes, and a node that is out of service may be the intended one.
  const second =
    others.find(isVolumeElsewhere) ??
    others.find(({ id }) => id === 'seeks') ??
    peers.find((other) => getStage(other) > getStage(main) || isOutOfService(other)) ??
    peers[0];
  return second === undefined ? [main] : [main, second];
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
  const { stage } = KNOWN_REASONS[fragment.id];
  return stage === null || stage === 'other'
    ? meaning
    : { ...meaning, advice: pendingTexts[lang].evenAfterPreemption };
}

/** Returns null if the message does not say. */
export function canEvictionHelp(
  { nodes, tail }: ParsedFailedMessage,
  id: ParsedFragment['id'],
): boolean | null {
  const { stage, isFixedByEviction = false } = KNOWN_REASONS[id];
  if (stage === 'other' || id === 'company') return null;
  return (
    isFixedByEviction &&
    !tail.some((fragment) => fragment.id === 'hopeless' && fragment.count === nodes)
  );
}

export function describeEvictionOptions(message: ParsedFailedMessage, lang: Lang): string[] {
  const { format, fragments, tail, silent } = message;
  if (format !== 'scheduler' && format !== 'partial') return [];
  // Since 1.34, a node that is smaller than the request is counted among those where preemption
  // does not help.
  const hopeless = tail.find(({ id }) => id === 'hopeless')?.count ?? 0;
  const hopelessByOtherReasons = fragments.reduce(
    (sum, { id, count }) => sum + (KNOWN_REASONS[id].isFixedByEviction ? 0 : (count ?? 0)),
    silent,
  );
  const tooSmall = fragments.some(({ id }) => KNOWN_REASONS[id].stage === 'room')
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
  const { format, nodes, counted, silent, isCut, earlier, order, fragments } = message;
  if (format === 'predicates') return [texts.predicates];
  if (format === 'volcano') return [texts.volcano];
  return [
    nodes !== null && counted > nodes && texts.overlappingReasons(counted, nodes),
    fragments.some(({ id }) => KNOWN_REASONS[id].stage !== 'pod') && texts.firstFilterOnly,
    fragments.some(({ id }) => id === 'seeks') &&
      fragments.some(({ id }) => KNOWN_REASONS[id].stage !== 'company') &&
      texts.affinityElsewhere,
    silent > 0 && (isCut ? texts.truncatedReasons(silent) : texts.nodesWithoutReason(silent)),
    order !== 'present' && texts[order],
    earlier > 0 && texts.earlierMessages(earlier + 1),
  ].flatMap((note) => note || []);
}
