import { expect, test } from 'vitest';
import { toWireBody } from '../../../src/cli/serve/wireFormat';
import { loadApiDescriptions } from '../../../src/sim/clients/kubectl/cli/descriptions';
import { KINDS } from '../../../src/sim/control-plane/apiserver/kinds';
import type { Table } from '../../../src/sim/control-plane/apiserver/server/table';
import { buildApiPath } from '../../../src/sim/kube/api/api';
import { KubeCluster } from '../../support/kubeCluster';

const cluster = new KubeCluster({ cluster: { nodes: [], etcd: { members: 1 } }, ready: 4 });

const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io';

function read(path: string, accept?: string) {
  const body = cluster.request('GET', path, undefined, accept ? { accept } : {}).body as object;
  return { simulated: body, sent: toWireBody(path, body) };
}

test('every column has a description, except the one that has none on a real server', async () => {
  await loadApiDescriptions();
  const undescribed = KINDS.filter(({ isQuestion }) => !isQuestion).flatMap((kind) => {
    const { sent } = read(buildApiPath(kind, {}), TABLE);
    return (sent as Table).columnDefinitions
      .filter(({ description }) => description === '')
      .map(({ name }) => `${kind.kind} ${name}`);
  });
  expect(undescribed).toEqual(['RuntimeClass Handler']);
});

test('an empty table has no rows if its kind has no printer', () => {
  const rows = ['limitranges', 'pods'].map(
    (resource) => (read(`/api/v1/${resource}`, TABLE).sent as Table).rows,
  );
  expect(rows).toEqual([null, []]);
});

test('discovery lists the real subresources of pods and the storage hash', () => {
  const served =
    'attach binding ephemeralcontainers eviction exec log portforward proxy resize status'.split(
      ' ',
    );
  const { simulated, sent } = read('/api/v1');
  expect(sent).toEqual(simulated);
  expect(JSON.stringify(sent).match(/(?<="pods\/)\w+/g)).toEqual(served);
  expect(Object(sent).resources).toContainEqual(
    expect.objectContaining({ name: 'pods', storageVersionHash: 'xPOwRZ+Yhw8=' }),
  );
  const aggregated = read(
    '/api',
    'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
  );
  expect(Object(aggregated.sent).items[0].versions[0].resources).toContainEqual(
    expect.objectContaining({
      resource: 'pods',
      subresources: served.map((subresource) => expect.objectContaining({ subresource })),
    }),
  );
});

test.each([
  '/version',
  '/apis',
  '/api/v1',
  '/api/v1/namespaces/default/services',
  '/apis/rbac.authorization.k8s.io/v1/clusterroles/cluster-admin',
  '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes',
])('the console prints the text that serve sends for %s', (path) => {
  const { output } = cluster
    .fork()
    .runCommand({ do: 'kubectl', command: `kubectl get --raw ${path}` });
  expect(output).toEqual([JSON.stringify(read(path).sent)]);
});
