/** Puts the states and guards of the controllers' reconcile machines into words. */

import type { Lang } from '../../i18n/text';
import type { EvaluatedGuard } from '../../sim/controller-manager/runtime/reconcileRecord';
import { attachDetachTexts, attacherTexts } from './attachmentTexts';
import { signingTexts } from './certificateTexts';
import { cloudNodeLifecycleTexts, cloudNodeTexts, routeTexts } from './cloudTexts';
import { DONE, IS_NOT_FOUND } from './commonTexts';
import { deploymentTexts } from './deploymentTexts';
import { cronJobTexts, jobTexts } from './jobTexts';
import { garbageCollectorTexts, namespaceTexts, serviceAccountTexts } from './lifecycleTexts';
import { nodeLifecycleTexts } from './nodeTexts';
import { endpointSliceTexts, endpointsTexts, loadBalancerTexts } from './serviceTexts';
import { statefulSetTexts } from './statefulSetTexts';
import type { GuardText, StateText, TextPair } from './types';
import { claimTexts, protectionTexts, volumeTexts } from './volumeTexts';
import { daemonSetTexts, replicaSetTexts } from './workloadTexts';

interface AnyMachineTexts {
  readonly name: TextPair;
  readonly states: Readonly<Record<string, StateText>>;
  readonly guards: Readonly<Record<string, GuardText<never>>>;
}

/** By machine ID. */
const MACHINE_TEXTS: Readonly<Record<string, AnyMachineTexts>> = {
  deployment: deploymentTexts,
  statefulSet: statefulSetTexts,
  replicaSet: replicaSetTexts,
  daemonSet: daemonSetTexts,
  job: jobTexts,
  cronJob: cronJobTexts,
  endpoints: endpointsTexts,
  endpointSlice: endpointSliceTexts,
  loadBalancer: loadBalancerTexts,
  namespace: namespaceTexts,
  serviceAccount: serviceAccountTexts,
  garbageCollector: garbageCollectorTexts,
  nodeLifecycle: nodeLifecycleTexts,
  cloudNode: cloudNodeTexts,
  cloudNodeLifecycle: cloudNodeLifecycleTexts,
  route: routeTexts,
  claim: claimTexts,
  volume: volumeTexts,
  protection: protectionTexts,
  attachDetach: attachDetachTexts,
  attacher: attacherTexts,
  signing: signingTexts,
};

export function getMachineName(machine: string, lang: Lang): string {
  return pickText(MACHINE_TEXTS[machine]?.name, lang);
}

export function describeState(
  machine: string,
  state: string,
  lang: Lang,
): { readonly label: string; readonly description: string } {
  const text = state === 'done' ? DONE : MACHINE_TEXTS[machine]?.states[state];
  return { label: pickText(text?.[0], lang), description: pickText(text?.[1], lang) };
}

/** The condition as a few words, for an arrow of the chart. */
export function getGuardLabel(machine: string, guard: string, lang: Lang): string {
  return pickText(findGuardText(machine, guard)?.label, lang);
}

/** A guard's answer with the values that decided it, such as "3 wanted, 2 exist: create 1." */
export function describeGuard(
  machine: string,
  { guard, answer, values }: Pick<EvaluatedGuard, 'guard' | 'answer' | 'values'>,
  lang: Lang,
): string {
  const text = findGuardText(machine, guard)?.[answer ? 'yes' : 'no'];
  // `MachineTexts` ties each text to the values of its own guard.
  return pickText(typeof text === 'function' ? text(values as never) : text, lang);
}

function findGuardText(machine: string, guard: string): GuardText<never> | undefined {
  return guard === 'isNotFound' ? IS_NOT_FOUND : MACHINE_TEXTS[machine]?.guards[guard];
}

function pickText(pair: TextPair | undefined, lang: Lang): string {
  return pair?.[lang === 'en' ? 0 : 1] ?? '';
}
