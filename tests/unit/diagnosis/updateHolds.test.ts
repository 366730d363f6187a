import { expect, test } from 'vitest';
import { followsTemplate } from '../../../src/diagnosis/workloads/updateHolds';

test.each([
  [0, [false, false, true, true]],
  [1, [false, false, false, true]],
])('with a partition of 2, pods from ordinal %i + 2 follow the template', (start, expected) => {
  const set = {
    kind: 'StatefulSet',
    spec: { ordinals: { start }, updateStrategy: { rollingUpdate: { partition: 2 } } },
  };
  const pods = [0, 1, 2, 3].map((ordinal) => ({ metadata: { name: `db-${ordinal}` } }));
  expect(pods.map((pod) => followsTemplate(Object(set), Object(pod)))).toEqual(expected);
});
