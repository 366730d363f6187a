/** What the rest of the cluster does with requests that the recorded HTTP sequences also make. */

import { expect, test } from 'vitest';
import type { KubeList, Status } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const booted = new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 10 });
const CORE = '/api/v1/namespaces/default';
const AGENT = { 'user-agent': 'curl' };
const containers = [{ name: 'web', image: 'nginx:1' }];

test('a deleted VolumeAttributesClass stays until no claim names it', () => {
  const cluster = booted.fork();
  const classes = '/apis/storage.k8s.io/v1/volumeattributesclasses';
  cluster.create(classes, { metadata: { name: 'a' }, driverName: 'a.io', parameters: { a: 'b' } });
  cluster.create(`${CORE}/persistentvolumeclaims`, {
    metadata: { name: 'a' },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      volumeAttributesClassName: 'a',
    },
  });
  const codes = [`${classes}/a`, `${CORE}/persistentvolumeclaims/a`].map((path) => {
    cluster.request('DELETE', path);
    cluster.runFor(2);
    return cluster.request('GET', `${classes}/a`).code;
  });
  expect(codes).toEqual([200, 404]);
});

test('Pod Security checks an ephemeral container, and the pod keeps running with one', () => {
  const cluster = booted.fork();
  const labels = { 'pod-security.kubernetes.io/enforce': 'baseline' };
  cluster.request('PATCH', CORE, { metadata: { labels } });
  cluster.create(`${CORE}/pods`, { metadata: { name: 'a' }, spec: { containers } });
  cluster.runFor(5);
  const add = (privileged: boolean) =>
    cluster.request('PATCH', `${CORE}/pods/a/ephemeralcontainers`, {
      spec: {
        ephemeralContainers: [{ name: 'd', image: 'busybox', securityContext: { privileged } }],
      },
    });
  expect((add(true).body as Status).message).toContain('privileged (container "d" must not set');
  expect(add(false).code).toBe(200);
  cluster.runFor(2);
  expect(cluster.request('GET', `${CORE}/pods/a`).body).toMatchObject({
    status: { phase: 'Running', containerStatuses: [{ ready: true, restartCount: 0 }] },
  });
});

test('a negative grace period counts as one second, also for a pod that is terminating', () => {
  const cluster = booted.fork();
  cluster.create(`${CORE}/pods`, {
    metadata: { name: 'a' },
    spec: { containers, nodeName: 'off' },
  });
  cluster.request('DELETE', `${CORE}/pods/a`);
  expect(cluster.request('DELETE', `${CORE}/pods/a?gracePeriodSeconds=-1`).body).toMatchObject({
    metadata: { deletionGracePeriodSeconds: 1 },
  });
});

test('every client finds the APIServices of all groups', () => {
  const cluster = booted.fork();
  const hasEvents = (headers: Record<string, string>) => {
    const { body } = cluster.request(
      'GET',
      '/apis/apiregistration.k8s.io/v1/apiservices',
      undefined,
      headers,
    );
    return (body as KubeList).items.some(({ metadata }) => metadata.name === 'v1.events.k8s.io');
  };
  expect([hasEvents({}), hasEvents(AGENT)]).toEqual([true, true]);
});

test('an empty runtimeClassName fails in admission', () => {
  const pod = { metadata: { name: 'a' }, spec: { containers, runtimeClassName: '' } };
  expect(booted.fork().request('POST', `${CORE}/pods`, pod).body).toMatchObject({
    code: 500,
    message: 'resource name may not be empty',
  });
});
