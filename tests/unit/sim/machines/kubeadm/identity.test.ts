import { describe, expect, test } from 'vitest';
import { describeIdentity } from '../../../../../src/explain/request/identityLines';
import type { RequestTrace } from '../../../../../src/sim/cluster/inspection/apiserver/traceBuilder';
import { bootCluster, openSession } from '../terminal/session';
import { MANIFESTS, PKI } from './cluster';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const SERVER = 'https://10.0.0.11:6443';
const MANAGER = `${MANIFESTS}/kube-controller-manager.yaml`;
const WHO = "auth whoami -o jsonpath='{.status.userInfo.username} {.status.userInfo.groups}'";
const UNAUTHORIZED = 'You must be logged in to the server (Unauthorized)';

function open(cluster: object = { controlPlane: { terminal: 'cp-1' }, nodes: 1 }) {
  const session = openSession(bootCluster(cluster));
  const { type, run } = session;
  const fail = (line: string) => {
    const { stdout, stderr, exit } = run(line);
    expect(exit, `${line}\n${stdout}`).not.toBe(0);
    return stdout + stderr;
  };
  // Creates a key and a CertificateSigningRequest. `spec` replaces its signer and usages.
  const request = (name: string, spec = '', subject = `/CN=${name}/O=dev`) =>
    type(`openssl req -newkey rsa:2048 -nodes -keyout ${name}.key -out ${name}.csr -subj ${subject}
kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: ${name} }
spec:
  request: $(base64 -w0 ${name}.csr)
  ${spec || 'signerName: kubernetes.io/kube-apiserver-client\n  usages: [client auth]'}
EOF`);
  // Saves the certificate as NAME.crt, and returns the request's row in `kubectl get`.
  const approve = (name: string) =>
    type(
      `kubectl certificate approve ${name} >/dev/null; sleep 1; kubectl get csr ${name} -o jsonpath={.status.certificate} | base64 -d > ${name}.crt; kubectl get csr ${name} --no-headers`,
    );
  const addUser = (name: string, key = name) =>
    type(
      `kubectl config set-credentials ${name} --client-certificate=${name}.crt --client-key=${key}.key`,
    );
  return { ...session, fail, request, approve, addUser };
}

describe('a CertificateSigningRequest', () => {
  test.each([undefined, { nodes: 1 }])(
    'gives a certificate that logs in with its CN and O (%j)',
    (cluster) => {
      const { type, fail, request, approve, addUser } = open(cluster);
      expect(request('jane')).toContain('protect nothing');
      expect(request('bob')).not.toContain('protect nothing');
      expect(approve('jane')).toMatch(/^jane .* Approved,Issued\n$/);
      addUser('jane');
      expect(type(`kubectl --user jane ${WHO}`)).toBe('jane ["dev","system:authenticated"]');
      expect(fail('kubectl --user jane get pods')).toContain('User "jane" cannot list');
      type('kubectl create rolebinding dev --clusterrole=view --group=dev --user=nobody; sleep 1');
      type('kubectl --user jane get pods');
      addUser('jane', 'bob');
      expect(fail('kubectl --user jane get pods')).toContain(
        'tls: private key does not match public key',
      );
      type('openssl x509 -req -in bob.csr -signkey bob.key -out bob.crt');
      addUser('bob');
      expect(fail('kubectl --user bob get pods')).toContain(UNAUTHORIZED);
      expect(fail('kubectl --user eve get pods')).toBe('error: auth info "eve" does not exist\n');
    },
  );

  test('is signed only if it is approved and suits its signer', () => {
    const { type, request, approve } = open();
    request('a');
    expect(type('kubectl certificate deny a; sleep 1; kubectl get csr a')).toMatch(/ Denied\n/);
    request('b', 'signerName: kubernetes.io/kube-apiserver-client\n  usages: [server auth]');
    expect(approve('b')).toMatch(/ Approved,Failed\n/);
    request('c', 'signerName: example.com/own\n  usages: [client auth]');
    expect(approve('c')).toMatch(/ Approved\n/);
    request(
      'd',
      'signerName: kubernetes.io/kube-apiserver-client\n  usages: [client auth]\n  expirationSeconds: 600',
    );
    approve('d');
    expect(
      type(`openssl verify -CAfile ${PKI}/ca.crt d.crt; openssl x509 -in d.crt -checkend 590`),
    ).toContain('not expire');
    expect(type('! openssl x509 -in d.crt -checkend 600')).toContain('will expire');
  });

  test('waits for a controller manager, which signs with the CA of its flags', () => {
    const { type, fail, request, approve, addUser } = open();
    type(`mv ${MANAGER} .; sleep 25`);
    request('jane');
    expect(approve('jane')).toMatch(/ Approved\n/);
    type(
      `sed '/cluster-signing/s,pki/ca,pki/front-proxy-ca,' kube-controller-manager.yaml > ${MANAGER}; sleep 50`,
    );
    expect(approve('jane')).toMatch(/ Approved,Issued\n/);
    expect(type('openssl x509 -in jane.crt -noout -issuer')).toBe('issuer=CN=front-proxy-ca\n');
    addUser('jane');
    expect(fail('kubectl --user jane get pods')).toContain(UNAUTHORIZED);
  });
});

