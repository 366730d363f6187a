/** Expected values follow cmd/kubeadm/app of Kubernetes 1.34 and kubeadm's reference. */

import { describe, expect, test } from 'vitest';
import { DEFAULT_CONFIGURATION } from '../../../../../src/sim/machines/install/init/clusterConfiguration';
import type { ClusterConfiguration } from '../../../../../src/sim/machines/install/types';
import { formatRemainingTime } from '../../../../../src/sim/machines/kubeadm/commands/command';
import { checkCluster } from '../../../../../src/sim/machines/kubeadm/commands/validation';
import { checkVersionSkew } from '../../../../../src/sim/machines/kubeadm/upgrade/skewPolicy';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests } from '../../../../support/lineCases';
import { MANIFESTS, PKI } from './cluster';

const TOKEN = 'abcdef.0123456789abcdef';
const testLines = createLineTests(() => {
  const plane = new ControlPlane({ controlPlane: { nodes: 1, spares: ['node-d'] } });
  plane.run(
    `HASH=$(kubeadm token create ${TOKEN} --print-join-command | grep -o 'sha256:[0-9a-f]*'); sleep 1`,
  );
  return plane.cluster;
});

const OTHER = 'zzzzzz.0123456789abcdef';
const listed = (flags: string) => [
  `kubeadm token create ${OTHER} ${flags}`,
  'kubeadm token list | grep zzzzzz',
];

describe('token', () => {
  testLines([
    ['a TTL of zero never expires', listed('--ttl 0'), /<forever> +<never>/],
    [
      '--usages replaces the defaults',
      listed('--usages signing --groups ""'),
      / signing +<none> +<none>$/,
    ],
    [
      '--groups replaces the default group',
      listed('--groups system:bootstrappers:a --description d'),
      / d +system:bootstrappers:a$/,
    ],
    [
      'groups need the usage authentication',
      'kubeadm token create --usages signing',
      /unless --usages includes/,
    ],
    [
      'an ID cannot be used twice',
      'kubeadm token create abcdef.aaaaaaaaaaaaaaaa',
      /id "abcdef" already exists/,
    ],
    [
      'a token has no capitals',
      'kubeadm token create ABCDEF.0123456789abcdef',
      /was not of the form/,
    ],
    [
      'delete takes IDs and whole tokens',
      [`kubeadm token create ${OTHER}`, `kubeadm token delete abcdef ${OTHER}`],
      'bootstrap token "abcdef" deleted\nbootstrap token "zzzzzz" deleted',
    ],
    ['generate stores nothing', 'kubeadm token list | grep -c $(kubeadm token generate)', '0'],
    [
      '--certificate-key needs --print-join-command',
      'kubeadm token create --certificate-key aa',
      /without --print-join-command/,
    ],
    [
      '--kubeconfig overrides KUBECONFIG',
      'KUBECONFIG=/no kubeadm token list --kubeconfig /etc/kubernetes/admin.conf',
      /abcdef/,
    ],
    [
      'KUBECONFIG overrides ~/.kube/config',
      'KUBECONFIG=/no kubeadm token list',
      /failed to load admin kubeconfig/,
    ],
    [
      'the token of uploaded certificates lasts two hours and has no usage',
      ['kubeadm init phase upload-certs --upload-certs', 'kubeadm token list | grep Proxy'],
      /^\S+ +1h +\S+ +(<none> +)?Proxy/,
    ],
  ]);
});

const PIN = '--discovery-token-ca-cert-hash';
const WRONG = `sha256:${'0'.repeat(64)}`;
const onSpare = (line: string) => `ssh node-d "${line}"`;
/** Runs `before` and join's preflight on the spare. Prints the exit code, and then any errors. */
const preflight = (flags: string, before = 'true') =>
  `${onSpare(`${before}; kubeadm join phase preflight 10.0.0.11:6443 ${flags}`)} >/dev/null; echo $?`;
