/** kubectl in a container, with a mounted token or a kubeconfig. */

import { describe } from 'vitest';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests, runLines } from '../../../../support/lineCases';

const testLines = createLineTests(() =>
  runLines(new ControlPlane().cluster, [
    'kubectl create namespace shop; kubectl config set-context --current --namespace shop; sleep 1',
    'kubectl create role editor --verb="*" --resource=configmaps',
    'kubectl create rolebinding editor --role=editor --serviceaccount=shop:default',
    'kubectl create configmap a; kubectl create configmap b',
    'kubectl run client --image=bitnami/kubectl --command -- sleep 999',
    'kubectl wait --for=condition=Ready pod/client --timeout=50s',
  ]),
);

const inPod = (script: string) => `kubectl exec client -- sh -c '${script}'`;
const WAIT_FOR_LABEL = 'kubectl wait --for=jsonpath={.metadata.labels.ready}=yes configmap/a';

describe('kubectl in a pod', () => {
  testLines([
    ["uses the pod's namespace", inPod('kubectl get configmap a -o name'), 'configmap/a'],
    [
      "has the rights of the pod's account",
      inPod('kubectl get secrets'),
      /User "system:serviceaccount:shop:default" cannot list/,
    ],
    [
      'runs in a script that only the reading of its log brings up to date',
      "kubectl run late --image=bitnami/kubectl --command -- sh -c 'sleep 20; kubectl version --client; sleep 999' > /dev/null; sleep 40; kubectl logs late",
      /^Client Version/,
    ],
    ['prefers --token', inPod('kubectl get configmaps --token wrong'), /must be logged in/],
    [
      'finds no server without the variables',
      inPod('KUBERNETES_SERVICE_HOST= kubectl get configmaps'),
      /localhost:8080/,
    ],
    ['has no context to show', inPod('kubectl config current-context'), /is not set/],
    [
      'reads a manifest from a pipe',
      inPod('kubectl create configmap c --dry-run=client -o yaml | kubectl create -f -'),
      'configmap/c created',
    ],
    [
      'says that a name is unknown',
      inPod('kubectl get configmaps --server https://none.shop'),
      /lookup none.shop: no such host/,
    ],
    [
      'sees a change that it waits for',
      inPod(`(sleep 3; kubectl label configmap a ready=yes) > /dev/null & ${WAIT_FOR_LABEL}`),
      'configmap/a condition met',
    ],
    [
      'takes no other object for the one that it waits for',
      inPod(
        `(sleep 1; kubectl label configmap b ready=yes) > /dev/null & ${WAIT_FOR_LABEL} --timeout=4s`,
      ),
      /timed out waiting/,
    ],
    [
      'sees a deletion that it waits for',
      inPod(
        '(sleep 3; kubectl delete configmap a) > /dev/null & kubectl wait --for=delete configmap/a; echo $?',
      ),
      /(^|\n)0$/,
    ],
    [
      'waits as long as its timeout',
      inPod(
        `start=$(date +%s); ${WAIT_FOR_LABEL} --timeout=10s 2> /dev/null; echo $(($(date +%s) - start))`,
      ),
      /^1[01]$/,
    ],
    ['does not watch', inPod('kubectl get configmaps -w'), /--watch or --follow in a pod/],
    ['opens no tunnel', inPod('kubectl proxy'), /proxy or port-forward in a pod/],
  ]);
});
