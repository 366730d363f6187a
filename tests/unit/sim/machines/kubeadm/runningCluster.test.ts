/** kubeadm's less common commands and flags, and a node's other tools, on a running cluster. */

import { describe } from 'vitest';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests } from '../../../../support/lineCases';

const testLines = createLineTests(() => new ControlPlane().cluster);

const withConfig = (kind: string, fields: string, command: string) =>
  `echo '{ apiVersion: kubeadm.k8s.io/v1beta4, kind: ${kind}Configuration, ${fields} }' > k.yaml; kubeadm ${command} --config k.yaml`;

describe('kubeadm config', () => {
  testLines([
    [
      'the defaults of init are valid',
      'kubeadm config print init-defaults > k.yaml; kubeadm config validate --config k.yaml',
      /^ok/,
    ],
    [
      'the defaults of join are valid',
      'kubeadm config print join-defaults > k.yaml; kubeadm config validate --config k.yaml',
      /^ok/,
    ],
    [
      'the defaults have the first patch release',
      'kubeadm config print init-defaults | grep -E "kubernetesVersion|ttl|etcdAPICall" | xargs',
      'ttl: 24h0m0s etcdAPICall: 2m0s kubernetesVersion: 1.34.0',
    ],
    [
      '--component-configs adds a document',
      'kubeadm config print init-defaults --component-configs KubeProxyConfiguration | grep ^kind',
      'kind: InitConfiguration\nkind: ClusterConfiguration\nkind: KubeProxyConfiguration',
    ],
    ['validate needs a file', 'kubeadm config validate', /the --config flag is mandatory/],
    [
      'validate checks the values of join',
      withConfig('Join', 'discovery: {}', 'config validate'),
      /bootstrapToken or file must be set/,
    ],
    [
      'validate checks the values of a cluster',
      withConfig('Cluster', 'certificatesDir: pki', 'config validate'),
      /path is not absolute/,
    ],
    [
      'validate refuses a repeated key',
      withConfig('Cluster', 'clusterName: a, clusterName: b', 'config validate'),
      /key "clusterName" already set in map/,
    ],
    [
      'a repeated flag is reported',
      withConfig(
        'Cluster',
        'scheduler: { extraArgs: [{ name: v, value: a }, { name: v, value: b }] }',
        'config validate',
      ),
      /scheduler.extraArgs named v, only the last is used/,
    ],
    [
      'an unknown pull policy is refused',
      withConfig('Init', 'nodeRegistration: { imagePullPolicy: Often }', 'config validate'),
      /invalid pull policy/,
    ],
    [
      'the images of the previous minor release are listed',
      'kubeadm config images list --kubernetes-version 1.33.0',
      /^registry.k8s.io\/kube-apiserver:v1.33.0\n/,
    ],
    [
      'those of an earlier one are refused',
      'kubeadm config images list --kubernetes-version 1.32.0',
      /control plane version >= 1.33.0/,
    ],
    [
      'a release that does not exist cannot be pulled',
      'kubeadm config images pull --kubernetes-version 1.34.99',
      /kube-apiserver:v1.34.99: not found/,
    ],
  ]);
});

describe('kubeadm kubeconfig user', () => {
  const CREATE = 'kubeadm kubeconfig user --client-name jane';
  /** Prints whether the certificate is valid in so many hours. */
  const checkAfter = (hours: number) =>
    `awk '/client-certificate-data/ { print $2 }' jane.conf | base64 -d | openssl x509 -checkend ${hours * 3_600}`;
  const BETWEEN = 'Certificate will not expire\nCertificate will expire';

  testLines([
    [
      'logs in with the name and the groups',
      [`${CREATE} --org dev,ops > jane.conf`, 'kubectl --kubeconfig jane.conf auth whoami'],
      /Username +jane\nGroups +\[dev ops system:authenticated\]/,
    ],
    [
      'lasts a year',
      [`${CREATE} > jane.conf`, `${checkAfter(8_759)}; ${checkAfter(8_761)}`],
      BETWEEN,
    ],
    [
      'lasts for --validity-period',
      [`${CREATE} --validity-period 2h > jane.conf`, `${checkAfter(1)}; ${checkAfter(3)}`],
      BETWEEN,
    ],
    [
      'has a token in place of a certificate',
      `${CREATE} --token abc | grep -E 'token|client-'`,
      /^token: "?abc"?$/,
    ],
    ['needs a name', 'kubeadm kubeconfig user', /"client-name" not set/],
  ]);
});