const VALID = `--token ${TOKEN} ${PIN} $HASH`;
const PASSES = /^0\b/;
const NO_FORWARDING = 'sysctl -w net.ipv4.ip_forward=0';
const OLD_CA = `mkdir -p ${PKI}; touch ${PKI}/ca.crt`;

describe('join', () => {
  testLines([
    [
      'one of several hashes is enough',
      preflight(`--token ${TOKEN} ${PIN} ${WRONG} ${PIN} $HASH`),
      PASSES,
    ],
    [
      'hashes may be a list, in capitals',
      preflight(`--token ${TOKEN} ${PIN} $(echo $HASH | tr a-z A-Z),${WRONG}`),
      PASSES,
    ],
    [
      'every hash must be well formed',
      preflight(`${VALID} ${PIN} sha256:ab`),
      /32 byte SHA-256 hash/,
    ],
    ['a hash is required', preflight(`--token ${TOKEN}`), /without caCertHashes can be unsafe/],
    [
      'no hash is required if the check is skipped',
      preflight(`--token ${TOKEN} --discovery-token-unsafe-skip-ca-verification`),
      PASSES,
    ],
    [
      'a given hash is checked although the check is skipped',
      preflight(`--token ${TOKEN} ${PIN} ${WRONG} --discovery-token-unsafe-skip-ca-verification`),
      /are pinned/,
    ],
    [
      '--discovery-token serves for the login too',
      preflight(`--discovery-token ${TOKEN} ${PIN} $HASH`),
      PASSES,
    ],
    [
      '--discovery-token overrides --token',
      preflight(`${VALID} --discovery-token abcdef.aaaaaaaaaaaaaaaa`),
      /failed to verify JWS signature/,
    ],
    [
      '--tls-bootstrap-token is the one that logs in',
      preflight(`${VALID} --tls-bootstrap-token ${OTHER}`),
      /unable to fetch the kubeadm-config.*Unauthorized/,
    ],
    [
      'the address needs a port',
      onSpare(`kubeadm join 10.0.0.11 ${VALID}`),
      /missing port in address/,
    ],
    [
      "a worker may not have an earlier cluster's CA",
      preflight(VALID, OLD_CA),
      /ERROR FileAvailable--etc-kubernetes-pki-ca.crt/,
    ],
    [
      'a bootstrap kubeconfig may not exist',
      preflight(VALID, 'touch /etc/kubernetes/bootstrap-kubelet.conf'),
      /bootstrap-kubelet.conf already exists/,
    ],
    ['the runtime must run', preflight(VALID, 'systemctl stop containerd'), /ERROR CRI/],
    [
      'a disabled kubelet is only a warning',
      preflight(VALID, 'systemctl disable kubelet'),
      /^0\b.*WARNING Service-Kubelet/s,
    ],
    [
      'an ignored check is named without case, and the others still fail',
      preflight(
        `${VALID} --ignore-preflight-errors=fileavailable--etc-kubernetes-pki-ca.crt`,
        `${OLD_CA}; ${NO_FORWARDING}`,
      ),
      /^1\b.*WARNING FileAvailable.*ERROR FileContent/s,
    ],
    [
      "a control plane node's flag warns a worker",
      preflight(`${VALID} --apiserver-bind-port 1`),
      /--control-plane is also required/,
    ],
    [
      'a Ready node of the same name stops it',
      `ssh node-a "kubeadm reset -f; kubeadm join 10.0.0.11:6443 ${VALID}"`,
      /status "Ready" already exists/,
    ],
    [
      'a joined worker has the CA without its key, and no bootstrap kubeconfig',
      [
        onSpare(`kubeadm join 10.0.0.11:6443 ${VALID}`),
        onSpare('find /etc/kubernetes -type f | sort'),
      ],
      `/etc/kubernetes/kubelet.conf\n${PKI}/ca.crt`,
    ],
  ]);
});

