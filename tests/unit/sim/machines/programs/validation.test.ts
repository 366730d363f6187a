/** The limits of flags and files, from the option validation of Kubernetes 1.34. */

import { describe, expect, test } from 'vitest';
import { validateHostFlags } from '../../../../../src/sim/machines/programs/apiserver/validateFlags';
import {
  parseFeatureGates,
  validateFeatureGates,
} from '../../../../../src/sim/machines/programs/flags/featureGates';
import { parseSchedulerFile } from '../../../../../src/sim/machines/programs/schedulerFile';
import type { Startup } from '../../../../../src/sim/machines/programs/startup';

describe('kube-apiserver', () => {
  const REQUIRED =
    'etcd-servers=e service-account-issuer=i service-account-key-file=k service-account-signing-key-file=s';
  const validate = (words: string) => {
    const flags = Object.fromEntries(
      `${REQUIRED} ${words}`.split(' ').map((word) => word.split('=')),
    );
    return validateHostFlags({ flags } as Startup).join('\n');
  };

  test.each([
    ['secure-port=65535', 'secure-port=65536', 'between 1 and 65535'],
    ['secure-port=1', 'secure-port=0', 'cannot be turned off'],
    ['goaway-chance=0.02', 'goaway-chance=0.021', 'greater than 0.02'],
    ['goaway-chance=0', 'goaway-chance=-0.1', 'less than 0'],
    ['shutdown-delay-duration=0s', 'shutdown-delay-duration=-1s', 'negative'],
    ['kubernetes-service-node-port=30000', 'kubernetes-service-node-port=29999', "doesn't contain"],
    ['kubernetes-service-node-port=32767', 'kubernetes-service-node-port=32768', "doesn't contain"],
    [
      'service-account-max-token-expiration=1h',
      'service-account-max-token-expiration=59m',
      'between 1 hour',
    ],
    [
      'coordinated-leadership-lease-duration=11s',
      'coordinated-leadership-lease-duration=10s',
      'must be greater than',
    ],
    ['storage-backend=etcd3', 'storage-backend=etcd2', 'allowed values: etcd3'],
    ['storage-media-type=application/json', 'storage-media-type=json', 'invalid, allowed values'],
    [
      'etcd-servers-overrides=/events#e',
      'etcd-servers-overrides=/events#e,events#e',
      'group/resource#servers',
    ],
    ['oidc-issuer-url=u oidc-client-id=c', 'oidc-issuer-url=u', 'must be specified together'],
    [
      'authorization-config=f',
      'authorization-config=f authorization-mode=RBAC',
      'can not be specified when',
    ],
    [
      'authorization-policy-file=f authorization-mode=RBAC,ABAC',
      'authorization-policy-file=f authorization-mode=RBAC',
      'without mode ABAC',
    ],
    [
      'admission-control=a',
      'admission-control=a disable-admission-plugins=b',
      'mutually exclusive',
    ],
    ['audit-log-mode=x', 'audit-log-mode=x audit-log-path=-', 'invalid audit log mode'],
    [
      'audit-log-path=- audit-log-maxage=0',
      'audit-log-path=- audit-log-maxage=-1',
      'negative number',
    ],
    [
      'encryption-provider-config-automatic-reload=true encryption-provider-config=f',
      'encryption-provider-config-automatic-reload=true',
      'must be set with',
    ],
    ['api-audiences=a', 'service-account-signing-key-file=', 'should be specified together'],
  ])('accepts %s and refuses %s', (good, bad, message) => {
    expect(validate(good)).toBe('');
    expect(validate(bad)).toContain(message);
  });
});

test.each([
  [{ podInitialBackoffSeconds: 1 }, { podInitialBackoffSeconds: 0 }, 'must be greater than 0'],
  [
    { podInitialBackoffSeconds: 10 },
    { podInitialBackoffSeconds: 11 },
    'greater than or equal to PodInitialBackoffSeconds',
  ],
  [{ percentageOfNodesToScore: 100 }, { percentageOfNodesToScore: 101 }, 'not in valid range'],
  [{ percentageOfNodesToScore: 0 }, { percentageOfNodesToScore: -1 }, 'not in valid range'],
  [{ parallelism: 1 }, { parallelism: 0 }, 'parallelism'],
  [
    { profiles: [{ schedulerName: 'a' }, { schedulerName: 'b' }] },
    { profiles: [{ schedulerName: 'a' }, { schedulerName: 'a' }] },
    'Duplicate value',
  ],
  [{ profiles: [{}] }, { profiles: [{}, { schedulerName: 'a' }] }, 'Required value'],
  [
    { profiles: [{ plugins: { score: { disabled: [{ name: 'X' }] } } }] },
    { profiles: [{ plugins: { score: { enabled: [{ name: 'X' }] } } }] },
    '"X" does not exist',
  ],
  [
    { leaderElection: { leaseDuration: '11s' } },
    { leaderElection: { leaseDuration: '10s' } },
    'must be greater than',
  ],
])('kube-scheduler accepts %j and refuses %j', (good, bad, message) => {
  const type = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: 'KubeSchedulerConfiguration' };
  const parse = (fields: object) => parseSchedulerFile(JSON.stringify({ ...type, ...fields }));
  expect(parse(good)).not.toBeInstanceOf(Error);
  expect(String(parse(bad))).toContain(message);
});

test('the last value of a feature gate wins, with or without its component', () => {
  expect(parseFeatureGates('A=true, B = false,kube:A=false')).toEqual({ A: false, B: false });
});

test.each([
  ['a locked gate may be set to its value', { SidecarContainers: true }, 34, /^$/],
  [
    'a locked gate may not be set to the other value',
    { SidecarContainers: false },
    34,
    /locked to true/,
  ],
  ['a gate may also be locked off', { AllowServiceLBStatusOnNonLB: true }, 34, /locked to false/],
  ['a gate is unknown before its release', { GenericWorkload: true }, 34, /unrecognized/],
  ['a gate is known from its release on', { GenericWorkload: true }, 35, /^$/],
])('%s', (_, gates, minor, expected) => {
  expect(validateFeatureGates(gates, minor)).toMatch(expected);
});
