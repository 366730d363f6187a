/** Less common options of kubeadm, openssl and the tools that prepare a host. */

import { describe } from 'vitest';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests, runLines } from '../../../../support/lineCases';

const testLines = createLineTests(() =>
  runLines(new ControlPlane().cluster, [
    'openssl req -x509 -nodes -keyout ca.key -subj /CN=ca -out ca.crt',
    'openssl req -new -nodes -keyout jane.key -subj /CN=jane -out jane.csr',
  ]),
);

const withConfig = (kind: string, fields: string, command = 'config validate') =>
  `echo '{ apiVersion: kubeadm.k8s.io/v1beta4, kind: ${kind}Configuration, ${fields} }' > k.yaml; kubeadm ${command} --config k.yaml`;

describe("kubeadm's validation", () => {
  const CASES: readonly (readonly [fields: string, output: RegExp])[] = [
    ['controlPlaneEndpoint: "lb:65535"', /^ok/],
    ['controlPlaneEndpoint: "lb:0"', /port 0 must be a valid number/],
    ['controlPlaneEndpoint: "https://lb:6443"', /must be a valid IP address or a valid RFC-1123/],
    ['networking: { serviceSubnet: 10.96.0.0/12 }', /^ok/],
    ['networking: { podSubnet: "10.1.0.0/16,10.2.0.0/16" }', /expected one \(IPv4 or IPv6\) CIDR/],
    ['networking: { podSubnet: "10.1.0.0/16,pods" }', /couldn't parse subnet/],
    ['networking: { dnsDomain: a_b }', /networking.dnsDomain: Invalid value/],
    [
      'networking: { podSubnet: 10.1.0.0/25 }, controllerManager: { extraArgs: [{ name: node-cidr-mask-size, value: "26" }] }',
      /^ok/,
    ],
    ['apiServer: { certSANs: ["*.example.com", "::1"] }', /^ok/],
    ['apiServer: { certSANs: [a_b] }', /altname is not a valid IP address/],
    ['scheduler: { extraArgs: [{ name: "", value: a }] }', /"index 0": argument has no name/],
    ['etcd: { local: { dataDir: data } }', /etcd.local.dataDir: .*path is not absolute/],
  ];
  testLines(CASES.map(([fields, output]) => [fields, withConfig('Cluster', fields), output]));
});

describe('kubeadm', () => {
  const [FIRST, SECOND] = ['aaaaaa.0123456789abcdef', 'bbbbbb.0123456789abcdef'];

  testLines([
    [
      'init creates every token of the file',
      withConfig(
        'Init',
        `bootstrapTokens: [{ token: ${FIRST} }, { token: ${SECOND} }]`,
        'init phase bootstrap-token',
      ),
      new RegExp(`Using tokens: \\[${FIRST} ${SECOND}\\]`),
    ],
    [
      'init refuses a file without its kinds',
      withConfig('Join', 'discovery: {}', 'init phase certs ca'),
      /no InitConfiguration or ClusterConfiguration kind was found/,
    ],
    [
      "init restores the administrators' binding with super-admin.conf",
      [
        'kubectl delete clusterrolebinding kubeadm:cluster-admins; sleep 1',
        'kubeadm init phase upload-config kubeadm; sleep 1',
        'kubectl --kubeconfig /etc/kubernetes/admin.conf auth can-i get secrets',
      ],
      'yes',
    ],
    [
      'reset keeps the temporary folder by default',
      [
        'mkdir -p /etc/kubernetes/tmp; touch /etc/kubernetes/tmp/a',
        'kubeadm reset phase cleanup-node',
        'ls /etc/kubernetes/tmp',
      ],
      'a',
    ],
    [
      'reset empties it with --cleanup-tmp-dir',
      [
        'mkdir -p /etc/kubernetes/tmp; touch /etc/kubernetes/tmp/a',
        'kubeadm reset phase cleanup-node --cleanup-tmp-dir',
        'ls /etc/kubernetes/tmp',
      ],
      '',
    ],
    [
      "reset without admin.conf finds etcd's data in the manifest",
      [
        'cd /etc/kubernetes; rm admin.conf; sed -i "s,path: /var/lib/etcd,path: /data," manifests/etcd.yaml',
        'kubeadm reset phase remove-etcd-member',
      ],
      /etcd data directory: \/data\n/,
    ],
  ]);
});

describe('openssl', () => {
  const SIGN = 'openssl x509 -req -in jane.csr -CA ca.crt -CAkey ca.key -out jane.crt';
  const REQUEST = 'openssl req -new -key jane.key -noout -subject';

  testLines([
    [
      'genrsa takes a size, and -traditional the older format',
      [
        'openssl genrsa -traditional -out k 4096',
        'head -1 k; openssl rsa -in k -noout -text | head -1',
      ],
      '-----BEGIN RSA PRIVATE KEY-----\nPrivate-Key: (4096 bit, 2 primes)',
    ],
    [
      'genpkey takes the size from -pkeyopt',
      [
        'openssl genpkey -algorithm rsa -pkeyopt rsa_keygen_bits:3072 -out k',
        'openssl pkey -in k -pubout | openssl pkey -pubin -noout -text',
      ],
      /^Public-Key: \(3072 bit\)/,
    ],
    [
      'a key, its request and its certificate have one modulus, of 2048 bits',
      [
        SIGN,
        '(openssl rsa -in jane.key -noout -modulus; openssl req -in jane.csr -noout -modulus; openssl x509 -in jane.crt -noout -modulus) | uniq',
      ],
      /^Modulus=[\dA-F]{512}$/,
    ],
    [
      'rsa and pkey word their checks differently',
      'openssl rsa -in ca.key -check -noout; openssl pkey -in ca.key -check -noout',
      'RSA key ok\nKey is valid',
    ],
    [
      'dgst gives the SHA-256 of its input',
      'printf abc | openssl dgst -sha256',
      'SHA2-256(stdin)= ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad',
    ],
    [
      'rand gives as many bytes as it is asked for',
      'openssl rand -hex 3; openssl rand -base64 51',
      /^[\da-f]{6}\n\S{64}\n\S{4}$/,
    ],
    [
      'a fingerprint is SHA-1 unless -sha256 is given',
      'openssl x509 -in ca.crt -noout -fingerprint; openssl x509 -in ca.crt -noout -fingerprint -sha256',
      /^SHA1 Fingerprint=(\w\w:){19}\w\w\nsha256 Fingerprint=(\w\w:){31}\w\w$/,
    ],
    [
      '-ext prints only the named extension',
      'openssl x509 -in ca.crt -noout -ext basicConstraints',
      /^X509v3 Basic Constraints: critical\n +CA:TRUE$/,
    ],
    [
      '-CAcreateserial writes the serial number beside the CA',
      [`${SIGN} -CAcreateserial`, 'openssl x509 -in jane.crt -noout -serial | grep -cf ca.srl'],
      '1',
    ],
    [
      '-extensions chooses a section of -extfile',
      [
        String.raw`printf 'subjectAltName=DNS:a\n[other]\nsubjectAltName=DNS:b\n' > ext`,
        `${SIGN} -extfile ext -extensions other`,
        'openssl x509 -in jane.crt -noout -ext subjectAltName',
      ],
      /\n +DNS:b$/,
    ],
    [
      '-batch takes the defaults',
      `${REQUEST} -batch`,
      'subject=C=AU, ST=Some-State, O=Internet Widgits Pty Ltd',
    ],
    [
      'an empty answer takes the default, and a dot leaves the field out',
      String.raw`printf '\n.\n\n.\n\njane\n\n\n\n' | ${REQUEST} 2> /dev/null`,
      'subject=C=AU, CN=jane',
    ],
    ['too few answers make no request', `echo KR | ${REQUEST}`, /Error making certificate request/],
  ]);
});

describe('sysctl', () => {
  testLines([
    [
      '-p loads /etc/sysctl.conf',
      'echo vm.swappiness=5 > /etc/sysctl.conf; sysctl -p',
      /^vm.swappiness = 5\n.*has no effect here/,
    ],
    [
      '--system applies the files in the order of their names, silently with -q',
      'cd /etc/sysctl.d; echo vm.swappiness=2 > 2.conf; echo vm.swappiness=1 > 1.conf; sysctl -q --system; sysctl -n vm.swappiness',
      /^2\n/,
    ],
    ['-a lists the parameters', 'sysctl -a | grep swappiness', 'vm.swappiness = 60'],
    ['-p needs its file', 'sysctl -p none', /cannot open "none"/],
  ]);
});
