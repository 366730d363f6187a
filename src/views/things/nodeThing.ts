/** The card of a node. In the scheduler's picture, it can close the node and empty it. */

import { SAMPLE_TAINT } from '../scheduler/bins/draftPod';
import type { Thing, ThingContext, ThingHandle } from './thing';
import { thingTexts } from './thingTexts';

export function describeNode(name: string, isOff: boolean, context: ThingContext): Thing {
  const texts = thingTexts[context.lang];
  const node = context.objects.get(`node/${name}`);
  const thing = { name: texts.node(name), sentence: isOff ? texts.nodeOff : texts.nodeJob };
  if (node?.kind !== 'node' || !context.isPlacement) return thing;
  const verb = node.isCordoned ? 'uncordon' : 'cordon';
  const handles: ThingHandle[] = [
    { id: `${verb}/${name}`, text: texts[verb], action: { do: verb, node: name } },
  ];
  // Without a kubelet that stops the pods, a drain would wait forever.
  if (!isOff)
    handles.push({
      id: `drain/${name}`,
      text: texts.drain,
      action: {
        do: 'drain',
        node: name,
        ignoreDaemonSets: true,
        deleteEmptyDirData: false,
        // The picture's own pods have no controller.
        force: true,
        timeout: 0,
      },
    });
  if (!isOff && !node.isCordoned && !node.isTainted) {
    const changes = [SAMPLE_TAINT.replace(/:.*/, ':NoExecute')];
    const action = { do: 'taint', node: name, changes } as const;
    handles.push({ id: `evict/${name}`, text: texts.taintToEvict, action });
  }
  return { ...thing, handles };
}
