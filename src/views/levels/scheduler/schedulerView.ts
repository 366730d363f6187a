/**
 * Selects the drawings and sentences for the levels (games) in which the student makes the
 * decisions of kube-scheduler. See `RoleView` for what each member is used for.
 */

import { splitPodName } from '../../../explain/podNames';
import type {
  PicturePod,
  PlacementPicture,
  SchedulerBoard,
  SchedulerReason,
} from '../../../scenario/levels/roles/scheduler';
import type { PlayedTurn } from '../../../scenario/levels/types';
import { LEAVE_PENDING } from '../../../sim/scheduler/moves';
import type { Price, RoleContext, RoleView } from '../roleView';
import { layoutSchedulerBoard, layoutSchedulerPicture } from './schedulerLayout';
import { type SchedulerLevelTexts, schedulerLevelTexts } from './schedulerTexts';

type SchedulerTurn = PlayedTurn<SchedulerBoard, SchedulerReason>;

/**
 * How long the simulation runs after `findPrice`'s experiment stops a node. A second is enough,
 * because the drawing shows a powered-off node immediately.
 */
const EXPERIMENT_MICROS = 1_000_000;

export const schedulerView: RoleView<SchedulerBoard, SchedulerReason, PlacementPicture> = {
  getTone: () => 'scheduler',
  getRealName: () => 'kube-scheduler',
  revealsFromStart: false,
  layoutBoard: layoutSchedulerBoard,
  layoutPicture: layoutSchedulerPicture,
  describeTurn({ kind, known }, { lang }) {
    const texts = schedulerLevelTexts[lang];
    if (kind === 'schedule') return texts.place(known.pod.name);
    const { name } = known.pod;
    return known.victims.length === 0 ? texts.makeRoom(name) : texts.makeMoreRoom(name);
  },
  describeOption({ kind }, option, { lang }) {
    const texts = schedulerLevelTexts[lang];
    if (kind === 'preempt') return texts.evict(option);
    return option === LEAVE_PENDING ? texts.leavePending : `\`${option}\``;
  },
  describeMove({ kind, known, choice }, { lang }) {
    const texts = schedulerLevelTexts[lang];
    const { name } = known.pod;
    if (kind === 'preempt') return texts.evict(choice);
    return choice === LEAVE_PENDING ? texts.leftPending(name) : `\`${name}\` → \`${choice}\``;
  },
  explainDifference(turn, { lang }) {
    const texts = schedulerLevelTexts[lang];
    const explain = turn.kind === 'preempt' ? explainVictim : explainPlacement;
    return explain(turn, texts).join(' ');
  },
  describePicture,
  summarize: (picture, { lang }) =>
    schedulerLevelTexts[lang].running(listRunning(picture).length, picture.pods.length),
  findPrice,
};

/**
 * Returns sentences that name the student's choice, kube-scheduler's choice, and the filter or
 * score plugin that ruled out the student's node.
 */
function explainPlacement(turn: SchedulerTurn, texts: SchedulerLevelTexts): string[] {
  const { known, choice, componentChoice, reason } = turn;
  const { name } = known.pod;
  const yours = choice === LEAVE_PENDING ? texts.youLeft(name) : texts.youBound(name, choice);
  const theirs = componentChoice === LEAVE_PENDING ? texts.choseNone : texts.chose(componentChoice);
  const refusal = reason.refusals.find(({ node }) => node === choice);
  if (refusal !== undefined) return [yours, theirs, texts.filteredOut(choice, refusal.reason)];
  const best = reason.scores.find(({ node }) => node === componentChoice);
  const chosen = reason.scores.find(({ node }) => node === choice);
  if (best === undefined || chosen === undefined) return [yours, theirs, texts.passedFilters];
  if (best.total === chosen.total) return [yours, theirs, texts.tied(best.total)];
  const getLead = (plugin: string) => (best.plugins[plugin] ?? 0) - (chosen.plugins[plugin] ?? 0);
  const [decisivePlugin = ''] = Object.keys(best.plugins).sort((a, b) => getLead(b) - getLead(a));
  const aim = texts.pluginAims[decisivePlugin];
  const scores = texts.outscored(best.total, chosen.total, decisivePlugin);
  return [yours, theirs, scores, ...(aim === undefined ? [] : [aim])];
}

