import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ApiWatch } from '../../../../../src/sim/kube/api/api';
import type { KubeList } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';
import { normalizeReply } from './normalizeReply';

interface RecordedRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Record<string, string>;
  readonly reply: object;
}

/** Sent in this order to a real kube-apiserver 1.34.3. */
const RECORDED: readonly RecordedRequest[] = JSON.parse(
  readFileSync('tests/unit/sim/control-plane/apiserver/recorded/onDemandKinds.json', 'utf8'),
);
const booted = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 4 });
const EVENTS = '/apis/events.k8s.io/v1/namespaces/default/events';
const getClaimsPath = (namespace: string) =>
  `/apis/resource.k8s.io/v1/namespaces/${namespace}/resourceclaims`;

test('events.k8s.io and the kinds that are only stored respond as a real server does', () => {
  const cluster = booted.fork();
  // The recorded server ran alone, so nothing put a finalizer on its ServiceCIDR.
  cluster.runAction({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  for (const { method, path, body, headers, reply } of RECORDED) {
    const response = cluster.request(method, path, body, headers);
    expect
      .soft(normalizeReply(method, response.code, response.body), `${method} ${path}`)
      .toEqual(reply);
  }
});

test('a watch and a Table of events.k8s.io show the Events of the simulated components', () => {
  const cluster = booted.fork();
  const query = 'fieldSelector=reason%3DScheduled,regarding.name%3Dweb';
  cluster.request('GET', `${EVENTS}?watch=true&${query}`);
  runConsoleCommand(cluster, 'kubectl run web --image nginx');
  const scheduled = {
    apiVersion: 'events.k8s.io/v1',
    regarding: { name: 'web' },
    note: 'Successfully assigned default/web to node-a',
  };
  const { body } = cluster.runUntilEvent(
    ({ body }) => body.type === 'ApiWatch' && JSON.stringify(body).includes('"regarding"'),
  );
  expect((body as ApiWatch).events).toMatchObject([{ type: 'ADDED', object: scheduled }]);
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  const table = cluster.request('GET', `${EVENTS}?includeObject=Object&${query}`, undefined, {
    accept,
  });
  expect(table.body).toMatchObject({ rows: [{ object: scheduled }] });
});

test('RBAC tells the two groups of Events apart', () => {
  const cluster = booted.fork();
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`);
  run('create role reader --verb list --resource events.events.k8s.io');
  run('create rolebinding reader --role reader --user jane');
  expect(run('get events.events.k8s.io --as jane').exit).toBe(0);
  expect(run('get events --as jane').stderr).toContain(
    'cannot list resource "events" in API group ""',
  );
});

test('a user finds the kinds in discovery before any has an object', () => {
  const cluster = booted.fork();
  expect(runConsoleCommand(cluster, 'kubectl api-resources -o name').stdout.split('\n')).toEqual(
    expect.arrayContaining([
      'podtemplates',
      'events.events.k8s.io',
      'resourceslices.resource.k8s.io',
    ]),
  );
  expect(runConsoleCommand(cluster, 'kubectl get --raw /apis').stdout).toContain(
    'events.k8s.io/v1',
  );
});

test('a quota counts their objects, and a deleted namespace takes them along', () => {
  const cluster = booted.fork();
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`);
  run('create namespace team');
  run('create quota claims -n team --hard count/resourceclaims.resource.k8s.io=1');
  cluster.runFor(1);
  const create = (name: string) =>
    cluster.request('POST', getClaimsPath('team'), { metadata: { name } }).code;
  expect([create('first'), create('second')]).toEqual([201, 403]);
  expect(run('delete namespace team').exit).toBe(0);
  expect((cluster.request('GET', getClaimsPath('team')).body as KubeList).items).toEqual([]);
});

test('a CertificateSigningRequest records its requester, whatever it claims', () => {
  const { path, body } =
    RECORDED.find((request) => request.path.endsWith('signingrequests')) ?? expect.fail();
  const forged = {
    ...Object(body),
    spec: { ...Object(body).spec, username: 'jane', groups: ['a'] },
  };
  expect(booted.fork().request('POST', path, forged).body).toMatchObject({
    spec: { username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
  });
});
