import { assert } from '../../base/kernel/assert';
import type { ComponentModule } from '../../kube/contract/contract';
import { loadTerminal } from '../loaders/terminalLoader';

let standalone: typeof import('./standaloneTerminal') | undefined;

const LINE_ACTION = /"do":"(kubectl|input|interrupt)"/;

function getStandalone() {
  assert(standalone !== undefined, 'the terminal is fetched before a run that uses it');
  return standalone;
}

/** The terminal of a cluster without Kubernetes. Only a run that has a shell line loads it. */
export const terminal: ComponentModule = {
  kinds: ['kubectl'],
  prepare: async (source) => {
    const text = JSON.stringify(source);
    if (!LINE_ACTION.test(text)) return;
    standalone ??= await import('./standaloneTerminal');
    await loadTerminal({ needsJq: text.includes('jq') });
    await standalone.loadExplainer(text);
  },
  createResolver: () => () => getStandalone().terminalProcess,
  getLateJoiners: (_, actions) => (LINE_ACTION.test(JSON.stringify(actions)) ? ['terminal'] : []),
  bootstrap: (cluster, seed, lateJoiners) =>
    lateJoiners.map(() => ({
      id: 'kubectl/kubectl',
      state: getStandalone().createStandaloneState(cluster, seed),
      autoStart: false,
    })),
  view: () => [],
  outcome: () => ({}),
};
