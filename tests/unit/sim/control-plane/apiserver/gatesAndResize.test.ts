/** Replays requests that were recorded from a real kube-apiserver. */

import { expect, test } from 'vitest';
import type { RequestOptions } from '../../../../../src/sim/kube/client/apiClient';
import { KubeCluster } from '../../../../support/kubeCluster';
import recorded from './recorded/gatesAndResize.json' with { type: 'json' };

interface Step {
  readonly method: string;
  readonly path: string;
  readonly body?: object;
  readonly expected: object;
}

const CLUSTER = { nodes: [], etcd: { members: 1 } };
const STRATEGIC_PATCH = { 'content-type': 'application/strategic-merge-patch+json' };

function summarize(code: number, body: unknown): object {
  const { kind, message, metadata, spec } = Object(body);
  if (code >= 400) return { code, message };
  if (kind !== 'Pod') return { code, tolerance: spec?.behavior?.scaleUp.tolerance };
  const containers = [...(spec.initContainers ?? []), ...spec.containers].map(
    ({ name, image, resources, resizePolicy, restartPolicy, restartPolicyRules }) => ({
      ...{ name, image, resources, resizePolicy, restartPolicy, restartPolicyRules },
    }),
  );
  return { code, generation: metadata.generation, labels: metadata.labels, containers };
}

function replay(steps: readonly Step[], settings: object): void {
  const cluster = new KubeCluster({ cluster: CLUSTER, ready: 5, ...settings });
  for (const [i, { method, path, body, expected }] of steps.entries()) {
    const headers = method === 'PATCH' ? STRATEGIC_PATCH : {};
    const response = cluster.request(method as RequestOptions['method'], path, body, headers);
    expect.soft(summarize(response.code, response.body), `${i}: ${path}`).toEqual(expected);
  }
}

test('1.34 drops or accepts what its gates do not enable', () => {
  replay(recorded.gatesOff, {});
});

test.each([
  ['1.34 with the gates turned on', { featureGates: recorded.featureGates }],
  [
    '1.36 by default',
    { kubeVersion: '1.36', featureGates: { RestartAllContainersOnContainerExits: false } },
  ],
])('%s applies the gated rules', (_name, settings) => {
  replay(recorded.gatesOn, settings);
});

test('a resize is validated as by the real server', () => {
  replay(recorded.resize, {});
});
