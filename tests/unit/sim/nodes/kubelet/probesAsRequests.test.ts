/** An HTTP probe gets the answer that a user's request would get. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { resolveImage } from '../../../../../src/sim/nodes/kubelet/runtime/containerImage';
import { DEFAULT_NAMESPACE, PodCluster } from './podCluster';

const images = {
  caller: { perRequest: { calls: ['prices'] } },
  slow: { perRequest: { cpu: '2s' } },
  quick: { perRequest: { cpu: '10ms' } },
};
const TIMEOUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

function probedPod(image: string, probe: object = {}, field = 'readinessProbe'): object {
  const fields = { [field]: { httpGet: { port: 80 }, periodSeconds: 1, ...probe } };
  return { containers: [{ name: 'app', image, resources: { limits: { cpu: '1' } }, ...fields }] };
}

test.each(['Readiness', 'Liveness', 'Startup'])('%s: a failed call gives 503', (type) => {
  const cluster = new PodCluster({ images }).start(
    probedPod('caller', {}, `${type.toLowerCase()}Probe`),
  );
  expect(cluster.messages('Unhealthy')).toContain(
    `${type} probe failed: HTTP probe failed with statuscode: 503`,
  );
});

test('a pod is ready only while the Service that it calls answers', () => {
  const cluster = new PodCluster({ images }).start(probedPod('caller'));
  expect(cluster.status()?.ready).toBe(false);
  const labels = { app: 'prices' };
  cluster.add('Service', 'prices', { spec: { selector: labels, ports: [{ port: 80 }] } });
  cluster.start(probedPod('nginx'), 8, { name: 'prices', labels });
  expect(cluster.status()?.ready).toBe(true);
  cluster.request('DELETE', `${DEFAULT_NAMESPACE}/services/prices`);
  cluster.runFor(6);
  expect(cluster.status()?.ready).toBe(false);
});

test('a call costs the called pod one answer, however many probes it has skipped', () => {
  const labels = { app: 'prices' };
  const cluster = new PodCluster({ images })
    .add('Service', 'prices', { spec: { selector: labels, ports: [{ port: 80 }] } })
    .start(probedPod('nginx'), 40, { name: 'prices', labels })
    .start(probedPod('caller'));
  const { programs = {} } = resolveImage(cluster.kubelet.spec.images, 'nginx').record;
  const server = Object.values(programs).find(({ site }) => site) ?? expect.fail('no web server');
  // Each answer reads this field once.
  const answers = vi.spyOn(server, 'accessLog', 'get');
  onTestFinished(() => answers.mockRestore());
  cluster.runFor(10);
  expect(answers).toHaveBeenCalledTimes(10);
});

test('a slow answer fails unless the probe waits for it', () => {
  expect(
    new PodCluster({ images }).start(probedPod('slow')).messages('Unhealthy').at(-1),
  ).toContain(TIMEOUT);
  expect(
    new PodCluster({ images }).start(probedPod('slow', { timeoutSeconds: 3 })).status()?.ready,
  ).toBe(true);
});

test.each([
  [10, false],
  [500, true],
])('with %i requests a second, a healthy pod is restarted: %s', (weight, isRestarted) => {
  const labels = { app: 'web' };
  const cluster = new PodCluster({ images })
    .add('Service', 'web', { spec: { selector: labels, ports: [{ port: 80 }] } })
    .start(probedPod('quick', {}, 'livenessProbe'), 6, { labels });
  cluster.runAction({
    do: 'traffic',
    service: 'web',
    namespace: 'default',
    path: '/',
    rate: 1,
    weight,
  });
  cluster.runFor(20);
  expect(cluster.exit() !== undefined).toBe(isRestarted);
});

test('a probe of a port name that does not exist never succeeds', () => {
  const cluster = new PodCluster({ images }).start(
    probedPod('nginx', { httpGet: { port: 'web' } }),
  );
  expect(cluster.status()?.ready).toBe(false);
  expect(cluster.messages('Unhealthy')[0]).toContain('strconv.Atoi: parsing "web": invalid syntax');
});
