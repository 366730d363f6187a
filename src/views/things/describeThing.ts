/** Says in plain words what a thing in a picture is. Its raw fields are in the inspector. */

import type { Action } from '../../actions/registry';
import { formatPodName, shortenPodNames } from '../../explain/podNames';
import type { PodView } from '../../sim/cluster/inspection/apiserver/objectViews';
import { describeGate } from '../apiserver/gates/apiServerGatesCards';
import type { Thing, ThingContext } from '../cards/thing';
import { thingTexts } from '../cards/thingTexts';
import { describeProviderThing } from '../cloud-controller-manager/provider/cloudProviderCards';
import {
  describeController,
  describeObject,
  describeServiceAccount,
  listPodHandles,
} from '../controller-manager/objects/controllerObjectsCards';
import { describeStore } from '../databases/stores/databaseStoresCards';
import { describeMember, describeWire } from '../etcd/ring/etcdRingCards';
import { getDeleteAction } from '../map/mapActions';
import { describeNode } from '../scheduler/bins/schedulerBinsCards';

/** Returns null for what has no plain description, such as a message. */
export function describeThing(id: string, context: ThingContext): Thing | null {
  const { objects, lang } = context;
  const texts = thingTexts[lang];
  if (id.startsWith('link/')) return describeWire(id, context);
  const [kind, name = ''] = id.split('/');
  if (kind === 'gate') return describeGate(name, context);
  if (kind === 'controller') return describeController(name, context);
  if (kind === 'serviceaccount') return describeServiceAccount(id, context);
  const view = objects.get(id.replace(/^node\//, 'kubelet/'));
  const isObject = view?.kind === 'listed' || view?.kind === 'workload';
  const own =
    context.panel === 'provider'
      ? describeProviderThing(id, context)
      : context.panel === 'loops' && isObject && describeObject(view, context);
  if (own) return own;
  if (view?.kind === 'member') return describeMember(view, context);
  if (view?.kind === 'pod') return describePod(view, context);
  if (view?.kind === 'kubelet') return describeNode(view.name, view.isOff, context);
  if (view?.kind === 'listed' && view.type === 'Service')
    return { name: texts.service(view.name), sentence: texts.serviceJob };
  if (view?.kind === 'workload' && view.type === 'Deployment')
    return { name: texts.deployment(view.name), sentence: texts.deploymentJob(view.wanted) };
  return describeStore(id, context);
}

function describePod(pod: PodView, context: ThingContext): Thing {
  const texts = thingTexts[context.lang];
  const placed = pod.isReady ? 'ready' : 'notReady';
  const state = pod.isEnding ? 'ending' : pod.node === '' ? 'unbound' : placed;
  const action = getDeleteAction(pod.id) as Action;
  return {
    name: texts.pod(formatPodName(pod.name, shortenPodNames([pod.name]))),
    sentence: texts.podStates[state](pod.node),
    handles: [
      ...(pod.isEnding ? [] : [{ id: `remove/${pod.name}`, text: texts.deletePod, action }]),
      ...listPodHandles(pod, context),
    ],
  };
}
