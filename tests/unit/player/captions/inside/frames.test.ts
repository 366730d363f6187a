/** What the opened pictures draw at the end of a story. */

import { expect, test } from 'vitest';
import { createApplyAction, createDeleteAction } from '../../../../../src/actions/sampleObjects';
import { bootPicture, playPresses } from '../../../../support/gestures';
import { readFacts } from '../map/facts';
import { OBJECTS, PROVIDER } from './pictures';

const booted = bootPicture(OBJECTS);

function play(picture, presses) {
  const { history, until: at } = playPresses(picture, booted, presses);
  const marks = picture.draw(history, at, () => 0);
  return {
    facts: readFacts({ history, at, world: history.worldAt(history.getEventCountAt(at)) }),
    listTexts: (start: string) =>
      marks
        .filter(({ key }) => key.startsWith(start))
        .flatMap(({ texts = [] }) => texts.map(({ text }) => text)),
  };
}

test('a ReplicaSet without its controller shows the pod that it lacks', () => {
  const { listTexts } = play(OBJECTS, [
    [22, 'leave/replicaSet'],
    [45, 'release/'],
  ]);
  expect(listTexts('replicaset/').filter((text) => !text.startsWith('ReplicaSet'))).toEqual([
    'wants 3, has 3',
    'wants 1, has 0',
    'missing',
  ]);
  expect(listTexts('controller/replicaSet')).toContain('left out of --controllers');
});

test('without its manager, the cloud shows an uninitialized node and a Service that cannot go', () => {
  const { listTexts } = play(PROVIDER, [
    [22, 'power/cloud'],
    [23, 'add-machine'],
    [24, 'remove/service/'],
  ]);
  expect(listTexts('kubelet/node-d')).toContain('uninitialized');
  expect(listTexts('service/')).toEqual(['shop: Terminating']);
});

test('users are not served while their Service has pods but no load balancer', () => {
  const spec = { type: 'LoadBalancer', selector: { app: 'shop' }, ports: [{ port: 80 }] };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'shop' }, spec };
  const presses = [
    [22, createDeleteAction('service/shop')],
    [24, 'outage/'],
    [25, createApplyAction([service])],
  ];
  const { facts } = play(PROVIDER, presses);
  expect([facts.endpoints.length, facts.shownUsers]).toEqual([3, 'none served']);
  expect(play(PROVIDER, [...presses, [35, 'outage/']]).facts.shownUsers).toBe('all served');
});
