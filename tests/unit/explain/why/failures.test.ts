/** From a made-up failure of a user's request or command to its cause. */

import { describe, expect, test } from 'vitest';
import { checkRejection } from '../../../../src/explain/why/admission';
import { checkEndpointPod, checkOverload } from '../../../../src/explain/why/endpointPods';
import { checkCommand, checkKubeletRequest } from '../../../../src/explain/why/kubectl';
import { explainSubjects } from '../../../../src/explain/why/subjects';
import { listFailingLoads } from '../../../../src/explain/why/traffic';
import { SECOND } from '../../../../src/sim/base/kernel/time';
import type { Destination } from '../../../../src/sim/kube/component-base/connection';
import { TRAFFIC_ID } from '../../../../src/sim/nodes/host/serviceTypes';
import { partial } from '../../../support/partial';
import {
  createObject,
  createTestScope,
  getSuspects,
  listFindingIds,
  type Moment,
  NOW,
} from '../../../support/whyScope';

const OFF_MACHINE = { 'kubelet/b': { spec: { name: 'b' }, machine: { offSince: 0 } } };

describe("a user's request", () => {
  /** Without a selector, so that nothing is wrong with its endpoints. */
  const createService = (name: string, spec: object = {}, namespace = 'default') =>
    createObject('Service', name, { metadata: { namespace }, spec });

  function failWith(result: object, moment: Moment = {}): Moment {
    const users = { lastFailure: { node: 'a', result: { at: NOW, ...result } } };
    const traffic = { services: { 'default/shop': { users } } };
    const objects = [createService('shop'), ...(moment.objects ?? [])];
    return { ...moment, objects, states: { ...moment.states, [TRAFFIC_ID]: traffic } };
  }
  const check = (result: object, moment?: Moment) =>
    listFailingLoads(createTestScope(failWith(result, moment)))[0];
  const failCall = (host: string, service = '') => ({
    failedCall: {
      pod: 'store/shop-1',
      host,
      service,
      failure: { reason: 'noSuchName', name: host },
    },
  });

  test('counts as failing for five seconds', () => {
    expect(check({ at: NOW - 5 * SECOND })?.text.en).toBe(
      "Users' requests to Service `shop` fail.",
    );
    expect(check({ at: NOW - 5 * SECOND - 1 })).toBeUndefined();
  });

  test.each([
    ['prices', 'missing:service/store/prices'],
    ['prices.billing.svc', 'missing:service/billing/prices'],
    ['prices.billing.svc.cluster.local', 'missing:service/billing/prices'],
    ['shop.default.svc', 'record:shop.default.svc'],
    ['example.com', 'record:example.com'],
  ])('whose pod cannot resolve %s leads to %s', (host, id) => {
    expect(listFindingIds(check(failCall(host))).slice(1)).toEqual([
      `call:default/shop>${host}`,
      id,
    ]);
  });

  test.each([
    ['was deleted', [[createService('prices', {}, 'store'), null] as const], 'deleted'],
    ['never existed', [], 'start'],
  ])('that needs a Service which %s', (_, writes, verb) => {
    const missing = check(failCall('prices'), { writes })?.causes?.[0]?.causes?.[0];
    expect(missing?.evidence?.command).toBe('kubectl get service prices -n store');
    expect(getSuspects(missing)).toEqual({ certain: [`${verb} service/store/prices`] });
  });

  test("with a name that DNS lacks suspects the Corefile's edits, but not its creation", () => {
    const corefile = (Corefile: string) =>
      createObject('ConfigMap', 'coredns', {
        metadata: { namespace: 'kube-system' },
        data: { Corefile, other: 'unchanged' },
      });
    const writes = [
      [null, corefile('good')],
      [corefile('good'), corefile('bad')],
    ] as const;
    const finding = check({ failure: { reason: 'noSuchName', name: 'shop.' } }, { writes });
    expect(finding?.causes?.[0]?.text.en).toBe('Cluster DNS has no address for `shop`.');
    expect(getSuspects(finding?.causes?.[0])).toEqual({
      possible: ['changed configmap/kube-system/coredns: data.Corefile'],
    });
  });

  test('without a name server leads to the CoreDNS pod on the machine that did not answer', () => {
    const createPod = (name: string, app: string, nodeName: string) =>
      createObject('Pod', name, {
        metadata: { namespace: 'kube-system', labels: { 'k8s-app': app } },
        spec: { nodeName },
        status: {},
      });
    const objects = [
      createService('kube-dns', {}, 'kube-system'),
      createPod('proxy-b', 'kube-proxy', 'b'),
      createPod('dns-a', 'kube-dns', 'a'),
      createPod('dns-b', 'kube-dns', 'b'),
    ];
    const cause = { reason: 'hostOff', machine: 'b' };
    const failure = { reason: 'noNameServer', name: 'shop', cause };
    const finding = check({ failure }, { objects, states: OFF_MACHINE });
    expect(finding?.causes?.[0]?.causes?.[0]?.subject).toBe('pod/kube-system/dns-b');
  });

  test.each<[object, Moment, string | undefined]>([
    [{ reason: 'hostOff', machine: 'b' }, { states: OFF_MACHINE }, 'kubelet/b'],
    [{ reason: 'cut', from: 'a', to: 'b' }, { cuts: ['kubelet/a>kubelet/b'] }, 'network'],
    [{ reason: 'noSuchPort' }, {}, 'service/default/shop'],
    [{ reason: 'noLocalEndpoints' }, {}, 'service/default/shop'],
    [{ reason: 'notAdmitted' }, {}, 'service/default/shop'],
    [{ reason: 'noEndpoints' }, {}, undefined],
  ])('that fails with %j', (failure, moment, subject) => {
    expect(check({ failure }, moment)?.causes?.[0]?.subject).toBe(subject);
  });

  test("that is not routed suspects only the Service's routing fields", () => {
    const edited = createService('shop', {
      internalTrafficPolicy: 'Local',
      sessionAffinity: 'ClientIP',
    });
    const writes = [[createService('shop'), edited]] as const;
    const finding = check({ failure: { reason: 'noLocalEndpoints' } }, { writes });
    expect(getSuspects(finding?.causes?.[0])).toEqual({
      possible: ['changed service/default/shop: spec.internalTrafficPolicy'],
    });
  });

  test('is what `users` asks about', () => {
    const scope = createTestScope(failWith(failCall('prices')));
    expect(explainSubjects(scope, ['users']).symptom).toBe('traffic:default/shop');
  });
});

