import { expect, test } from 'vitest';
import { checkExpectation, type Outcome } from '../../../../src/scenario/run/outcome';

const outcome = { pods: { ready: 3, labels: { 'app=web': { ready: 3 } } } } as unknown as Outcome;

test.each([
  ['pods.labels.app=web.redy', 'did you mean "ready"?'],
  ['pod.ready', 'did you mean "pods"?'],
  ['pods.something', undefined],
  ['pods.ready', undefined],
])('the hint for the expectation path %s is %s', (path, hint) => {
  expect(checkExpectation({ path, equals: 4 } as never, outcome).hint).toBe(hint);
});
