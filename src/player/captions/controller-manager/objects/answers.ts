/** What the story inside the controller manager ends with. Each answer holds for the stored objects. */

import {
  CONTROLLER_IDS,
  CONTROLLERS,
  type ControllerId,
  nameController,
} from '../../../../actions/controllerSwitches';
import type { Action } from '../../../../actions/registry';
import { BROKEN_IMAGE, findLabelChange, findSample } from '../../../../actions/sampleObjects';
import { listLostNodes } from '../../map/nodeFailures';
import { isAvailable, isControllerLeftOut, type Status } from '../../map/status';
import type { Sentence } from '../../sentences';
import type { Ending } from '../../story';
import {
  describeLeftOut,
  listOfType,
  listOpenWork,
  readObjects,
  type StoredObjects,
} from './openWork';
import { say } from './texts';

interface Facts {
  readonly status: Status;
  readonly objects: StoredObjects;
  readonly touches: readonly Action[];
}

/** `hasStartedJob` is true if the story has told of a Job's pod. */
export function listAnswers(
  status: Status,
  touches: readonly Action[],
  hasStartedJob: boolean,
): Ending[] {
  if (status.outage !== null) return [];
  const facts = { status, objects: readObjects(status), touches };
  const isJobAsked =
    hasAdded(facts, 'job') || hasAdded(facts, 'cronJob') || (hasStartedJob && has(facts, 'flags'));
  const isJobDone = listOfType(facts.objects, 'Job').some(({ isInTheWay }) => !isInTheWay);
  return [
    ...describeRollout(facts),
    ...describeOwnerlessPods(facts),
    ...(isJobAsked && isJobDone ? answer(say('jobDone'), 'job') : []),
    ...describeHeldObjects(facts),
    ...describeLeftOutControllers(facts),
  ];
}

function answer(sentence: Sentence, loop: ControllerId | null, ...outcomes: string[]): Ending[] {
  return [{ kind: 'rest', sentence, details: { loop }, outcomes }];
}

function has({ touches }: Facts, verb: Action['do']): boolean {
  return touches.some((action) => action.do === verb);
}

function hasDeleted({ touches }: Facts, start: string): boolean {
  return touches.some((action) => action.do === 'delete' && action.object.startsWith(start));
}

function hasAdded({ touches }: Facts, sample: string): boolean {
  return touches.some((action) => findSample(action) === sample);
}

function describeRollout(facts: Facts): Ending[] {
  const { all, livePods } = facts.objects;
  const deployment = all.find((view) => view.kind === 'workload' && view.type === 'Deployment');
  const pods = livePods.filter(({ owner }) => owner.startsWith('replicaset/'));
  if (deployment?.kind !== 'workload')
    return hasDeleted(facts, 'deployment/') && pods.length === 0
      ? answer(say('allGone'), 'garbageCollector')
      : [];
  const { image, wanted: count } = deployment;
  const fails = pods.some((pod) => pod.image === image && pod.printedStatus.includes('Image'));
  const old = pods.filter((pod) => pod.image !== image && pod.isReady).length;
  // The current version's ReplicaSet takes a deleted one's place, even if its pods cannot start.
  const replaced = hasDeleted(facts, 'replicaset/') ? ['replicaSetReplaced'] : [];
  if (image === BROKEN_IMAGE && fails)
    return answer(
      say('rolloutStalls', { count: old }),
      'deployment',
      'rolloutStalled',
      ...replaced,
    );
  const isWhole = pods.length === count && pods.every((pod) => pod.isReady && pod.image === image);
  if (!isWhole || count === 0) return [];
  if (has(facts, 'setImage') || has(facts, 'rollBack'))
    return answer(say('rolledOut', { count, image }), 'deployment', ...replaced);
  return replaced.length > 0
    ? answer(say('setReplaced', { count }), 'deployment', ...replaced)
    : [];
}

function describeOwnerlessPods(facts: Facts): Ending[] {
  const { livePods } = facts.objects;
  const hasSolo = livePods.some(({ name }) => name === 'solo');
  if (hasAdded(facts, 'pod') && hasSolo) return answer(say('hasNoOwner'), null);
  if (hasDeleted(facts, 'pod/solo') && !hasSolo) return answer(say('notReplaced'), null);
  const hasUnlabeled = facts.touches.some((action) => findLabelChange(action)?.app === null);
  const hasStray = livePods.some(
    ({ name, owner, labels }) => name !== 'solo' && owner === '' && labels.app === undefined,
  );
  return hasUnlabeled && hasStray ? answer(say('runsOn'), 'replicaSet') : [];
}

/** Objects that are deleted, but cannot go. */
function describeHeldObjects({ status, objects }: Facts): Ending[] {
  const volume = listOfType(objects, 'PersistentVolume').find(({ gist }) => gist === 'Terminating');
  const isBound = listOfType(objects, 'PersistentVolumeClaim').some(
    ({ name, gist }) => name === 'data' && gist === 'Bound',
  );
  const lost = listLostNodes(status).map(({ name }) => name);
  const stuck = objects.all
    .filter((view) => view.kind === 'pod')
    .filter(
      ({ isEnding, owner, node }) =>
        isEnding && owner.startsWith('statefulset/') && lost.includes(node),
    );
  return [
    ...(volume && isBound ? answer(say('volumeHeld', { name: volume.name }), 'protection') : []),
    ...stuck.flatMap(({ name }) => answer(say('ordinalStuck', { name }), 'statefulSet')),
  ];
}

function describeLeftOutControllers(facts: Facts): Ending[] {
  const { status, objects } = facts;
  if (!isAvailable(status, 'controller-manager')) return [];
  const leftOut = CONTROLLER_IDS.filter(
    (id) => CONTROLLERS[id].manager === 'controller-manager' && isControllerLeftOut(status, id),
  );
  const work = listOpenWork(status, objects);
  const undone = leftOut.flatMap((id) => work.find(({ controller }) => controller === id) ?? []);
  const [idle] = leftOut;
  if (idle && undone.length === 0 && has(facts, 'flags'))
    return answer(say('notMissed', { names: leftOut.map(nameController) }), idle);
  return undone.flatMap((item) => answer(describeLeftOut(item), item.controller, 'workLeftUndone'));
}
