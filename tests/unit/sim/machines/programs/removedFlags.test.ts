/** Removes each of kubeadm's flags in turn. The tests of each feature show the effect itself. */

import { describe, expect, test } from 'vitest';
import type { Release } from '../../../../../src/sim/kube/api/release';
import { parseManagerFlags } from '../../../../../src/sim/kube/config/managerFlags';
import { getComponentId } from '../../../../../src/sim/kube/config/topology';
import { getProgramContext } from '../../../../../src/sim/machines/os/connections';
import { PROGRAMS } from '../../../../../src/sim/machines/os/programs';
import { describeMissingFlags } from '../../../../../src/sim/machines/programs/flags/missingFlags';
import { readClusterSpec } from '../../../../../src/sim/machines/tool/nodeState';
import { getHostFiles, readKubelet } from '../../../../../src/sim/nodes/host/access';
import { getManifestPath } from '../../../../support/controlPlane';
import { openNodeShell } from '../os/nodeShell';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'] as const;

/**
 * The result of removing each flag, for Kubernetes 1.37 with etcd 3.6:
 *
 * - exits: the program ends with the real error.
 * - effect: it runs, and behaves as the real one does without the flag.
 * - notice: the difference is not simulated, and the terminal and the log say so.
 * - none: a real program behaves the same without the flag.
 *
 * An extension API server takes the `--requestheader` settings from the ConfigMap
 * `extension-apiserver-authentication`. API servers only add to it, so removing one of those flags
 * later does not break `kubectl top`.
 */
const RESULTS = {
  'kube-apiserver': {
    // It needs etcd, and both halves of a key pair.
    '--etcd-servers': 'exits',
    '--etcd-certfile': 'exits',
    '--etcd-keyfile': 'exits',
    // All three are required.
    '--service-account-issuer': 'exits',
    '--service-account-key-file': 'exits',
    '--service-account-signing-key-file': 'exits',
    // Without both, it would sign a certificate that no client trusts.
    '--tls-cert-file': 'exits',
    '--tls-private-key-file': 'exits',
    // It does not trust etcd, and gives up after 20 s.
    '--etcd-cafile': 'effect',
    // Clients with a certificate count as anonymous.
    '--client-ca-file': 'effect',
    // `AlwaysAllow` turns off anonymous requests, so the kubelet's probes get 401.
    '--authorization-mode': 'effect',
    // Privileged containers are rejected. A real kube-proxy is one too.
    '--allow-privileged': 'effect',
    // NodeRestriction is off, so a kubelet may change other nodes.
    '--enable-admission-plugins': 'effect',
    // `kubeadm join` cannot log in with its token.
    '--enable-bootstrap-token-auth': 'effect',
    // Kubelets reject `logs`, `exec` and `port-forward`.
    '--kubelet-client-certificate': 'effect',
    '--kubelet-client-key': 'effect',
    // It dials a node by its host name, which must resolve.
    '--kubelet-preferred-address-types': 'effect',
    // Extension API servers reject it, so `kubectl top` fails.
    '--proxy-client-cert-file': 'effect',
    '--proxy-client-key-file': 'effect',
    // A front proxy can no longer name a user.
    '--requestheader-client-ca-file': 'effect',
    '--requestheader-username-headers': 'effect',
    // A front proxy's user loses its groups or its extra fields.
    '--requestheader-group-headers': 'effect',
    '--requestheader-extra-headers-prefix': 'effect',
    // Any certificate from the front proxy's CA may name a user.
    '--requestheader-allowed-names': 'effect',
    // New Services get addresses in 10.0.0.0/24. A real server keeps the stored ServiceCIDR.
    '--service-cluster-ip-range': 'notice',
    // The defaults are the machine's address and 6443.
    '--advertise-address': 'none',
    '--secure-port': 'none',
  },
  'kube-controller-manager': {
    // It finds no API server.
    '--kubeconfig': 'exits',
    // Once it leads, it has no range to divide among the nodes.
    '--cluster-cidr': 'exits',
    // A new Node gets no pod range.
    '--allocate-node-cidrs': 'effect',
    // Approved requests get no certificate, so no node can join.
    '--cluster-signing-cert-file': 'effect',
    '--cluster-signing-key-file': 'effect',
    // `bootstrapsigner` and `tokencleaner` are off, so a new token cannot be used for discovery.
    '--controllers': 'effect',
    // Token Secrets stay empty.
    '--service-account-private-key-file': 'effect',
    // The controllers use the manager's own identity, which RBAC allows very little.
    '--use-service-account-credentials': 'effect',
    // It listens on all addresses, not only on loopback.
    '--bind-address': 'effect',
    // Its own port treats a caller with a token as anonymous.
    '--authentication-kubeconfig': 'effect',
    // Only `system:masters` can get its `/metrics`.
    '--authorization-kubeconfig': 'effect',
    // A real one asks the API server for that CA, and exits if it gets no answer.
    '--requestheader-client-ca-file': 'notice',
    // It asks the API server for the CA with which its own port checks callers.
    '--client-ca-file': 'effect',
    // The kubeconfig has the same CA.
    '--root-ca-file': 'none',
    // kubeadm's values are the defaults.
    '--cluster-name': 'none',
    '--leader-elect': 'none',
    // It only keeps pod ranges out of that range, and the two do not overlap.
    '--service-cluster-ip-range': 'none',
  },
  'kube-scheduler': {
    // It finds no API server.
    '--kubeconfig': 'exits',
    // It listens on all addresses, not only on loopback.
    '--bind-address': 'effect',
    // Its own port treats a caller with a token as anonymous.
    '--authentication-kubeconfig': 'effect',
    // Only `system:masters` can get its `/metrics`.
    '--authorization-kubeconfig': 'effect',
    // It is on by default.
    '--leader-elect': 'none',
  },
  etcd: {
    // `--listen-client-urls` requires it.
    '--advertise-client-urls': 'exits',
    // An `https` URL needs both halves of a key pair.
    '--cert-file': 'exits',
    '--key-file': 'exits',
    '--peer-cert-file': 'exits',
    '--peer-key-file': 'exits',
    // It starts empty, in a folder of its container. The cluster seems to be gone.
    '--data-dir': 'effect',
    // It speaks plain HTTP on loopback, so the API server cannot connect.
    '--listen-client-urls': 'effect',
    // The kubelet's probes are refused, and it restarts etcd after 4 min.
    '--listen-metrics-urls': 'effect',
    // It cannot talk to its peers. A single member goes on.
    '--listen-peer-urls': 'effect',
    '--peer-trusted-ca-file': 'effect',
    // It still requires a certificate, but trusts none.
    '--trusted-ca-file': 'effect',
    // `member list` calls it `default`.
    '--name': 'effect',
    // A real one no longer compares its data with its peers' as it starts.
    '--feature-gates': 'notice',
    // A real one tells an idle watch of its progress every 10 min.
    '--watch-progress-notify-interval': 'notice',
    // A trusted CA alone makes it require certificates.
    '--client-cert-auth': 'none',
    '--peer-client-cert-auth': 'none',
    // A member that has data ignores them.
    '--initial-advertise-peer-urls': 'none',
    '--initial-cluster': 'none',
    // 10,000 is the default from etcd 3.6 on.
    '--snapshot-count': 'none',
  },
};

