/** Compares Orrery's console with the real kubectl, and the simulated controllers with the real ones. */

import { findMismatch } from '../compare';
import { maskSettledObjects } from '../kubernetes/masks';
import type { Target } from '../target';
import { generateCommands } from './generate';
import { openOrrery } from './orrery';
import { readKubectlVersion, startRealCluster } from './realCluster';
import { formatCommand, type KubectlOutcome, type KubectlStep, maskOutcome } from './step';

function isSameState(a: readonly unknown[], b: readonly unknown[]): boolean {
  return findMismatch(maskSettledObjects(a), maskSettledObjects(b)) === null;
}

export const kubectlTarget: Target<KubectlStep, KubectlOutcome> = {
  generate: generateCommands,
  async start(programs) {
    const cluster = await startRealCluster(programs);
    const kubectlVersion = readKubectlVersion();
    return async () => {
      const playInOrrery = await openOrrery(kubectlVersion);
      return {
        async play(step) {
          const orrery = await playInOrrery(step);
          const output = await cluster.run(step);
          const objects = await cluster.settle((real) => isSameState(real, orrery.objects));
          return { real: { ...output, objects }, orrery };
        },
        close: () => cluster.reset(),
      };
    };
  },
  mask: maskOutcome,
  isRejected: ({ exit }) => exit !== 0,
  hasDiverged: ({ real, orrery }) => !isSameState(real.objects, orrery.objects),
  hasRaces: true,
  formatStep: formatCommand,
  *simplify(step) {
    for (const [index, word] of step.args.entries())
      if (/^--(?!timeout|wait)/.test(word)) yield { ...step, args: step.args.toSpliced(index, 1) };
  },
  area: 'differential',
  toVector: (name, played) => ({
    format: 'differential-kubectl/1',
    cases: [
      {
        name,
        kubectlVersion: readKubectlVersion(),
        // The earlier steps only prepare the cluster.
        steps: played.map(({ step, real }, index) => ({
          request: step,
          expect: index === played.length - 1 ? maskOutcome(real, step) : {},
        })),
      },
    ],
  }),
};
