import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { tuneForWorkerThreads } from '../../src/cli/v8Flags.ts';
import { bundleForNode } from './importBundled.ts';
import type { ModuleRequest } from './scenarioModules.ts';
import type { DataModules, ThreadReply, ThreadRequest } from './scenarioThread.ts';

/** The main thread's side of scenarioThread.ts. */
export interface ScenarioCompiler {
  readonly dataModules: Promise<DataModules>;
  compile(request: ModuleRequest): Promise<string>;
  close(): Promise<unknown>;
}

/** `engineHash` is null for the development server, which has no precomputed files. */
export async function startScenarioCompiler(engineHash: string | null): Promise<ScenarioCompiler> {
  const script = await bundleForNode('tools/build/scenarioThread.ts');
  tuneForWorkerThreads();
  const thread = new Worker(script, { execArgv: [], workerData: { engineHash } });
  const dataModules = once(thread, 'message').then(([modules]): DataModules => modules);
  const waiting: ((reply: ThreadReply) => void)[] = [];
  thread.on('message', (reply: ThreadReply) => waiting[reply.id]?.(reply));
  return {
    dataModules,
    compile: (request) =>
      new Promise((resolve, reject) => {
        const id = waiting.length;
        waiting.push((reply) =>
          'code' in reply ? resolve(reply.code) : reject(new Error(reply.error)),
        );
        thread.postMessage({ ...request, id } satisfies ThreadRequest);
      }),
    close: () => thread.terminate(),
  };
}
