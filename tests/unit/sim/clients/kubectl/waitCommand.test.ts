/** Expected values follow kubectl's pkg/cmd/wait. */

import { createLineTests } from '../../../../support/lineCases';
import { createStillCluster, createWorkload, setStatus } from './stillCluster';

const conditions = [
  { type: 'Available', status: 'True' },
  { type: 'Progressing', status: 'False' },
];
const testLines = createLineTests(() =>
  createStillCluster(
    createWorkload('Deployment', 'web'),
    setStatus('deploy/web', { observedGeneration: 1, conditions }),
  ),
);

const wait = (condition: string) => `kubectl wait deploy/web --timeout=0 --for='${condition}'`;
const MET = 'deployment.apps/web condition met';
const UNMET = 'error: condition not met for deployments/web';

testLines([
  [
    'a condition must be true by default, and a timeout of zero checks once',
    wait('condition=Progressing'),
    UNMET,
  ],
  ['type and status are compared without case', wait('condition=PROGRESSING=FALSE'), MET],
  ['an absent condition is not false', wait('condition=ReplicaFailure=false'), UNMET],
  [
    'a condition of an older generation does not count',
    ['kubectl scale deploy/web --replicas=2', wait('condition=Available')],
    UNMET,
  ],
  ['a path without a value must only exist', wait('jsonpath={.spec.selector}'), MET],
  ['an absent path is not met', wait('jsonpath={.spec.paused}'), UNMET],
  [
    'a filter may contain ==',
    wait('jsonpath={.status.conditions[?(@.type=="Progressing")].status}=False'),
    MET,
  ],
  ['quotes around the value are dropped', wait('jsonpath={.metadata.name}="web"'), MET],
  [
    'a path must lead to one value',
    wait('jsonpath={.status.conditions[*].status}=True'),
    /matches more than one value/,
  ],
  ['an object cannot be compared', wait('jsonpath={.spec.selector}=a'), /nested object or list/],
  [
    'an equals sign needs a value',
    wait('jsonpath={.metadata.name}='),
    /has to have a value after equal sign/,
  ],
  [
    '--for=create waits for an object that comes later',
    '(sleep 1; kubectl create cm a >/dev/null) & kubectl wait cm/a --for=create',
    /configmap\/a condition met/,
  ],
  [
    '--for=create waits while a selector matches nothing',
    'kubectl wait cm -l a=b --for=create --timeout=1s',
    'error: timed out waiting for the condition',
  ],
  [
    '--for=delete is met by a selector that matches nothing',
    'kubectl wait cm -l a=b --for=delete; echo $?',
    '0',
  ],
  ['--for=delete hides no refusal', 'kubectl wait deploy/web --for=delete --as=jane', /Forbidden/],
  [
    'the default timeout is 30 s',
    's=$(date +%s); kubectl wait deploy/web --for=delete 2>/dev/null; echo $(($(date +%s) - s))',
    /^3[01]$/,
  ],
]);
