import { expect, test } from 'vitest';
import { bootCluster, openSession } from '../../machines/terminal/session';

function startPod(flags: string) {
  const { run } = openSession(bootCluster({ nodes: 1 }));
  const sh = (line: string) => run(line, 400).stdout;
  sh(`kubectl run one ${flags}; sleep 8`);
  return sh;
}

const SHOW = 'kubectl get pod one --no-headers';

test.each(['Always', 'Never'])('a new image restarts a running container under %s', (policy) => {
  const sh = startPod(`--image=nginx --restart=${policy}`);
  expect(sh(`kubectl set image pod/one one=nginx:1.27; sleep 9; ${SHOW}`)).toMatch(/Running +1 /);
  expect(sh('kubectl get pod one -o jsonpath={..containerStatuses[0].image}')).toMatch(/:1.27$/);
  expect(sh('kubectl get events')).toContain('Container one definition changed, will be restarted');
});

test('an image that does not exist takes the running container down', () => {
  const sh = startPod('--image=nginx');
  expect(sh(`kubectl set image pod/one one=nginx:broken; sleep 30; ${SHOW}`)).toMatch(
    /0\/1 +\w*ImagePull/,
  );
  expect(sh(`kubectl set image pod/one one=nginx:1.27; sleep 9; ${SHOW}`)).toMatch(/1\/1 +Running/);
});

test('a new image does not wait out the backoff of the old one', () => {
  const sh = startPod('--image=busybox');
  sh('sleep 180');
  expect(sh(`kubectl set image pod/one one=nginx; sleep 9; ${SHOW}`)).toMatch(/1\/1 +Running/);
});
