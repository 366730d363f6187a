import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { changed, commandLineOf } from '../apiserver/commandLine';
import { copiesOf } from '../spec';
import { integer, name, span } from '../values';
import { type CommandLine, MANAGER_FLAGS } from './flagNames';
import type { ControllersSpec } from './types';

/** Of what kubeadm writes into the static pod, what has an effect here. */
const KUBEADM: CommandLine = {
  controllers: '*,bootstrapsigner,tokencleaner',
  'leader-elect': 'true',
  'use-service-account-credentials': 'true',
};

/** What it adds with --pod-network-cidr: a cloud's routes lead to these ranges. */
const ROUTED: CommandLine = { 'allocate-node-cidrs': 'true', 'cluster-cidr': '10.244.0.0/16' };

const controller = v.pipe(
  v.string(),
  v.regex(/^[a-z-]+-controller$/, 'write its whole name, such as replicaset-controller'),
);

export const controllers = v.strictObject({
  replicas: v.optional(integer(1, 5), 1),
  flags: v.optional(commandLineOf(MANAGER_FLAGS), {}),
  mirrorOn: v.optional(v.array(name), []),
  syncTime: v.optional(v.record(controller, span), {}),
});

export function controllersOf(
  { replicas, flags, ...rest }: InferOutput<typeof controllers>,
  hasCloud: boolean,
): ControllersSpec {
  return {
    names: copiesOf('controller-manager', replicas),
    line: changed({ ...KUBEADM, ...(hasCloud && ROUTED) }, flags),
    ...rest,
  };
}