test('curl logs in with a certificate, and fails as the real one does', () => {
  const { type, fail, run } = open();
  const sign = (name: string, ca: string, more = '') =>
    type(
      `openssl x509 -req -in u.csr -CA ${PKI}/${ca}.crt -CAkey ${PKI}/${ca}.key -out ${name}.crt ${more}`,
    );
  type(
    'openssl genrsa -out u.key; openssl genrsa -out other.key; openssl req -new -key u.key -subj /CN=u/O=system:masters -out u.csr',
  );
  sign('good', 'ca');
  sign('foreign', 'etcd/ca');
  sign('old', 'ca', '-days 0');
  type('sleep 2');
  sign('server', 'ca', '-extfile <(echo extendedKeyUsage=serverAuth)');
  const curl = (name: string, key = 'u', ca = 'ca') =>
    `curl -sS --cacert ${PKI}/${ca}.crt --cert ${name}.crt --key ${key}.key ${SERVER}/api/v1/namespaces/default/configmaps`;
  expect(type(curl('good'))).toContain('"kind": "ConfigMapList"');
  for (const name of ['foreign', 'old', 'server'])
    expect(type(curl(name)), name).toContain('"code": 401');
  expect(run(curl('good', 'other'))).toMatchObject({
    exit: 58,
    stderr: "curl: (58) unable to set private key file: 'other.key' type PEM\n",
  });
  expect(fail(curl('good', 'u', 'etcd/ca'))).toContain(
    '(60) SSL certificate problem: unable to get local issuer',
  );
  const body = `-d '{"metadata":{"name":"made"}}'`;
  expect(type(`${curl('good')} ${body}`)).toContain('"code": 415');
  type(`${curl('good')} ${body} -fH 'Content-Type: application/json' && kubectl get cm made`);
  expect(type('kubectl -n kube-system logs kube-apiserver-cp-1')).toContain(
    'certificate has expired',
  );
});

test('the authentication stage says what the server read', () => {
  const trace = {
    identity: {
      by: 'certificate',
      user: { name: 'jane', groups: ['dev', 'system:authenticated'] },
      error: '',
    },
    clientCertificate: {
      commonName: 'jane',
      organizations: ['dev'],
      issuer: 'kubernetes',
      notAfter: 0,
    },
  } as unknown as RequestTrace;
  expect(describeIdentity(trace, 'en')?.lines.map(({ text, tag }) => `${tag}: ${text}`)).toEqual([
    'user: CN = jane',
    'group: O = dev',
    'signer: Issuer: CN = kubernetes',
    'expiry: Not After: 1970-01-01T00:00:00Z',
    'added: system:authenticated',
  ]);
});

