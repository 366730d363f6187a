/**
 * Selects the drawings and sentences for the levels in which the student makes a controller's
 * decisions. The data's `type` identifies the controller: `count` is the ReplicaSet controller,
 * `rollout` the Deployment controller, and `cloud` the cloud node lifecycle controller. A turn's
 * `known` holds the controller's inputs for that decision.
 */

import type { Scenario } from '../../../scenario/format/types';
import type {
  CloudPicture,
  ControllerBoard,
  ControllerPicture,
  ControllerReason,
  CountPicture,
  RolloutPicture,
} from '../../../scenario/levels/roles/controller';
import type { PlayedTurn } from '../../../scenario/levels/types';
import { sumBy } from '../../../sim/base/kernel/lists';
import type { Turn } from '../../../sim/base/kernel/types';
import type { NodeMove } from '../../../sim/control-plane/cloud-controller-manager/takenOver';
import {
  type RolloutMove,
  toCountChange,
} from '../../../sim/control-plane/controller-manager/moves';
import type { Mark } from '../../../viz/marks';
import type { FilmContext, RoleContext, RoleView } from '../roleView';
import { narrowScene, type Scene, toBoardScene, toFilmScene } from '../scene';
import { type CloudScene, classifyReply, layoutCloudScene, listDoubledPods } from './cloudLayout';
import { controllerLevelTexts } from './controllerTexts';
import { type CountScene, layoutCountScene } from './countLayout';
import { countRolloutPods, layoutRolloutScene, type RolloutScene } from './rolloutLayout';

type Film = FilmContext<ControllerBoard, ControllerReason, ControllerPicture>;

export const controllerView: RoleView<ControllerBoard, ControllerReason, ControllerPicture> = {
  getTone: (scenario) =>
    hasDecisionKind(scenario, 'node') ? 'cloud-controller-manager' : 'controller-manager',
  getRealName({ scenario }) {
    if (hasDecisionKind(scenario, 'node')) return 'cloud-controller-manager';
    return hasDecisionKind(scenario, 'rollout') ? 'deployment-controller' : 'replicaset-controller';
  },
  layoutBoard: (input) => ({ marks: layoutScene(toBoardScene(input)) }),
  layoutPicture: (input) => layoutScene(toFilmScene(input)),
  describeTurn({ known }, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (known.type === 'rollout') {
      const { image = '', available = 0 } = known.sets.at(-1) ?? {};
      const oldCount = sumBy(known.sets.slice(0, -1), ({ size }) => size);
      return available === 0 ? texts.rollingOut(image) : texts.rolloutProgress(available, oldCount);
    }
    if (known.type === 'cloud') return texts.nodeTurns[classifyReply(known)](known.name);
    const news = known.news
      ? texts.countTurns[known.news.type]
      : texts.stillSees(known.pods.length);
    return `${news} ${texts.keepCount}`;
  },
  describeOption,
  describeMove({ known, choice }, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (known.type === 'count') return texts.youChange(toCountChange(choice));
    if (known.type === 'rollout') return texts.youRoll[choice as RolloutMove];
    return texts.youDecide[choice as NodeMove](known.name);
  },
  explainDifference(turn, context) {
    const yours = describeOption(turn, turn.choice, context);
    const theirs = describeOption(turn, turn.componentChoice, context);
    const difference = controllerLevelTexts[context.lang].differs(yours, theirs);
    return `${difference} ${explainRealChoice(turn, context)}`;
  },
  describePicture(picture, film) {
    if (picture.type === 'count') return describeCount(picture, film);
    return picture.type === 'rollout'
      ? describeRollout(picture, film)
      : describeCloud(picture, film);
  },
  summarize(picture, { lang }) {
    const texts = controllerLevelTexts[lang];
    if (picture.type === 'count') return texts.podsOf(picture.pods.length, picture.wanted);
    if (picture.type === 'rollout') {
      const { ready, total } = countRolloutPods(picture);
      return texts.capacity(ready, total);
    }
    const total = picture.machines.length;
    return texts.matching(total - listMismatches(picture).length, total);
  },
};

function sketchPicture(known: ControllerBoard): ControllerPicture {
  if (known.type === 'cloud') return { type: 'cloud', machines: [], moveCount: 0 };
  if (known.type === 'count') return { ...known, cache: known, users: null };
  return { ...known, sets: known.sets.map((set) => ({ ...set, pods: [] })), users: null };
}

