/** A managed API server obeys the same flags without files as one on a machine. */

import { expect, test } from 'vitest';
import { parseServerOptions } from '../../../../../src/sim/control-plane/apiserver/server/options';
import { listUnsimulatedApis } from '../../../../../src/sim/kube/config/commandLine';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

test('the flags decide node ports, tolerations, served APIs, tokens and how long Events last', () => {
  const flags = {
    'service-node-port-range': '8000+0',
    'default-not-ready-toleration-seconds': 10,
    'default-unreachable-toleration-seconds': 20,
    'runtime-config': 'networking.k8s.io/v1/ingresses=false',
    'enable-bootstrap-token-auth': true,
    'event-ttl': '10s',
  };
  const cluster = new KubeCluster({
    cluster: { etcd: { members: 1 }, nodes: 1, apiserver: { flags } },
  });
  const kubectl = (words: string) => {
    const { stdout, stderr } = runConsoleCommand(cluster, `kubectl ${words}`);
    return stdout + stderr;
  };
  expect(kubectl('create service nodeport a --tcp=80 -o jsonpath={..nodePort}')).toBe('8000');
  expect(kubectl('create service nodeport b --tcp=80 --node-port=30000')).toContain('8000-8000');
  expect(kubectl('run a --image=nginx -o jsonpath={..tolerationSeconds}')).toBe('10 20');
  expect(kubectl('get --raw /apis/networking.k8s.io/v1/ingresses')).toContain('NotFound');
  kubectl(
    'create secret generic bootstrap-token-abcdef -n kube-system --type=bootstrap.kubernetes.io/token --from-literal=token-id=abcdef --from-literal=token-secret=0123456789abcdef --from-literal=usage-bootstrap-authentication=true',
  );
  expect(kubectl('get pods --token=abcdef.0123456789abcdef')).toContain('system:bootstrap:abcdef');
  const listScheduled = () => kubectl('get events --field-selector reason=Scheduled -o name');
  cluster.runFor(2);
  expect(listScheduled()).toContain('event/a.');
  cluster.runFor(15);
  expect(listScheduled()).toBe('');
});

test.each([
  [{ 'service-node-port-range': '9-8' }, 'end port cannot be less than start port: 9-8'],
  [{ 'event-ttl': '2' }, 'for "--event-ttl" flag: time: missing unit in duration "2"'],
  [{ 'runtime-config': 'batch' }, 'runtime-config invalid key batch'],
  [{ 'runtime-config': 'batch/v1=no' }, 'invalid value of batch/v1: no'],
])('%j stops the server', (flags, error) => {
  const host = { address: '10.0.0.1', flags, tokens: null, audit: null };
  expect(parseServerOptions(host)).toContain(error);
});

test('turning on an alpha or beta API is reported as not simulated', () => {
  expect(listUnsimulatedApis('api/all,api/beta=false,a/v1alpha1=true,batch/v1=true')).toEqual([
    'api/all',
    'a/v1alpha1=true',
  ]);
});
