import {
  csrApprovingController,
  csrCleanerController,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/certificates';
import { testSyncs } from '../../../../../support/controllerBench';
import { ago, createdAgo, patched, spec, status, stored } from '../../../../../support/kubeObjects';

const request = (type: string, seconds: number, certificate = '') =>
  stored(
    'CertificateSigningRequest',
    'r',
    spec({}),
    createdAgo(seconds),
    status({
      certificate,
      conditions: type ? [{ type, status: 'True', lastUpdateTime: ago(seconds) }] : [],
    }),
  );
const DELETED = ['DELETE certificatesigningrequests/r'];

testSyncs(csrCleanerController, '*', [
  ['an issued request stays for an hour', [request('Approved', 3_599, 'eA==')], []],
  ['an issued request is deleted after an hour', [request('Approved', 3_601, 'eA==')], DELETED],
  ['a denied request is deleted after an hour', [request('Denied', 3_601)], DELETED],
  ['a failed request is deleted after an hour', [request('Failed', 3_601)], DELETED],
  ['an approved request waits longer for its certificate', [request('Approved', 3_601)], []],
  ['a pending request stays for a day', [request('', 86_399)], []],
  ['a pending request is deleted after a day', [request('', 86_401)], DELETED],
]);

// These requests cannot be parsed, so a controller that looked at one would fail.
const signer = (signerName: string) => spec({ signerName, request: 'eA==' });

testSyncs(csrApprovingController, 'r', [
  [
    "a kubelet's serving certificate is not approved automatically",
    [patched(request('', 1), signer('kubernetes.io/kubelet-serving'))],
    [],
  ],
  [
    'a denied request is not approved',
    [patched(request('Denied', 1), signer('kubernetes.io/kube-apiserver-client-kubelet'))],
    [],
  ],
]);
