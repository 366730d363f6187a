/**
 * Lays out the level (a game) in which the student plays the ReplicaSet controller. The board,
 * shown during a decision, has only the controller's inputs. The picture, shown afterwards,
 * compares the pods that actually exist with the pods in the controller's cache.
 */

import type { Lang } from '../../../i18n/text';
import type { CountBoard, CountPicture } from '../../../scenario/levels/roles/controller';
import { area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import type { LevelCanvas } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { controllerLevelTexts } from './controllerTexts';
import { type GridCell, layoutPodGrid, toPodItem } from './podGrid';

const TONE = 'controller-manager';
const PADDING = 14;
/**
 * The grid is sized for at least this many pods, so that pods do not resize as the count changes.
 */
const USUAL_POD_COUNT = 6;
const EVENT_FRAME_HEIGHT = { narrow: 72, wide: 96 };
/** The box that shows the event. `reserved` is the height of its frame's title and padding. */
const EVENT_BOX = { top: 34, reserved: 44 };
const EVENT_FONT_SIZE = { narrow: 13, wide: 18 };
/** The gap between the event and the student's card. The arrow ends `tip` pixels above the card. */
const ARROW_GAP = { narrow: 20, wide: 32, tip: 2 };
const CARD_TOP_PADDING = { narrow: 10, wide: 24 };
/** The vertical distance from the center of a caption to the top of the content below it. */
const CAPTION_OFFSET = 16;
const REPLICA_SET = { narrowHeight: 66, wideHeight: 100, wideWidth: 190 };
const REPLICA_SET_FONT_SIZE = { narrow: 12, wide: 17 };
/** The cached pods are right of the ReplicaSet, or below it on a narrow canvas. */
const CACHE = { wideLeft: 230, narrowTop: 96, narrowTopAndMargin: 104 };
/**
 * Sizes of the picture's two frames, for the actual and the cached pods. `clusterShare` is the
 * first frame's fraction of the height. `reserved` is the height of a frame's title and padding.
 */
const FRAME = { clusterShare: 0.55, gap: 10, contentTop: 38, reserved: 46 };
const SURPLUS_TAG = { fontSize: 9, rise: 9 };

/** Draws the newest watch event, above the student's card with the ReplicaSet and cached pods. */
export function layoutCountBoard(board: CountBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { event } = board;
  const eventFrame = area(
    0,
    0,
    width,
    isNarrow ? EVENT_FRAME_HEIGHT.narrow : EVENT_FRAME_HEIGHT.wide,
  );
  const cardTop = eventFrame.height + (isNarrow ? ARROW_GAP.narrow : ARROW_GAP.wide);
  const top =
    cardTop + YOU_CARD_HEADER + (isNarrow ? CARD_TOP_PADDING.narrow : CARD_TOP_PADDING.wide);
  const replicaSetArea = isNarrow
    ? area(PADDING, top, width - 2 * PADDING, REPLICA_SET.narrowHeight)
    : area(PADDING, top + CAPTION_OFFSET, REPLICA_SET.wideWidth, REPLICA_SET.wideHeight);
  const cache = isNarrow
    ? area(
        PADDING,
        top + CACHE.narrowTop,
        replicaSetArea.width,
        height - top - CACHE.narrowTopAndMargin,
      )
    : area(
        CACHE.wideLeft,
        replicaSetArea.y,
        width - CACHE.wideLeft - PADDING,
        height - replicaSetArea.y - PADDING,
      );
  const eventBox = event
    ? ({
        text: `${event.type} ${event.kind} ${event.name}`,
        variant: 'tinted',
        isCode: true,
      } as const)
    : ({ text: texts.noEvent, variant: 'empty' } as const);
  const route = [eventFrame.height, cardTop - ARROW_GAP.tip].map((y) => ({ x: width / 2, y }));
  const you = { title: texts.you('replicaset-controller'), label: texts.youSeeCache, lang };
  const desired = { kind: 'ReplicaSet', name: board.name, lines: [`replicas: ${board.wanted}`] };
  return [
    createFrameMark({ id: 'inbox', title: texts.newestEvent, kind: 'group' }, eventFrame),
    createBoxMark(
      {
        ...eventBox,
        id: 'event',
        label: event ? texts.eventLabel : texts.noEvent,
        tone: 'apiserver',
      },
      area(PADDING, EVENT_BOX.top, width - 2 * PADDING, eventFrame.height - EVENT_BOX.reserved),
      isNarrow ? EVENT_FONT_SIZE.narrow : EVENT_FONT_SIZE.wide,
    ),
    createArrowMark({ id: 'wakes', route, tone: 'apiserver', weight: 'strong' }),
    ...layoutYouCard({ ...you, tone: TONE }, area(0, cardTop, width, height - cardTop)),
    ...(isNarrow
      ? []
      : [createLabelMark({ id: 'desired', text: texts.desired }, { x: PADDING, y: top })]),
    createStoredObjectMark(
      { ...desired, id: 'set', label: texts.wants(board.wanted) },
      replicaSetArea,
      isNarrow ? REPLICA_SET_FONT_SIZE.narrow : REPLICA_SET_FONT_SIZE.wide,
    ),
    createLabelMark(
      { id: 'cache', text: texts.podsInCache },
      { x: cache.x, y: cache.y - CAPTION_OFFSET },
    ),
    ...layoutPodGrid(
      board.pods.map((pod) => toPodItem(pod, 'cache')),
      cache,
      USUAL_POD_COUNT,
    ),
  ];
}

/** Draws the pods that actually exist, above the pods in the controller's cache. */
export function layoutCountPicture(picture: CountPicture, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { wanted, pods, cached } = picture;
  const { width, height } = canvas;
  const cluster = area(0, 0, width, Math.round(FRAME.clusterShare * height));
  const cache = area(0, cluster.height + FRAME.gap, width, height - cluster.height - FRAME.gap);
  const getContent = ({ y, height }: typeof cluster) =>
    area(PADDING, y + FRAME.contentTop, width - 2 * PADDING, height - FRAME.reserved);
  // Each missing pod gets a dotted placeholder, and each pod beyond `wanted` a "too many" tag.
  const missingPods = Array.from(
    { length: Math.max(0, wanted - pods.length) },
    (_, i): GridCell => ({ id: `gap/${i}`, label: texts.wants(wanted), gap: texts.missing }),
  );
  const cells = [...pods.map((pod) => toPodItem(pod, 'cluster')), ...missingPods];
  const podMarks = layoutPodGrid(cells, getContent(cluster), USUAL_POD_COUNT);
  const surplusTags = podMarks.slice(wanted).map(({ key, x, y, width }) => {
    const tag = { id: `${key}/surplus`, text: texts.surplus, tone: 'fail', isSolid: true } as const;
    return createTagMark(
      tag,
      { x: x + width - measureTag(tag, SURPLUS_TAG.fontSize).width, y: y - SURPLUS_TAG.rise },
      SURPLUS_TAG.fontSize,
    );
  });
  const note = `replicas: ${wanted}`;
  return [
    createFrameMark({ id: 'cluster', title: texts.podsInCluster, note, kind: 'group' }, cluster),
    ...podMarks,
    ...surplusTags,
    createFrameMark(
      { id: 'cache', title: cached ? texts.controllersCache : texts.noCache, kind: 'outside' },
      cache,
    ),
    ...layoutPodGrid(
      (cached ?? []).map((pod) => toPodItem(pod, 'cache')),
      getContent(cache),
      USUAL_POD_COUNT,
    ),
  ];
}