function explainVictim({ choice, reason }: SchedulerTurn, texts: SchedulerLevelTexts): string[] {
  const { node = '', victims = [], decidedBy } = reason.preemption ?? {};
  return [
    texts.youEvicted(choice),
    texts.choseVictims(formatNames(victims), node),
    texts.tieBreakers[decidedBy ?? 'only'],
  ];
}

/**
 * Describes the first of these that applies: a powered-off node, a rejected pod, a terminating pod,
 * a starting pod, a pending pod, or that all pods are running.
 */
function describePicture(picture: PlacementPicture, { lang }: RoleContext): string {
  const texts = schedulerLevelTexts[lang];
  const { nodes, pods } = picture;
  const running = listRunning(picture);
  const poweredOff = nodes.filter(({ isOff }) => isOff).map(({ name }) => name);
  const survivors = running.map(({ name }) => name).sort();
  if (poweredOff.length > 0)
    return texts.lostPower(formatNames(poweredOff), formatNames(survivors));
  const rejected = pods.find(({ phase }) => phase === 'Failed');
  if (rejected) return texts.rejected(rejected.name, rejected.node, rejected.printedStatus);
  const ending = pods.find(({ isEnding }) => isEnding);
  if (ending) return texts.terminating(ending.name);
  const starting = pods.find(({ node, isReady }) => node !== '' && !isReady);
  if (starting) return texts.starting(starting.name, starting.node);
  const pending = pods.find(({ node }) => node === '');
  return pending ? texts.pending(pending.name) : texts.allRun(running.length);
}

function listRunning({ nodes, pods }: PlacementPicture): PicturePod[] {
  const isOn = (name: string) => nodes.some((node) => node.name === name && !node.isOff);
  return pods.filter(({ node, isReady, isEnding }) => isReady && !isEnding && isOn(node));
}

/**
 * Describes the drawback of the student's placement: the node whose failure would take down the
 * most pods of one workload. Returns null unless kube-scheduler would lose fewer of them there.
 */
function findPrice(
  studentsPicture: PlacementPicture,
  schedulersPicture: PlacementPicture,
  { lang }: RoleContext,
): Price | null {
  const getWorkload = ({ name }: PicturePod) => splitPodName(name).workload;
  /** Counts the running pods that have the same workload and the same node as `pod`. */
  const countSiblings = (picture: PlacementPicture, pod: PicturePod) =>
    listRunning(picture).filter(
      (other) => other.node === pod.node && getWorkload(other) === getWorkload(pod),
    ).length;
  const [mostCrowded] = listRunning(studentsPicture).sort(
    (a, b) => countSiblings(studentsPicture, b) - countSiblings(studentsPicture, a),
  );
  if (mostCrowded === undefined) return null;
  const studentsLoss = countSiblings(studentsPicture, mostCrowded);
  const schedulersLoss = countSiblings(schedulersPicture, mostCrowded);
  if (studentsLoss <= schedulersLoss) return null;
  const texts = schedulerLevelTexts[lang];
  const text = texts.price(
    mostCrowded.node,
    getWorkload(mostCrowded),
    studentsLoss,
    schedulersLoss,
  );
  return {
    text,
    experiment: {
      result: text,
      label: texts.stopNode(mostCrowded.node),
      actions: [{ at: 0, action: { do: 'crash', target: mostCrowded.node, signal: 'KILL' } }],
      duration: EXPERIMENT_MICROS,
    },
  };
}

function formatNames(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ');
}
