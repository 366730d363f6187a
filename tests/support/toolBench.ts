/** Runs a tool of the terminal against files in memory, without a shell or a cluster. */

import type { Entities } from '../../src/sim/base/kernel/types';
import type { Program, ProgramEffect } from '../../src/sim/clients/kubectl/cli/program';
import type { RequestResult } from '../../src/sim/clients/kubectl/types';
import type { FileEntry } from '../../src/sim/kube/component-base/files';
import type { ToolIo } from '../../src/sim/machines/tool/tool';
import type { NextCommand } from '../../src/sim/nodes/shell/types';

/** Builds the simulation's entities from the parts of their states that a test needs, by ID. */
export function toEntities(states: Readonly<Record<string, object>>): Entities {
  const entries = Object.entries(states).map(([id, state]) => [id, { state }] as const);
  const valuesWithPrefix = (prefix: string) =>
    entries.filter(([id]) => id.startsWith(prefix)).map(([, entity]) => entity);
  return Object.assign(new Map(entries), { valuesWithPrefix }) as unknown as Entities;
}

const resolve = (path: string) => (path.startsWith('/') ? path : `/root/${path}`);

/** The machine `cp-1`, with /root as the working directory. */
export class ToolBench {
  readonly files: Record<string, FileEntry> = { '/root': { kind: 'directory' } };
  readonly io: ToolIo;
  entities = toEntities({});
  stdout = '';
  stderr = '';
  /** In microseconds. A tool's pauses advance it. */
  now = 0;
  /** What the tool has asked the shell to run in its place. */
  nextCommand: NextCommand | undefined;
  /** Answers the effects other than pauses and inspections. */
  answer: (effect: ProgramEffect) => Partial<RequestResult> = () => ({});

  /** `texts` are the files by path, and `ioFields` are added to `io`. */
  constructor(texts: Readonly<Record<string, string>> = {}, ioFields: object = {}) {
    const { files } = this;
    const write = (path: string, text: string) => {
      files[resolve(path)] = { ...files[resolve(path)], kind: 'file', text };
    };
    const listPathsUnder = (folder: string) =>
      Object.keys(files).filter((path) => path.startsWith(`${resolve(folder)}/`));
    for (const [path, text] of Object.entries(texts)) write(path, text);
    this.io = {
      node: 'cp-1',
      env: {},
      kube: { epoch: 0 },
      resolve,
      write,
      read: (path: string) => files[resolve(path)]?.text,
      files: (folder: string) => listPathsUnder(folder).map((path) => path.split('/').at(-1)),
      findEntry: (path: string) => files[resolve(path)],
      getFileTree: () => ({ ...files }),
      putEntry(path: string, entry: FileEntry | null) {
        if (entry !== null) files[resolve(path)] = entry;
        else for (const removed of [resolve(path), ...listPathsUnder(path)]) delete files[removed];
      },
      now: () => this.now / 1_000,
      out: (text: string) => {
        this.stdout += text;
      },
      err: (text: string) => {
        this.stderr += text;
      },
      continueWith: (next: NextCommand) => {
        this.nextCommand = next;
      },
      ...ioFields,
    } as unknown as ToolIo;
  }

  /** Runs a program to its end, and returns its result. */
  run<T>(program: Program<T>): T {
    let step = program.next();
    while (!step.done) {
      const result = { code: 200, error: '', warnings: [], ...this.perform(step.value) };
      step = program.next(result as unknown as RequestResult);
    }
    return step.value;
  }

  private perform(effect: ProgramEffect): object {
    if (effect.kind === 'inspect') return { body: effect.read(this.entities) };
    if (effect.kind !== 'pause') return this.answer(effect);
    this.now += effect.after;
    return {};
  }
}
