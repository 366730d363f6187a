/** Expected values follow the Kubernetes docs on images, resources and QoS classes. */

import { expect, test } from 'vitest';
import {
  applyPodDefaults,
  applyTemplateDefaults,
} from '../../../../../../src/sim/control-plane/apiserver/kinds/podDefaults';
import { getPodQos } from '../../../../../../src/sim/control-plane/apiserver/kinds/podKind';
import type { PodSpec, PodTemplate } from '../../../../../../src/sim/kube/api/types';
import { podWith } from '../bareApi';

const toSpec = (spec: object, container: object = {}) => podWith(spec, container).spec as PodSpec;
const DIGEST = `@sha256:${'a'.repeat(64)}`;

test.each([
  ['nginx', 'Always'],
  ['registry.example:5000/nginx', 'Always'],
  ['registry.example:5000/nginx:1', 'IfNotPresent'],
  ['nginx:latest-alpine', 'IfNotPresent'],
  [`nginx${DIGEST}`, 'IfNotPresent'],
  [`nginx:latest${DIGEST}`, 'Always'],
])('the pull policy of %s is %s', (image, imagePullPolicy) => {
  const { initContainers } = applyPodDefaults(toSpec({ initContainers: [{ name: 'i', image }] }));
  expect(initContainers).toMatchObject([{ imagePullPolicy }]);
});

test('a missing request is the limit, in a pod but not in a template', () => {
  const resources = { limits: { cpu: '2', memory: '1Gi' }, requests: { cpu: '0' } };
  const spec = toSpec({ initContainers: [{ name: 'i', resources }] }, { resources });
  const defaulted = [{ resources: { requests: { cpu: '0', memory: '1Gi' } } }];
  expect(applyPodDefaults(spec)).toMatchObject({
    containers: defaulted,
    initContainers: defaulted,
  });
  expect(applyTemplateDefaults({ spec } as PodTemplate).spec.containers[0]?.resources).toEqual(
    resources,
  );
});

test.each<[title: string, spec: object, defaulted: object]>([
  [
    'a grace period of zero is kept',
    { terminationGracePeriodSeconds: 0 },
    { terminationGracePeriodSeconds: 0 },
  ],
  [
    'the deprecated serviceAccount still works',
    { serviceAccount: 'a' },
    { serviceAccountName: 'a' },
  ],
  [
    'serviceAccountName wins over it',
    { serviceAccount: 'a', serviceAccountName: 'b' },
    { serviceAccount: 'b' },
  ],
  [
    'a volume without a source is an emptyDir',
    { volumes: [{ name: 'v' }] },
    { volumes: [{ emptyDir: {} }] },
  ],
  [
    "a secret's files have the mode 0644",
    { volumes: [{ name: 'v', secret: {} }] },
    { volumes: [{ secret: { defaultMode: 0o644 } }] },
  ],
])('%s', (_, spec, defaulted) => expect(applyPodDefaults(toSpec(spec))).toMatchObject(defaulted));

const BOTH = { cpu: '1', memory: '1Gi' };
const GUARANTEED = { requests: BOTH, limits: BOTH };

test.each<[title: string, spec: object, resources: object, qos: string]>([
  ['requests of zero', {}, { requests: { cpu: '0' } }, 'BestEffort'],
  ['only other resources', {}, { requests: { 'ephemeral-storage': '1Gi' } }, 'BestEffort'],
  [
    'a request in an init container',
    { initContainers: [{ resources: { requests: BOTH } }] },
    {},
    'Burstable',
  ],
  ['an init container without resources', { initContainers: [{}] }, GUARANTEED, 'Burstable'],
  ['CPU only', {}, { requests: { cpu: '1' }, limits: { cpu: '1' } }, 'Burstable'],
  [
    'a request below its limit',
    {},
    { requests: { ...BOTH, memory: '1G' }, limits: BOTH },
    'Burstable',
  ],
  [
    'equal amounts in other units',
    {},
    { requests: { ...BOTH, memory: '1073741824' }, limits: BOTH },
    'Guaranteed',
  ],
  ['equal requests and limits of its own', { resources: GUARANTEED }, {}, 'Guaranteed'],
])('a pod with %s has the QoS class of the docs', (_, spec, resources, qos) => {
  expect(getPodQos(toSpec(spec, { resources }))).toBe(qos);
});
