/**
 * The round buttons (handles) on a ring of machines, as in the Raft picture: switch a host off or
 * on, isolate or reconnect it, and cut or repair one network link (wire).
 */

import { getPowerAction } from '../../../actions/powerButtons';
import type { Action } from '../../../actions/registry';
import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { getSlotMachine } from '../../../sim/kube/config/etcdSlots';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createRoundHandle } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { centerArea, getPointBetween } from '../../hosts/ringGeometry';
import type { RaftTexts } from '../raftTexts';
import { type Connectivity, findPartitionSide, isCutOff, isWireCut } from '../raftWorld';

type Host = Point & Pick<MemberView, 'name' | 'status'>;

export interface HostRing {
  readonly hosts: readonly Host[];
  readonly network: Connectivity | null;
  readonly texts: RaftTexts['handles'];
  readonly fontSize: number;
}

/** A finger's target of 44 pixels must leave a host's center free, where a tap inspects it. */
const MIN_CORNER_X = 26;

/** For each edge of a host, the directions of the corners that have power and the scissors. */
const CORNERS = {
  top: { power: { x: 1, y: -1 }, cut: { x: -1, y: -1 } },
  bottom: { power: { x: 1, y: 1 }, cut: { x: -1, y: 1 } },
  left: { power: { x: -1, y: -1 }, cut: { x: -1, y: 1 } },
  right: { power: { x: 1, y: -1 }, cut: { x: 1, y: 1 } },
};

export type HandleEdge = keyof typeof CORNERS;

/** `corner` is how far a handle is from the host's center. */
export function layoutHostHandles(
  ring: HostRing,
  host: Host,
  corner: Point,
  edge: HandleEdge = 'top',
): Mark[] {
  // The handles act on a whole machine, so only its first member has them.
  if (getSlotMachine(host.name) !== host.name) return [];
  const locate = ({ x, y }: Point) => ({
    x: host.x + x * Math.max(MIN_CORNER_X, corner.x),
    y: host.y + y * corner.y,
  });
  const power = createPowerHandle(ring, host, locate(CORNERS[edge].power));
  if (ring.hosts.length < 2) return [power];
  return [power, createCutHandle(ring, host, locate(CORNERS[edge].cut))];
}

/** The part of its box that a round handle covers, roughly. */
export function getCore(handle: Area): Area {
  return centerArea(getCenter(handle), 0.88 * handle.width);
}

function createPowerHandle({ texts, fontSize }: HostRing, { name, status }: Host, at: Point): Mark {
  const actions: Record<Host['status'], Action> = {
    running: getPowerAction(name, false),
    stopped: getPowerAction(name, true),
    paused: { do: 'resume', target: name },
  };
  const kind = status === 'running' ? 'switchOff' : 'switchOn';
  const item = { id: `power/${name}`, label: texts[kind](name), action: actions[status] };
  return createRoundHandle(kind, item, at, fontSize);
}

function createCutHandle(ring: HostRing, { name }: Host, at: Point): Mark {
  const { hosts, network, texts, fontSize } = ring;
  const id = `cut/${name}`;
  if (!isCutOff(network, hosts, name)) {
    const action: Action = { do: 'isolate', target: name };
    return createRoundHandle('cut', { id, label: texts.cutOff(name), action }, at, fontSize);
  }
  // If several hosts are cut off together, heal all: reconnecting one leaves a partial partition.
  const isAlone = (findPartitionSide(ring, name)?.members.length ?? 1) === 1;
  const action: Action = isAlone
    ? { do: 'reconnect', from: name, to: null, oneWay: false }
    : { do: 'heal' };
  const label = isAlone ? texts.reconnect(name) : texts.healAll;
  return createRoundHandle('heal', { id, label, action }, at, fontSize);
}

/** Adds a button to each chosen link, and to each cut link between hosts that are not isolated. */
export function layoutWireHandles(ring: HostRing, isChosen: (link: string) => boolean): Mark[] {
  const { hosts, network, texts, fontSize } = ring;
  const cutOff = hosts.filter(({ name }) => isCutOff(network, hosts, name));
  return hosts.flatMap((a, i) =>
    hosts.slice(i + 1).flatMap((b, skipped) => {
      const [from, to] = [a.name, b.name];
      if (getSlotMachine(from) !== from || getSlotMachine(to) !== to) return [];
      const isCut = isWireCut(network, from, to);
      const needsHealing = isCut && !cutOff.includes(a) && !cutOff.includes(b);
      if (!needsHealing && !isChosen(`link/${from}-${to}`)) return [];
      const action: Action = { do: isCut ? 'reconnect' : 'cut', from, to, oneWay: false };
      const label = isCut ? texts.healWire(from, to) : texts.cutWire(from, to);
      // The wires between opposite hosts all meet in their middles.
      const isDiameter = 2 * (skipped + 1) === hosts.length;
      const at = getPointBetween(a, b, isDiameter ? 0.35 : 0.5);
      const item = { id: `cut/${from}-${to}`, label, action };
      return createRoundHandle(isCut ? 'heal' : 'cut', item, at, fontSize);
    }),
  );
}
