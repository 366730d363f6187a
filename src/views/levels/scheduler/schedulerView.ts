/** The role of kube-scheduler: its sentences, and the price of packing pods. */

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

/** Long enough for the node's power to go off, which the picture shows immediately. */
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
    return (known.victims.length === 0 ? texts.makeRoom : texts.makeMoreRoom)(known.pod.name);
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

function explainPlacement(turn: SchedulerTurn, texts: SchedulerLevelTexts): string[] {
  const { known, choice, ownChoice, reason } = turn;
  const { name } = known.pod;
  const yours = choice === LEAVE_PENDING ? texts.youLeft(name) : texts.youBound(name, choice);
  const theirs = ownChoice === LEAVE_PENDING ? texts.choseNone : texts.chose(ownChoice);
  const refusal = reason.refusals.find(({ node }) => node === choice);
  if (refusal !== undefined) return [yours, theirs, texts.filteredOut(choice, refusal.reason)];
  const best = reason.scores.find(({ node }) => node === ownChoice);
  const chosen = reason.scores.find(({ node }) => node === choice);
  if (best === undefined || chosen === undefined) return [yours, theirs, texts.passedFilters];
  if (best.total === chosen.total) return [yours, theirs, texts.tied(best.total)];
  const getLead = (plugin: string) => (best.plugins[plugin] ?? 0) - (chosen.plugins[plugin] ?? 0);
  const [decisive = ''] = Object.keys(best.plugins).sort((a, b) => getLead(b) - getLead(a));
  const aim = texts.pluginAims[decisive];
  const scores = texts.outscored(best.total, chosen.total, decisive);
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

function describePicture(picture: PlacementPicture, { lang }: RoleContext): string {
  const texts = schedulerLevelTexts[lang];
  const { nodes, pods } = picture;
  const running = listRunning(picture);
  const off = nodes.filter(({ isOff }) => isOff).map(({ name }) => name);
  const survivors = running.map(({ name }) => name).sort();
  if (off.length > 0) return texts.lostPower(formatNames(off), formatNames(survivors));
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

/** Finds the node whose failure costs the student the most pods of one workload. */
function findPrice(
  students: PlacementPicture,
  components: PlacementPicture,
  { lang }: RoleContext,
): Price | null {
  const getWorkload = ({ name }: PicturePod) => splitPodName(name).workload;
  const countBeside = (picture: PlacementPicture, pod: PicturePod) =>
    listRunning(picture).filter(
      (it) => it.node === pod.node && getWorkload(it) === getWorkload(pod),
    ).length;
  const [worst] = listRunning(students).sort(
    (a, b) => countBeside(students, b) - countBeside(students, a),
  );
  if (worst === undefined) return null;
  const [yours, theirs] = [countBeside(students, worst), countBeside(components, worst)];
  if (yours <= theirs) return null;
  const texts = schedulerLevelTexts[lang];
  const text = texts.price(worst.node, getWorkload(worst), yours, theirs);
  return {
    text,
    experiment: {
      result: text,
      label: texts.stopNode(worst.node),
      actions: [{ at: 0, action: { do: 'crash', target: worst.node, signal: 'KILL' } }],
      duration: EXPERIMENT_MICROS,
    },
  };
}

function formatNames(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ');
}