describe('a phase of kubeadm init', () => {
  const TOKEN = 'abcdef.0123456789abcdef';
  const GET_TAINTS = 'kubectl get node cp-1 -o jsonpath={.spec.taints[*].key}';

  testLines([
    [
      'preflight finds what a running control plane uses',
      "kubeadm init phase preflight 2>&1 | grep -o 'ERROR [^]]*' | grep -v FileAvailable | xargs",
      'ERROR Port-6443 ERROR Port-10259 ERROR Port-10257 ERROR Port-10250 ERROR Port-2379 ERROR Port-2380 ERROR DirAvailable--var-lib-etcd',
    ],
    [
      'preflight refuses a kubelet that is newer than the control plane',
      withConfig('Cluster', 'kubernetesVersion: 1.33.0', 'init phase preflight'),
      /ERROR KubeletVersion/,
    ],
    [
      'bootstrap-token prints the token of the file',
      withConfig('Init', `bootstrapTokens: [{ token: ${TOKEN} }]`, 'init phase bootstrap-token'),
      /Using token: abcdef\.0123456789abcdef\n/,
    ],
    [
      'bootstrap-token can withhold it',
      'kubeadm init phase bootstrap-token --skip-token-print',
      /^\[bootstrap-token\] Configuring/,
    ],
    [
      'upload-certs does nothing without its flag',
      'kubeadm init phase upload-certs',
      '[upload-certs] Skipping phase. Please see --upload-certs',
    ],
    [
      'upload-certs keeps a given key',
      `kubeadm init phase upload-certs --upload-certs --certificate-key ${'ab'.repeat(32)}`,
      /Using certificate key:\n(ab){32}$/,
    ],
    [
      'upload-certs can withhold the key',
      'kubeadm init phase upload-certs --upload-certs --skip-certificate-key-print',
      /Namespace$/,
    ],
    [
      'addon only prints with --print-manifest',
      [
        'kubectl -n kube-system delete ds kube-proxy',
        'kubeadm init phase addon kube-proxy --print-manifest | grep "^kind: DaemonSet"',
        'kubectl -n kube-system get ds kube-proxy',
      ],
      /NotFound/,
    ],
    [
      'mark-control-plane takes the taints of the file',
      [
        'kubectl taint node cp-1 node-role.kubernetes.io/control-plane-',
        withConfig(
          'Init',
          'nodeRegistration: { taints: [{ key: own, effect: NoSchedule }] }',
          'init phase mark-control-plane',
        ),
        GET_TAINTS,
      ],
      'own',
    ],
    [
      "kubelet-start refuses a name other than the machine's",
      'kubeadm init phase kubelet-start --node-name other',
      /a Node named other on cp-1/,
    ],
  ]);
});

describe("a node's tools", () => {
  testLines([
    ['ip route show default has one line', 'ip route show default', /^default via .* 10.0.0.11$/],
    ['ip addr has the loopback too', 'ip a', /inet 127.0.0.1\/8.*inet 10.0.0.11\/16/s],
    [
      "a ready-made cluster's routes are fixed",
      'ip route add 10.200.0.0/24 via 10.0.0.21',
      /open empty-machines/,
    ],
    ['swapon lists nothing without swap', 'swapon --show', ''],
    [
      'swapon lists a file that is on',
      ['touch /swapfile; swapon /swapfile', 'swapon --show'],
      'NAME      TYPE SIZE USED PRIO\n/swapfile file   2G   0B   -2',
    ],
    [
      'hostnamectl has no transient name while both agree',
      'hostnamectl | grep hostname',
      'Static hostname: cp-1',
    ],
    ['hostnamectl refuses a bad name', "hostnamectl set-hostname 'a b'", /Invalid hostname/],
    [
      'scp gives a new file the mode of its source, and an old one keeps its own',
      [
        'echo a > new; echo b > old; chmod 600 new old; ssh node-a touch old',
        'scp new old node-a:',
        "ssh node-a 'stat -c %a new old; cat new old'",
      ],
      '600\n644\na\nb',
    ],
    [
      'scp -r makes the target, or copies into it',
      [
        'mkdir d; touch d/f; scp -r d node-a:copy; scp -r d node-a:copy',
        'ssh node-a find copy -type f | sort',
      ],
      'copy/d/f\ncopy/f',
    ],
    ['scp needs -r for a folder', 'mkdir d; scp d node-a:', /d: not a regular file/],
    [
      'scp makes no folder for one file',
      'touch f; scp f node-a:none/',
      /dest open "none\/": No such file/,
    ],
    ['killall names what it misses', 'killall none; echo $?', '1\nnone: no process found'],
    [
      "curl does not trust the kubelet's certificate",
      'curl -s https://localhost:10250/pods; echo $?',
      '60',
    ],
    [
      "the scheduler's metrics are not for anonymous users",
      'curl -sk https://localhost:10259/metrics',
      /system:anonymous.* cannot get path .*\/metrics/,
    ],
    ["etcd's port answers no plain HTTP", 'curl -s http://127.0.0.1:2379/health; echo $?', '52'],
    [
      "etcd's port needs a client certificate",
      'curl -sSk https://127.0.0.1:2379/health',
      /\(56\).*alert certificate required/,
    ],
  ]);
});
