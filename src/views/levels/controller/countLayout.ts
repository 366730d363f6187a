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
const USUAL_POD_COUNT = 6;

export function layoutCountBoard(board: CountBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { event } = board;
  const inbox = area(0, 0, width, isNarrow ? 72 : 96);
  const cardTop = inbox.height + (isNarrow ? 20 : 32);
  const top = cardTop + YOU_CARD_HEADER + (isNarrow ? 10 : 24);
  const sheet = isNarrow
    ? area(PADDING, top, width - 2 * PADDING, 66)
    : area(PADDING, top + 16, 190, 100);
  const cache = isNarrow
    ? area(PADDING, top + 96, sheet.width, height - top - 104)
    : area(230, sheet.y, width - 230 - PADDING, height - sheet.y - PADDING);
  const eventBox = event
    ? ({
        text: `${event.type} ${event.kind} ${event.name}`,
        variant: 'tinted',
        isCode: true,
      } as const)
    : ({ text: texts.noEvent, variant: 'empty' } as const);
  const route = [inbox.height, cardTop - 2].map((y) => ({ x: width / 2, y }));
  const you = { title: texts.you('replicaset-controller'), label: texts.youSeeCache, lang };
  const desired = { kind: 'ReplicaSet', name: board.name, lines: [`replicas: ${board.wanted}`] };
  return [
    createFrameMark({ id: 'inbox', title: texts.newestEvent, kind: 'group' }, inbox),
    createBoxMark(
      { ...eventBox, id: 'event', label: event ? texts.eventIs : texts.noEvent, tone: 'apiserver' },
      area(PADDING, 34, width - 2 * PADDING, inbox.height - 44),
      isNarrow ? 13 : 18,
    ),
    createArrowMark({ id: 'wakes', route, tone: 'apiserver', weight: 'strong' }),
    ...layoutYouCard({ ...you, tone: TONE }, area(0, cardTop, width, height - cardTop)),
    ...(isNarrow
      ? []
      : [createLabelMark({ id: 'desired', text: texts.desired }, { x: PADDING, y: top })]),
    createStoredObjectMark(
      { ...desired, id: 'set', label: texts.wants(board.wanted) },
      sheet,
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
  const gaps = Array.from(
    { length: Math.max(0, wanted - pods.length) },
    (_, i): GridCell => ({ id: `gap/${i}`, label: texts.wants(wanted), gap: texts.missing }),
  );
  const cells = [...pods.map((pod) => toPodItem(pod, 'cluster')), ...gaps];
  const podMarks = layoutPodGrid(cells, getContent(cluster), USUAL_POD_COUNT);
  const surplus = podMarks.slice(wanted).map(({ key, x, y, width }) => {
    const tag = { id: `${key}/surplus`, text: texts.surplus, tone: 'fail', isSolid: true } as const;
    return createTagMark(tag, { x: x + width - measureTag(tag, 9).width, y: y - 9 }, 9);
  });
  const note = `replicas: ${wanted}`;
  return [
    createFrameMark({ id: 'cluster', title: texts.podsInCluster, note, kind: 'group' }, cluster),
    ...podMarks,
    ...surplus,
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
