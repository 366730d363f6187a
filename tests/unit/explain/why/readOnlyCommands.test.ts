import { expect, test } from 'vitest';
import { isReadOnlyCommand } from '../../../../src/explain/why/readOnlyCommands';

test.each([
  'kubectl get pods | sed -n 1p | less',
  "kubectl get pods\n# they're ready; go on",
  'kubectl get pods | grep web | wc -l',
  'kubectl get pods | sort -r',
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
  'sort -o web.yaml web.yaml',
  'cat $(kubectl delete pod web)',
  'sed -Ei s/a/b/ web.yaml',
  'sed s/a/b/ --in-place web.yaml',
])('%j may change something', (command) => {
  expect(isReadOnlyCommand(command)).toBe(false);
});
