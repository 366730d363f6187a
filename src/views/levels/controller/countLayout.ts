/** The board and the picture of the ReplicaSet controller. */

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
/** Pods keep their size for as long as there are at most this many. */
const USUAL_POD_COUNT = 6;

/** The newest event above the student's card, which has the ReplicaSet and the cached pods. */
export function layoutCountBoard(board: CountBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { event } = board;
  const eventFrame = area(0, 0, width, isNarrow ? 72 : 96);
  const cardTop = eventFrame.height + (isNarrow ? 20 : 32);
  const top = cardTop + YOU_CARD_HEADER + (isNarrow ? 10 : 24);
  const replicaSetArea = isNarrow
    ? area(PADDING, top, width - 2 * PADDING, 66)
    : area(PADDING, top + 16, 190, 100);
  const cache = isNarrow
    ? area(PADDING, top + 96, replicaSetArea.width, height - top - 104)
    : area(230, replicaSetArea.y, width - 230 - PADDING, height - replicaSetArea.y - PADDING);
  const eventBox = event
    ? ({
        text: `${event.type} ${event.kind} ${event.name}`,
        variant: 'tinted',
        isCode: true,
      } as const)
    : ({ text: texts.noEvent, variant: 'empty' } as const);
  const route = [eventFrame.height, cardTop - 2].map((y) => ({ x: width / 2, y }));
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
      area(PADDING, 34, width - 2 * PADDING, eventFrame.height - 44),
      isNarrow ? 13 : 18,
    ),
    createArrowMark({ id: 'wakes', route, tone: 'apiserver', weight: 'strong' }),
    ...layoutYouCard({ ...you, tone: TONE }, area(0, cardTop, width, height - cardTop)),
    ...(isNarrow
      ? []
      : [createLabelMark({ id: 'desired', text: texts.desired }, { x: PADDING, y: top })]),
    createStoredObjectMark(
      { ...desired, id: 'set', label: texts.wants(board.wanted) },
      replicaSetArea,
      isNarrow ? 12 : 17,
    ),
    createLabelMark({ id: 'cache', text: texts.podsInCache }, { x: cache.x, y: cache.y - 16 }),
    ...layoutPodGrid(
      board.pods.map((pod) => toPodItem(pod, 'cache')),
      cache,
      USUAL_POD_COUNT,
    ),
  ];
}

/** The pods that exist, above those that the controller knows of. */
export function layoutCountPicture(picture: CountPicture, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { wanted, pods, cached } = picture;
  const { width, height } = canvas;
  const cluster = area(0, 0, width, Math.round(0.55 * height));
  const cache = area(0, cluster.height + 10, width, height - cluster.height - 10);
  const getContent = ({ y, height }: typeof cluster) =>
    area(PADDING, y + 38, width - 2 * PADDING, height - 46);
  // Each missing pod leaves a dotted place, and each pod beyond `wanted` gets a tag.
  const missingPods = Array.from(
    { length: Math.max(0, wanted - pods.length) },
    (_, i): GridCell => ({ id: `gap/${i}`, label: texts.wants(wanted), gap: texts.missing }),
  );
  const cells = [...pods.map((pod) => toPodItem(pod, 'cluster')), ...missingPods];
  const podMarks = layoutPodGrid(cells, getContent(cluster), USUAL_POD_COUNT);
  const surplusTags = podMarks.slice(wanted).map(({ key, x, y, width }) => {
    const tag = { id: `${key}/surplus`, text: texts.surplus, tone: 'fail', isSolid: true } as const;
    return createTagMark(tag, { x: x + width - measureTag(tag, 9).width, y: y - 9 }, 9);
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
