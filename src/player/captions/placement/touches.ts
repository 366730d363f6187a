/**
 * The pod placement diagram's first caption after a user's action (a touch), such as "You deleted
 * web.", and the initial state for the captions that follow.
 */

import type { Action } from '../../../actions/registry';
import type { LocalizedText } from '../../../i18n/text';
import { sumBy } from '../../../sim/kernel/lists';
import { MILLI_CPU_PER_CPU, toMilliValue } from '../../../sim/kube/quantity';
import { getPodId, readStatus, type Status } from '../cluster/status';
import { NAMES, say } from '../cluster/texts';
import { describeOther } from '../cluster/touches';
import { type Moment, QUIET_MICROS, SENTENCE_SECONDS } from './tell';
import { localize } from './texts';
import type { PlacementStory } from './types';

interface TouchWords {
  readonly sentence: LocalizedText | undefined;
  readonly result?: LocalizedText;
  readonly addedPod?: string;
}

export function beginStory(
  earlier: PlacementStory | null,
  action: Action,
  moment: Moment,
): PlacementStory {
  const { event, history, add } = moment;
  const {
    sentence,
    result = null,
    addedPod = null,
  } = chooseWords(action, readStatus(history, event));
  // Switching off or on takes effect at once. Other changes must reach etcd first.
  const isImmediate = action.do === 'crash' || action.do === 'restart';
  // A pod whose node is chosen stays in the diagram's queue until the caption of its binding.
  const attempt = addedPod === null && earlier?.awaits === 'binding' ? earlier.attempt : null;
  add({
    kind: 'touch',
    ...(sentence && { sentence }),
    ...(addedPod !== null && { details: { arrivingPod: addedPod } }),
    ...(attempt && { details: { attempt, isBinding: true } }),
    holdSeconds: isImmediate ? SENTENCE_SECONDS : 0,
    speed: 1,
  });
  return {
    touchedAt: event.at,
    toldAt: event.at,
    reviewAt: event.at + QUIET_MICROS,
    isTouchUnread: !isImmediate,
    restartsScheduler:
      action.do === 'reconfigure' || (earlier?.restartsScheduler === true && !isImmediate),
    addedPod,
    attempt,
    awaits: attempt && 'binding',
    attemptsTold: 0,
    hasUntoldPods: false,
    wait: null,
    result,
  };
}

/** `status` is from before the action has had any effect. */
function chooseWords(action: Action, status: Status): TouchWords {
  if (action.do === 'crash' || action.do === 'restart') {
    const key = action.do === 'crash' ? 'switchedOff' : 'switchedOn';
    const name = action.target === 'scheduler' ? NAMES.scheduler : action.target;
    return { sentence: say(key, { name }) };
  }
  if (action.do === 'delete' && action.object.startsWith('pod/'))
    return { sentence: localize((texts) => texts.deleted(action.object.slice('pod/'.length))) };
  const words =
    describeNewPod(action, status) ?? describeTaintOrLabel(action) ?? describeStrategy(action);
  return words ?? { sentence: describeOther(action).sentence };
}

/** A manifest is not validated yet, so any of its fields may be missing. */
function describeNewPod(action: Action, status: Status): TouchWords | null {
  const pods = action.do === 'apply' ? action.objects.filter(({ kind }) => kind === 'Pod') : [];
  if (pods.length !== 1) return null;
  const { name, namespace = 'default' } = Object(pods[0]?.metadata);
  const { containers, nodeName } = Object(pods[0]?.spec);
  const addedPod = `pod/${namespace}/${name}`;
  const exists = status.pods.some((pod) => getPodId(pod) === addedPod);
  if (!name || exists || nodeName || !Array.isArray(containers)) return null;
  const milliCpu = sumBy(containers, (container) =>
    toMilliValue(String(container?.resources?.requests?.cpu ?? 0)),
  );
  return {
    addedPod,
    sentence: localize((texts) => texts.added(name, milliCpu / MILLI_CPU_PER_CPU)),
  };
}

function describeTaintOrLabel(action: Action): TouchWords | null {
  if ((action.do !== 'taint' && action.do !== 'label') || action.changes.length > 1) return null;
  const {
    node,
    changes: [change = ''],
  } = action;
  const isRemoval = change.endsWith('-');
  if (action.do === 'taint' && !isRemoval && !change.endsWith(':NoSchedule')) return null;
  const sentence = localize((texts) => {
    if (action.do === 'taint') return isRemoval ? texts.untainted(node) : texts.tainted(node);
    return isRemoval ? texts.unlabeled(node) : texts.labeled(node, change);
  });
  return { sentence, result: sentence };
}

function describeStrategy(action: Action): TouchWords | null {
  const strategy = action.do === 'reconfigure' ? action.strategy : undefined;
  if (strategy !== 'LeastAllocated' && strategy !== 'MostAllocated') return null;
  return {
    sentence: localize((texts) => texts.reconfigured),
    result: localize((texts) => texts.strategies[strategy]),
  };
}
