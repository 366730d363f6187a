import type { Names } from '../contract';

/** Each store has a lane of the timeline, called as the document calls the store. */
export const laboratoryNames: Names = {
  // A machine runs a node of each store: `n1` is all of them.
  processes: { lab: ({ lab }) => lab?.nodes ?? [] },
  machines: ({ lab }) => lab?.nodes ?? [],
  parties: ({ lab }) =>
    lab?.lanes.flatMap(({ name }) =>
      lab.nodes.flatMap((node) => [`${name}/${node}`, `${name}/c${node.slice(1)}`]),
    ) ?? [],
  ownLanes: ({ lab }) => lab?.lanes.map(({ name }) => name) ?? [],
};