/** Fields that only repeat the command line, or that a member with data does not use. */
const ECHOES = ['flags', 'isAlone', 'peer'];

/**
 * Starts the program once without each flag of its manifest, and returns the word of `RESULTS` for
 * what differs.
 */
function removeEachFlag(component: (typeof COMPONENTS)[number]): Record<string, string> {
  const { entities } = openNodeShell().cluster.world;
  const now = 10e6;
  const state = readKubelet(entities, 'cp-1');
  if (state === null) throw new Error('cp-1 has no files');
  const machine = { state, entities, now, cluster: readClusterSpec(entities) };
  const files = getHostFiles(state);
  const manifest = files[getManifestPath(component)]?.text ?? '';
  const flags = manifest.match(/(?<=^ +- )--.*/gm) ?? [];
  const start = (given: readonly string[]) => {
    const launch = {
      ...getProgramContext(machine, getComponentId(component, 'cp-1'), ''),
      ...{ argv: [component, ...given], tag: /image: .*:(.*)/.exec(manifest)?.[1] ?? '' },
      ...{ hostname: 'cp-1', cwd: '/', env: {}, takenSockets: [], account: '', mounts: [], files },
    };
    const { settings, ignored = [] } = PROGRAMS[component].start(launch);
    const text = JSON.stringify(settings ?? null, (key, value) => {
      if (key === 'line') return parseManagerFlags(value, machine.cluster.kube?.release as Release);
      return ECHOES.includes(key) ? undefined : value;
    });
    return { text, notices: [...ignored, ...describeMissingFlags(component, launch)] };
  };
  const usual = start(flags);
  expect(usual.notices).toEqual([]);
  const classify = (flag: string) => {
    const { text, notices } = start(flags.filter((other) => other !== flag));
    if (text === 'null' || /"controllerError":"[^"]/.test(text)) return 'exits';
    if (notices.length > 0) return 'notice';
    return text === usual.text ? 'none' : 'effect';
  };
  return Object.fromEntries(flags.map((flag) => [flag.replace(/=.*/, ''), classify(flag)]));
}

describe("removing one of kubeadm's flags", () => {
  test.each(COMPONENTS)('from %s has the listed result', (component) => {
    expect(removeEachFlag(component)).toEqual(RESULTS[component]);
  });

  test('tells the terminal if the effect is not simulated', () => {
    const { sh } = openNodeShell();
    expect(
      sh('sed -i /--requestheader-client-ca-file/d $M/kube-controller-manager.yaml; sleep 5'),
    ).toMatch(
      /^Warning: Orrery: kube-controller-manager runs without --requestheader-client-ca-file, [^\n]*\n$/,
    );
  });
});
