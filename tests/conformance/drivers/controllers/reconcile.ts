/** Runs the steps of the controller vectors' reconcile cases. */

import type { KubeObject, Service } from '../../../../src/sim/kube/api/types';
import type { CaseFailure } from '../types';
import { ControllerHarness, type PodsBecome } from './controllerHarness';
import { type Duration, parseMicros, SECOND } from './durations';
import { checkExpectations, type Expected } from './expectations';
import { type CloudFixture, FakeCloud } from './fakeCloud';

/** A case of `kind` reconcile, as the vectors' README describes it. */
export interface ReconcileCase {
  /** `managedServiceAccounts`, and flags of kube-controller-manager in camel case. */
  readonly flags?: { readonly managedServiceAccounts?: readonly string[] };
  readonly disable?: readonly string[];
  readonly controller: string;
  readonly since?: string;
  readonly given: {
    readonly objects?: readonly KubeObject[];
    readonly now: string;
    readonly cloud?: CloudFixture;
  };
  readonly when: readonly Step[];
  readonly then?: Expected;
}

type Step = {
  readonly sync?: string;
  readonly settle?: true;
  readonly podsBecome?: PodsBecome;
  readonly advance?: Duration;
  readonly patch?: { readonly ref: string; readonly merge: object };
  readonly delete?: { readonly ref: string; readonly propagation?: string };
  readonly setNodeReady?: Readonly<Record<string, string>>;
  readonly stopHeartbeats?: readonly string[];
  readonly finishTerminating?: string;
  readonly check?: Expected;
};

const CLOUD_CONTROLLERS = {
  'cloud-node': ['cloud-node-controller'],
  'cloud-node-lifecycle': ['cloud-node-lifecycle-controller'],
  route: ['node-route-controller'],
  service: ['service-lb-controller'],
};

/** Maps a controller's name in the vectors to the controllers that must run for it to settle. */
export const CONTROLLERS_BY_VECTOR_NAME: Readonly<Record<string, readonly string[]>> = {
  ...CLOUD_CONTROLLERS,
  cronjob: ['cronjob-controller'],
  daemonset: ['daemonset-controller'],
  deployment: ['deployment-controller', 'replicaset-controller'],
  endpoints: ['endpoints-controller'],
  endpointslice: ['endpointslice-controller'],
  garbagecollector: ['garbage-collector-controller'],
  hpa: ['horizontal-pod-autoscaler-controller'],
  job: ['job-controller'],
  namespace: ['namespace-controller'],
  // These were one controller until 1.29, and the cases check what happens to the pods.
  'node-lifecycle': ['node-lifecycle-controller', 'taint-eviction-controller'],
  disruption: ['disruption-controller'],
  persistentvolume: ['persistentvolume-binder-controller'],
  'pv-protection': ['persistentvolume-protection-controller'],
  'pvc-protection': ['persistentvolumeclaim-protection-controller'],
  podgc: ['pod-garbage-collector-controller'],
  replicaset: ['replicaset-controller'],
  statefulset: ['statefulset-controller'],
  serviceaccount: ['serviceaccount-controller'],
  'taint-eviction': ['taint-eviction-controller'],
};

export function runReconcileCase(
  { controller, since = '', flags = {}, disable = [], given, when, then = {} }: ReconcileCase,
  baseline: string,
): CaseFailure | null {
  const { objects = [], now } = given;
  const { managedServiceAccounts: managed, ...managerFlags } = flags;
  const disabled = disable.flatMap((name) => CONTROLLERS_BY_VECTOR_NAME[name]?.[0] ?? []);
  const controllers = (CONTROLLERS_BY_VECTOR_NAME[controller] ?? []).filter(
    (name) => !disabled.includes(name),
  );
  const harness = new ControllerHarness(controllers, now, objects, {
    release: since.localeCompare(baseline, 'en', { numeric: true }) > 0 ? since : baseline,
    cloud:
      controller in CLOUD_CONTROLLERS
        ? new FakeCloud(given.cloud ?? {}, listBalancedServices(objects))
        : undefined,
    flags: Object.fromEntries(
      Object.entries(managerFlags).map(([name, value]) => [
        name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
        String(value),
      ]),
    ),
    impliesNamespaces: controller !== 'serviceaccount',
  });
  if (managed) harness.memory = { managed };
  for (const step of when) {
    const failure = runStep(harness, step);
    if (failure !== null) return failure;
  }
  return checkExpectations(harness, then);
}

function runStep(harness: ControllerHarness, step: Step): CaseFailure | null {
  if (step.sync !== undefined) harness.sync(step.sync);
  else if (step.settle === true) harness.settle(step.podsBecome ?? 'Pending');
  else if (step.advance !== undefined) harness.advance(parseMicros(step.advance) / SECOND);
  else if (step.patch !== undefined) harness.patch(step.patch.ref, step.patch.merge);
  else if (step.delete !== undefined) harness.delete(step.delete.ref, step.delete.propagation);
  else if (step.setNodeReady !== undefined) harness.setReady(step.setNodeReady);
  else if (step.stopHeartbeats !== undefined) harness.stopHeartbeats(step.stopHeartbeats);
  else if (step.finishTerminating !== undefined) harness.finishTerminating();
  else if (step.check !== undefined) return checkExpectations(harness, step.check);
  else throw new Error(`unknown step ${JSON.stringify(step)}`);
  return null;
}

/** The provider has a load balancer for each given Service whose status or finalizer says so. */
function listBalancedServices(objects: readonly KubeObject[]): string[] {
  return objects
    .filter((object): object is Service => object.kind === 'Service')
    .filter(
      ({ metadata, status }) =>
        metadata.finalizers?.length || status?.loadBalancer?.ingress?.length,
    )
    .map(({ metadata }) => metadata.name);
}
