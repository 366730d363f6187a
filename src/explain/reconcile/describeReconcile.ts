/** Puts the states and guards of the controllers' reconcile statecharts into words. */

import type { Lang, LocalizedText } from '../../i18n/text';
import type { EvaluatedGuard } from '../../sim/kube/controller-runtime/reconcileRecord';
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
import type { GuardText, StateText } from './types';
import { claimTexts, protectionTexts, volumeTexts } from './volumeTexts';
import { daemonSetTexts, replicaSetTexts } from './workloadTexts';

interface AnyReconcileTexts {
  readonly name: LocalizedText;
  readonly states: Readonly<Record<string, StateText>>;
  readonly guards: Readonly<Record<string, GuardText<never>>>;
}

/** By statechart ID. */
const TEXTS_BY_CHART: Readonly<Record<string, AnyReconcileTexts>> = {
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

export function getReconcileName(chartId: string, lang: Lang): string {
  return pickText(TEXTS_BY_CHART[chartId]?.name, lang);
}

export function describeState(
  chartId: string,
  state: string,
  lang: Lang,
): { readonly label: string; readonly description: string } {
  const text = state === 'done' ? DONE : TEXTS_BY_CHART[chartId]?.states[state];
  return { label: pickText(text?.[0], lang), description: pickText(text?.[1], lang) };
}

/** The condition as a few words, for an arrow of the chart. */
export function getGuardLabel(chartId: string, guard: string, lang: Lang): string {
  return pickText(findGuardText(chartId, guard)?.label, lang);
}

/** A guard's answer with the values that decided it, such as "3 wanted, 2 exist: create 1." */
export function describeGuard(
  chartId: string,
  { guard, answer, values }: Pick<EvaluatedGuard, 'guard' | 'answer' | 'values'>,
  lang: Lang,
): string {
  const text = findGuardText(chartId, guard)?.[answer ? 'yes' : 'no'];
  // `ReconcileTexts` ties each text to the values of its own guard.
  return pickText(typeof text === 'function' ? text(values as never) : text, lang);
}

function findGuardText(chartId: string, guard: string): GuardText<never> | undefined {
  return guard === 'isNotFound' ? IS_NOT_FOUND : TEXTS_BY_CHART[chartId]?.guards[guard];
}

function pickText(text: LocalizedText | undefined, lang: Lang): string {
  return text?.[lang] ?? '';
}
