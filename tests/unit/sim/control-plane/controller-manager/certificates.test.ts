import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { SIGNERS } from '../../../../../src/sim/kube/api/certificates';
import { createCertificateRequest, REQUESTS } from '../../../../support/certificateRequest';
import { runConsoleCommand } from '../../../../support/console';
import { bootCluster } from './reconcileScenarios';

const booted = bootCluster();

function createConsole() {
  const cluster = booted.fork();
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`);
  const create = (name: string, spec?: object) =>
    runConsoleCommand(cluster, 'kubectl create -f a.json', {
      'a.json': JSON.stringify(createCertificateRequest(name, spec)),
    });
  const getCondition = (name: string) => {
    cluster.runFor(1);
    return run(`get csr ${name}`).stdout.trim().split(' ').at(-1);
  };
  const getCertificate = (name: string) =>
    new X509Certificate(atob(run(`get csr ${name} -o jsonpath={.status.certificate}`).stdout));
  return { cluster, run, create, getCondition, getCertificate };
}

test('a request is Pending until it is approved, and then gets a certificate for its subject', () => {
  const { run, create, getCondition, getCertificate } = createConsole();
  expect(create('jane', { expirationSeconds: 86_400 }).stderr).toBe('');
  expect(getCondition('jane')).toBe('Pending');
  const { stdout, stderr } = run('certificate approve jane');
  expect(stdout).toBe('certificatesigningrequest.certificates.k8s.io/jane approved\n');
  expect(stderr).toContain('cannot be used to log in');
  expect(getCondition('jane')).toBe('Approved,Issued');
  const { subject, issuer, validFrom, validTo, keyUsage, ca } = getCertificate('jane');
  expect([subject, ca, keyUsage]).toEqual(['CN=jane\nO=dev\nO=ops', false, ['1.3.6.1.5.5.7.3.2']]);
  expect(issuer).toContain('not signed');
  expect(Date.parse(validTo) - Date.parse(validFrom)).toBe(86_400_000);
  expect(run('certificate deny jane').stderr).toBe(
    'error: certificate signing request "jane" is already Approved\n',
  );
  expect(run('describe csr jane').stdout).toContain(`Requested Duration:  24h
Status:              Approved,Issued
Subject:
         Common Name:    jane
         Serial Number:  \n         Organization:   dev
                         ops
Events:  <none>`);
});

test('each signer applies its own rules', () => {
  const { run, create, getCondition, getCertificate } = createConsole();
  create('denied');
  create('wrong', { usages: ['server auth'] });
  create('foreign', { signerName: 'example.org/own' });
  create('node', {
    request: REQUESTS.node,
    signerName: SIGNERS.kubeletClient,
    usages: ['digital signature', 'client auth'],
  });
  create('serving', {
    request: REQUESTS.serving,
    signerName: SIGNERS.kubeletServing,
    usages: ['digital signature', 'server auth'],
  });
  run('certificate deny denied');
  run('certificate approve wrong csr/foreign serving');
  expect(['denied', 'wrong', 'foreign', 'node', 'serving'].map(getCondition)).toEqual([
    'Denied',
    'Approved,Failed',
    'Approved',
    'Approved,Issued',
    'Approved,Issued',
  ]);
  expect(getCertificate('serving').subjectAltName).toBe('DNS:node-a, IP Address:10.0.0.7');
});

test('approving needs a permission for the signer', () => {
  const { run, create } = createConsole();
  create('jane');
  run(
    'create clusterrole approver --verb get,update --resource certificatesigningrequests,certificatesigningrequests/approval',
  );
  run('create clusterrolebinding approver --clusterrole approver --user bob');
  expect(run('certificate approve jane --as bob').stderr).toContain(
    `user not permitted to approve requests with signerName "${SIGNERS.client}"`,
  );
  run(
    'create clusterrolebinding signer --clusterrole system:certificates.k8s.io:kube-apiserver-client-approver --user bob',
  );
  expect(run('certificate approve jane --as bob').exit).toBe(0);
});

test('a request that is approved while the controller manager is down is issued after its restart', () => {
  const { cluster, run, create, getCondition } = createConsole();
  cluster.runAction({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  create('jane');
  run('certificate approve jane');
  expect(getCondition('jane')).toBe('Approved');
  cluster.runAction({ do: 'restart', target: 'controller-manager' });
  cluster.runFor(3);
  expect(getCondition('jane')).toBe('Approved,Issued');
});
