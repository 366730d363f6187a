/** Scenario schema of kube-controller-manager. */

import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { applyFlagChanges, commandLineSchema } from '../../kube/config/commandLine';
import type { ControllersSpec } from '../../kube/config/controllersSpec';
import { customControllers } from '../../kube/config/customSchema';
import { MANAGER_FLAGS, type RawManagerFlags } from '../../kube/config/managerFlagNames';
import { getReplicaNames } from '../../kube/config/spec';
import { integer, name, positiveDuration } from '../../kube/config/valueSchemas';

/** The flags in kubeadm's static pod manifest that affect the simulation. */
const KUBEADM_FLAGS: RawManagerFlags = {
  controllers: '*,bootstrapsigner,tokencleaner',
  'leader-elect': 'true',
  'use-service-account-credentials': 'true',
};

/** Flags that kubeadm adds for --pod-network-cidr. A cloud's routes point to these ranges. */
const POD_NETWORK_FLAGS: RawManagerFlags = {
  'allocate-node-cidrs': 'true',
  'cluster-cidr': '10.244.0.0/16',
};

const controllerName = v.pipe(
  v.string(),
  v.regex(
    /^[a-z-]+-controller$/,
    'write the full name of the controller, such as replicaset-controller',
  ),
);

export const controllers = v.strictObject({
  replicas: v.optional(integer(1, 5), 1),
  flags: v.optional(commandLineSchema(MANAGER_FLAGS), {}),
  mirrorOn: v.optional(v.array(name), []),
  syncTime: v.optional(v.record(controllerName, positiveDuration), {}),
  watchDelay: v.optional(v.strictObject({ pods: positiveDuration })),
  custom: v.optional(customControllers),
});

export function compileControllersSpec(
  { replicas, flags, ...rest }: InferOutput<typeof controllers>,
  hasCloud: boolean,
): ControllersSpec {
  return {
    names: getReplicaNames('controller-manager', replicas),
    line: applyFlagChanges({ ...KUBEADM_FLAGS, ...(hasCloud && POD_NETWORK_FLAGS) }, flags),
    ...rest,
  };
}
