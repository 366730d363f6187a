import type {
  ConfChange,
  Message,
  RaftInput,
} from '../../../../src/sim/control-plane/etcd/raft/types';
import {
  applyInput,
  deliverMessage,
  getNode,
  getRunningNode,
  restartNode,
  type VectorCluster,
} from './cluster';
import { type JsonObject, parseChanges, parseMessage } from './format';

/** Runs one step of a Raft cluster case. Returns the call's error, or null. */
type StepHandler = (cluster: VectorCluster, step: JsonObject) => string | null;

/** Picks the position of the next message that `stabilize` delivers. */
export type MessagePicker = (queue: readonly Message[]) => number;
const pickOldest: MessagePicker = () => 0;

export function createStepHandlers(
  pick: MessagePicker = pickOldest,
): Readonly<Record<string, StepHandler>> {
  return {
    tick: (cluster, step) => {
      const ids = step.node === undefined ? [...cluster.nodes.keys()] : [String(step.node)];
      for (let i = 0; i < Number(step.count ?? 1); i += 1) {
        for (const id of ids) {
          if (cluster.nodes.get(id)?.running) applyInput(cluster, id, { type: 'tick' });
        }
      }
      return null;
    },
    campaign: createInputHandler({ type: 'campaign' }),
    propose: (cluster, step) =>
      callNode(cluster, step, {
        type: 'propose',
        data: step.data || null,
        size: String(step.data ?? '').length,
      }),
    confChange: (cluster, step) =>
      callNode(cluster, step, { type: 'proposeConfChange', change: parseConfChange(step) }),
    leaveJoint: (cluster, step) =>
      callNode(cluster, step, {
        type: 'proposeConfChange',
        change: { version: 2, transition: 'auto', changes: [] },
      }),
    transferLeader: (cluster, step) =>
      callNode(cluster, step, { type: 'transferLeader', to: String(step.to) }),
    readIndex: (cluster, step) =>
      callNode(cluster, step, { type: 'readIndex', context: String(step.ctx ?? '') }),
    forgetLeader: createInputHandler({ type: 'forgetLeader' }),
    reportUnreachable: (cluster, step) =>
      callNode(cluster, step, { type: 'reportUnreachable', peer: String(step.peer) }),
    reportSnapshot: (cluster, step) =>
      callNode(cluster, step, {
        type: 'reportSnapshot',
        peer: String(step.peer),
        ok: step.ok === true,
      }),
    deliver: (cluster, step) => {
      for (const message of takeMessages(cluster, step)) deliverMessage(cluster, message);
      return null;
    },
    drop: (cluster, step) => {
      takeMessages(cluster, step);
      return null;
    },
    stabilize: (cluster, step) => stabilize(cluster, step, pick),
    inject: (cluster, step) => {
      const message = parseMessage(step.msg as JsonObject);
      if (!getNode(cluster, message.to).running) return null;
      const refusal = applyInput(cluster, message.to, { type: 'message', message });
      return refusal?.error ?? null;
    },
    isolate: (cluster, step) => {
      for (const other of cluster.nodes.keys()) {
        if (other !== String(step.node)) cutLink(cluster, String(step.node), other, false);
      }
      return null;
    },
    cut: (cluster, step) =>
      cutLink(cluster, String(step.from), String(step.to), step.oneWay === true),
    partition: (cluster, step) =>
      partition(
        cluster,
        (step.groups as number[][]).map((group) => group.map(String)),
      ),
    heal: (cluster) => {
      cluster.downLinks.clear();
      return null;
    },
    crash: (cluster, step) => {
      getNode(cluster, String(step.node)).running = false;
      return null;
    },
    restart: (cluster, step) => {
      restartNode(cluster, String(step.node));
      return null;
    },
    compact: (cluster, step) => {
      const { applied } = getRunningNode(cluster, String(step.node)).state;
      return callNode(cluster, step, {
        type: 'compact',
        index: Number(step.index ?? applied),
        data: null,
      });
    },
    setTimeout: (cluster, step) =>
      callNode(cluster, step, {
        type: 'setOptions',
        options: { timeout: { kind: 'fixed', ticks: Number(step.ticks) } },
      }),
  };
}

function createInputHandler(raftInput: RaftInput): StepHandler {
  return (cluster, step) => callNode(cluster, step, raftInput);
}

function callNode(cluster: VectorCluster, step: JsonObject, raftInput: RaftInput): string | null {
  return applyInput(cluster, String(step.node), raftInput)?.error ?? null;
}

function parseConfChange(step: JsonObject): ConfChange {
  return {
    version: step.version === 1 ? 1 : 2,
    // The README allows auto, implicit and explicit.
    transition: (step.transition ?? 'auto') as ConfChange['transition'],
    changes: parseChanges(String(step.changes ?? '')),
  };
}

function takeMessages(cluster: VectorCluster, step: JsonObject): Message[] {
  let left = Number(step.count ?? Number.POSITIVE_INFINITY);
  const taken: Message[] = [];
  cluster.queue = cluster.queue.filter((message) => {
    const matches =
      left > 0 &&
      (step.from === undefined || message.from === String(step.from)) &&
      (step.to === undefined || message.to === String(step.to)) &&
      (step.type === undefined || message.type === step.type);
    if (matches) {
      left -= 1;
      taken.push(message);
    }
    return !matches;
  });
  return taken;
}

/** More deliveries than any sensible case needs. */
const MAX_DELIVERIES = 100_000;

function stabilize(cluster: VectorCluster, step: JsonObject, pick: MessagePicker): null {
  const nodes = step.nodes === undefined ? null : (step.nodes as number[]).map(String);
  for (let i = 0; i < MAX_DELIVERIES; i += 1) {
    const open =
      nodes === null ? cluster.queue : cluster.queue.filter(({ to }) => nodes.includes(to));
    const next = open[pick(open)];
    if (next === undefined) return null;
    cluster.queue = cluster.queue.filter((message) => message !== next);
    deliverMessage(cluster, next);
  }
  throw new Error('the cluster does not come to rest');
}

function cutLink(cluster: VectorCluster, from: string, to: string, oneWay: boolean): null {
  cluster.downLinks.add(`${from}>${to}`);
  if (!oneWay) cluster.downLinks.add(`${to}>${from}`);
  return null;
}

function partition(cluster: VectorCluster, groups: readonly (readonly string[])[]): null {
  cluster.downLinks.clear();
  const ids = [...cluster.nodes.keys()];
  for (const from of ids) {
    for (const to of ids) {
      const together = groups.some((group) => group.includes(from) && group.includes(to));
      if (from !== to && !together) cluster.downLinks.add(`${from}>${to}`);
    }
  }
  return null;
}
