import { expect, test } from 'vitest';
import {
  checkPressureAdmission,
  INITIAL_EVICTION_STATE,
} from '../../../../../src/sim/nodes/kubelet/evictionManager';
import { checkPodAdmission } from '../../../../../src/sim/nodes/kubelet/nodeAdmission';
import { node, pod, RELEASE, spec, status, tainted, WEB } from '../../../../support/kubeObjects';

const requesting = (requests: object) =>
  spec({ containers: [{ name: 'app', resources: { requests } }] });
const hostPort = spec({
  containers: [{ name: 'app', ports: [{ containerPort: 80, hostPort: 80 }] }],
});
const TOLERANT = spec({ tolerations: [{ operator: 'Exists' }] });

test.each<[title: string, ofPod: object, ofNode: object, reason?: string]>([
  ['a pod that fits exactly is admitted', requesting({ cpu: '1' }), {}],
  ['too little memory is OutOfmemory', requesting({ memory: '2Gi' }), {}, 'OutOfmemory'],
  ['too many pods are OutOfpods', {}, status({ allocatable: { pods: '1' } }), 'OutOfpods'],
  [
    'an extended resource that the node does not advertise is ignored',
    requesting({ 'a.io/gpu': '1' }),
    {},
  ],
  [
    'one that it advertises is checked',
    requesting({ 'a.io/gpu': '2' }),
    status({ allocatable: { 'a.io/gpu': '1' } }),
    'OutOfa.io/gpu',
  ],
  ['a nodeSelector applies to a bound pod', spec({ nodeSelector: WEB }), {}, 'NodeAffinity'],
  ['a host port is taken once', hostPort, {}, 'NodePorts'],
  ['a NoSchedule taint does not apply to a bound pod', {}, tainted('k', 'NoSchedule')],
  ['a NoExecute taint does', {}, tainted('k', 'NoExecute'), 'TaintToleration'],
  ['a tolerated NoExecute taint does not', TOLERANT, tainted('k', 'NoExecute')],
])('%s', (_, ofPod, ofNode, reason) => {
  const host = node('n1', status({ allocatable: { cpu: '1', memory: '1Gi', pods: '9' } }), ofNode);
  expect(checkPodAdmission(pod('a', ofPod), [pod('b', hostPort)], host, RELEASE)?.reason).toBe(
    reason,
  );
});

test.each([
  ['MemoryPressure', 'BestEffort', {}, false],
  ['MemoryPressure', 'Burstable', {}, true],
  ['MemoryPressure', 'BestEffort', TOLERANT, true],
  ['DiskPressure', 'Guaranteed', TOLERANT, false],
  ['DiskPressure', 'BestEffort', spec({ priority: 2_000_000_000 }), true],
  ['DiskPressure', 'BestEffort', spec({ priority: 1_000_000_000 }), false],
])('under %s a %s pod with %j is admitted: %s', (type, qosClass, fields, isAdmitted) => {
  const pressure = { ...INITIAL_EVICTION_STATE, conditions: { [type]: 0 } };
  expect(checkPressureAdmission(pressure, pod('a', status({ qosClass }), fields)) === null).toBe(
    isAdmitted,
  );
});
