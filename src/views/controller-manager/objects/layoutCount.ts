/**
 * Lays out the lesson figure of how a ReplicaSet counts its pods: a frame around the pods that its
 * selector matches, the other pods outside it, and the controller's decision above.
 */

import type { Lang } from '../../../i18n/text';
import type { PodView, WorkloadView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { CorrectionView } from '../../../sim/cluster/inspection/controller-manager/workViews';
import { getColumn } from '../../../viz/arrange';
import { getFluidSize } from '../../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { layoutControlRow, measureControlRow } from '../../../viz/kit/controlRow';
import { describePods, getPodState } from '../../../viz/kit/describePods';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNodeMark } from '../../../viz/kit/node';
import { createPodMark, type PodItem } from '../../../viz/kit/pod';
import { createSheetMark } from '../../../viz/kit/storedObject';
import { createTagMark } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import type { SheetInput } from '../../../viz/SheetFigure';
import { placeRow, splitRow, splitStack } from '../../../viz/stack';
import { readWorkloadViews } from '../workloadViews';
import { type CountTexts, countTexts } from './countTexts';
import {
  createControllerArrow,
  createControllerCard,
  listControllerTitles,
} from './layoutController';
import { objectsTexts } from './objectsTexts';

interface CountContext {
  readonly set: WorkloadView;
  readonly counted: readonly PodView[];
  readonly others: readonly PodView[];
  /** The controller's latest creation or deletion of this ReplicaSet's pods. */
  readonly correction: CorrectionView | undefined;
  readonly lang: Lang;
  readonly texts: CountTexts;
  readonly isNarrow: boolean;
  readonly isAsking: boolean;
}

const TONE = 'controller-manager';
const ORIGIN = { x: 0, y: 0 };
/** The most pods, nodes, and labels of one pod that are drawn. */
const MAX = { pods: 4, nodes: 4, labels: 2 };
const HEADER_HEIGHT = 52;
const NODE_HEIGHT = 42;
/**
 * The maximum width of the row of nodes. In a wider row, nodes would line up with pods that they do
 * not run.
 */
const NODES_WIDTH = 350;
const TITLE_HEIGHT = 24;
const GAP = 6;
const PADDING = 8;
const NARROW = { pitch: 28, podWidth: 82 };
const TAG_HEIGHT = 20;

/** With `isAsking`, the student is to predict the controller's decision, so it is not drawn. */
export function layoutCount(input: SheetInput, isAsking = false): Mark[] {
  const { instant, lang, isNarrow, controls = [] } = input;
  const { sets, pods, nodes } = readWorkloadViews(instant.objects);
  const replicaSet = sets.at(-1);
  if (replicaSet === undefined) return [];
  const isCounted = ({ isEnding, labels }: PodView) =>
    !isEnding && Object.entries(replicaSet.selector).every(([key, value]) => labels[key] === value);
  const latest = instant.objects.get('correction');
  const isForThisReplicaSet =
    latest?.kind === 'correction' && replicaSet.id === `replicaset/${latest.key}`;
  const ctx: CountContext = {
    set: replicaSet,
    counted: pods.filter(isCounted).sort((a, b) => Number(b.isReady) - Number(a.isReady)),
    others: pods.filter((pod) => !isCounted(pod)),
    correction: isForThisReplicaSet ? latest : undefined,
    lang,
    texts: countTexts[lang],
    isNarrow,
    isAsking,
  };
  const { width, height } = getFluidSize(input);
  const [header, body, controlRow, nodeRow] = splitStack(
    area(2, 0, width - 4, height),
    [HEADER_HEIGHT, {}, measureControlRow(controls).height, NODE_HEIGHT],
    { gap: isNarrow ? GAP : GAP - 2 },
  );
  const [card, sheet] = splitRow(header, [{ max: 200, grow: 1.3 }, { max: 250 }], { gap: 16 });
  const anchors = controls.map((_, i) =>
    getColumn(controlRow, MAX.pods - controls.length + i, MAX.pods, GAP),
  );
  const isStuck = ctx.counted.some((pod) => getPodState(pod) === 'failing');
  const nodeMarks = nodes.slice(0, MAX.nodes).map(({ id, name }, i): Mark => {
    const { texts } = ctx;
    const podCount = pods.filter(({ node }) => node === name).length;
    const box = getColumn(
      { ...nodeRow, width: Math.min(nodeRow.width, NODES_WIDTH) },
      i,
      MAX.nodes,
      GAP,
    );
    const mark = createNodeMark({ id, name, label: texts.nodeWhy }, box);
    const style = podCount === 0 && isStuck ? 'strong no' : 'quiet';
    const note = markText(podCount === 0 ? texts.empty : texts.pods(podCount), 10, 32, 12, style);
    return { ...mark, texts: [...(mark.texts ?? []), note] };
  });
  return [
    ...layoutHeader(ctx, card, sheet),
    ...nodeMarks,
    ...layoutPods(ctx, body, card),
    ...layoutControlRow(controls, controlRow, anchors),
  ];
}