test('a token Secret is filled, and its token lasts as long as the Secret and the account', () => {
  const { type, fail } = open();
  const create = (name: string, account: string) =>
    type(`kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata: { name: ${name}, annotations: { kubernetes.io/service-account.name: ${account} } }
EOF
sleep 1`);
  const read = (name: string, key: string) =>
    `kubectl get secret ${name} -o jsonpath='{.data.${key}}' | base64 -d`;
  type('kubectl create sa bot');
  expect(create('a', 'bot')).toBe('secret/a created\n');
  create('b', 'bot');
  create('c', 'nobody');
  type(
    `${read('a', 'ca\\.crt')} | diff - ${PKI}/ca.crt && A=$(${read('a', 'token')}) B=$(${read('b', 'token')})`,
  );
  expect(type('kubectl get secrets -o name')).toBe('secret/a\nsecret/b\n');
  const curl = (token: string) =>
    type(`curl -sk -H "Authorization: Bearer ${token}" ${SERVER}/api/v1/pods`);
  expect(curl('$A')).toContain('User \\"system:serviceaccount:default:bot\\" cannot list');
  type('kubectl delete secret a');
  expect(curl('$A')).toContain('"code": 401');
  expect(curl('$B')).toContain('"code": 403');
  type('kubectl delete sa bot; sleep 1');
  expect(curl('$B')).toContain('"code": 401');
  expect(fail('kubectl get secret b')).toContain('NotFound');
});

describe.each([undefined, { nodes: 1 }])('a pod (%j)', (cluster) => {
  const AS_BOT = `--overrides='{"spec":{"serviceAccountName":"bot"}}'`;
  const BEARER = `"Authorization: Bearer $(cat ${ACCOUNT}/token)"`;
  const PODS = 'https://kubernetes.default.svc/api/v1/namespaces/default/pods';

  test('calls the API as its ServiceAccount, for as long as that exists', () => {
    const { type, fail } = open(cluster);
    type(
      `kubectl create sa bot; kubectl run web --image=nginx ${AS_BOT}; kubectl run box --image=busybox ${AS_BOT} -- sleep 1d; sleep 15`,
    );
    const exec = (pod: string, script: string) => `kubectl exec ${pod} -- sh -c '${script}'`;
    const curl = exec('web', `curl -s --cacert ${ACCOUNT}/ca.crt -H ${BEARER} ${PODS}`);
    const wget = exec('box', `wget -qO- --no-check-certificate --header ${BEARER} ${PODS}`);
    expect(fail(exec('web', `curl -sS ${PODS}`))).toContain('(60) SSL certificate problem');
    expect(type(exec('web', `curl -sk ${PODS}`))).toContain('system:anonymous');
    expect(type(curl)).toContain('User \\"system:serviceaccount:default:bot\\" cannot list');
    expect(fail(wget)).toContain('403 Forbidden');
    type('kubectl create rolebinding bot --clusterrole=view --serviceaccount=default:bot');
    expect(type(curl)).toContain('"kind": "PodList"');
    expect(type(wget)).toContain('"kind": "PodList"');
    type('kubectl delete sa bot; kubectl create sa bot');
    expect(type(curl)).toContain('"code": 401');
  });

  test('runs kubectl', () => {
    const { type } = open(cluster);
    const runPod = (name: string, rest: string) =>
      type(
        `kubectl run ${name} --image=bitnami/kubectl --restart=Never ${rest} >/dev/null 2>&1; sleep 20; kubectl logs ${name}; kubectl get pod ${name} -o jsonpath={.status.phase}`,
      );
    expect(runPod('a', '-- get secrets')).toBe(
      'Error from server (Forbidden): secrets is forbidden: User "system:serviceaccount:default:default" cannot list resource "secrets" in API group "" in the namespace "default"\nFailed',
    );
    type(
      'kubectl create sa bot; kubectl create rolebinding bot --clusterrole=edit --serviceaccount=default:bot',
    );
    expect(
      runPod(
        'b',
        `${AS_BOT} --command -- sh -c 'kubectl delete pod a && kubectl get pods -o name'`,
      ),
    ).toMatch(/^pod "a" deleted.*\npod\/b\nSucceeded$/);
    const script =
      'kubectl create deploy w --image=nginx --dry-run=client -o yaml | kubectl apply -f - && kubectl rollout status deploy/w';
    expect(runPod('d', `${AS_BOT} --command -- sh -c '${script}'`)).toMatch(
      /successfully rolled out\nSucceeded$/,
    );
    expect(runPod('e', '-- proxy')).toMatch(/not simulated.*Running$/s);
    expect(
      runPod('c', `--overrides='{"spec":{"automountServiceAccountToken":false}}' -- get pods`),
    ).toContain('localhost:8080 was refused');
  });
});
