/** The wires from the endpoint to the API servers and the workers, and those between etcd's members. */

import type { Area } from '../../viz/geometry';
import { createFlowMark } from '../../viz/kit/flow';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark, type LinkItem } from '../../viz/kit/link';
import { assignLayer, type Mark } from '../../viz/marks';
import { across, down } from '../map/mapGeometry';
import type { MachinesContext } from './layoutMachine';
import type { MachinesGeometry } from './machinesGeometry';
import type { ComponentSlot } from './machinesModel';

type PlacedSlot = Area & { readonly slot: ComponentSlot };

const getBottom = ({ y, height }: Area) => y + height;
/** Where a wire meets a capsule's upper or lower edge, to the right of the folder. */
const getPortX = ({ x, width }: Area) => x + width - (width < 162 ? 9 : 16);

/** How far the capsule's round end has left its bounds at the port. */
function getPortInset(capsule: Area): number {
  const radius = capsule.height / 2;
  const beyond = Math.max(0, getPortX(capsule) - (capsule.x + capsule.width - radius));
  return radius - Math.sqrt(radius ** 2 - beyond ** 2);
}

function getWireState(...ends: readonly PlacedSlot[]): NonNullable<LinkItem['state']> {
  const isDown = ({ slot: { role, state } }: PlacedSlot) =>
    state === 'failing' || /^(notStarted|noFile|stopped|starting|cutOff)$/.test(role);
  return ends.some(isDown) ? 'unused' : 'healthy';
}

export function layoutMachineWires(
  context: MachinesContext,
  geometry: MachinesGeometry,
  marks: readonly Mark[],
): Mark[] {
  const { kubectl, endpoint, workers, plane, hasFrames, columns, etcdRow } = geometry;
  const slots = [...context.machines.flatMap((machine) => machine.slots), ...context.externalEtcd];
  const place = (component: string) =>
    slots.flatMap((slot) =>
      marks.flatMap((mark) =>
        slot.component === component && mark.key === slot.id ? { ...mark, slot } : [],
      ),
    );
  const [servers, members] = [place('kube-apiserver'), place('etcd')];
  const from = getBottom(endpoint);
  const wires: LinkItem[] = [
    {
      id: 'wire kubectl',
      route: across(kubectl.y + kubectl.height / 2, kubectl.width, endpoint.x),
    },
    ...servers.map(
      (server): LinkItem => ({
        id: `wire ${server.key}`,
        layer: 'pods',
        entity: servers.length > 1 ? 'about/loadBalancer' : 'about/endpoint',
        label: context.texts.link(context.address, server.slot.node, false),
        route: down(getPortX(server), from, server.y + getPortInset(server)),
        state: getWireState(server),
        portTone: 'apiserver',
      }),
    ),
  ];
  if (servers.length === 0)
    wires.push({ id: 'wire plane', route: down(plane.width / 2, from, plane.y) });
  if (workers !== null) {
    const x =
      workers.x + workers.width - (geometry.isBeside ? workers.width / 2 : hasFrames ? 10 : 6);
    wires.push({ id: 'wire workers', layer: 'workers', route: down(x, from, workers.y) });
  }
  if (context.externalEtcd.length > 0) {
    const y = etcdRow.y - 0.2 * etcdRow.height;
    const stubs = [
      ...columns.map((column) => down(column.x + 0.4 * column.width, getBottom(column), y)),
      ...members.map((member) => down(member.x + 0.6 * member.width, member.y, y)),
    ];
    const xs = stubs.flat().map(({ x }) => x);
    for (const [i, route] of [...stubs, across(y, Math.min(...xs), Math.max(...xs))].entries())
      wires.push({ id: `wire storage ${i}`, route });
  }
  return [
    ...wires.map((wire) => createLinkMark(wire)),
    ...layoutFloodedWires(context, wires),
    ...assignLayer('pods', layoutRaft(members, geometry.raftY)),
  ];
}

/** A flood thickens the wires to the API servers, and that of its senders if they are known. */
function layoutFloodedWires({ model }: MachinesContext, wires: readonly LinkItem[]): Mark[] {
  const { flood } = model.apiserver;
  if (flood === undefined) return [];
  const senders = flood.senders.map(({ wire }) => `wire ${wire.replace(/^kubelet.*/, 'workers')}`);
  const routes = wires
    .filter(({ id, portTone }) => portTone === 'apiserver' || senders.includes(id))
    .map(({ route }) => route);
  return [createFlowMark({ id: 'flood', routes, tone: 'fail', width: 14 })];
}

/** Neighbors are joined directly, and the outer members by a line below them. */
function layoutRaft(slots: readonly PlacedSlot[], y: number): Mark[] {
  // An etcd that has never started is nobody's peer.
  const members = slots.filter(({ slot }) => slot.role !== 'notStarted');
  const [first, last] = [members[0], members.at(-1)];
  if (first === undefined || last === undefined || first === last) return [];
  const [left, right] = [getPortX(first), getPortX(last)];
  const middle = left + 0.3 * (right - left);
  const state = getWireState(first, last);
  const wires = [
    ...members.slice(1).flatMap((member, i) => {
      const before = members[i] ?? first;
      if (slots.indexOf(member) - slots.indexOf(before) > 1) return [];
      return {
        route: across(member.y + member.height / 2, before.x + before.width, member.x),
        state: getWireState(before, member),
      };
    }),
    {
      route: [...down(left, getBottom(first) - getPortInset(first), y), { x: middle - 20, y }],
      state,
    },
    {
      route: [...down(right, getBottom(last) - getPortInset(last), y), { x: middle + 20, y }],
      state,
    },
  ];
  const leader = members.find(({ slot }) => slot.role === 'leader') ?? first;
  const label = { id: 'raft', entity: leader.slot.id, text: 'Raft', label: 'Raft' };
  return [
    ...wires.map((wire, i) => createLinkMark({ ...wire, id: `raft ${i}`, tone: 'etcd' }, 7)),
    createLabelMark({ ...label, tone: 'etcd', style: 'strong tone middle' }, { x: middle, y }),
  ];
}
