import { describe, expect, test } from 'vitest';
import { randomInteger } from '../../../../../src/sim/base/kernel/random';
import type { ApiRequest } from '../../../../../src/sim/kube/api/api';
import type { ResourceQuota } from '../../../../../src/sim/kube/api/quotas';
import type { Deployment, KubeEvent, Status } from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const DEFAULT_NAMESPACE_PATH = '/api/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const booted = new KubeCluster({ cluster: { nodes: 1, apiserver: { replicas: 3 } } });

function withQuotas(quotas: Record<string, object>): KubeCluster {
  const cluster = booted.fork();
  for (const [name, hard] of Object.entries(quotas))
    cluster.create(`${DEFAULT_NAMESPACE_PATH}/resourcequotas`, {
      metadata: { name },
      spec: { hard },
    });
  cluster.runFor(0.2);
  return cluster;
}

/** A pod that no scheduler handles. */
const pod = (name: string, resources = {}) => ({
  metadata: { name },
  spec: { schedulerName: 'none', containers: [{ name: 'c', image: 'nginx', resources }] },
});
const getQuotaUsage = (cluster: KubeCluster) =>
  Object.assign(
    {},
    ...cluster
      .listStored<ResourceQuota>('/registry/resourcequotas/')
      .map(({ status }) => status?.used),
  );

describe('the quota controller', () => {
  test('counts existing objects of any served kind, and releases quota for deleted objects and finished pods', () => {
    const cluster = withQuotas({
      q: { pods: 2, services: 2, 'count/jobs.batch': 1, 'count/none.example': 1 },
    });
    const atFirst = { pods: '0', services: '1', 'count/jobs.batch': '0' };
    expect(getQuotaUsage(cluster)).toEqual(atFirst);
    cluster.create(`${DEFAULT_NAMESPACE_PATH}/pods`, pod('a'));
    cluster.create(`${DEFAULT_NAMESPACE_PATH}/services`, {
      metadata: { name: 's' },
      spec: { ports: [{ port: 80 }] },
    });
    expect(getQuotaUsage(cluster)).toMatchObject({ pods: '1', services: '2' });
    cluster.request('DELETE', `${DEFAULT_NAMESPACE_PATH}/services/s`);
    cluster.runFor(0.2);
    expect(getQuotaUsage(cluster)).toMatchObject({ pods: '1', services: '1' });
    cluster.request(
      'PATCH',
      `${DEFAULT_NAMESPACE_PATH}/pods/a/status`,
      { status: { phase: 'Succeeded' } },
      MERGE,
    );
    cluster.runFor(0.2);
    expect(getQuotaUsage(cluster)).toEqual(atFirst);
  });

  test('refunds the charge for an object that was never stored only at its next resync', () => {
    const cluster = withQuotas({ q: { pods: 2 } });
    expect(
      ['a', 'a', 'b'].map(
        (name) => cluster.request('POST', `${DEFAULT_NAMESPACE_PATH}/pods`, pod(name)).code,
      ),
    ).toEqual([201, 409, 403]);
    cluster.runFor(295);
    expect(getQuotaUsage(cluster)).toEqual({ pods: '2' });
    cluster.runFor(6);
    expect(getQuotaUsage(cluster)).toEqual({ pods: '1' });
  });
});

