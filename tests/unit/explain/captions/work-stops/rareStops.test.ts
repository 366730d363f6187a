/** Stops and repairs that random gestures seldom or never reach, with the checks of their claims. */

import { expect, test } from 'vitest';
import { createControllerSwitch as leave } from '../../../../../src/actions/controllerSwitches';
import { createRuleAction } from '../../../../../src/actions/gateActions';
import {
  BROKEN_IMAGE,
  createApplyAction,
  SAMPLE_OBJECTS,
} from '../../../../../src/actions/sampleObjects';
import { listClaims } from '../../../../support/claims';
import { MILD_CHANGES, SEVERE_CHANGES } from '../../../../support/standingChanges';
import { testCases } from '../../../../support/testCases';
import { MAP_CHECKS } from '../map/checks';
import { playInAllViews, WORK } from './allViews';

const [QUOTA, NO_QUOTA] = [true, false].map((isOn) => createRuleAction('admission', isOn));
const [OUTAGE, NO_OUTAGE] = [true, false].map((outage) => ({ do: 'cloud', outage }));
const SERVICE = createApplyAction(SAMPLE_OBJECTS.publicService);
const DISK = createApplyAction(SAMPLE_OBJECTS.podWithDisk);
const NODE = WORK['a new node'];
const MINUS = { ...WORK['+'], replicas: 2 };
const NO_MANAGER = { do: 'crash', target: 'controller-manager' };

function apply(kind: string, { spec = {}, pod = {}, container = {} } = {}) {
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'nginx:1.27', ...container }];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const common = { selector: { matchLabels: labels }, template };
  return createApplyAction([
    { apiVersion: 'apps/v1', kind, metadata: { name: 'web' }, spec: { ...common, ...spec } },
  ]);
}

const release = (kind: string, image = 'nginx:1.28') => ({
  do: 'setImage',
  object: `${kind}/web`,
  image,
});
const stateful = (updateStrategy = {}) =>
  apply('StatefulSet', { spec: { replicas: 2, serviceName: 'web', updateStrategy } });
const probed = (probe: object) => apply('Deployment', { container: { readinessProbe: probe } });
const NO_ACCOUNT = { pod: { serviceAccountName: 'missing' } };

/** A name, the touches, the last sentence, and the seconds between the touches. */
type Case = [string, object[], RegExp, number?];

const IN_CI: Case[] = [
  [
    'a node joins beside a pending Service',
    [leave('service'), SERVICE, NODE],
    /outlet stays <pending>/,
    15,
  ],
  [
    'it gets its address',
    [OUTAGE, SERVICE, NODE, NO_OUTAGE],
    /outlet now has its load balancer/,
    1,
  ],
  [
    'a DaemonSet meets a quota',
    [QUOTA, apply('DaemonSet')],
    /quota .* web has no pod on 3 nodes/,
    2,
  ],
  [
    'a StatefulSet’s release is broken',
    [stateful(), release('statefulset', BROKEN_IMAGE)],
    /cannot pull .* web stops with 1 old pod/,
  ],
  [
    'a probe fails',
    [probed({ tcpSocket: { port: 81 } })],
    /readiness probe fails, so 1 pod is not/,
  ],
  [
    'a startup probe fails',
    [apply('Deployment', { container: { startupProbe: { tcpSocket: { port: 81 } } } })],
    /startup probe has not passed, so 1 pod is not/,
  ],
  [
    'a readiness gate is not met',
    [apply('Deployment', { pod: { readinessGates: [{ conditionType: 'example.com/ok' }] } })],
    /readiness gate is not met, so 1 pod is not/,
  ],
];

const AT_NIGHT: Case[] = [
  [
    'a container crashes',
    [apply('Deployment', { container: { image: 'busybox', command: ['sh', '-c', 'exit 1'] } })],
    /keeps exiting, so 1 pod is not/,
  ],
  ['a long outage ends', [OUTAGE, DISK, MINUS, NO_OUTAGE], /3 pods (are Ready|run)|runs on/, 140],
  ['a DaemonSet’s quota is lifted', [QUOTA, apply('DaemonSet'), NO_QUOTA], /6 pods|runs? on/],
  [
    'nobody updates a DaemonSet',
    [apply('DaemonSet'), NO_MANAGER, release('daemonset')],
    /is off, so .* 3 old pods/,
  ],
  [
    'nobody updates a StatefulSet',
    [stateful(), leave('statefulSet'), release('statefulset')],
    /left out, so .* 2 old pods/,
  ],
  ['a StatefulSet is updated', [stateful(), release('statefulset')], /5 pods|runs? on/],
  [
    'a partition keeps the old pods',
    [stateful({ rollingUpdate: { partition: 2 } }), NO_MANAGER, release('statefulset')],
    /^(?!.*rollout)/,
  ],
  [
    'a probe has yet to run',
    [probed({ tcpSocket: { port: 80 }, initialDelaySeconds: 300 })],
    /yet to run a probe, so 1 pod is not/,
  ],
  ['the provider denies a route', [MILD_CHANGES['cloudRights/routes'], NODE], /denies access/],
  [
    'the provider’s quota is full',
    [MILD_CHANGES['cloudQuota/loadBalancers'], SERVICE],
    /quota is used up/,
  ],
  ['a pod is rejected', [apply('Deployment', NO_ACCOUNT)], /ServiceAccount missing does not exist/],
  [
    'only an Event says why',
    [apply('StatefulSet', NO_ACCOUNT)],
    /ServiceAccount missing does not exist/,
  ],
  [
    'a partition goes unnoticed',
    [NO_MANAGER, SEVERE_CHANGES['cut/network']],
    /node-c is cut off, so recovery and routing wait/,
  ],
];

testCases([...IN_CI, ...AT_NIGHT], (it) => IN_CI.includes(it))(
  'every view ends truly when %s',
  (_name, touches, ending, gapSeconds = 10) => {
    const { history, views } = playInAllViews(touches, gapSeconds);
    const readMoment = (at: number, count = history.getEventCountAt(at)) =>
      Object({ history, at, world: history.worldAt(count) });
    for (const { name, last, story } of views) {
      expect.soft(last, name).toMatch(ending);
      expect.soft(story.replace(last, ''), name).not.toContain('not done yet');
    }
    for (const { claim = [], at, eventCount } of views[0].captions)
      for (const [{ key, values }] of listClaims(claim, [])) {
        if (!key.startsWith('workStops.')) continue;
        const check = MAP_CHECKS[key];
        expect.soft(check(values, readMoment(at, eventCount)), key).toBe(true);
        if (
          /stillWaits|podRejected|noRights|cloudQuotaFull|cannotCross|probeFails|notStarted|gateUnmet/.test(
            key,
          )
        )
          expect.soft(check(values, readMoment(21e6)), `${key} at the start`).toBe(false);
      }
  },
);

test('a pod whose disk is not made yet waits for the driver, not for the scheduler', () => {
  for (const { name, story, last } of playInAllViews([OUTAGE, DISK, MINUS, NO_OUTAGE], 9).views) {
    expect.soft(story, name).toContain('The CSI driver waits for its next retry');
    expect.soft(last, name).toMatch(/3 pods (are Ready|run)|runs on/);
  }
});