function formatSelector({ selector }: WorkloadView): string {
  return Object.entries(selector)[0]?.join('=') ?? '';
}

function describeDecision({
  set: replicaSet,
  counted,
  correction,
  texts,
  isAsking,
}: CountContext): string {
  if (isAsking) return texts.question;
  if (counted.length !== replicaSet.wanted) return texts.counting;
  if (correction === undefined) return texts.equal(replicaSet.wanted);
  const { has, wants } = correction;
  return has < wants ? texts.created(has, wants) : texts.deleted(has, wants);
}

/** The controller's card says what it has decided, instead of what is in its queue. */
function layoutHeader(ctx: CountContext, card: Area, sheet: Area): Mark[] {
  const { set: replicaSet, counted, texts, lang } = ctx;
  const lines = [
    `ReplicaSet ${replicaSet.name}`,
    objectsTexts[lang].counts(replicaSet.wanted, counted.length)[0] ?? '',
    `selector: ${formatSelector(replicaSet)}`,
  ];
  const content = {
    titles: listControllerTitles('replicaSet', lang),
    states: [describeDecision(ctx)],
    isActive: false,
    isIdle: false,
  };
  const route = [card.x + card.width, sheet.x - 2].map((x) => ({ x, y: getCenter(card).y }));
  return [
    createControllerArrow('replicaSet', route, false),
    createSheetMark(
      { id: replicaSet.id, label: texts.setWhy, lines, tone: 'muted', isAligned: true },
      sheet,
    ),
    {
      ...createControllerCard('replicaSet', content, card),
      key: 'controller',
      target: { entity: 'controller', label: texts.controllerWhy },
    },
  ];
}

