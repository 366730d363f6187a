import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { copiesOf } from '../spec';
import { integer, name } from '../values';
import type { ApiServerSpec } from './types';
import { changed, type Flags, flagChanges, tokenFile } from './verbs';

/** What kubeadm writes into the static pod (cmd/kubeadm/app/phases/controlplane/manifests.go). */
const KUBEADM: Flags = {
  'allow-privileged': 'true',
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'service-cluster-ip-range': '10.96.0.0/12',
  'tls-cert-file': '/etc/kubernetes/pki/apiserver.crt',
  'tls-private-key-file': '/etc/kubernetes/pki/apiserver.key',
};

export const apiserver = v.pipe(
  v.strictObject({
    replicas: v.optional(integer(1, 5), 1),
    flags: v.optional(flagChanges, {}),
    /** Further flags of single servers, by their names. */
    flagsOf: v.optional(v.record(name, flagChanges), {}),
    tokens: v.optional(tokenFile),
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
  const { replicas, flags, flagsOf, tokens = null } = written;
  const names = copiesOf('apiserver', replicas);
  // Whoever writes a file wants it to be read.
  const usual = {
    ...KUBEADM,
    ...(tokens !== null && { 'token-auth-file': '/etc/kubernetes/tokens.csv' }),
  };
  const machines = names.map((one, i) => {
    const address = `192.168.0.${11 + i}`;
    const own = { 'advertise-address': address, ...flags, ...flagsOf[one] };
    return { address, flags: changed(usual, own), tokens };
  });
  return { names, machines };
}