describe('concurrent creates', () => {
  /**
   * Creates one pod for each CPU request (in millicores) concurrently, and returns the response
   * codes.
   */
  function race(
    cluster: KubeCluster,
    sizes: readonly number[],
    randomUpTo: (max: number) => number,
  ) {
    const servers = cluster.findEntityIds(/^apiserver\//);
    for (const [i, size] of sizes.entries()) {
      const request: ApiRequest = {
        type: 'ApiRequest',
        id: `race#${i}`,
        client: 'kubectl/kubectl',
        credentials: { certificate: { commonName: 'ann', organizations: ['system:masters'] } },
        method: 'POST',
        path: `${DEFAULT_NAMESPACE_PATH}/pods`,
        body: pod(`p${i}`, { requests: { cpu: `${size}m` } }),
      };
      cluster.send(servers[randomUpTo(2)] ?? '', request);
      cluster.runFor(randomUpTo(2) / 1000);
    }
    cluster.runFor(1);
    const replies = cluster.events.flatMap(({ notes }) =>
      notes.filter(({ reason }) => reason === 'replied'),
    );
    return sizes.map((_, i) => replies.find(({ data }) => data.request === `race#${i}`)?.data.code);
  }

  test('never exceed a quota, whichever servers they go through', { timeout: 120_000 }, () => {
    const limited = withQuotas({ count: { pods: 6 }, size: { cpu: '1' } });
    for (const seed of listSeeds(6)) {
      let randomCount = 0;
      const randomUpTo = (max: number) =>
        randomInteger(seed, 'race', randomCount++, { min: 0, max });
      const cluster = limited.fork();
      const sizes = Array.from({ length: 12 }, () => 50 + randomUpTo(300));
      const codes = race(cluster, sizes, randomUpTo);
      for (const code of codes) expect([201, 403, 409], `seed ${seed}`).toContain(code);
      const taken = sizes.filter((_, i) => codes[i] === 201);
      expect(cluster.listStored('/registry/pods/')).toHaveLength(taken.length);
      expect(taken.length, `seed ${seed}`).toBeGreaterThan(1);
      expect(taken.length, `seed ${seed}`).toBeLessThanOrEqual(6);
      expect(
        taken.reduce((a, b) => a + b),
        `seed ${seed}`,
      ).toBeLessThanOrEqual(1000);
    }
  });

  test('through one server use the whole quota without conflicts', () => {
    const codes = race(withQuotas({ q: { pods: 8 } }), Array(10).fill(1), () => 0);
    expect(codes).toEqual([...Array(8).fill(201), 403, 403]);
  });
});

describe('known pitfalls', () => {
  test('when a quota keeps a Deployment at 0/3, only the ReplicaSet has an Event that explains it', () => {
    const cluster = withQuotas({ 'rq-demo': { 'requests.cpu': 2, 'requests.memory': '1Gi' } });
    cluster.create('/apis/apps/v1/namespaces/default/deployments', webDeployment(3));
    cluster.runFor(0.5);
    const getEventMessages = (kind: string) =>
      cluster
        .listStored<KubeEvent>('/registry/events/')
        .filter(({ involvedObject }) => involvedObject.kind === kind)
        .map(({ message }) => message);
    expect(cluster.listStored('/registry/pods/')).toEqual([]);
    expect(getEventMessages('Deployment').join()).toMatch(
      /^Scaled up replica set web-\w+ from 0 to 3$/,
    );
    expect(getEventMessages('ReplicaSet')[0]).toMatch(
      /^Error creating: pods "web-\w+-\w{5}" is forbidden: failed quota: rq-demo: must specify requests.cpu for: web; requests.memory for: web$/,
    );
    expect(
      cluster.listStored<Deployment>('/registry/deployments/')[0]?.status?.conditions,
    ).toContainEqual(
      expect.objectContaining({ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate' }),
    );
  });

  test('a LimitRange default limit is applied before validation, which rejects a higher request', () => {
    const cluster = booted.fork();
    const limits = [{ type: 'Container', default: { cpu: '10m' }, max: { cpu: 1 } }];
    cluster.create(`${DEFAULT_NAMESPACE_PATH}/limitranges`, {
      metadata: { name: 'l' },
      spec: { limits },
    });
    const requests = { cpu: '700m' };
    expect(
      (
        cluster.request('POST', `${DEFAULT_NAMESPACE_PATH}/pods`, pod('p', { requests }))
          .body as Status
      ).message,
    ).toBe(
      'Pod "p" is invalid: spec.containers[0].resources.requests: Invalid value: "700m": must be less than or equal to cpu limit of 10m',
    );
    expect(
      cluster.request(
        'POST',
        `${DEFAULT_NAMESPACE_PATH}/pods`,
        pod('p', { requests, limits: requests }),
      ).code,
    ).toBe(201);
  });
});
