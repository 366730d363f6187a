import { describe, expect, test } from 'vitest';
import { drawInteger } from '../../../src/kernel/draw';
import type { ApiRequest } from '../../../src/kube/api';
import type { ResourceQuota } from '../../../src/kube/quotas';
import type { Deployment, KubeEvent, Status } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

const IN = '/api/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const booted = new KubeCluster({ cluster: { nodes: 1, apiserver: { replicas: 3 } } });

function withQuotas(quotas: Record<string, object>): KubeCluster {
  const cluster = booted.fork();
  for (const [name, hard] of Object.entries(quotas))
    cluster.create(`${IN}/resourcequotas`, { metadata: { name }, spec: { hard } });
  cluster.for(0.2);
  return cluster;
}

/** No scheduler takes it. */
const pod = (name: string, resources = {}) => ({
  metadata: { name },
  spec: { schedulerName: 'none', containers: [{ name: 'c', image: 'nginx', resources }] },
});
const used = (cluster: KubeCluster) =>
  Object.assign(
    {},
    ...cluster.stored<ResourceQuota>('/registry/resourcequotas/').map(({ status }) => status?.used),
  );

describe('the quota controller', () => {
  test('counts what was there, of any kind that is served, and gives back what has gone or ended', () => {
    const cluster = withQuotas({
      q: { pods: 2, services: 2, 'count/jobs.batch': 1, 'count/none.example': 1 },
    });
    const atFirst = { pods: '0', services: '1', 'count/jobs.batch': '0' };
    expect(used(cluster)).toEqual(atFirst);
    cluster.create(`${IN}/pods`, pod('a'));
    cluster.create(`${IN}/services`, { metadata: { name: 's' }, spec: { ports: [{ port: 80 }] } });
    expect(used(cluster)).toMatchObject({ pods: '1', services: '2' });
    cluster.ask('DELETE', `${IN}/services/s`);
    cluster.for(0.2);
    expect(used(cluster)).toMatchObject({ pods: '1', services: '1' });
    cluster.ask('PATCH', `${IN}/pods/a/status`, { status: { phase: 'Succeeded' } }, MERGE);
    cluster.for(0.2);
    expect(used(cluster)).toEqual(atFirst);
  });

  test('takes back the charge for what was never stored only at its next round', () => {
    const cluster = withQuotas({ q: { pods: 2 } });
    expect(
      ['a', 'a', 'b'].map((name) => cluster.ask('POST', `${IN}/pods`, pod(name)).code),
    ).toEqual([201, 409, 403]);
    cluster.for(295);
    expect(used(cluster)).toEqual({ pods: '2' });
    cluster.for(6);
    expect(used(cluster)).toEqual({ pods: '1' });
  });
});

describe('creators at the same time', () => {
  /** Each asks for so many thousandths of a processor; gives the codes of their answers. */
  function race(cluster: KubeCluster, sizes: readonly number[], draw: (max: number) => number) {
    const servers = cluster.entities(/^apiserver\//);
    for (const [i, size] of sizes.entries()) {
      const request: ApiRequest = {
        type: 'ApiRequest',
        id: `race#${i}`,
        client: 'kubectl/kubectl',
        credentials: { certificate: { commonName: 'ann', organizations: ['system:masters'] } },
        method: 'POST',
        path: `${IN}/pods`,
        body: pod(`p${i}`, { requests: { cpu: `${size}m` } }),
      };
      cluster.tell(servers[draw(2)] ?? '', request);
      cluster.for(draw(2) / 1000);
    }
    cluster.for(1);
    const replies = cluster.events.flatMap(({ notes }) =>
      notes.filter(({ reason }) => reason === 'replied'),
    );
    return sizes.map((_, i) => replies.find(({ data }) => data.request === `race#${i}`)?.data.code);
  }

  test('never overdraw a quota, through whichever servers they come', { timeout: 120_000 }, () => {
    const limited = withQuotas({ count: { pods: 6 }, size: { cpu: '1' } });
    for (let seed = 1; seed <= (process.env.ORRERY_FULL ? 300 : 6); seed += 1) {
      let draws = 0;
      const draw = (max: number) => drawInteger(seed, 'race', draws++, { min: 0, max });
      const cluster = limited.fork();
      const sizes = Array.from({ length: 12 }, () => 50 + draw(300));
      const codes = race(cluster, sizes, draw);
      for (const code of codes) expect([201, 403, 409], `seed ${seed}`).toContain(code);
      const taken = sizes.filter((_, i) => codes[i] === 201);
      expect(cluster.stored('/registry/pods/')).toHaveLength(taken.length);
      expect(taken.length, `seed ${seed}`).toBeGreaterThan(1);
      expect(taken.length, `seed ${seed}`).toBeLessThanOrEqual(6);
      expect(
        taken.reduce((a, b) => a + b),
        `seed ${seed}`,
      ).toBeLessThanOrEqual(1000);
    }
  });

  test('get all that there is through one server, which does not conflict with itself', () => {
    const codes = race(withQuotas({ q: { pods: 8 } }), Array(10).fill(1), () => 0);
    expect(codes).toEqual([...Array(8).fill(201), 403, 403]);
  });
});

describe('situations', () => {
  test('B1-14: of 0/3 under a quota only the ReplicaSet has an Event that says why', () => {
    const cluster = withQuotas({ 'rq-demo': { 'requests.cpu': 2, 'requests.memory': '1Gi' } });
    cluster.create('/apis/apps/v1/namespaces/default/deployments', web(3));
    cluster.for(0.5);
    const said = (kind: string) =>
      cluster
        .stored<KubeEvent>('/registry/events/')
        .filter(({ involvedObject }) => involvedObject.kind === kind)
        .map(({ message }) => message);
    expect(cluster.stored('/registry/pods/')).toEqual([]);
    expect(said('Deployment').join()).toMatch(/^Scaled up replica set web-\w+ from 0 to 3$/);
    expect(said('ReplicaSet')[0]).toMatch(
      /^Error creating: pods "web-\w+-\w{5}" is forbidden: failed quota: rq-demo: must specify requests.cpu for: web; requests.memory for: web$/,
    );
    expect(
      cluster.stored<Deployment>('/registry/deployments/')[0]?.status?.conditions,
    ).toContainEqual(
      expect.objectContaining({ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate' }),
    );
  });

  test('B1-16: a default limit is filled in before validation finds the request above it', () => {
    const cluster = booted.fork();
    const limits = [{ type: 'Container', default: { cpu: '10m' }, max: { cpu: 1 } }];
    cluster.create(`${IN}/limitranges`, { metadata: { name: 'l' }, spec: { limits } });
    const requests = { cpu: '700m' };
    expect((cluster.ask('POST', `${IN}/pods`, pod('p', { requests })).body as Status).message).toBe(
      'Pod "p" is invalid: spec.containers[0].resources.requests: Invalid value: "700m": must be less than or equal to cpu limit of 10m',
    );
    expect(cluster.ask('POST', `${IN}/pods`, pod('p', { requests, limits: requests })).code).toBe(
      201,
    );
  });
});
