/** The expected events are those of kube-apiserver 1.34. */

import { expect, test } from 'vitest';
import type { ApiWatch } from '../../../../../../src/sim/kube/api/api';
import { BareApi, named, PODS, podWith, TEAM } from '../bareApi';

const summarize = (events: ApiWatch['events']) =>
  events.map(({ type, object }) => `${type} ${object.metadata.name} ${object.metadata.labels?.v}`);
const label = (v: string) => ({ metadata: { labels: { v } } });

test.each<[title: string, selector: string, events: string[]]>([
  [
    'everything after its version',
    '',
    ['MODIFIED p 2', 'ADDED qp 1', 'MODIFIED p 2', 'MODIFIED p 3'],
  ],
  [
    'ADDED and DELETED as labels come and go',
    'labelSelector=v%3D2',
    ['ADDED p 2', 'MODIFIED p 2', 'DELETED p 2'],
  ],
  [
    'only the named object',
    'fieldSelector=metadata.name%3Dp',
    ['MODIFIED p 2', 'MODIFIED p 2', 'MODIFIED p 3'],
  ],
  ['all but the named object', 'fieldSelector=metadata.name!%3Dp', ['ADDED qp 1']],
  [
    'ADDED when a pod is bound to its node',
    'fieldSelector=spec.nodeName%3Dn7',
    ['ADDED p 2', 'MODIFIED p 3'],
  ],
  [
    'DELETED when a pod is no longer unscheduled',
    'fieldSelector=spec.nodeName%3D',
    ['MODIFIED p 2', 'ADDED qp 1', 'DELETED p 2'],
  ],
])('a watch gets %s, live or afterwards', (_, selector, events) => {
  const api = new BareApi();
  const { resourceVersion } = api.create(PODS, podWith({}, {}, label('1').metadata)).metadata;
  const path = `${PODS}?watch=1&resourceVersion=${resourceVersion}&${selector}`;
  const listLive = api.watch(path);
  api.must('PATCH', `${PODS}/p`, label('2'));
  api.create(PODS, podWith({}, {}, { name: 'qp', ...label('1').metadata }));
  api.create(`${TEAM}/configmaps`, named('p'));
  api.must('POST', `${PODS}/p/binding`, named('p', { target: { name: 'n7' } }));
  api.must('PATCH', `${PODS}/p`, label('3'));
  expect(summarize(listLive())).toEqual(events);
  expect(summarize(api.watch(path)())).toEqual(events);
});

test("a watch stays in its namespace, and a DELETED event has the deletion's version", () => {
  const [api, maps] = [new BareApi(), `${TEAM}/configmaps`];
  const { resourceVersion } = api.create(maps, named('m')).metadata;
  const listEvents = api.watch(`${maps}?watch=1&resourceVersion=${resourceVersion}`);
  api.create('/api/v1/namespaces/default/configmaps', named('m'));
  api.must('DELETE', `${maps}/m`);
  const events = listEvents();
  expect(events).toMatchObject([{ type: 'DELETED' }]);
  expect(Number(events[0]?.object.metadata.resourceVersion)).toBeGreaterThan(
    Number(resourceVersion),
  );
});
