/** Compiles scenarios for viteScenarios.ts, while the main thread and the bundler go on. */

import { parentPort, workerData } from 'node:worker_threads';
import { API_DESCRIPTIONS } from './descriptions/apiDescriptions';
import { listStoredStarts } from './precomputedFiles';
import { generateModule, type ModuleRequest } from './scenarioModules';

/** The code of the modules that the workers' bundles wait for. It is sent before any reply. */
export interface DataModules {
  readonly descriptions: string;
  readonly storedStarts: string;
}

export type ThreadRequest = ModuleRequest & { readonly id: number };
export type ThreadReply = { readonly id: number } & ({ code: string } | { error: string });

const { engineHash }: { engineHash: string | null } = workerData;
const starts = engineHash === null ? [] : listStoredStarts(engineHash);
const files = starts.map(({ key, until, name }) => ({ key, until, name }));
parentPort?.postMessage({
  descriptions: `export const API_DESCRIPTIONS = ${JSON.stringify(API_DESCRIPTIONS)};`,
  storedStarts: `export const STORED_START_FILES = ${JSON.stringify(files)};`,
} satisfies DataModules);

parentPort?.on('message', async ({ id, ...request }: ThreadRequest) => {
  const reply: ThreadReply = await generateModule(request, engineHash).then(
    (code) => ({ id, code }),
    (error: unknown) => ({ id, error: error instanceof Error ? error.message : String(error) }),
  );
  parentPort?.postMessage(reply);
});
