/** The cards in the picture of the controllers: of a controller, and of the objects that it compares. */

import {
  CONTROLLER_IDS,
  createControllerSwitch,
  isLeftOut,
  nameController,
} from '../../../actions/controllerSwitches';
import { createDeleteAction, createLabelAction } from '../../../actions/sampleObjects';
import type {
  ListedObjectView,
  PodView,
  WorkloadView,
} from '../../../sim/cluster/inspection/apiserver/objectViews';
import { controllerJobTexts } from '../../cards/controllerJobTexts';
import type { Thing, ThingContext, ThingHandle } from '../../cards/thing';
import { findManager } from './layoutController';
import { objectsTexts } from './objectsTexts';
import { listReleaseHandles } from './releaseHandles';

export function describeController(name: string, { objects, lang }: ThingContext): Thing | null {
  const texts = objectsTexts[lang];
  const controller = CONTROLLER_IDS.find((id) => id === name);
  const manager = controller && findManager(controller, objects);
  if (controller === undefined || manager === undefined) return null;
  const title = nameController(controller)[lang];
  const flag = manager.line.controllers;
  const text = (isLeftOut(controller, flag) ? texts.takeIn : texts.leaveOut)(title);
  return {
    name: title.replace(/^t/, 'T'),
    sentence: controllerJobTexts[lang][controller],
    handles: [
      { id: `leave/${controller}`, text, action: createControllerSwitch(controller, flag) },
    ],
    details: manager.id,
  };
}

export function describeObject(
  view: ListedObjectView | WorkloadView,
  { lang }: ThingContext,
): Thing | null {
  const texts = objectsTexts[lang];
  const sentences: Readonly<Record<string, string>> = texts.kinds;
  const sentence = sentences[view.type];
  if (sentence === undefined) return null;
  const action = createDeleteAction(
    `${view.type.toLowerCase()}/${view.name}`,
    view.namespace || undefined,
  );
  const releases =
    view.kind === 'workload' && view.type === 'Deployment' ? listReleaseHandles(view, lang) : [];
  return {
    name: `${view.type} ${view.name}`,
    sentence,
    handles: [...releases, { id: `remove/${view.id}`, text: texts.deleteIt, action }],
  };
}

export function describeServiceAccount(id: string, { lang }: ThingContext): Thing {
  const [, namespace, name] = id.split('/');
  const sentence = objectsTexts[lang].kinds.ServiceAccount;
  return { name: `ServiceAccount ${name}`, sentence, details: `namespace/${namespace}` };
}

/** What can be done to a pod besides deleting it. */
export function listPodHandles(pod: PodView, { lang, panel }: ThingContext): ThingHandle[] {
  const texts = objectsTexts[lang];
  const { name, namespace, labels, owner } = pod;
  const handles: ThingHandle[] = [];
  if (pod.phase === 'Running' && !pod.isEnding && (panel === 'loops' || panel === 'cluster'))
    handles.push({
      id: `crash/${name}`,
      text: texts.crash,
      action: { do: 'kill', target: `pod/${name}`, namespace, container: null },
    });
  if (panel !== 'loops') return handles;
  handles.push({
    id: `force/${name}`,
    text: texts.force,
    action: createDeleteAction(`pod/${name}`, namespace, true),
  });
  const hasLabel = labels.app === 'shop';
  if (!pod.isEnding && (hasLabel || (owner === '' && name.startsWith('shop-'))))
    handles.push({
      id: `label/${name}`,
      text: hasLabel ? texts.unlabel : texts.label,
      action: createLabelAction(namespace, name, hasLabel ? null : 'shop'),
    });
  return handles;
}
