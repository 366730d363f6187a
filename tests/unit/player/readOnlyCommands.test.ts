import { expect, test } from 'vitest';
import { isReadOnlyCommand } from '../../../src/player/charts/readOnlyCommands';

test.each([
  'kubectl get pods | grep web | wc -l',
  "kubectl get pods | grep -E 'web|db'",
  "kubectl get pods -o json | jq '.items[] | select(.n > 1)'",
  'kubectl get pods \\\n  -o wide\n\nkubectl top nodes',
])('%j only reads', (command) => {
  expect(isReadOnlyCommand(command)).toBe(true);
});

test.each([
  'cat web.yaml | kubectl apply -f -',
  'kubectl get deployment web -o yaml | kubectl replace -f -',
  'kubectl get pods -o name | xargs kubectl delete',
  'kubectl get pods\nkubectl delete pod web',
  'kubectl get pod web || kubectl run web --image=nginx',
  'cat <<EOF | kubectl apply -f -\nkind: Namespace\nEOF',
  'kubectl get pods > pods.txt',
])('%j may change something', (command) => {
  expect(isReadOnlyCommand(command)).toBe(false);
});
