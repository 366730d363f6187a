/**
 * Selects the drawings and sentences for the levels in which the student makes the decisions of
 * kube-scheduler. See `RoleView` for what each member is used for.
 */

import { splitPodName } from '../../../explain/podNames';
import type {
  PicturePod,
  PlacementPicture,
  SchedulerBoard,
  SchedulerReason,
} from '../../../scenario/levels/roles/scheduler';
import type { PlayedTurn } from '../../../scenario/levels/types';
import { LEAVE_PENDING } from '../../../sim/control-plane/scheduler/moves';
import { formatCpu, getPlainName } from '../../scheduler/node-columns/podBlock';
import {
  type SchedulerLevelTexts,
  schedulerLevelTexts,
} from '../../scheduler/node-columns/schedulerTexts';
import type { FilmContext, Price, RoleContext, RoleView } from '../roleView';
import { layoutSchedulerBoard, layoutSchedulerPicture } from './schedulerLayout';

type SchedulerTurn = PlayedTurn<SchedulerBoard, SchedulerReason>;

/**
 * How long the simulation runs after `findPrice`'s experiment stops a node. A second is enough,
 * because the drawing shows a powered-off node immediately.
 */
const EXPERIMENT_MICROS = 1_000_000;

export const schedulerView: RoleView<SchedulerBoard, SchedulerReason, PlacementPicture> = {
  getTone: () => 'scheduler',
  getRealName: () => 'kube-scheduler',
  layoutBoard: layoutSchedulerBoard,
  layoutPicture: layoutSchedulerPicture,
  describeTurn({ kind, known }, { lang }) {
    const texts = schedulerLevelTexts[lang];
    const [name, cpu] = [getPlainName(known.pod), formatCpu(known.pod.milliCpu)];
    if (kind === 'preempt')
      return known.victims.length === 0 ? texts.makeRoom(name, cpu) : texts.makeMoreRoom(name);
    if (known.pod.message) return texts.placeAgain(name, cpu);
    return known.hasPlacedAny ? texts.placeNext(name, cpu) : texts.place(name, cpu);
  },
  describeOption({ kind }, option, { lang }) {
    const texts = schedulerLevelTexts[lang];
    if (kind === 'preempt') return texts.evict(option);
    return option === LEAVE_PENDING ? texts.leavePending : `\`${option}\``;
  },
  describeMove: (turn, { lang }) => describeMove(turn, schedulerLevelTexts[lang]),
  isEquivalent({ kind, choice, componentChoice, reason }) {
    if (kind === 'preempt') return reason.preemption?.victims.includes(choice) === true;
    const getScore = (name: string) => reason.scores.find(({ node }) => node === name)?.total;
    return getScore(choice) !== undefined && getScore(choice) === getScore(componentChoice);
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

function describeMove({ kind, known, choice }: SchedulerTurn, texts: SchedulerLevelTexts): string {
  if (kind === 'preempt') return texts.youEvicted(choice);
  const name = getPlainName(known.pod);
  return choice === LEAVE_PENDING ? texts.youLeft(name) : texts.youBound(name, choice);
}

/**
 * Returns sentences that name the student's choice, kube-scheduler's choice, and the filter or
 * score plugin that ruled out the student's node.
 */
function explainPlacement(turn: SchedulerTurn, texts: SchedulerLevelTexts): string[] {
  const { choice, componentChoice, reason } = turn;
  const yours = describeMove(turn, texts);
  const theirs = componentChoice === LEAVE_PENDING ? texts.choseNone : texts.chose(componentChoice);
  const refusal = reason.refusals.find(({ node }) => node === choice);
  if (refusal !== undefined) return [yours, theirs, texts.filteredOut(choice, refusal.reason)];
  const best = reason.scores.find(({ node }) => node === componentChoice);
  const chosen = reason.scores.find(({ node }) => node === choice);
  if (best === undefined || chosen === undefined) return [yours, theirs, texts.passedFilters];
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

/** Says what is new in the picture, unless a power cut or a rejected pod matters more. */
function describePicture(
  picture: PlacementPicture,
  { lang, previous, turns }: FilmContext<SchedulerBoard, SchedulerReason, PlacementPicture>,
): string {
  const texts = schedulerLevelTexts[lang];
  const { nodes, pods } = picture;
  const running = listRunning(picture);
  const poweredOff = nodes.filter(({ isOff }) => isOff).map(({ name }) => name);
  const survivors = running.map(({ name }) => name).sort();
  if (poweredOff.length > 0)
    return texts.lostPower(formatNames(poweredOff), formatNames(survivors));
  const rejected = pods.find(({ phase }) => phase === 'Failed');
  if (rejected)
    return texts.rejected(getPlainName(rejected), rejected.node, rejected.printedStatus);
  if (pods.length === 0) return '';
  if (previous === undefined) return texts.running(running.length, pods.length);
  const findIn = (list: readonly PicturePod[], { name }: PicturePod) =>
    list.find((pod) => pod.name === name);
  const started = running.find((pod) => !findIn(previous.pods, pod)?.isReady);
  if (started) return texts.runs(getPlainName(started), started.node);
  const gone = previous.pods.find((pod) => pod.node !== '' && !findIn(pods, pod));
  if (gone) return texts.gone(gone.node);
  if (turns?.at(-1)?.kind === 'preempt') return '';
  const refused = pods.find((pod) => pod.message !== '' && !findIn(previous.pods, pod)?.message);
  return refused ? texts.pending(getPlainName(refused)) : '';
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
      actions: [{ at: 0, action: { do: 'crash', target: mostCrowded.node, signal: 'KILL' } }],
      duration: EXPERIMENT_MICROS,
    },
  };
}

function formatNames(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ');
}
