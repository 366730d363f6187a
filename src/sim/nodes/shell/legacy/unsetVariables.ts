/** Before engine 16, a mistake in an expansion ended the whole line, even from a pipe or `$(...)`. */

import type { Run, Task } from '../state';
import { writeShellError } from '../tasks';

const UNSET_HINT = ' is not set; set it with NAME=VALUE, or put the text in single quotes';

/** Prints the error and sets the status. Returns the task that the error ends. */
export function reportLegacyError(run: Run, task: Task, message: string): Task {
  writeShellError(run, task, message.replace(/: unbound variable$/, UNSET_HINT));
  task.status = 2;
  return run.state.tasks[0] ?? task;
}
