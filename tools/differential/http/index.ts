/** Compares Orrery's API server with a real one that runs without controllers. */

import { setTimeout as sleep } from 'node:timers/promises';
import { findMismatch } from '../compare';
import { startControlPlane } from '../kubernetes/controlPlane';
import { applyEdits, listRemovals } from '../kubernetes/edits';
import { maskValue } from '../kubernetes/masks';
import type { Target } from '../target';
import { generateRequests } from './generate';
import { openOrrery } from './orrery';
import { type HttpOutcome, HttpSide, type HttpStep, SETUP } from './step';

/** Resources whose status is written by controllers inside the API server. */
const RECONCILED = /customresourcedefinitions|apiservices|flowschemas|prioritylevel/;
/** Resources that admission and authorization read from a cache. */
const CACHED =
  /namespaces(\/[^/]+)?$|limitranges|quotas|serviceaccounts|classes|rbac|admission|cidrs/;
const SETTLE_MS = { reconciled: 400, cached: 30 };

async function settle({ path }: HttpStep): Promise<void> {
  const [resourcePath = ''] = path.split('?');
  if (RECONCILED.test(resourcePath)) await sleep(SETTLE_MS.reconciled);
  else if (CACHED.test(resourcePath)) await sleep(SETTLE_MS.cached);
}

export const httpTarget: Target<HttpStep, HttpOutcome> = {
  generate: generateRequests,
  async start(programs) {
    const { client, store } = await startControlPlane(programs);
    await client.require(SETUP);
    await sleep(SETTLE_MS.reconciled);
    await store.save();
    return async () => {
      const real = new HttpSide(client, settle);
      const orrery = await openOrrery();
      return {
        async play(step) {
          const outcomes = await Promise.all([real.play(step), orrery.side.play(step)]);
          return { real: outcomes[0], orrery: outcomes[1] };
        },
        async close() {
          await orrery.close();
          while (await store.restore()) await sleep(SETTLE_MS.cached);
        },
      };
    };
  },
  mask: maskValue,
  isRejected: ({ code }) => code >= 400,
  hasDiverged: ({ step, real, orrery }) =>
    step.method !== 'GET' &&
    !(step.object === undefined && step.path.endsWith('dryRun=All')) &&
    (real.code < 400 !== orrery.code < 400 ||
      findMismatch(maskValue(real.stored), maskValue(orrery.stored)) !== null),
  formatStep: ({ method, path, headers, body, edits }) =>
    [method, path, headers, edits ?? body]
      .flatMap((part) => (typeof part === 'object' ? JSON.stringify(part) : (part ?? [])))
      .join(' '),
  *simplify(step) {
    const [path = '', query] = step.path.split('?');
    const { edits = [], body } = step;
    if (query !== undefined) yield { ...step, path };
    for (const index of edits.keys()) yield { ...step, edits: edits.toSpliced(index, 1) };
    if (step.edits === undefined && typeof body === 'object')
      for (const removal of listRemovals(body))
        yield { ...step, body: applyEdits(body, [removal]) };
  },
  area: 'differential',
  toVector: (name, played) => ({
    format: 'differential-http/1',
    cases: [
      { name, steps: played.map(({ step, real }) => ({ request: step, expect: maskValue(real) })) },
    ],
  }),
};
