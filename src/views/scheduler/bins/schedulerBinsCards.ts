/** The card of a node. In the scheduler's picture, it can close the node and empty it. */

import { getPowerAction } from '../../../actions/powerButtons';
import type { Action } from '../../../actions/registry';
import type { NodeView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { Thing, ThingChoice, ThingContext, ThingHandle } from '../../cards/thing';
import { thingTexts } from '../../cards/thingTexts';
import { listDeletedMachines } from '../../map/deletedMachines';
import { SAMPLE_LABEL, SAMPLE_TAINT_KEY, toggleSampleLabel } from './draftPod';

const EFFECTS = ['PreferNoSchedule', 'NoSchedule', 'NoExecute'];

export function describeNode(name: string, isOff: boolean, context: ThingContext): Thing {
  const texts = thingTexts[context.lang];
  if (isOff && listDeletedMachines([...context.objects.values()]).includes(name))
    return { name: texts.node(name), sentence: texts.nodeDeleted };
  const node = context.objects.get(`node/${name}`);
  const thing = { name: texts.node(name), sentence: isOff ? texts.nodeOff : texts.nodeJob };
  const power = {
    id: `power/${name}`,
    text: texts.power(isOff),
    action: getPowerAction(name, isOff),
  };
  if (context.panel === 'loops') return { ...thing, handles: [power] };
  if (node?.kind !== 'node' || context.panel !== 'placement') return thing;
  const verb = node.isCordoned ? 'uncordon' : 'cordon';
  const drain = { id: `drain/${name}`, text: texts.drain, action: createDrainAction(name) };
  const hasLabel = node.ownLabels?.includes(SAMPLE_LABEL) === true;
  const handles: ThingHandle[] = [
    { id: `${verb}/${name}`, text: texts[verb], action: { do: verb, node: name } },
    // Without a kubelet that stops the pods, a drain would wait forever.
    ...(isOff ? [] : [drain]),
    {
      id: `label/${name}`,
      text: texts.label(SAMPLE_LABEL, hasLabel),
      action: toggleSampleLabel(name, hasLabel),
    },
    power,
  ];
  return {
    ...thing,
    name: node.zone === '' ? thing.name : texts.nodeInZone(name, node.zone),
    choices: [listTaintEffects(node, context)],
    handles,
  };
}

export function createDrainAction(node: string): Action {
  // The pictures' own pods have no controller, which needs `force`.
  const options = { ignoreDaemonSets: true, deleteEmptyDirData: false, force: true, timeout: 0 };
  return { do: 'drain', node, ...options };
}

function listTaintEffects(node: NodeView, { lang }: ThingContext): ThingChoice {
  const texts = thingTexts[lang];
  const { name, taints, softTaints = [] } = node;
  const current = [...taints, ...softTaints].filter((text) =>
    text.startsWith(`${SAMPLE_TAINT_KEY}:`),
  );
  const options = ['', ...EFFECTS].map((effect) => {
    const wanted = effect === '' ? [] : [`${SAMPLE_TAINT_KEY}:${effect}`];
    const changes = [
      ...current.filter((text) => !wanted.includes(text)).map((text) => `${text}-`),
      ...wanted.filter((text) => !current.includes(text)),
    ];
    return {
      id: `effect/${name}/${effect || 'none'}`,
      text: effect || texts.noTaint,
      ...(changes.length > 0 && { action: { do: 'taint', node: name, changes } as const }),
    };
  });
  return { label: texts.taint, options };
}
