/** Creates what a command gets for its turn. */

import { FileError, resolvePath } from '../files';
import { CommandError } from '../limits';
import type { CommandFrame, Context, Run, Task } from '../state';
import { createCommandFrame, fork, getEnv, pushFrame, write } from '../tasks';

export function createContext(run: Run, task: Task, frame: CommandFrame): Context {
  const [command = '', ...args] = frame.argv;
  run.charge(args.length / 4);
  const name = command.slice(command.lastIndexOf('/') + 1);
  return {
    run,
    task,
    frame,
    name,
    args,
    isGnu: run.machine.flavor === 'gnu',
    memory: { ...frame.memory },
    out: (text) => write(run, task, 1, text, true),
    err: (text) => write(run, task, 2, text),
    resolve: (file, followsLast) => resolvePath(run, task.cwd, file, followsLast),
    replace(argv, env) {
      task.frames.pop();
      const hasOwnEnv = env !== undefined || frame.hasOwnEnv === true;
      pushFrame(task, {
        ...createCommandFrame(argv, env ?? frame.env, frame.isTested),
        hasOwnEnv,
        launcher: name,
      });
      return null;
    },
    spawn(argv) {
      const child = fork(run, task);
      pushFrame(child, {
        ...createCommandFrame(argv, getEnv(task, frame)),
        hasOwnEnv: true,
        launcher: name,
      });
      return child.pid;
    },
  };
}

/** How BusyBox and the GNU tool name a file in an error; `%` is the file. */
export type Wording = readonly [busybox: string, gnu: string];

/** Runs an action on a file. On an error, prints it and returns false. */
export function tryFile(
  context: Context,
  file: string,
  wording: Wording,
  action: () => void,
): boolean {
  try {
    action();
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const subject = wording[context.isGnu ? 1 : 0].replace('%', () => file);
    context.err(`${context.name}: ${subject}: ${error.message}\n`);
    return false;
  }
}

/** Goes on after an error, as the real tools do, and returns the exit status. */
export function forEachFile(
  context: Context,
  files: readonly string[],
  wording: Wording,
  action: (file: string) => void,
): number {
  if (files.length === 0) throw new CommandError('missing operand');
  return Number(
    files.map((file) => tryFile(context, file, wording, () => action(file))).includes(false),
  );
}
