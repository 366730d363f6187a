/** Turns the steps of a command into what the map shows of them. */

import type { WordingContext } from '../../explain/activity/describeActivity';
import { describeActor } from '../../explain/activity/describeActor';
import { describeStep } from '../../explain/steps/describeStep';
import type { Step, StepComponent } from '../../explain/steps/types';
import type { RequestStage } from '../../sim/apiserver/types';
import { getPackedItem, type MatrixView } from '../../sim/scheduler/matrixView';
import { getStepState, type Steps } from '../../store/steps';
import { SHOWN_STAGES } from './buildMapModel';
import { API_STAGES, type MapPlace, type MapPlacement, type MapStep } from './mapModel';

type Progress = Pick<Steps, 'command' | 'index' | 'part'>;

const PLACES: Readonly<Record<StepComponent, MapPlace>> = {
  client: 'kubectl',
  apiserver: 'kubectl',
  etcd: 'etcd',
  store: 'etcd',
  'controller-manager': 'controller-manager',
  scheduler: 'scheduler',
  'cloud-controller-manager': 'cloud-controller-manager',
  kubelet: 'nodes',
  'kube-proxy': 'nodes',
  storage: 'nodes',
};
const MAX_RANKED_NODES = 6;

/** `attempt` is the scheduler's search at the event that `findDecision` gives. */
export function buildSteps(
  { command, index, part }: Progress,
  wording: WordingContext,
  attempt?: MatrixView | null,
): MapStep[] {
  const steps = command?.steps ?? [];
  return steps.map((step, i) => {
    const state = getStepState(i, index);
    const piece =
      state === 'current' && step.component === 'scheduler' ? step.parts[part] : undefined;
    const text = describeStep(step, wording, {
      isFuture: state === 'ahead',
      ...(state === 'current' && { part }),
    });
    const actor = describeActor(step.rows[0], wording.lang, []);
    return {
      id: `step/${i}`,
      number: i + 1,
      label: `${i + 1}. ${text.line.map((words) => words.text).join('')}`,
      tone: actor.tone,
      state,
      place: PLACES[step.component],
      isWork: step.kind === 'work',
      actor: actor.name.replace(/^The (.)/, (_, first: string) => first.toUpperCase()),
      predicate: text.predicate,
      caption: text.label,
      nodes: piece?.row.nodes ?? step.nodes,
      ...(step.component === 'apiserver' && describeRequest(step)),
      ...(step.component === 'scheduler' && attempt && { placement: buildPlacement(attempt) }),
    };
  });
}

function describeRequest({ kind, rows }: Step): Pick<MapStep, 'request'> {
  const { stage } = rows[0].values;
  const last = API_STAGES.indexOf(SHOWN_STAGES[stage as RequestStage] ?? 'storage');
  return { request: { stages: API_STAGES.slice(0, last + 1), isRefused: kind === 'refusal' } };
}

/** The event of the scheduler's latest decision among the steps that have been reached. */
export function findDecision({ command, index, part }: Progress): number | undefined {
  const steps = command?.steps ?? [];
  const step = steps.findLast(({ component }, i) => i <= index && component === 'scheduler');
  return (step?.parts.at(step === steps[index] ? part : -1)?.row ?? step?.rows[0])?.decision;
}

function buildPlacement({ pod: { metadata }, node, rows }: MatrixView): MapPlacement {
  const best = Array.from({ length: MAX_RANKED_NODES }, (_, i) => getPackedItem(rows, i) ?? []);
  return {
    pod: `pod/${metadata.namespace}/${metadata.name}`,
    node,
    nodes: best.flat().map(({ name, score, refusals: [refusal] }) => ({
      node: name,
      ...(score && { score: score.total }),
      ...(refusal && { plugin: refusal.plugin }),
    })),
  };
}
