import { beforeEach, type RunnerTask } from 'vitest';
import { hasTurn, NIGHTLY_TURNS } from '../support/rotation';

const isNightly = (task: RunnerTask) => task.tags?.includes('nightly');

/** The tests of a nightly `describe` may depend on each other, so they share its turn. */
function findTaggedTask(task: RunnerTask): RunnerTask {
  return task.suite && isNightly(task.suite) ? findTaggedTask(task.suite) : task;
}

beforeEach(({ task, skip }) => {
  if (isNightly(task) && !hasTurn(findTaggedTask(task).fullName, NIGHTLY_TURNS))
    skip('runs on another night');
});
