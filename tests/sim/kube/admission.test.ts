import { describe, expect, test } from 'vitest';
import { KINDS } from '../../../src/components/apiserver/kinds';
import { PLUGINS } from '../../../src/components/apiserver/sim/admission/plugins';
import { qualified } from '../../../src/components/apiserver/sim/status';
import type { Node, Pod, Status } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

/** What a server with the usual plugins answers is in the vectors (`apiserver/admission-plugins.json`). */

const NAMESPACES = '/api/v1/namespaces';
const ROLE = { 'node-role.kubernetes.io/worker': '' };
const pod = (spec = {}, resources = {}) => ({
  metadata: { name: 'p' },
  spec: { containers: [{ name: 'c', image: 'nginx', resources }], ...spec },
});

function enabling(plugins: string): KubeCluster {
  const apiserver = { flags: { 'enable-admission-plugins': plugins } };
  return new KubeCluster({ cluster: { nodes: [{ name: 'n1', labels: ROLE }], apiserver } });
}
const booted = enabling(
  'PodTolerationRestriction,PodNodeSelector,NamespaceAutoProvision,ExtendedResourceToleration,NodeRestriction,LimitPodHardAntiAffinityTopology,DenyServiceExternalIPs,EventRateLimit',
);

/** Into a namespace with one annotation for the plugins. */
function created(body: object, name = 'none', value = '', resource = 'pods') {
  const cluster = booted.fork();
  const annotations = { [`scheduler.alpha.kubernetes.io/${name}`]: value };
  cluster.create(NAMESPACES, { metadata: { name: 'team', annotations } });
  return cluster.ask('POST', `${NAMESPACES}/team/${resource}`, body).body as Pod &
    Pick<Status, 'message'>;
}

describe('plugins that a flag switches on', () => {
  test('a namespace keeps its pods to its nodes', () => {
    const selecting = (nodeSelector: object) =>
      created(pod({ nodeSelector }), 'node-selector', 'pool=a');
    expect(selecting({ disk: 'ssd' }).spec.nodeSelector).toEqual({ pool: 'a', disk: 'ssd' });
    expect(selecting({ pool: 'b' }).message).toMatch(/conflicts with its namespace node label/);
  });

  test('tolerations come in the order of the plugins, not of the flag', () => {
    const asked = pod({}, { limits: { cpu: 1, 'example.com/gpu': 1 } });
    const { spec } = created(asked, 'defaultTolerations', '[{"key":"pool","operator":"Exists"}]');
    expect(spec.tolerations?.map(({ key }) => key?.replace(/.*\//, ''))).toEqual([
      'not-ready',
      'unreachable',
      'pool',
      'memory-pressure',
      'gpu',
    ]);
  });

  test('a whitelist must cover even the tolerations that an earlier plugin has added', () => {
    const under = (list: string) => created(pod(), 'tolerationsWhitelist', list).message;
    expect(under('[{"key":"pool"}]')).toMatch(/conflict with its namespace whitelist$/);
    expect(under('[{"operator":"Exists","effect":"NoExecute"}]')).toBeUndefined();
    expect(under('[')).toMatch(/^invalid JSON/);
  });

  test('no pod claims a zone, and no service an address outside', () => {
    const alone = (topologyKey: string) =>
      created(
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
    expect(created(service, 'none', '', 'services').message).toMatch(/external IPs is denied/);
  });

  test('a pod waits for its namespace and its account, and hears of a plugin that is not modelled', () => {
    expect(booted.fork().ask('POST', `${NAMESPACES}/new/pods`, pod())).toMatchObject({
      code: 201,
      warnings: ['The admission plugin EventRateLimit is not modelled, so it lets everything pass'],
    });
  });

  test('a node has the role that its document gives it, which its kubelet could not', () => {
    expect(booted.stored<Node>('/registry/minions/')[0]?.metadata.labels).toMatchObject(ROLE);
  });

  test('AlwaysDeny refuses before validation does, and lets everybody read', () => {
    const cluster = enabling('AlwaysDeny');
    expect(cluster.ask('POST', NAMESPACES, { metadata: { name: 'NO' } }).code).toBe(403);
    expect(cluster.ask('GET', NAMESPACES).code).toBe(200);
  });
});

test('an update without a version wins, also where it has to be made a second time', () => {
  const cluster = booted.fork();
  const path = `${NAMESPACES}/default/configmaps`;
  const map = (by: string) => ({ metadata: { name: 'm' }, data: { by } });
  cluster.create(path, map(''));
  for (const by of ['a', 'b', 'c'])
    cluster.tell('kubectl/kubectl', {
      type: 'ASK',
      ask: { method: 'PUT', path: `${path}/m`, body: map(by) },
    } as never);
  cluster.for(0.2);
  const replies = cluster.events
    .flatMap(({ notes }) => notes)
    .filter(({ reason, data }) => reason === 'replied' && data.path === `${path}/m`);
  expect(replies.map(({ data }) => data.code)).toEqual([200, 200, 200]);
});

test('a plugin handles only resources that are served: a slip there would switch it off', () => {
  const served = KINDS.map(qualified);
  const handled = PLUGINS.flatMap(({ handles = [] }) => handles);
  expect(handled.filter((write) => !served.includes(write.split(/[ /]/)[1] ?? ''))).toEqual([]);
});