describe('a running endpoint', () => {
  const createPod = (container: object = {}) =>
    createObject('Pod', 'web', {
      spec: { nodeName: 'a', containers: [{ name: 'web', ...container }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
  const REFUSED = { reason: 'notListening', machine: 'a', port: 80 } as const;
  const NOT_FORWARDED = { reason: 'notForwarding', machine: 'a' } as const;

  test.each([
    ['hangs after 10 s', { hangs: 10 * SECOND }, undefined, /hangs/],
    ['would hang after 11 s', { hangs: 11 * SECOND }, undefined, /server error/],
    ['listens after 11 s', { respondsAfter: 11 * SECOND }, REFUSED, /no readiness probe/],
    ['has listened since then', { respondsAfter: 10 * SECOND }, REFUSED, /^$/],
    ['is behind a machine that does not forward', {}, NOT_FORWARDED, /cannot answer/],
  ])('that started 10 s ago and %s', (_, program, failure, text) => {
    const pod = createPod();
    const containers = [{ end: null, startedAt: NOW - 10 * SECOND, program }];
    const machine = { offSince: null, pods: new Map([[pod.metadata.uid, { containers }]]) };
    const scope = createTestScope({ objects: [pod], states: { 'kubelet/a': { machine } } });
    const destination = partial<Destination>({ pod: 'default/web', node: 'a' });
    expect(checkEndpointPod(scope, destination, failure)?.text.en ?? '').toMatch(text);
  });

  test('that is overloaded suspects an edit of its CPU, but not of its memory', () => {
    const limit = (cpu: string, memory: string) =>
      createPod({ resources: { limits: { cpu, memory } } });
    const scope = createTestScope({ writes: [[limit('1', '2Gi'), limit('100m', '1Gi')]] });
    expect(getSuspects(checkOverload(scope, 'default/web'))).toEqual({
      possible: ['changed pod/default/web: spec.containers[web].resources.limits.cpu'],
    });
  });
});

describe('a failed command', () => {
  const REFUSED = 'The connection to the server was refused';
  const SERVICE = 'endpoints:service/default/web';
  const selecting = (app: string) => ({ selector: { app }, clusterIP: `10.96.0.${app.length}` });
  const moment: Moment = {
    objects: [
      createObject('Service', 'web', { spec: selecting('web') }),
      createObject('Service', 'kube-dns', { spec: selecting('kube-dns') }),
      createObject('PersistentVolumeClaim', 'web', { spec: {} }),
    ],
    states: {
      'apiserver/a': { status: 'stopped' },
      'etcd/e1': {
        status: 'stopped',
        disk: {},
        raft: { config: { voters: [] } },
        config: {},
        store: { cluster: { members: {} } },
      },
    },
  };

  test.each([
    ['kubectl get pods', REFUSED, ['api']],
    ['kubectl get pods --context=other', REFUSED, []],
    ['kubectl get pod web', 'pods "web" not found', []],
    ['curl http://web.default/', 'Failed to connect', [SERVICE]],
    ['curl 10.96.0.3:80', 'Failed to connect', [SERVICE]],
    ['curl website', 'Failed to connect', []],
    ['curl web', 'Could not resolve host', ['endpoints:service/default/kube-dns']],
    [
      'kubectl wait pvc/web --for=delete',
      'timed out waiting',
      ['claim:persistentvolumeclaim/default/web'],
    ],
    ['kubectl wait pvc/web --for=delete -n shop', 'timed out waiting', []],
    ['etcdctl get a', 'context deadline exceeded', ['process:etcd/e1']],
    ['etcdctl gte a', 'unknown command', []],
  ])('`%s` with "%s" leads to %j', (line, error, ids) => {
    const command = { line, error, since: 0, endedAt: 1, failed: true };
    const { causes = [] } = checkCommand(createTestScope(moment), command);
    expect(causes.map(({ id }) => id)).toEqual(ids);
  });

  const typed = (line: string, since: number, failed = false) => {
    const output = failed ? ['error dialing backend'] : [];
    return { line, since, endedAt: since + 1, failed, output };
  };

  test.each<[string, object[], NonNullable<Moment['actions']>, boolean]>([
    ['nothing has happened since', [typed('kubectl get pods', 5)], [], true],
    ['a later one has worked', [typed('kubectl exec web -- ls', 5)], [], false],
    ['a role may have changed', [typed('kubectl edit clusterrole a', 5)], [], false],
    ['a process was started since', [], [['kubelet/a', 'START', { at: 5 }]], false],
    ['a process was started before', [], [['kubelet/a', 'START', { at: 1 }]], true],
  ])('whether `kubectl logs` is still a symptom if %s', (_, later, actions, expected) => {
    const commands = [typed('kubectl logs web', 2, true), ...later];
    const scope = createTestScope({ actions, states: { 'kubectl/kubectl': { commands } } });
    expect(checkKubeletRequest(scope) !== null).toBe(expected);
  });
});

describe('a rejection', () => {
  const owner = createObject('Deployment', 'web', { spec: { replicas: 1 } });
  const check = (message: string, moment: Moment = {}, owners = [owner]) =>
    checkRejection(createTestScope(moment), {
      message,
      namespace: 'default',
      owners,
      triedAt: null,
    });
  const clientConfig = { service: { name: 'hook', namespace: 'default' } };
  const policies = [
    createObject('ValidatingWebhookConfiguration', 'checks', {
      webhooks: [{ name: 'check', clientConfig }],
    }),
    createObject('LimitRange', 'elsewhere', { metadata: { namespace: 'shop' } }),
    createObject('LimitRange', 'small'),
  ];

  test.each([
    [
      'admission webhook "check" denied the request',
      /^ValidatingWebhookConfiguration `checks` does not/,
    ],
    ['failed calling webhook "check": service "hook" not found', /cannot be called/],
    ['failed calling webhook "check": dial tcp: connection refused', /cannot be called/],
    ['admission webhook "removed" denied the request', /^$/],
    ['maximum cpu usage per Pod is 10m', /^LimitRange `small`/],
    ['serviceaccount "default" not found', /does not run the `serviceaccount-controller`/],
    ['forbidden: the namespace is being terminated', /^$/],
    ['the server is shutting down', /^$/],
  ])('"%s"', (message, text) => {
    const moment = { objects: policies, disabledController: 'serviceaccount-controller' };
    expect(check(message, moment)?.text.en ?? '').toMatch(text);
  });

  test("of an invalid object is its workload's fault, and nobody's if the user sent it", () => {
    expect(check('Pod "web-1" is invalid')?.id).toBe('rejected:deployment/default/web');
    expect(check('Pod "web-1" is invalid', {}, [])).toBeNull();
  });

  test('by a webhook is not blamed on a later edit of its timeout', () => {
    const configure = (fields: object) =>
      createObject('ValidatingWebhookConfiguration', 'checks', {
        webhooks: [{ name: 'check', timeoutSeconds: 10, matchPolicy: 'Exact', ...fields }],
      });
    const widened = { matchPolicy: 'Equivalent' };
    const writes = [
      [configure({}), configure(widened)],
      [configure(widened), configure({ ...widened, timeoutSeconds: 5 })],
    ] as const;
    expect(getSuspects(check('admission webhook "check" denied the request', { writes }))).toEqual({
      certain: [expect.stringMatching(/matchPolicy$/)],
    });
  });

  describe('by a ValidatingAdmissionPolicy', () => {
    const MESSAGE = "ValidatingAdmissionPolicy 'rules' with binding 'all' denied request";
    const createPolicy = (expression: string) =>
      createObject('ValidatingAdmissionPolicy', 'rules', {
        metadata: { namespace: undefined },
        spec: { failurePolicy: 'Fail', validations: [{ expression }] },
      });
    const binding = createObject('ValidatingAdmissionPolicyBinding', 'all', {
      metadata: { namespace: undefined },
      spec: { policyName: 'rules' },
    });
    const creations = [
      [null, createPolicy('true')],
      [null, binding],
    ] as const;

    test('is blamed on the creation of both the policy and its binding', () => {
      expect(getSuspects(check(MESSAGE, { writes: creations }))).toEqual({
        certain: [
          'created validatingadmissionpolicy/rules',
          'created validatingadmissionpolicybinding/all',
        ],
      });
    });

    test('is blamed on a later edit of its rules alone', () => {
      const writes = [...creations, [createPolicy('true'), createPolicy('false')]] as const;
      expect(getSuspects(check(MESSAGE, { writes }))).toEqual({
        certain: [expect.stringMatching(/^changed validatingadmissionpolicy\/rules/)],
      });
    });
  });

  const setQuota = [
    null,
    createObject('ResourceQuota', 'team', { spec: { hard: { pods: '1' } } }),
  ] as const;
  const scale = [owner, createObject('Deployment', 'web', { spec: { replicas: 2 } })] as const;
  const QUOTA = 'created resourcequota/default/team';

  test.each([
    ['after', [setQuota, scale], [QUOTA, 'changed deployment/default/web: spec.replicas']],
    ['before', [scale, setQuota], [QUOTA]],
  ])('of a workload that was scaled up %s the quota was set', (_, writes, certain) => {
    const finding = check('exceeded quota: team, limited: pods=1', { writes });
    expect(getSuspects(finding)).toEqual({ certain });
  });
});
