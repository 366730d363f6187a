/** Chooses the pods above the nodes in the scheduler's levels: those that wait, and those to come. */

import type { Lang } from '../../../i18n/text';
import type { PicturePod } from '../../../scenario/levels/roles/scheduler';
import { type Queue, type QueueEntry, SLOT_WIDTH } from '../../scheduler/node-columns/layoutQueue';
import { toLevelBlock, toWaitingBlock } from '../../scheduler/node-columns/podBlock';
import { schedulerLevelTexts } from '../../scheduler/node-columns/schedulerTexts';
import type { SchedulerScene } from './schedulerScene';

/** The pod to place comes first. */
export function readQueue(scene: SchedulerScene, lang: Lang): Queue {
  const texts = schedulerLevelTexts[lang];
  const toEntry = (pod: PicturePod, index: number): QueueEntry => {
    const block = toLevelBlock(pod, texts);
    const isLeft = pod.message !== '' || scene.leftPod === pod.name;
    const waiting = toWaitingBlock(block, pod.message, lang);
    // A pod's priority or toleration decides the level, so it matters more than why the pod waits.
    return { block: isLeft && block.notes.length === 0 ? waiting : block, isSubject: index === 0 };
  };
  return {
    id: 'you',
    title: [scene.isStudents ? texts.you : 'kube-scheduler'],
    label: texts.youLabel,
    tone: 'scheduler',
    entries: scene.pods
      .filter(({ node }) => node === '')
      .reverse()
      .map(toEntry),
    minSlotWidth: SLOT_WIDTH.sentence,
  };
}

/** The real scheduler cannot know these pods, so they have a band of their own. */
export function readUpcoming({ upcoming }: SchedulerScene, lang: Lang): Queue {
  const texts = schedulerLevelTexts[lang];
  return {
    id: 'later',
    title: [texts.later],
    keepsTitle: true,
    tone: 'muted',
    entries: upcoming.map((pod) => ({
      block: { ...pod, state: 'pending', label: texts.announced(pod.name), notes: [] },
    })),
    minSlotWidth: SLOT_WIDTH.name,
  };
}
