/** kubectl command lines that are common in tutorials. */

import { expect, test } from 'vitest';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

function createConsole() {
  const cluster = new KubeCluster({ objects: [webDeployment(1)], ready: 15 });
  return (line: string) =>
    runConsoleCommand(cluster, line, { 'web.json': JSON.stringify(webDeployment(2)) });
}

test.each([
  ['set image deployment/web web=nginx:1.28', 'set image deployment/web web=nginx:1.28'],
  ['apply -f web.json', 'apply --filename=web.json'],
  ['replace -f web.json', 'replace --filename=web.json'],
  ['scale --replicas 2 deploy web', 'scale deploy web --replicas=2'],
  ['label deploy web a=b', 'label deploy web a=b'],
  [
    `patch deploy web -p '{"spec":{"replicas":3}}'`,
    'patch deploy web --patch={"spec":{"replicas":3}}',
  ],
])('%s --record appears in the rollout history', (line, cause) => {
  const run = createConsole();
  const { stderr, exit } = run(`kubectl ${line} --record`);
  expect([stderr.split('\n')[0], exit]).toEqual([
    'Flag --record has been deprecated, --record will be removed in the future',
    0,
  ]);
  expect(run('sleep 2; kubectl rollout history deployment/web').stdout).toContain(
    `kubectl ${cause} --record=true`,
  );
});

test.each([
  ['create deployment other --image=nginx --record', 'unknown flag: --record'],
  ['get pod -n kube-system etcd-master -o json', 'managed control plane'],
  ['cluster-info dump', 'Orrery does not model'],
  ['get pods --profile=cpu', 'Orrery does not model'],
])('%s says: %s', (line, message) => {
  expect(createConsole()(`kubectl ${line}`).stderr).toContain(message);
});
