/**
 * Builds notices for flags that kubeadm sets and the user has removed, where the removal would
 * affect a real program but has no effect in the simulation. removedFlags.test.ts lists what the
 * removal of each flag does.
 */

import type { ProgramLaunch } from '../../../kube/component-base/program';
import type { ComponentName } from '../../../kube/config/machineSpec';

const CORRUPTION_CHECK = "no longer compares its data with its peers' as it starts";
const PROGRESS_INTERVAL = 'tells an idle watch of its progress every 10 min instead of every 5 s';

/** Returns, by flag, what a real program does without that flag. `tag` is the image tag. */
function getConsequences(component: ComponentName | '', tag: string): Record<string, string> {
  if (component === 'kube-controller-manager')
    return {
      'requestheader-client-ca-file':
        'asks the API server for that CA as it starts, and exits if it gets no answer',
    };
  if (component !== 'etcd') return {};
  const isBeforeEtcd36 = /^v?3\.[0-5]\./.test(tag);
  return isBeforeEtcd36
    ? {
        'experimental-initial-corrupt-check': CORRUPTION_CHECK,
        'experimental-watch-progress-notify-interval': PROGRESS_INTERVAL,
      }
    : { 'feature-gates': CORRUPTION_CHECK, 'watch-progress-notify-interval': PROGRESS_INTERVAL };
}

export function describeMissingFlags(
  component: ComponentName | '',
  { argv, tag }: Pick<ProgramLaunch<unknown>, 'argv' | 'tag'>,
): string[] {
  const givenFlags = argv.map((word) => /^--?([\w-]+)/.exec(word)?.[1]);
  return Object.entries(getConsequences(component, tag))
    .filter(([flag]) => !givenFlags.includes(flag))
    .map(
      ([flag, consequence]) =>
        `${component} runs without --${flag}, but the effect is not simulated: a real one ${consequence}`,
    );
}
