/**
 * Tests optional admission plugins. The default plugins are covered by the conformance vectors
 * (`apiserver/admission-plugins.json`).
 */

import { describe, expect, test } from 'vitest';
import { ADMISSION_PLUGINS } from '../../../../../src/sim/control-plane/apiserver/admission/plugins';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { formatGroupResource } from '../../../../../src/sim/control-plane/apiserver/server/status';
import type { Node, Pod, Status } from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const NAMESPACES = '/api/v1/namespaces';
const ROLE = { 'node-role.kubernetes.io/worker': '' };
const pod = (spec = {}, resources = {}) => ({
  metadata: { name: 'p' },
  spec: { containers: [{ name: 'c', image: 'nginx', resources }], ...spec },
});

function createClusterWithPlugins(plugins: string): KubeCluster {
  const apiserver = { flags: { 'enable-admission-plugins': plugins } };
  return new KubeCluster({ cluster: { nodes: [{ name: 'n1', labels: ROLE }], apiserver } });
}
const booted = createClusterWithPlugins(
  'PodTolerationRestriction,PodNodeSelector,NamespaceAutoProvision,ExtendedResourceToleration,NodeRestriction,LimitPodHardAntiAffinityTopology,DenyServiceExternalIPs,EventRateLimit',
);

/** Creates an object in a namespace that has one plugin annotation. */
function createInAnnotatedNamespace(body: object, name = 'none', value = '', resource = 'pods') {
  const cluster = booted.fork();
  const annotations = { [`scheduler.alpha.kubernetes.io/${name}`]: value };
  cluster.create(NAMESPACES, { metadata: { name: 'team', annotations } });
  return cluster.request('POST', `${NAMESPACES}/team/${resource}`, body).body as Pod &
    Pick<Status, 'message'>;
}

describe('optional admission plugins', () => {
  test("PodNodeSelector restricts a namespace's pods to its nodes", () => {
    const selecting = (nodeSelector: object) =>
      createInAnnotatedNamespace(pod({ nodeSelector }), 'node-selector', 'pool=a');
    expect(selecting({ disk: 'ssd' }).spec.nodeSelector).toEqual({ pool: 'a', disk: 'ssd' });
    expect(selecting({ pool: 'b' }).message).toMatch(/conflicts with its namespace node label/);
  });

  test('tolerations are added in plugin order, not flag order', () => {
    const gpuPod = pod({}, { limits: { cpu: 1, 'example.com/gpu': 1 } });
    const { spec } = createInAnnotatedNamespace(
      gpuPod,
      'defaultTolerations',
      '[{"key":"pool","operator":"Exists"}]',
    );
    expect(spec.tolerations?.map(({ key }) => key?.replace(/.*\//, ''))).toEqual([
      'not-ready',
      'unreachable',
      'pool',
      'memory-pressure',
      'gpu',
    ]);
  });

  test('a whitelist must cover even the tolerations that an earlier plugin has added', () => {
    const under = (list: string) =>
      createInAnnotatedNamespace(pod(), 'tolerationsWhitelist', list).message;
    expect(under('[{"key":"pool"}]')).toMatch(/conflict with its namespace whitelist$/);
    expect(under('[{"operator":"Exists","effect":"NoExecute"}]')).toBeUndefined();
    expect(under('[')).toMatch(/^invalid JSON/);
  });

  test('zone-wide hard anti-affinity and external IPs are denied', () => {
    const alone = (topologyKey: string) =>
      createInAnnotatedNamespace(
        pod({
          affinity: {
            podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey }] },
          },
        }),
      ).message;
    expect(alone('zone')).toMatch(/has TopologyKey zone but only key/);
    expect(alone('kubernetes.io/hostname')).toBeUndefined();
    const service = {
      metadata: { name: 's' },
      spec: { ports: [{ port: 1 }], externalIPs: ['192.0.2.1'] },
    };
    expect(createInAnnotatedNamespace(service, 'none', '', 'services').message).toMatch(
      /external IPs is denied/,
    );
  });

  test('a pod in a new namespace is admitted, with a warning about a plugin that is not modeled', () => {
    expect(booted.fork().request('POST', `${NAMESPACES}/new/pods`, pod())).toMatchObject({
      code: 201,
      warnings: ['The admission plugin EventRateLimit is not modeled, so it lets everything pass'],
    });
  });

  test('a node gets its role label from the scenario, although NodeRestriction forbids its kubelet to set it', () => {
    expect(booted.listStored<Node>('/registry/minions/')[0]?.metadata.labels).toMatchObject(ROLE);
  });

  test('AlwaysDeny rejects writes before validation and allows reads', () => {
    const cluster = createClusterWithPlugins('AlwaysDeny');
    expect(cluster.request('POST', NAMESPACES, { metadata: { name: 'NO' } }).code).toBe(403);
    expect(cluster.request('GET', NAMESPACES).code).toBe(200);
  });
});

test('concurrent updates without a resourceVersion all succeed, even when they have to be retried', () => {
  const cluster = booted.fork();
  const path = `${NAMESPACES}/default/configmaps`;
  const map = (by: string) => ({ metadata: { name: 'm' }, data: { by } });
  cluster.create(path, map(''));
  for (const by of ['a', 'b', 'c'])
    cluster.send('kubectl/kubectl', {
      type: 'ASK',
      ask: { method: 'PUT', path: `${path}/m`, body: map(by) },
    } as never);
  cluster.runFor(0.2);
  const replies = cluster.events
    .flatMap(({ notes }) => notes)
    .filter(({ reason, data }) => reason === 'replied' && data.path === `${path}/m`);
  expect(replies.map(({ data }) => data.code)).toEqual([200, 200, 200]);
});

test('plugins handle only served resources, since a typo would silently disable them', () => {
  const served = KINDS.map(formatGroupResource);
  const handled = ADMISSION_PLUGINS.flatMap(({ handles = [] }) => handles);
  expect(handled.filter((write) => !served.includes(write.split(/[ /]/)[1] ?? ''))).toEqual([]);
});