function layoutScene(moment: Scene<ControllerBoard, ControllerPicture>): Mark[] {
  const scene = narrowScene(moment, sketchPicture);
  const { type } = scene.picture;
  if (type === 'count') return layoutCountScene(scene as CountScene);
  return type === 'rollout'
    ? layoutRolloutScene(scene as RolloutScene)
    : layoutCloudScene(scene as CloudScene);
}

/** Whether the student makes decisions of this kind in the level. */
function hasDecisionKind({ lab }: Scenario, kind: string): boolean {
  return lab?.takeover?.kinds.includes(kind) === true;
}

/** Returns the name of `option`. The set of options depends on the controller. */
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

function describeCount(
  picture: CountPicture,
  { lang, isVeiled, previous, scenario, purpose }: Film,
): string {
  const texts = controllerLevelTexts[lang];
  const { pods, wanted, cache } = picture;
  if (!isVeiled) {
    if (pods.length === wanted) return isSettled(picture) ? texts.allRun(wanted) : '';
    if (purpose === 'winningMove') return '';
    return pods.length > wanted ? texts.tooMany : texts.tooFew;
  }
  if (cache === null) {
    const skipsElection = scenario.cluster.kube?.controllers.line['leader-elect'] === 'false';
    return skipsElection ? `${texts.crashed} ${texts.quickRestart}` : texts.crashed;
  }
  const before = previous?.type === 'count' ? previous.cache : null;
  if (!isSettled(cache)) return isSettled(before) ? texts.later : '';
  // A count that is right by chance is not announced, because the student must notice it.
  return before?.pods.some(({ isReady }) => !isReady) ? texts.allRun(cache.wanted) : '';
}

function isSettled(count: Pick<CountPicture, 'pods' | 'wanted'> | null): boolean {
  return (
    count !== null &&
    count.pods.length === count.wanted &&
    count.pods.every(({ isReady }) => isReady)
  );
}

function describeRollout(
  picture: RolloutPicture,
  { lang, isVeiled, previous, turns }: Film,
): string {
  const texts = controllerLevelTexts[lang];
  const { ready, total } = countRolloutPods(picture);
  const { image = '', pods = [] } = picture.sets.at(-1) ?? {};
  if (!isVeiled) {
    if (picture.sets.length > 2) return texts.released(image);
    const hasWaited = turns?.at(-1)?.choice === 'wait' && ready >= picture.wanted;
    const isStalled = hasWaited && pods.length > 0 && !pods.some(({ isReady }) => isReady);
    return isStalled ? texts.stalled(image) : texts.serving(ready, picture.wanted, total);
  }
  if (previous?.type !== 'rollout') return '';
  if (previous.sets.at(-1)?.image !== image) return texts.released(image);
  return ready > countRolloutPods(previous).ready ? texts.becameReady : '';
}

function describeCloud(picture: CloudPicture, { lang, isVeiled, previous, purpose }: Film): string {
  const texts = controllerLevelTexts[lang];
  const [doubled] = listDoubledPods(picture);
  if (!isVeiled && doubled !== undefined) return texts.runsTwice(doubled);
  const before = previous?.type === 'cloud' ? previous.machines : picture.machines;
  for (const [i, { name, node, pods }] of picture.machines.entries()) {
    if (node === 'missing' && pods.length < (before[i]?.pods.length ?? 0))
      return texts.podsMove(name);
    if (node === before[i]?.node) continue;
    if (node === 'Ready') return texts.nodeIsBack(name);
    if (node === 'NotReady') return texts.nodeIsSilent(name);
  }
  const isReplacing = picture.machines.some(
    ({ node, pods }) => node === 'missing' && pods.length === 0,
  );
  const hasPods = picture.machines.some(({ pods }) => pods.length > 0);
  if (isVeiled || (previous !== undefined && isReplacing && hasPods)) return '';
  const [mismatch] = listMismatches(picture);
  // While a Node is silent, the move that decides about it may still be on its way.
  const isUndecided =
    previous !== undefined && picture.machines.some(({ node }) => node === 'NotReady');
  if (mismatch === undefined) return isUndecided ? '' : texts.nodesMatch;
  if (purpose === 'winningMove') return '';
  return mismatch.node === 'missing'
    ? texts.lostNode(mismatch.name)
    : texts.staleNode(mismatch.name);
}

/** Returns the machines without a Node, and the deleted machines that still have a Node. */
function listMismatches({ machines }: CloudPicture): CloudPicture['machines'] {
  return machines.filter(({ state, node }) => (state === 'deleted') !== (node === 'missing'));
}
