import type { SimEvent, WakeBody } from '../../kernel/types';
import type { Described, Seen } from '../contract';
import { majority } from '../etcd/raft/commit';
import { sidesOf } from './sim/faults';
import { endsOf, linkKey, machineId } from './sim/links';
import { isCutBetween, type NetworkState, ruleBetween } from './sim/state';
import type { LinkView, NetworkAction, NetworkView, Zones } from './types';

const cache = new WeakMap<NetworkState, { readonly names: string; readonly view: NetworkView }>();

/**
 * The network as a bystander sees it: its cuts, its sides and what it has carried. `names` = all machines,
 * `voters` = those of which a side needs a majority.
 */
export function viewNetwork(
  net: NetworkState,
  names: readonly string[],
  voters: readonly string[],
  flapping: readonly string[],
  zones?: Zones,
): NetworkView {
  const key = `${names.join()}|${voters.join()}|${flapping.join()}`;
  const known = cache.get(net);
  if (known?.names === key) return known.view;
  const sides = sidesOf(net, names);
  const carried = carriedBy(net);
  const view: NetworkView = {
    kind: 'network',
    sides:
      sides.length < 2
        ? []
        : sides.map((side, position) => ({
            letter: String.fromCharCode(65 + position),
            members: side,
            majority:
              side.filter((name) => voters.includes(name)).length >= majority(voters.length),
            ...(!side.some((name) => voters.includes(name)) && { isVoteless: true }),
          })),
    cuts: Object.keys(net.cuts).map(endsOf),
    cutSince: net.cutSince,
    sent: [...carried.values()].reduce((sum, { sent }) => sum + sent, 0),
    dropped: [...carried.values()].reduce((sum, { dropped }) => sum + dropped, 0),
    links: names.flatMap((from) =>
      names.filter((to) => to !== from).map((to) => viewLink(net, from, to, carried)),
    ),
    flapping,
    isRaw: net.spec.raw,
    ...(zones && { zones }),
  };
  cache.set(net, { names: key, view });
  return view;
}

interface Traffic {
  sent: number;
  dropped: number;
}

/** What went from machine to machine; all that stand on one share its wires. */
function carriedBy(net: NetworkState): Map<string, Traffic> {
  const carried = new Map<string, Traffic>();
  for (const { from, to, sent, dropped } of net.uses) {
    const { machines: key, isOutside } = net.linkBetween(from, to);
    if (isOutside) continue;
    const sum = carried.get(key);
    if (sum === undefined) carried.set(key, { sent, dropped });
    else {
      sum.sent += sent;
      sum.dropped += dropped;
    }
  }
  return carried;
}

function viewLink(
  net: NetworkState,
  from: string,
  to: string,
  carried: ReadonlyMap<string, Traffic>,
): LinkView {
  const { latency, jitter, loss, duplicate, reorder } = ruleBetween(net, from, to);
  const { sent = 0, dropped = 0 } = carried.get(linkKey(machineId(from), machineId(to))) ?? {};
  const cut = isCutBetween(net, from, to);
  return { from, to, latency, jitter, loss, duplicate, reorder, cut, sent, dropped };
}

/** What happens to the wires. */
export const networkSeen: Seen = { kinds: ['network', 'you'], describe };

function describe({ body, kind, notes, to }: SimEvent): Described {
  if (to !== 'network')
    return { lane: 'you', shape: 'timer', label: `${to} ${body.type}`, visible: false };
  // Its own timers are the connections'.
  if (kind === 'timer') {
    const ends = (body as WakeBody).key.split('~').map((id) => id.slice(id.indexOf('/') + 1));
    const label = `${ends.join('–')} connection ${notes[0]?.data.state ?? 'tries again'}`;
    return { lane: 'net', shape: 'timer', label, visible: false };
  }
  // Otherwise it hears nothing but actions.
  const action = body as NetworkAction;
  const label =
    action.do === 'isolate'
      ? `${action.target} cut off`
      : action.do === 'mend'
        ? `${action.from} back`
        : action.do;
  return { lane: 'you', shape: 'user', label, visible: true };
}
