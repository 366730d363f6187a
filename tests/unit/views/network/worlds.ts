import type { LinkView, NetworkView } from '../../../../src/sim/base/network/types';
import { readRaftWorld } from '../../../../src/views/etcd/raftWorld';
import type { Point } from '../../../../src/viz/geometry';
import { WORLDS as RAFT } from '../etcd/ring/worlds';
import { createLinkViews } from './links';

/** Small fixed networks for the reference pictures. */
interface Picture {
  readonly world: ReturnType<typeof readRaftWorld>;
  readonly selection: string | null;
  readonly group: readonly string[];
  readonly stroke: readonly Point[];
}
const NAMES = ['e1', 'e2', 'e3', 'e4', 'e5'];

function createNetwork(
  links: Readonly<Record<string, Partial<LinkView>>>,
  overrides: Partial<NetworkView> = {},
): NetworkView {
  const all = createLinkViews(NAMES, links);
  return {
    kind: 'network',
    sides: [],
    cuts: all.filter(({ cut }) => cut).map(({ from, to }) => ({ from, to })),
    cutSince: null,
    sent: 700,
    dropped: 0,
    links: all,
    flapping: [],
    isRaw: false,
    ...overrides,
  };
}

function createPicture(view: NetworkView, rest: Partial<Picture> = {}): Picture {
  const members = (RAFT['two-leaders'] ?? []).filter(({ kind }) => kind === 'member');
  const world = readRaftWorld({ values: () => [...members, view] });
  return { world, selection: null, group: [], stroke: [], ...rest };
}

const SIDES: NetworkView['sides'] = [
  { letter: 'A', members: ['e1', 'e2'], majority: false },
  { letter: 'B', members: ['e3', 'e4', 'e5'], majority: true },
];
const across = Object.fromEntries(
  SIDES.flatMap((a) =>
    SIDES.filter((b) => b !== a).flatMap((b) =>
      a.members.flatMap((from) =>
        b.members.map((to) => [`${from}>${to}`, { cut: true, sent: 9, dropped: 9 }]),
      ),
    ),
  ),
);
const far = { latency: { kind: 'uniform', min: 30_000, max: 36_000 } } as const;

export const PICTURES: Readonly<Record<string, Picture>> = {
  whole: createPicture(createNetwork({})),
  cut: createPicture(createNetwork(across, { sides: SIDES, cutSince: 2_480_000 }), {
    selection: 'etcd/e1',
  }),
  /** One direction is cut, one link is selected, one link is slow, and one member is flapping. */
  uneven: createPicture(
    createNetwork(
      { 'e1>e2': { cut: true }, 'e3>e4': far, 'e4>e3': far, 'e4>e5': { loss: 0.3 } },
      { flapping: ['e5'] },
    ),
    { selection: 'link/e2-e3' },
  ),
  cutting: createPicture(createNetwork({}), {
    group: ['e3', 'e4', 'e5'],
    stroke: [
      { x: 240, y: 20 },
      { x: 240, y: 400 },
    ],
  }),
  choosing: createPicture(createNetwork({}), { group: ['e1', 'e3'] }),
};
