/** The cards of the provider's machines, load balancers, routes and disks. */

import { getPowerAction } from '../../../actions/powerButtons';
import { createDeleteAction } from '../../../actions/sampleObjects';
import {
  PROBE_INTERVAL_SECONDS,
  UNHEALTHY_THRESHOLD,
} from '../../../sim/control-plane/cloud-controller-manager/healthChecks';
import { PROVIDER_ID } from '../../../sim/control-plane/cloud-controller-manager/types';
import type { Thing, ThingContext, ThingHandle } from '../../cards/thing';
import { createDrainAction } from '../../scheduler/bins/schedulerBinsCards';
import { AWAITED_DISK } from './layoutDisks';
import { providerTexts } from './providerTexts';

export function describeProviderThing(id: string, context: ThingContext): Thing | null {
  const texts = providerTexts[context.lang];
  const [kind, ...path] = id.split('/');
  const name = path.at(-1) ?? '';
  if (kind === 'kubelet') return describeMachine(name, context);
  if (kind === 'route')
    return { name: texts.routeName(name), sentence: texts.routeJob, details: PROVIDER_ID };
  if (id === AWAITED_DISK)
    return { name: texts.awaitedDiskName, sentence: texts.awaitedDiskJob, details: PROVIDER_ID };
  if (kind === 'disk')
    return { name: texts.diskName, sentence: texts.diskJob, details: PROVIDER_ID };
  if (kind !== 'service') return null;
  const action = createDeleteAction(`service/${name}`, path[0]);
  const provider = context.objects.get(PROVIDER_ID);
  const health =
    provider?.kind === 'provider' && provider.stoppedAt
      ? texts.probes(UNHEALTHY_THRESHOLD, PROBE_INTERVAL_SECONDS)
      : texts.noProbes;
  return {
    name: texts.balancerName(name),
    sentence: `${texts.balancerJob} ${health}`,
    handles: [{ id: `remove/${id}`, text: texts.deleteService, action }],
  };
}

function describeMachine(name: string, { objects, lang }: ThingContext): Thing | null {
  const texts = providerTexts[lang];
  const provider = objects.get(PROVIDER_ID);
  if (provider?.kind !== 'provider') return null;
  const machine = provider.machines.find((it) => it.name === name);
  if (!machine) return null;
  const isOff = machine.state !== 'running';
  const node = objects.get(`node/${name}`);
  const handles: ThingHandle[] = [
    {
      id: `power/${name}`,
      text: isOff ? texts.start : texts.stop,
      action: getPowerAction(name, isOff),
    },
    {
      id: `destroy/${name}`,
      text: texts.deleteMachine,
      action: { do: 'machine', target: name, to: 'delete' },
    },
  ];
  if (!isOff && node?.kind === 'node' && !node.isCordoned)
    handles.push({ id: `drain/${name}`, text: texts.drain, action: createDrainAction(name) });
  const state = texts.machineStates[machine.state];
  const isExempt = provider.terms.outage && machine.state !== 'deleted';
  return {
    name: texts.machine(name),
    sentence: isExempt ? `${state} ${texts.despiteOutage}` : state,
    handles: machine.state === 'deleted' ? [] : handles,
  };
}
