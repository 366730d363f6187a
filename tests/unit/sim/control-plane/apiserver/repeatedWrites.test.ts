/** What the server reuses from earlier writes must equal what it would compute. */

import { expect, test } from 'vitest';
import { canonicalJson } from '../../../../../src/sim/base/kernel/json';
import { observeReplies } from '../../../../../src/sim/control-plane/apiserver/server/replyListener';
import type {
  ApiServerState,
  InFlightRequest,
} from '../../../../../src/sim/control-plane/apiserver/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const LEASE = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler';
const WEBHOOK = {
  name: 'leases.example.com',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  clientConfig: { service: { namespace: 'default', name: 'missing' } },
  rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['leases'] }],
  failurePolicy: 'Ignore',
};

const CHANGES: Record<string, Parameters<KubeCluster['request']>> = {
  'pods start': ['POST', '/apis/apps/v1/namespaces/default/deployments', webDeployment(3)],
  'a Lease is deleted': ['DELETE', LEASE],
  'a Lease gets a second manager': [
    'PATCH',
    LEASE,
    { metadata: { labels: { a: 'b' } } },
    { 'content-type': 'application/merge-patch+json' },
  ],
  'a binding is deleted': [
    'DELETE',
    '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/system:kube-scheduler',
  ],
  'a flow schema is deleted': [
    'DELETE',
    '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/system-leader-election',
  ],
  'a webhook is added': [
    'POST',
    '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations',
    { metadata: { name: 'leases' }, webhooks: [WEBHOOK] },
  ],
};

/** Records each request as it was when answered, and the trace. */
function play(change: Parameters<KubeCluster['request']>, forgetsRoutes: boolean) {
  const cluster = new KubeCluster().fork();
  const [server = ''] = cluster.findEntityIds(/^apiserver/);
  const requests: InFlightRequest[] = [];
  const runUntil = (seconds: number) =>
    cluster.runUntilTrue(() => {
      // A route holds only for the options that it was found with.
      if (forgetsRoutes)
        cluster.updateState<ApiServerState>(server, (state) => ({
          ...state,
          options: { ...state.options },
        }));
      return cluster.now >= seconds;
    });
  observeReplies(
    (inFlight) => requests.push({ ...inFlight, kind: null }),
    () => {
      runUntil(10);
      expect(cluster.request(...change).code).toBeLessThan(300);
      runUntil(25);
    },
  );
  return {
    record: [...requests, ...cluster.events].map(canonicalJson),
    classifications: new Set(requests.map(({ flow }) => flow)).size,
  };
}

test.each(Object.entries(CHANGES))('known routes change nothing when %s', (_, change) => {
  const [fast, slow] = [play(change, false), play(change, true)];
  expect(fast.classifications).toBeLessThan(slow.classifications);
  expect(fast.record).toEqual(slow.record);
});