/** The pods are columns, or rows on a phone. The counted ones come first, inside the frame. */
function layoutPods(ctx: CountContext, body: Area, controller: Area): Mark[] {
  const { set: replicaSet, counted, others, texts, isNarrow } = ctx;
  const all = [...counted, ...others];
  const items = describePods(all);
  // The frame keeps an empty slot for each missing pod.
  const slotsInFrame = Math.min(MAX.pods, Math.max(counted.length, replicaSet.wanted, 2));
  const getCell = (slot: number): Area => {
    if (!isNarrow) {
      const { x, width } = getColumn(body, slot, MAX.pods, 0);
      return area(x + 4, body.y + TITLE_HEIGHT, width - 8, body.height - TITLE_HEIGHT - 4);
    }
    const top = body.y + TITLE_HEIGHT * (slot < slotsInFrame ? 1 : 2) + slot * NARROW.pitch;
    return area(body.x + GAP, top, body.width - 2 * GAP, NARROW.pitch - 4);
  };
  const frame = isNarrow
    ? { ...body, height: TITLE_HEIGHT + slotsInFrame * NARROW.pitch + 2 }
    : { ...body, width: (body.width * slotsInFrame) / MAX.pods };
  const ready = counted.filter(({ isReady }) => isReady).length;
  const readyStyle = ready < replicaSet.wanted ? 'right strong no' : 'right strong';
  const outside = getCell(slotsInFrame);
  const heading = others.every(({ isEnding }) => isEnding) ? texts.removed : texts.notCounted;
  const outsideTitle = createLabelMark(
    { id: 'not counted', text: heading, label: texts.notCountedWhy, style: 'quiet' },
    { x: outside.x + 4, y: outside.y - 11 },
  );
  return [
    createKitMark('frame', { id: 'counted', label: texts.countedWhy }, TONE, frame, {
      body: { radius: 8, fill: 'card', stroke: 'tone', strokeWidth: 2 },
      texts: [
        markText(
          texts.counted(counted.length, formatSelector(replicaSet)),
          PADDING,
          13,
          13,
          'strong tone',
        ),
        markText(texts.ready(ready), frame.width - PADDING, 13, 13, readyStyle),
      ],
    }),
    ...(others.length > 0 && slotsInFrame < MAX.pods ? [outsideTitle] : []),
    ...all.flatMap((pod, i) => {
      const slot = i < counted.length ? i : slotsInFrame + i - counted.length;
      const item = items.get(pod.id);
      if (item === undefined || slot >= MAX.pods) return [];
      const shown: PodItem = pod.isEnding ? { ...item, tone: 'muted' } : item;
      return layoutPod(pod, shown, getCell(slot), ctx).map((mark) =>
        mark.key === pod.id && pod.owner === replicaSet.id
          ? { ...mark, origin: getCenter(controller) }
          : mark,
      );
    }),
  ];
}

function layoutPod(pod: PodView, item: PodItem, cell: Area, ctx: CountContext): Mark[] {
  const { set: replicaSet, texts, correction, isNarrow } = ctx;
  const isFailing = item.state === 'failing';
  const status = isFailing ? texts.crashing : pod.isReady ? texts.isReady : texts.starting;
  const deletionText = correction?.deleted.includes(pod.name) ? texts.surplus : texts.gone;
  const labels = Object.entries(pod.labels).map(([key, value]) => {
    const isMatch = replicaSet.selector[key] === value;
    return {
      id: `${pod.id} label ${key}`,
      text: `${key}=${value}`,
      label: isMatch ? texts.matches : texts.ignored,
      tone: isMatch ? TONE : 'ink',
      isSolid: isMatch,
    } as const;
  });
  const deletion = {
    id: `${pod.id} fate`,
    text: deletionText,
    label: texts.notCountedWhy,
    isSolid: true,
  };
  const tags = pod.isEnding
    ? [createTagMark({ ...deletion, tone: 'fail' }, ORIGIN)]
    : labels.slice(0, MAX.labels).map((tag) => createTagMark(tag, ORIGIN));
  if (isNarrow) {
    const note = { id: `${pod.id} status`, text: status, label: `${pod.name}: ${status}` };
    const style = isFailing ? 'strong no' : 'quiet';
    const notes = pod.isEnding ? [] : [createLabelMark({ ...note, style }, ORIGIN)];
    const mark = createPodMark(item, ORIGIN, { width: NARROW.podWidth });
    return placeRow(cell, [mark, ...tags, ...notes], { gap: GAP });
  }
  const mark = createPodMark(pod.isEnding ? item : { ...item, status }, cell, {
    size: 'large',
    width: cell.width,
  });
  const top = cell.y + Math.max(0, (cell.height - mark.height - TAG_HEIGHT - 3) / 2);
  const tagRow = { ...cell, y: top + mark.height + 3, height: TAG_HEIGHT };
  return [{ ...mark, y: top }, ...placeRow(tagRow, tags, { gap: 2, justify: 'center' })];
}
