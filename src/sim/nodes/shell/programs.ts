/** A command that the shell's caller runs: a program of the image, or a tool of the terminal. */

import { getBaseName } from './files';
import { checkLength, getLimits } from './limits';
import { createLogin, logIn, readsKeyboard } from './sessions';
import type { Context, Outcome } from './state';
import {
  createCommandFrame,
  createPipe,
  fork,
  getEnv,
  pushFrame,
  readInput,
  sendRequest,
  stopLine,
} from './tasks';
import type { ProgramReply } from './types';

/** In the body of `while read`, only a program with such an argument takes the loop's input. */
const INPUT_ARGUMENT = /^(-|-f-|-\S+=-|-t?it?|--stdin|txn)$/;

/** What starting a tool costs, so that recursion through tools ends too. */
const PROGRAM_UNITS = 2_000;

/** `isLast`: nothing follows the command in its task. */
export function startProgram(context: Context, isLast: boolean): Outcome {
  const { run, task, frame, memory, args } = context;
  const request = {
    kind: 'program',
    argv: frame.argv,
    env: getEnv(task, frame),
    cwd: task.cwd,
    isMain: task === run.state.tasks[0] && isLast,
  } as const;
  // Of a pod's programs, only etcdctl reads its input.
  if (run.hosts === undefined && getBaseName(frame.argv[0] ?? '') !== 'etcdctl')
    return sendRequest(run, request);
  const fd = task.fds[0];
  const hasPipe = fd?.kind === 'reader' && fd.pipe !== 0;
  const outer = task.frames.at(-2);
  const isRedirected = outer?.kind === 'redirects' && outer.fds[0] !== fd;
  if (hasPipe && (isLast || isRedirected || args.some((arg) => INPUT_ARGUMENT.test(arg)))) {
    const text = readInput(run, task, 'lines');
    memory.stdin = `${memory.stdin ?? ''}${text ?? ''}`;
    checkLength(memory.stdin.length, getLimits(run.machine).input);
    if (text !== '') return { kind: 'input' };
  }
  memory.isProgram = 1;
  run.charge(PROGRAM_UNITS);
  return sendRequest(run, {
    ...request,
    ...(memory.stdin !== undefined && { stdin: `${memory.stdin}` }),
    substituted: run.state.substituted,
    followsCommand: run.state.commands > 1 && (!hasPipe || isRedirected),
  });
}

export function finishProgram(context: Context, reply: ProgramReply): Outcome {
  const { run, task, frame, memory } = context;
  context.out(reply.stdout ?? '');
  context.err(reply.stderr ?? '');
  if (reply.unsimulated) stopLine(run, reply.unsimulated, reply.code || 125);
  if (reply.next === undefined) return reply.code;
  const { host, argv, hasNoInput } = reply.next;
  const login = host === undefined ? undefined : createLogin(host);
  if (argv.length === 0 && readsKeyboard(run, task)) {
    logIn(task, login);
    return 0;
  }
  const input = hasNoInput ? '' : memory.stdin || undefined;
  const child = fork(
    run,
    task,
    input === undefined ? {} : { 0: { kind: 'reader', pipe: createPipe(run, `${input}`) } },
  );
  Object.assign(child, login);
  pushFrame(child, createCommandFrame(argv.length === 0 ? ['bash'] : argv, login ? {} : frame.env));
  memory.shell = child.pid;
  return { kind: 'children', pids: [child.pid] };
}
