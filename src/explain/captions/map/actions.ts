/** The cluster map's first caption after a user's action, such as "You switched off etcd." */

import { CONTROLLER_IDS, nameController } from '../../../actions/controllerSwitches';
import type { Action } from '../../../actions/registry';
import {
  findNodeInstance,
  getInstances,
  getPodId,
  type Status,
} from '../../../diagnosis/clusterStatus';
import { isControllerDisabled } from '../../../diagnosis/components/controllers';
import { type ComponentInstance, getName, getSubject } from '../../../diagnosis/instances';
import type { LocalizedText } from '../../../i18n/text';
import { buildAction } from '../../wording/actionTexts';
import { COMPONENT_NAMES } from '../../wording/describeActor';
import { describeByPhrase, describeUserAction } from '../../wording/describeUserAction';
import { LABELS } from '../../wording/mapLabels';
import type { Line } from '../story';
import { createLostMessage, createMessage } from './details';
import type { MapCaptionWriter } from './memory';
import { REQUESTS } from './texts';

/** The map does not show pods' names. */
function nameOnMap(target: string): string | LocalizedText {
  return target.startsWith('pod/') ? { en: 'a pod', ko: '파드' } : target;
}

/** `status` is from when the action is fully applied. */
export function describePerformed(action: Action, before: Status, status: Status): Line {
  const switched =
    describeControllerSwitch(action, before, status) ?? describeSwitch(action, before, status);
  if (switched) return switched;
  const isHeld = status.outage !== null && status.commands.at(-1)?.since === status.now;
  // Neither has switched a component or a node, as when the target was running already.
  const sentence =
    action.do === 'crash' || action.do === 'restart'
      ? describeByPhrase(action)
      : describeUserAction(action, { isHeld, nameTarget: nameOnMap });
  const drawing = drawRequest(action, status) ?? drawTarget(action, status);
  return { kind: 'userAction', sentence, subjects: [], ...drawing };
}

/**
 * Shows the sentence now, but freezes time for the request's animation only once etcd has the
 * change. That way, a quick second click on + scales from the new replica count.
 */
export function deferMessage(writer: MapCaptionWriter, line: Line): Line {
  const { details, ...words } = line;
  if (!details?.message || writer.status.outage !== null) return line;
  writer.remember({ request: { kind: 'request', subjects: line.subjects ?? [], details } });
  return { ...words, holdSeconds: 0 };
}

/** The line of an action that leaves a controller out of its manager, or takes it in again. */
function describeControllerSwitch(action: Action, before: Status, after: Status): Line | null {
  if (action.do !== 'flags') return null;
  const loop = CONTROLLER_IDS.find(
    (id) => isControllerDisabled(before, id) !== isControllerDisabled(after, id),
  );
  if (loop === undefined) return null;
  const key = isControllerDisabled(after, loop) ? 'controllerLeftOut' : 'controllerTakenIn';
  const sentence = buildAction(key, { name: nameController(loop) });
  return { kind: 'userAction', sentence, subjects: [], details: { loop }, holdSeconds: 0 };
}

/** These stop or start an instance too, but that is not what the user has asked for. */
const INDIRECT_SWITCHES: readonly Action['do'][] = ['pause', 'resume', 'flags', 'reconfigure'];

/** Compares the instances before and after, because many actions can switch or cut the same one. */
function describeSwitch(action: Action, before: Status, status: Status): Line | null {
  if (INDIRECT_SWITCHES.includes(action.do)) return null;
  if (action.do === 'machine' && action.to === 'delete') return null;
  const earlier = new Map(before.instances.map((instance) => [instance.id, instance]));
  const switched = status.instances.filter(({ id, isOn }) => earlier.get(id)?.isOn === !isOn);
  const rewired = status.instances.filter(({ id, isCut }) => earlier.get(id)?.isCut === !isCut);
  const affected = switched.length > 0 ? switched : rewired;
  // Switching a machine off or on also switches its components, so name only the machine.
  const machines = switched.filter(({ component }) => component === 'node');
  const changed = machines.length > 0 ? machines : affected;
  const [first] = changed;
  if (first === undefined || changed.some(({ component }) => component !== first.component))
    return null;
  const subjects = [...new Set(changed.map(getSubject))];
  if (switched.length === 1 && first.component !== 'node' && isLastToStop(first, status)) {
    const sentence = buildAction('switchedOffLast', { name: COMPONENT_NAMES[first.component] });
    return { kind: 'userAction', sentence, subjects };
  }
  const power = first.isOn ? 'switchedOn' : 'switchedOff';
  const wire = first.isCut ? 'cutFromApiServer' : 'reconnected';
  return {
    kind: 'userAction',
    sentence: buildAction(switched.length > 0 ? power : wire, {
      name: nameInstances(changed, status),
    }),
    subjects,
  };
}

/** Whether the instance is one of several, all of which are now off. */
function isLastToStop({ component }: ComponentInstance, status: Status): boolean {
  const peers = getInstances(status, component);
  return peers.length > 1 && peers.every(({ isOn }) => !isOn);
}

/** Names instances of one component. All of them together have the component's name. */
function nameInstances(
  instances: readonly ComponentInstance[],
  status: Status,
): LocalizedText | string[] {
  const component = instances[0]?.component ?? 'node';
  if (component !== 'node' && instances.length === getInstances(status, component).length)
    return COMPONENT_NAMES[component];
  // A stacked member has its machine's name, so it goes by that of its static pod.
  return instances.map(({ name }) =>
    component === 'etcd' && findNodeInstance(status, name) ? `etcd-${name}` : name,
  );
}

type Drawing = Pick<Line, 'subjects' | 'details'>;

function drawRequest(action: Action, status: Status): Drawing | null {
  if (action.do !== 'delete' && action.do !== 'scale') return null;
  const send = status.outage === 'apiServerOff' ? createLostMessage : createMessage;
  if (action.do === 'scale')
    return {
      subjects: ['you', 'apiserver'],
      details: { message: send('you', 'apiserver', REQUESTS.replicas(action.replicas)) },
    };
  const pod = status.pods.find(({ metadata }) => metadata.name === getName(action.object));
  if (pod === undefined || !action.object.startsWith('po')) return null;
  return {
    subjects: ['you', 'apiserver', getPodId(pod)],
    details: { message: send('you', 'apiserver', REQUESTS.deletePod) },
  };
}

function drawTarget(action: Action, { pods }: Status): Drawing | null {
  if (action.do === 'addNode' || action.do === 'machine')
    return { subjects: [`node/${action.target}`] };
  if (action.do !== 'kill') return null;
  const pod = pods.find(({ metadata }) => `pod/${metadata.name}` === action.target);
  if (!pod?.spec.nodeName) return null;
  // The first restart is immediate, so without a note the map would hardly show the crash.
  const node = `node/${pod.spec.nodeName}`;
  return {
    subjects: [node, getPodId(pod)],
    details: { note: { on: node, text: LABELS.crashed, isFailure: true } },
  };
}
