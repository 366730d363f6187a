/**
 * Gives the components of the control plane logs, made from the notes that they record. Only a run
 * that may read them keeps them, and keeping them changes no event.
 */

import { AppendList } from '../../../base/kernel/appendList';
import type {
  Component,
  CurrentEvent,
  Effect,
  EntityId,
  Micros,
  Note,
} from '../../../base/kernel/types';
import { formatLogText, getFollowOptions } from '../../../kube/api/logText';
import {
  type ApiStream,
  CONTROL_PLANE_HEADER,
  type KubeletHangUp,
  type KubeletRequest,
  type KubeletResponse,
  type LogOptions,
} from '../../../kube/api/podStreams';
import { formatTimestamp } from '../../../kube/api/time';
import type { Pod } from '../../../kube/api/types';
import type { KubeSpec } from '../../../kube/config/spec';
import type { ClusterRun } from '../../../kube/contract/contract';
import type { AnyAction } from '../../../kube/contract/dispatch';
import type { ControlPlanePod } from '../types';
import { type ComponentHost, listComponentHosts } from './componentHosts';
import { formatNoteLine, isLoggedNote } from './logLines';

const SUMMARY_NOTICE =
  "Orrery: this is a summary of the component's recorded decisions, not the real program's log\n";
/** A log is cut to this many lines when it has twice as many. */
const KEPT_LINES = 1_000;

interface LogEntry extends Pick<Note, 'reason' | 'data'> {
  readonly at: Micros;
  /** The start of the process that wrote the entry, counted from 1. */
  readonly instance: number;
}

interface Follower {
  readonly id: string;
  readonly server: EntityId;
  readonly options: LogOptions;
}

interface ComponentLog {
  readonly instance: number;
  readonly entries: AppendList<LogEntry>;
  readonly followers: readonly Follower[];
}

interface LoggedState {
  readonly status: string;
  readonly componentLog?: ComponentLog;
}

const EMPTY_LOG: ComponentLog = { instance: 0, entries: AppendList.of(), followers: [] };

/** Whether a run with these actions may ask for a pod or a log of the control plane. */
export function mayReadComponentLogs(actions: readonly AnyAction[]): boolean {
  const texts = actions
    .filter((action) => action.do === 'kubectl' || action.do === 'request')
    .map((action) => JSON.stringify(action));
  const reads = new RegExp(`\\b(logs?|exec|attach|${CONTROL_PLANE_HEADER})\\b`);
  return texts.some((text) => reads.test(text)) && texts.some((text) => /kube-system/.test(text));
}

/** Takes a run at time 0. */
export function withComponentLogs({ system, world }: ClusterRun, kube: KubeSpec): ClusterRun {
  const members = [...world.entities.keys()].flatMap((id) => /^etcd\/([^/]+)$/.exec(id)?.[1] ?? []);
  const controlPlanePods = listComponentHosts(kube, members).map(
    (host): ControlPlanePod => ({ entity: host.entity, pod: buildPod(host, kube.epoch) }),
  );
  let { entities } = world;
  const logged = new Map<EntityId, Component>();
  for (const { entity } of controlPlanePods) {
    logged.set(entity, withLog(system.components(entity), kube.epoch));
    const slot = entities.get(entity);
    if (slot !== undefined && entity.startsWith('apiserver/'))
      entities = entities.with(entity, {
        ...slot,
        state: { ...(slot.state as object), controlPlanePods },
      });
  }
  return {
    system: { ...system, components: (id) => logged.get(id) ?? system.components(id) },
    world: { ...world, entities },
  };
}

function buildPod({ component, host, pod: name }: ComponentHost, epoch: Micros): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'kube-system',
      uid: '',
      resourceVersion: '0',
      creationTimestamp: formatTimestamp(epoch, 0),
      labels: { component, tier: 'control-plane' },
      annotations: { 'orrery/note': 'This pod is not stored. It only serves the logs.' },
    },
    spec: { nodeName: host, containers: [{ name: component }] },
    status: {},
  };
}

