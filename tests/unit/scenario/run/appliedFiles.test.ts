import { expect, test } from 'vitest';
import type { Action } from '../../../../src/actions/registry';
import type { Scenario } from '../../../../src/scenario/format/types';
import { attachAppliedFiles } from '../../../../src/scenario/run/appliedFiles';

const APPLY = 'kubectl apply -f a.yaml';
const toLine = (command: string): Action => ({ do: 'kubectl', command });
const touch = {
  do: 'apply',
  objects: [{ kind: 'PriorityClass' }, { metadata: { name: 'a' } }],
} as Action;

test.each([
  ['pwd', APPLY, true],
  ['pwd', 'cat ./a.yaml', true],
  ['pwd', 'ls -l', true],
  [APPLY, APPLY, true],
  ['ssh cp-1', APPLY, true],
  ['pwd', 'cat data.yaml', false],
  ['ssh cp-1', 'ls', false],
  ['vi a.yaml', APPLY, false],
  ['cat b >a.yaml', APPLY, false],
])('after `%s` and a touch, `%s` brings the file: %s', (earlier, command, hasFile) => {
  const actions = [toLine(earlier), touch].map((action, at) => ({ at, action }));
  const scenario = { timeline: [] } as unknown as Scenario;
  const files = { 'a.yaml': 'kind: PriorityClass\n---\nmetadata:\n  name: a\n' };
  expect(attachAppliedFiles(toLine(command), { scenario, actions })).toEqual({
    ...toLine(command),
    ...(hasFile && { files }),
  });
});
