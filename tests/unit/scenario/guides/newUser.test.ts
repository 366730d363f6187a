/** Right and wrong answers to each part of the shipped guide `new-user`. */

import { expect, test } from 'vitest';
import { judgePart } from './attempts';

const KEY = 'openssl req -new -newkey rsa:2048 -nodes -keyout jane.key -out jane.csr -subj';
const ROLE = 'kubectl -n shop create role r --verb=get,list --resource=pods';
const BIND = 'kubectl -n shop create rolebinding b';
const UNBIND = 'kubectl -n shop delete rolebinding dev-reads-pods';
const SIGN =
  'openssl x509 -req -in jane.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out jane.crt';
const REQUEST = `echo '{"apiVersion":"certificates.k8s.io/v1","kind":"CertificateSigningRequest","metadata":{"name":"mine"},"spec":{"signerName":"kubernetes.io/kube-apiserver-client","usages":["client auth"],"request":"'$(base64 -w0 jane.csr)'"}}' | kubectl create -f -`;
const SAVE = `kubectl get csr mine -o jsonpath='{.status.certificate}' | base64 -d > jane.crt`;

test.each([
  [1, 'met', `${KEY} /C=KR/O=dev/OU=web/CN=jane`],
  [1, 'unmet', `${KEY} /CN=jane/OU=dev`],
  [1, 'unmet', `${KEY} /CN=jane/O=dev/O=system:masters`],
  [1, 'unmet', `${KEY} /CN=jane/O=dev; openssl genrsa -out jane.key`],
  [2, 'met', `${REQUEST}; kubectl certificate approve mine; sleep 2; ${SAVE}`],
  [2, 'unmet', `${REQUEST}; ${SAVE}`],
  [2, 'unmet', SIGN],
  [3, 'unmet', 'kubectl config set-context jane --cluster=kubernetes --user=kubernetes-admin'],
  [4, 'met', `${ROLE},pods/log; ${BIND} --role=r --group=dev`],
  [4, 'unmet', `${ROLE}; ${BIND} --role=r --user=jane --user=bob`],
  [4, 'unmet', `${ROLE}; ${BIND} --role=r --group=system:authenticated`],
  [4, 'unmet', `${ROLE} --verb=deletecollection; ${BIND} --role=r --group=dev`],
  [4, 'unmet', `${BIND} --clusterrole=view --group=dev`],
  [
    5,
    'met',
    `kubectl -n shop patch rolebinding dev-reads-pods -p '{"subjects":[{"kind":"User","name":"bob"}]}'`,
  ],
  [5, 'unmet', `${UNBIND}; ${BIND} --clusterrole=view --user=bob`],
  [5, 'unmet', `${UNBIND}; ${BIND} --role=pod-reader --group=bob`],
  [5, 'unmet', `${BIND} --role=pod-reader --user=bob; kubectl config delete-user jane`],
])(
  'part %i is %s after %s',
  async (part, status, answer) => {
    expect(await judgePart('new-user', part, answer)).toContainEqual([part, status]);
  },
  60_000,
);