const CERTIFICATES = `${PKI}/*.crt ${PKI}/etcd/*.crt /etc/kubernetes/*.conf`;
/** Prints the names of the certificates and kubeconfigs that a line changes. */
const listChanged = (line: string) => [
  `cp -r /etc/kubernetes /old; ${line}`,
  `for f in ${CERTIFICATES}; do test "$(cat $f)" = "$(cat /old\${f#/etc/kubernetes})" || basename $f; done | xargs`,
];

describe('certs', () => {
  testLines([
    [
      'renew changes only the named certificate',
      listChanged('kubeadm certs renew apiserver'),
      'apiserver.crt',
    ],
    [
      "renew all leaves the CAs and the kubelet's kubeconfig",
      listChanged('kubeadm certs renew all'),
      'apiserver-etcd-client.crt apiserver-kubelet-client.crt apiserver.crt front-proxy-client.crt healthcheck-client.crt peer.crt server.crt admin.conf controller-manager.conf scheduler.conf super-admin.conf',
    ],
    [
      'a missing certificate is not made',
      `rm ${PKI}/apiserver.crt; kubeadm certs renew apiserver`,
      /MISSING! certificate for serving/,
    ],
    [
      "the CA's key must be its own",
      `cp ${PKI}/sa.key ${PKI}/ca.key; kubeadm certs renew apiserver`,
      /doesn't match parent's PublicKey/,
    ],
    [
      'a CA without its key makes only its own certificates external',
      `rm ${PKI}/front-proxy-ca.key; kubeadm certs check-expiration | grep yes | cut -d' ' -f1`,
      'front-proxy-client\nfront-proxy-ca',
    ],
    [
      'renew needs no kubeconfig',
      'rm /etc/kubernetes/admin.conf; kubeadm certs renew apiserver',
      /renewed$/,
    ],
    [
      '--cert-dir names the folder',
      listChanged(`cp -r ${PKI} /copy; kubeadm certs renew apiserver --cert-dir /copy`),
      '',
    ],
  ]);
});

const apply = (words: string) => `kubeadm upgrade apply ${words}`;
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';

describe('upgrade', () => {
  testLines([
    ['--force does not skip a minor release', apply('v1.36.0 --force'), /fatal errors/],
    [
      '--yes does not override the skew policy',
      apply('v1.34.4 --yes'),
      /Can be bypassed if you pass the --force flag/,
    ],
    [
      'a missing manifest stops it',
      `rm ${MANIFESTS}/kube-scheduler.yaml; ${apply('v1.34.3 -y')}`,
      /ERROR StaticPodManifest/,
    ],
    [
      'a component with an equal manifest keeps its certificates',
      listChanged(apply('v1.34.3 --force --etcd-upgrade=false')),
      'admin.conf super-admin.conf',
    ],
    [
      '--certificate-renewal=false renews none',
      listChanged(apply('v1.34.3 -y --certificate-renewal=false')),
      '',
    ],
    [
      'a deleted add-on stays deleted',
      ['kubectl -n kube-system delete ds kube-proxy', apply('v1.34.3 -y --etcd-upgrade=false')],
      /Skipping the addon\/kube-proxy phase.*SUCCESS/s,
    ],
    [
      "upgrade node replaces a worker's kubelet configuration",
      `ssh node-a "echo 'maxPods: 7' >> ${KUBELET_CONFIG}; kubeadm upgrade node; grep -c maxPods ${KUBELET_CONFIG}"`,
      /Not a control plane node.*\n0$/s,
    ],
    [
      "plan offers no minor release above kubeadm's own",
      'kubeadm upgrade plan | grep -E "upgrade apply v|Note"',
      /^kubeadm upgrade apply v1.34.\d+\nNote: Before you can perform this upgrade/,
    ],
  ]);
});

/** Prints `yes` or `no` for each path, on one line. */
const exists = (...paths: string[]) =>
  `for f in ${paths.join(' ')}; do test -e $f && echo yes || echo no; done | xargs`;

