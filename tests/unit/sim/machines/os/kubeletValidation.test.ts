import { describe, expect, test } from 'vitest';
import {
  decodeKubeletFile,
  type Fields,
  type Flags,
  resolveFields,
} from '../../../../../src/sim/machines/os/kubeletFields';
import { validateKubelet } from '../../../../../src/sim/machines/os/kubeletValidation';

function validate(file: Fields, flags: Flags = {}, gates = {}, minor = 34) {
  return validateKubelet({ fields: resolveFields(file, flags), flags, gates, minor });
}

test.each<[field: string, valid: unknown, invalid: unknown, message: string]>([
  ['maxPods', 0, -1, 'maxPods (--max-pods) -1 must not be a negative number'],
  ['port', 65_535, 65_536, 'port (--port) 65536 must be between 1 and 65535'],
  ['healthzPort', 0, -1, 'must be between 1 and 65535'],
  ['oomScoreAdj', -1_000, -1_001, 'must be between -1000 and 1000'],
  ['iptablesDropBit', 31, 32, 'must be between 0 and 31'],
  ['imageGCHighThresholdPercent', 100, 101, 'must be between 0 and 100'],
  ['imageGCLowThresholdPercent', 84, 85, '85 must be less than imageGCHighThresholdPercent'],
  ['nodeLeaseDurationSeconds', 1, -1, 'must be greater than 0'],
  ['imageMaximumGCAge', '121s', '2m', 'must be greater than imageMinimumGCAge 2m0s'],
  ['nodeStatusMaxImages', -1, -2, 'must be -1 or greater'],
  ['maxParallelImagePulls', 1, 0, 'must be a positive number'],
  ['cpuCFSQuotaPeriod', '100ms', '50ms', 'requires feature gate CustomCPUCFSQuotaPeriod'],
  ['runOnce', false, true, 'Runonce mode has been deprecated'],
  ['topologyManagerPolicy', 'restricted', 'strict', '"strict" must be one of'],
  ['topologyManagerScope', 'pod', 'node', '"node" must be one of'],
  ['hairpinMode', 'hairpin-veth', 'veth', 'option "veth" specified for hairpinMode'],
  ['memoryThrottlingFactor', 1, 1.1, 'less than or equal to 1.0'],
  ['memoryThrottlingFactor', 0.1, 0, 'must be greater than 0'],
  ['memorySwap', { swapBehavior: 'NoSwap' }, { swapBehavior: 'All' }, '"All" must be one of'],
  ['userNamespaces', { idsPerPod: 65_536 }, { idsPerPod: 65_535 }, 'not be less than 65536'],
  ['userNamespaces', { idsPerPod: 131_072 }, { idsPerPod: 70_000 }, 'a multiple of 65536'],
  ['shutdownGracePeriod', '1s', '999ms', 'either zero or otherwise >= 1 sec'],
  ['shutdownGracePeriodCriticalPods', '0s', '5s', 'must be <= shutdownGracePeriod'],
  ['enforceNodeAllocatable', ['none'], ['none', 'pods'], 'may not contain additional'],
  ['enforceNodeAllocatable', ['pods'], ['pods', 'pods'], 'duplicated enforcements "pods"'],
  ['enforceNodeAllocatable', [], ['kube-reserved'], 'kubeReservedCgroup (--kube-reserved-cgroup)'],
  ['cgroupsPerQOS', true, false, 'must be set to true when "pods"'],
  ['systemCgroups', '', '/system', 'cgroupRoot (--cgroup-root) was not specified'],
  ['reservedSystemCPUs', '0-3,5-5', '3-0', 'invalid range "3-0" (3 > 0)'],
  ['showHiddenMetricsForVersion', '1.33', '1.34', "have the value '1.33'"],
  ['tracing', { samplingRatePerMillion: 1e6 }, { samplingRatePerMillion: 1e6 + 1 }, 'one million'],
  ['containerLogMaxFiles', 2, 1, 'must be greater than 1'],
  ['containerLogMaxWorkers', 1, 0, 'greater than or equal to 1'],
  ['containerLogMonitorInterval', '3s', '2s', 'greater than or equal to 3s'],
  ['podLogsDir', '/logs', '/logs/', 'must be normalized'],
  ['imageMaximumGCAge', '0s', '-1s', 'must not be negative'],
  ['reservedSystemCPUs', '1', '1,a', 'parsing "a": invalid syntax'],
  ['enforceNodeAllocatable', ['pods'], ['all'], 'option "all" specified'],
  ['tracing', { samplingRatePerMillion: 0 }, { samplingRatePerMillion: -1 }, 'must be positive'],
  ['enableSystemLogQuery', false, true, 'NodeLogQuery feature gate is required'],
  ['imagePullCredentialsVerificationPolicy', '', 'AlwaysVerify', 'must not be set'],
  ['crashLoopBackOff', {}, { maxContainerRestartPeriod: '5s' }, 'not enabled'],
  ['logging', { format: 'json' }, { format: 'xml' }, 'Unsupported log format'],
  [
    'registerWithTaints',
    [{ key: 'a', effect: 'NoExecute' }],
    [{ key: 'a', effect: 'No' }],
    'invalid taint',
  ],
])('%s may be %j, but not %j', (field, valid, invalid, message) => {
  expect(validate({ [field]: valid })).toBeNull();
  expect(validate({ [field]: invalid })).toContain(message);
});

