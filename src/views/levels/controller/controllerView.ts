/**
 * Selects the drawings and sentences for the levels (games) in which the student makes a
 * controller's decisions. The data's `type` identifies the controller: `count` is the ReplicaSet
 * controller, `rollout` the Deployment controller, and `cloud` the cloud node lifecycle controller.
 * A turn's `known` holds the controller's inputs for that decision.
 */

import type {
  CloudBoard,
  CloudPicture,
  ControllerBoard,
  ControllerPicture,
  ControllerReason,
  RolloutPicture,
} from '../../../scenario/levels/roles/controller';
import type { PlayedTurn } from '../../../scenario/levels/types';
import type { Scenario } from '../../../scenario/types';
import type { NodeMove } from '../../../sim/cloud-controller-manager/takenOver';
import { type RolloutMove, toCountChange } from '../../../sim/controller-manager/moves';
import { sumBy } from '../../../sim/kernel/lists';
import type { Turn } from '../../../sim/kernel/types';
import type { RoleContext, RoleView } from '../roleView';
import { layoutCloudBoard, layoutCloudPicture } from './cloudLayout';
import { controllerLevelTexts } from './controllerTexts';
import { layoutCountBoard, layoutCountPicture } from './countLayout';
import { layoutRolloutBoard, layoutRolloutPicture } from './rolloutLayout';

export const controllerView: RoleView<ControllerBoard, ControllerReason, ControllerPicture> = {
  getTone: (scenario) =>
    hasDecisionKind(scenario, 'node') ? 'cloud-controller-manager' : 'controller-manager',
  getRealName({ scenario }) {
    if (hasDecisionKind(scenario, 'node')) return 'cloud-controller-manager';
    return hasDecisionKind(scenario, 'rollout') ? 'deployment-controller' : 'replicaset-controller';
  },
  revealsFromStart: false,
  layoutBoard({ turn: { known }, canvas, lang }) {
    if (known.type === 'count') return { marks: layoutCountBoard(known, canvas, lang) };
    if (known.type === 'rollout') return { marks: layoutRolloutBoard(known, canvas, lang) };
    return { marks: layoutCloudBoard(known, canvas, lang) };
  },
  layoutPicture({ picture, canvas, lang }) {
    if (picture.type === 'count') return layoutCountPicture(picture, canvas, lang);
    if (picture.type === 'rollout') return layoutRolloutPicture(picture, canvas, lang);
    return layoutCloudPicture(picture, canvas, lang);
  },
  describeTurn({ known }, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (known.type === 'rollout') return texts.rollingOut(known.sets.at(-1)?.image ?? '');
    if (known.type === 'cloud')
      return known.reply ? texts.askAfterReply(known.name) : texts.askAboutSilentNode(known.name);
    if (known.event === null) return texts.restarted;
    const { kind, type, isDeletion } = known.event;
    if (kind !== 'Pod') return texts.setEvent;
    return isDeletion && type !== 'DELETED' ? texts.podTerminating : texts.podEvent(isDeletion);
  },
  describeOption,
  describeMove(turn, context) {
    const move = describeOption(turn, turn.choice, context);
    return turn.known.type === 'cloud' ? `\`${turn.known.name}\`: ${move}` : move;
  },
  explainDifference(turn, context) {
    const yours = describeOption(turn, turn.choice, context);
    const theirs = describeOption(turn, turn.componentChoice, context);
    const difference = controllerLevelTexts[context.lang].differs(yours, theirs);
    return `${difference} ${explainRealChoice(turn, context)}`;
  },
  describePicture(picture, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (picture.type === 'rollout') {
      const { ready, total } = countPods(picture);
      return texts.serving(ready, picture.wanted, total);
    }
    if (picture.type === 'cloud') {
      const [mismatch] = listMismatches(picture);
      if (mismatch === undefined) return texts.nodesMatch;
      return mismatch.node === 'missing'
        ? texts.lostNode(mismatch.name)
        : texts.staleNode(mismatch.name);
    }
    const { pods, wanted, cached } = picture;
    const counted = texts.counted(pods.length, wanted);
    const isCacheBehind = cached !== null && cached.length !== pods.length;
    return isCacheBehind ? `${counted} ${texts.cacheShows(cached.length)}` : counted;
  },
  summarize(picture, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (picture.type === 'count') return texts.podsOf(picture.pods.length, picture.wanted);
    if (picture.type === 'rollout') {
      const { ready, total } = countPods(picture);
      return texts.capacity(ready, total);
    }
    const total = picture.machines.length;
    return texts.matching(total - listMismatches(picture).length, total);
  },
};

/** Whether the student makes decisions of this kind in the level. */
function hasDecisionKind({ lab }: Scenario, kind: string): boolean {
  return lab?.takeover?.kinds.includes(kind) === true;
}

/** Returns the button text for `option`. The set of options depends on the controller. */
function describeOption({ known }: Turn<ControllerBoard>, option: string, { lang }: RoleContext) {
  const texts = controllerLevelTexts[lang];
  if (known.type === 'count') return texts.change(toCountChange(option));
  if (known.type === 'rollout') return texts.rolloutMoves[option as RolloutMove];
  return texts.nodeMoves[option as NodeMove];
}

/** Explains the decision that the simulated controller would have made in this turn. */
function explainRealChoice(
  { known, reason }: PlayedTurn<ControllerBoard, ControllerReason>,
  { lang }: RoleContext,
): string {
  const texts = controllerLevelTexts[lang];
  if (known.type === 'cloud') return texts.nodeReasons[classifyReply(known)];
  if (known.type === 'count') {
    const unseenWrites = reason !== null && 'unseenWrites' in reason ? reason.unseenWrites : 0;
    return unseenWrites > 0
      ? texts.awaitedOwnWrites(unseenWrites)
      : texts.comparedCounts(known.wanted, known.pods.length);
  }
  if (reason === null || !('maxPods' in reason)) return '';
  const total = sumBy(known.sets, ({ size }) => size);
  const ready = sumBy(known.sets, ({ available }) => available);
  return texts.limits(total, reason.maxPods, ready, reason.minAvailable);
}

function classifyReply({ reply }: CloudBoard) {
  if (reply === null) return 'unasked';
  if (reply.error !== '') return 'failed';
  return reply.body ? 'exists' : 'gone';
}

function countPods({ sets }: RolloutPicture) {
  const pods = sets.flatMap((set) => set.pods);
  return { ready: pods.filter(({ isReady }) => isReady).length, total: pods.length };
}

/** Returns the machines without a Node, and the deleted machines that still have a Node. */
function listMismatches({ machines }: CloudPicture): CloudPicture['machines'] {
  return machines.filter(({ state, node }) => (state === 'deleted') !== (node === 'missing'));
}