describe('reset', () => {
  testLines([
    [
      'without consent nothing is removed',
      `echo n | kubeadm reset &>/dev/null; ${exists(`${PKI}/ca.crt`)}`,
      'yes',
    ],
    [
      "it leaves the user's kubeconfig and the folders",
      [
        'kubeadm reset -f',
        exists(
          '~/.kube/config',
          MANIFESTS,
          '/etc/kubernetes/super-admin.conf',
          '/var/lib/etcd/member',
          KUBELET_CONFIG,
        ),
      ],
      'yes yes no no no',
    ],
    [
      'it leaves the Node',
      ['ssh node-a kubeadm reset -f', 'kubectl get node node-a -o name'],
      'node/node-a',
    ],
    [
      'a skipped phase does not run',
      [
        'kubeadm reset -f --skip-phases remove-etcd-member',
        exists('/var/lib/etcd/member', `${PKI}/ca.crt`),
      ],
      'yes no',
    ],
  ]);
});

// The target as [minor, patch], the cluster's minor, kubeadm's own version, and then the numbers of
// errors that --force cannot and can skip.
test.each([
  ['a downgrade by one minor release is allowed', [35, 0], 36, [35, 0], 0, 0],
  ['a downgrade by two minor releases is refused', [34, 0], 36, [34, 0], 1, 0],
  ["a patch below kubeadm's is allowed", [35, 1], 34, [35, 2], 0, 0],
  ["a patch above kubeadm's needs --force", [35, 3], 34, [35, 2], 0, 1],
] as const)('%s', (_, target, cluster, kubeadm, mandatory, skippable) => {
  const toVersion = ([minor, patch]: readonly [number, number]) => ({ minor, patch });
  expect(
    checkVersionSkew({
      target: toVersion(target),
      cluster: toVersion([cluster, 0]),
      kubeadm: toVersion(kubeadm),
      kubelets: [],
    }),
  ).toMatchObject({ mandatory: { length: mandatory }, skippable: { length: skippable } });
});

test.each<[Partial<ClusterConfiguration>, Partial<ClusterConfiguration>]>([
  [{ serviceSubnet: '10.96.0.0/12' }, { serviceSubnet: '10.96.0.0/11' }],
  [{ serviceSubnet: '10.96.0.0/28' }, { serviceSubnet: '10.96.0.0/29' }],
  [{ podSubnet: '10.0.0.0/24' }, { podSubnet: '10.0.0.0/25' }],
  [{ podSubnet: '10.0.0.0/8' }, { podSubnet: '10.0.0.0/7' }],
  [
    {
      podSubnet: '10.0.0.0/25',
      extraArgs: { 'kube-controller-manager': { 'node-cidr-mask-size': '26' } },
    },
    { podSubnet: '10.0.0.0/16,10.1.0.0/16' },
  ],
  [{ controlPlaneEndpoint: 'a:65535' }, { controlPlaneEndpoint: 'a:65536' }],
  [{ controlPlaneEndpoint: 'a' }, { controlPlaneEndpoint: 'https://a:6443' }],
  [{ certSans: ['*.a.example', '10.0.0.1'] }, { certSans: ['a.*.example'] }],
  [{ etcdDataDir: '/data' }, { etcdDataDir: 'data' }],
])('kubeadm accepts %j and refuses %j', (good, bad) => {
  const check = (fields: Partial<ClusterConfiguration>) =>
    checkCluster(
      { ...DEFAULT_CONFIGURATION, version: { minor: 34, patch: 3 }, ...fields },
      {},
    ).filter(Boolean);
  expect([check(good).length, check(bad).length]).toEqual([0, 1]);
});

test.each([
  [-2.5, '<invalid>'],
  [-0.5, '0s'],
  [59.5, '59s'],
  [60.5, '1m'],
  [3600.5, '1h'],
  [86_400.5, '1d'],
  [365 * 86_400 + 0.5, '1y'],
])('%d seconds are shown as %s', (seconds, text) => {
  expect(formatRemainingTime(seconds * 1e6)).toBe(text);
});
