import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { copiesOf } from '../spec';
import { integer, name } from '../values';
import {
  auditPolicy,
  changed,
  commandLineOf,
  FLAG_NAMES,
  type Flags,
  READ_POLICY,
  READ_TOKENS,
  tokenFile,
} from './commandLine';
import type { ApiServerSpec } from './types';

/** What kubeadm writes into the static pod (cmd/kubeadm/app/phases/controlplane/manifests.go), with the range that kind gives it. */
const KUBEADM: Flags = {
  'allow-privileged': 'true',
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'service-cluster-ip-range': '10.96.0.0/16',
  'tls-cert-file': '/etc/kubernetes/pki/apiserver.crt',
  'tls-private-key-file': '/etc/kubernetes/pki/apiserver.key',
};

const commandLine = commandLineOf(FLAG_NAMES);

export const apiserver = v.pipe(
  v.strictObject({
    replicas: v.optional(integer(1, 5), 1),
    flags: v.optional(commandLine, {}),
    /** Further flags of single servers, by their names. */
    flagsOf: v.optional(v.record(name, commandLine), {}),
    tokens: v.optional(tokenFile),
    audit: v.optional(auditPolicy),
  }),
  v.forward(
    v.check(
      ({ replicas, flagsOf }) =>
        Object.keys(flagsOf).every((one) => copiesOf('apiserver', replicas).includes(one)),
      ({ input }) => `the servers are called ${copiesOf('apiserver', input.replicas).join(', ')}`,
    ),
    ['flagsOf'],
  ),
);

export function apiserverOf(written: InferOutput<typeof apiserver>): ApiServerSpec {
  const { replicas, flags, flagsOf, tokens = null, audit = null } = written;
  const names = copiesOf('apiserver', replicas);
  const usual = { ...KUBEADM, ...(tokens !== null && READ_TOKENS), ...(audit && READ_POLICY) };
  const machines = names.map((one, i) => {
    const address = `192.168.0.${11 + i}`;
    const own = { 'advertise-address': address, ...flags, ...flagsOf[one] };
    return { address, flags: changed(usual, own), tokens, audit };
  });
  return { names, machines };
}
