import type { ComponentMetadata } from '../kube/contract/contract';

/**
 * Names of the consistency cluster's hosts, events and timeline lanes. Each store has a lane named
 * as in the scenario.
 */
export const consistencyMetadata: ComponentMetadata = {
  // A host runs one node of each store, so `n1` refers to all of them.
  processes: { lab: ({ lab }) => lab?.nodes ?? [] },
  hosts: ({ lab }) => lab?.nodes ?? [],
  parties: ({ lab }) =>
    lab?.lanes.flatMap(({ name }) =>
      lab.nodes.flatMap((node) => [`${name}/${node}`, `${name}/c${node.slice(1)}`]),
    ) ?? [],
  getActiveLanes: ({ lab }) => lab?.lanes.map(({ name }) => name) ?? [],
};
