import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  DAY,
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
  loadKeyPair,
  parseCertificates,
  verifyCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';
import { DEFAULT_CONFIGURATION } from '../../../../../src/sim/machines/install/init/clusterConfiguration';
import { createNodeFiles } from '../../../../../src/sim/machines/install/init/nodeFiles';
import { findCertificate } from '../../../../../src/sim/machines/install/pki/certificateFiles';
import { openCluster, PKI } from './cluster';

const readVector = (name: string) =>
  readFileSync(`tests/conformance/control-plane/${name}`, 'utf8');
const now = 20_000 * DAY;

test('the files are those that kubeadm 1.34.3 wrote', () => {
  const node = { name: 'cp-1', address: '10.0.0.11' };
  const files = createNodeFiles(
    {
      ...DEFAULT_CONFIGURATION,
      version: { minor: 34, patch: 3 },
      createdAt: now,
      rotatedAt: now,
      podSubnet: '10.244.0.0/16',
      controlPlaneNodes: [node],
    },
    node,
  );
  const tree: Record<string, { mode: string; certificate?: object }> = JSON.parse(
    readVector('tree.json'),
  );
  expect(
    Object.keys(files)
      .filter((path) => /^\/etc\/kubernetes\/.*\./.test(path))
      .sort(),
  ).toEqual(Object.keys(tree));
  for (const [path, recorded] of Object.entries(tree)) {
    const { text = '', mode } = files[path] ?? {};
    expect(mode?.toString(8), path).toBe(recorded.mode);
    if (path.endsWith('.yaml')) expect(text).toBe(readVector(path.replace('/etc/kubernetes/', '')));
    if (!recorded.certificate) continue;
    const found = findCertificate(
      files[/client-certificate: (.*)/.exec(text)?.[1] ?? path]?.text ?? '',
    );
    expect(
      found && {
        subject: [`CN=${found.commonName}`, ...found.organizations].join(',O='),
        issuer: `CN=${found.issuer}`,
        days: (found.notAfter - now) / DAY,
        ca: found.isCa,
        usages: found.usages,
        sans: found.names,
      },
    ).toEqual({ ca: false, usages: [], sans: [], ...recorded.certificate });
  }
});

test('a certificate is checked for its dates, names, issuer, usage and key', () => {
  const ca = issueCertificate({ commonName: 'ca' }, null, now);
  const leaf = issueCertificate({ commonName: 'é', names: ['a'], usages: ['serverAuth'] }, ca, now);
  const verify = (options: object, roots = [ca]) =>
    verifyCertificate(leaf, roots, { now, ...options });
  expect(verify({ host: 'a', usage: 'serverAuth' })).toBeNull();
  expect(verify({ now: now + 366 * DAY })).toContain('has expired');
  expect(verify({}, [{ ...ca, notAfter: now - DAY }])).toContain('has expired');
  expect(verify({ host: 'b' })).toBe('x509: certificate is valid for a, not b');
  expect(verify({ usage: 'clientAuth' })).toContain('incompatible key usage');
  expect(verify({}, [])).toContain('unknown authority');
  const [pem, key] = [formatCertificate(leaf), formatPrivateKey(leaf.keyId)];
  expect(loadKeyPair(pem.replaceAll('\n', '\r\n'), key)).toEqual(leaf);
  expect(String(loadKeyPair(key, pem))).toContain('may have been switched');
  expect(String(loadKeyPair(pem, formatPrivateKey(ca.keyId)))).toContain('does not match');
  expect(parseCertificates(pem.replace(/\n.{8}/, '\n'))).toEqual([]);
});

test('certs prints what the real kubeadm printed, and openssl sees the renewal', async () => {
  const { run, ok, fails } = await openCluster();
  expect(await ok('kubeadm certs check-expiration')).toContain(
    readVector('kubeadm/certs-check-expiration.txt'),
  );
  await run.act({ do: 'editFile', node: 'cp-1', path: `${PKI}/apiserver.crt`, expire: true });
  await run.advance(2);
  const x509 = `openssl x509 -in ${PKI}/apiserver.crt -noout`;
  expect(await ok('kubeadm certs check-expiration')).toMatch(/\napiserver .*<invalid>/);
  await fails(`${x509} -checkend 0`);
  expect(await ok('kubeadm certs renew all')).toContain(readVector('kubeadm/certs-renew-all.txt'));
  await ok(`${x509} -checkend 0`);
  expect(await ok(`${x509} -text`)).toContain('IP Address:10.96.0.1, IP Address:10.0.0.11\n');
  expect(
    await ok(
      "grep client-certificate-data ~/.kube/config | awk '{print $2}' | base64 -d | openssl x509 -noout -subject",
    ),
  ).toBe('subject=O=kubeadm:cluster-admins, CN=kubernetes-admin\n');
  expect(await fails(`openssl x509 -in ${PKI}/ca.key`)).toContain('Could not find certificate');
  expect(await ok(`rm ${PKI}/ca.key; kubeadm certs renew apiserver`)).toContain(
    'Detected external ca',
  );
  expect(await fails('kubeadm certs renew foo')).toContain('unknown command "foo"');
  expect(await fails('kubeadm certs generate-csr')).toMatch(/not simulate/);
});

test('a worker joins with a valid token and the hash of the CA, also after a reset', async () => {
  const { ok, fails } = await openCluster('1.37.0', '{ nodes: 1, spares: [node-d] }');
  const create = async (flags = '') =>
    `ssh node-d ${await ok(`kubeadm token create --print-join-command ${flags}`)}`;
  const [join, expired] = [await create(), await create('--ttl 1s')];
  expect(await ok('sleep 3; kubeadm token list')).toMatch(/ 23h .* authentication,signing/);
  expect(await fails(expired)).toContain('could not find a JWS signature');
  expect(await fails(join.replace(/sha256:\w+/, `sha256:${'0'.repeat(64)}`))).toContain(
    'are pinned',
  );
  const wait = 'kubectl wait node/node-d --for=condition=Ready';
  await ok(join);
  await ok(wait);
  expect(await fails(join)).toContain('kubelet.conf already exists');
  await ok('ssh node-d kubeadm reset -f && kubectl delete node node-d');
  await ok(join);
  await ok(wait);
  await ok(
    `ssh node-d kubeadm reset -f && kubeadm token delete ${/--token (\S+)/.exec(join)?.[1]}`,
  );
  await fails(join);
});