test.each<[valid: Flags, invalid: Flags, message: string]>([
  [
    { 'node-labels': 'node.kubernetes.io/a=b' },
    { 'node-labels': 'node-role.kubernetes.io/a=' },
    "unknown 'kubernetes.io'",
  ],
  [{ 'node-labels': 'a=b' }, { 'node-labels': 'a=b c' }, 'invalid node labels'],
  [{ 'log-text-split-stream': 'false' }, { 'log-text-split-stream': 'true' }, 'Forbidden'],
  [
    { 'exit-on-lock-contention': 'true', 'lock-file': '/lock' },
    { 'exit-on-lock-contention': 'true' },
    'no lock file',
  ],
])('the flags %j are valid, and %j are not', (valid, invalid, message) => {
  expect(validate({}, valid)).toBeNull();
  expect(validate({}, invalid)).toContain(message);
});

test('parallel pulls exclude serialized ones', () => {
  expect(validate({ maxParallelImagePulls: 2, serializeImagePulls: false })).toBeNull();
  expect(validate({ maxParallelImagePulls: 1, serializeImagePulls: true })).toBeNull();
  expect(validate({ maxParallelImagePulls: 2, serializeImagePulls: true })).toContain(
    'larger than 1',
  );
});

test.each([
  ['300s', true],
  ['301s', false],
  ['1s', true],
  ['999ms', false],
])('with alpha gates on, a restart period of %s is valid: %s', (period, isValid) => {
  const file = { crashLoopBackOff: { maxContainerRestartPeriod: period } };
  expect(validate(file, {}, { AllAlpha: true }) === null).toBe(isValid);
});

test.each<[first: Fields, second: Fields, message: string]>([
  [{ reservedSystemCPUs: '0' }, { kubeReservedCgroup: '/kube' }, "can't use reservedSystemCPUs"],
  [
    { shutdownGracePeriod: '30s' },
    { shutdownGracePeriodByPodPriority: [{ priority: 0, shutdownGracePeriodSeconds: 30 }] },
    'Cannot specify both',
  ],
])('%j and %j are valid only apart', (first, second, message) => {
  expect([validate(first), validate(second)]).toEqual([null, null]);
  expect(validate({ ...first, ...second })).toContain(message);
});

test.each([
  ['1ms', true],
  ['999us', false],
  ['1s', true],
  ['1001ms', false],
])('with its own gate on, a CFS period of %s is valid: %s', (cpuCFSQuotaPeriod, isValid) => {
  const gates = { AllAlpha: false, CustomCPUCFSQuotaPeriod: true };
  expect(validate({ cpuCFSQuotaPeriod }, {}, gates) === null).toBe(isValid);
});

describe('the fields', () => {
  const HEADER = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

  test.each<[title: string, file: Fields, flags: Flags, expected: Fields]>([
    ['have defaults', {}, {}, { port: 10_250, failSwapOn: true, nodeLeaseDurationSeconds: 40 }],
    ['take a flag over the file', { maxPods: 5 }, { 'max-pods': '7' }, { maxPods: 7 }],
    ['parse a boolean flag', {}, { 'fail-swap-on': 'false' }, { failSwapOn: false }],
    ['parse a list', {}, { 'enforce-node-allocatable': '' }, { enforceNodeAllocatable: [] }],
    ['get the default for a port of 0', { port: 0 }, {}, { port: 10_250 }],
    ['keep another zero', { containerLogMaxFiles: 0 }, {}, { containerLogMaxFiles: 0 }],
  ])('%s', (_, file, flags, expected) => {
    expect(resolveFields(file, flags)).toMatchObject(expected);
  });

  test.each([
    ['kind: KubeletConfiguration', "Object 'apiVersion' is missing"],
    ['apiVersion: v1', "Object 'Kind' is missing"],
    [HEADER.replace('v1beta1', 'v1'), 'no kind "KubeletConfiguration" is registered'],
    [HEADER.replace('KubeletConfiguration', 'Pod'), 'no kind "Pod" is registered'],
  ])('are not read from %j', (text, message) => {
    expect(String(decodeKubeletFile(text))).toContain(message);
  });

  test('report unknown names, and the first wrong type in alphabetical order', () => {
    expect(
      decodeKubeletFile(`${HEADER}port: a\nmaxPods: b\nmaxPod: 1\nfailSwapOn: false`),
    ).toMatchObject({
      fields: { failSwapOn: false },
      unknownFields: ['maxPod'],
      typeError: expect.stringContaining('maxPods'),
    });
  });
});