function withLog(component: Component, epoch: Micros): Component {
  return {
    react(state, event, entities, network) {
      const before = state as LoggedState; // every component of the control plane has a status
      const log = before.componentLog ?? EMPTY_LOG;
      if (event.body.type === 'KubeletRequest' || event.body.type === 'KubeletHangUp') {
        const [componentLog, effects] = serveLog(log, before.status, event, epoch);
        return [{ ...before, componentLog }, effects];
      }
      const [next, effects] = component.react(state, event, entities, network);
      const after = next as LoggedState;
      const isStart = event.body.type === 'START' && before.status === 'stopped';
      const isStop = before.status !== 'stopped' && after.status === 'stopped';
      const notes = [
        ...(isStart ? [{ reason: 'started', data: {} }] : []),
        ...effects.flatMap((effect) =>
          effect.kind === 'note' && isLoggedNote(effect) ? effect : [],
        ),
        ...(isStop ? [{ reason: 'stopped', data: {} }] : []),
      ];
      if (notes.length === 0)
        return [after.componentLog === log ? after : { ...after, componentLog: log }, effects];
      const instance = log.instance + Number(isStart);
      const added = notes.map(({ reason, data }) => ({ reason, data, at: event.at, instance }));
      const [componentLog, calls] = appendEntries({ ...log, instance }, added, isStop, epoch);
      return [{ ...after, componentLog }, [...effects, ...calls]];
    },
  };
}

function appendEntries(
  log: ComponentLog,
  added: readonly LogEntry[],
  isStop: boolean,
  epoch: Micros,
): [ComponentLog, Effect[]] {
  // The shared empty list must not grow.
  const all = (log.entries.length === 0 ? AppendList.of<LogEntry>() : log.entries).append(...added);
  const entries = all.length > 2 * KEPT_LINES ? all.drop(all.length - KEPT_LINES) : all;
  const effects: Effect[] = [];
  const followers = log.followers.flatMap((follower) => {
    const text = formatEntries(added, follower.options, epoch);
    const options = isStop ? null : getFollowOptions(follower.options, text);
    effects.push(sendText(follower, text, options === null));
    return options === null ? [] : { ...follower, options };
  });
  return [{ ...log, entries, followers }, effects];
}

/** The log outlives its process, so a stopped component answers too. */
function serveLog(
  log: ComponentLog,
  status: string,
  { body, from }: CurrentEvent,
  epoch: Micros,
): [ComponentLog, Effect[]] {
  const request = body as KubeletRequest | KubeletHangUp;
  const { id } = request;
  if (request.type === 'KubeletHangUp' || request.options.kind !== 'log')
    return [{ ...log, followers: log.followers.filter((follower) => follower.id !== id) }, []];
  const { options, container, pod } = request;
  const respond = (result: KubeletResponse['result']): Effect => {
    const response: KubeletResponse = { type: 'KubeletResponse', id, result };
    return { kind: 'call', to: from, body: response };
  };
  const instance = log.instance - Number(options.previous);
  if (options.previous && instance < 1) {
    const message = `previous terminated container "${container}" in pod "${pod}" not found`;
    return [log, [respond({ kind: 'rejected', code: 400, message })]];
  }
  const entries = [...log.entries].filter((entry) => entry.instance === instance);
  const text = formatEntries(entries, options, epoch);
  const isLive = options.follow && !options.previous && status !== 'stopped';
  const followOptions = isLive ? getFollowOptions(options, text) : null;
  if (followOptions === null)
    return [log, [respond({ kind: 'text', text: SUMMARY_NOTICE + text })]];
  const follower = { id, server: from, options: followOptions };
  return [
    { ...log, followers: [...log.followers, follower] },
    [respond({ kind: 'stream' }), sendText(follower, SUMMARY_NOTICE + text, false)],
  ];
}

function formatEntries(entries: readonly LogEntry[], options: LogOptions, epoch: Micros): string {
  const lines = entries.map((entry) => ({
    at: entry.at,
    text: formatNoteLine(entry, epoch, entry.at),
  }));
  return formatLogText(lines, options, epoch);
}

function sendText({ id, server }: Follower, text: string, isLast: boolean): Effect {
  const body: ApiStream = {
    type: 'ApiStream',
    id,
    chunks: [{ text, isError: false }],
    ...(isLast && { end: { exitCode: 0 } }),
  };
  return { kind: 'call', to: server, body };
}
