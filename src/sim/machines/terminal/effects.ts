/** Carries out what a tool yields. */

import type { Effect, Entities } from '../../base/kernel/types';
import { hasWritten } from '../../clients/etcdctl/ctl/commandText';
import { formatCtlCall } from '../../clients/etcdctl/ctl/programs';
import { type ClientBody, VIEWER_CLIENT } from '../../clients/etcdctl/types';
import type { ProgramEffect } from '../../clients/kubectl/cli/program';
import type { WhyBody } from '../../clients/kubectl/explainer';
import type { LineCallback, ShellJob, ToolCall } from '../../clients/kubectl/terminalTypes';
import type {
  KubectlCommand,
  KubectlState,
  RequestResult,
  RunningCommand,
} from '../../clients/kubectl/types';
import { addNote, type EventContext } from '../../kube/api/processLifecycle';
import { cancelRequest, sendRequest, sendStreamInput } from '../../kube/client/apiClient';
import type { RequestBody } from '../../kube/etcd-api/messages';
import { type SendRequestBody, TRAFFIC_ID } from '../../nodes/host/serviceTypes';
import { toResult } from './effectResults';
import type { TerminalHosts } from './hosts';
import { dialForCall, locateRequest } from './lineConnections';

export interface LineContext {
  readonly ctx: EventContext<KubectlState>;
  readonly hosts: TerminalHosts;
  flushFiles(): Effect[];
  command: RunningCommand;
  job: ShellJob;
  record(facts: Partial<KubectlCommand>): void;
  printError(text: string): void;
  end(exit: number): void;
  updateCall(call: ToolCall, change: Partial<ToolCall>): void;
  /** The call goes on within this event. */
  resume(call: ToolCall, result: RequestResult): void;
}

const ETCD_CLIENT = `client/${VIEWER_CLIENT}`;

export const ENDLESS_ETCD_CALL = /^(watch|lock|elect|lease keep-alive) /;

export function isWriteRequest({ method, path }: { method: string; path: string }): boolean {
  return method !== 'GET' && !/dryRun=|(reviews|\/exec|\/attach|\/portforward)(\?|$)/.test(path);
}

/** Returns the name by which a call's program introduces itself to the API server. */
function getAgent({ request }: ToolCall): string {
  if (request.kind === 'http') return request.userAgent.replace(/\/.*/, '');
  return request.kind === 'program' && request.argv[0]?.endsWith('kubeadm') ? 'kubeadm' : 'kubectl';
}

export function performEffect(line: LineContext, call: ToolCall, effect: ProgramEffect): void {
  const { ctx } = line;
  const { slot } = call;
  const token: LineCallback = {
    type: 'FOR_LINE',
    number: line.command.number,
    ...(slot > 0 && { slot }),
  };
  const after = (delay: number | null) =>
    delay === null ? null : ctx.now + Math.max(0, Math.round(delay));
  if ('request' in effect && ctx.state.cluster.kube === null) {
    line.printError(
      'Orrery: this run has only etcd, so Kubernetes and its network are not simulated',
    );
    line.end(1);
    return;
  }
  switch (effect.kind) {
    case 'pause':
      line.updateCall(call, { wakeAt: after(effect.after) });
      break;
    case 'request':
    case 'open':
    case 'deletion': {
      const kind = effect.kind === 'request' ? 'request' : 'open';
      if (kind === 'open') closeWatch(line, call);
      else if (isWriteRequest(effect.request)) line.record({ hasTriedChange: true });
      const since = call.dialing?.since ?? ctx.now;
      const located = locateRequest(line, call, effect.request, ctx.now - since);
      if (typeof located === 'number') {
        line.updateCall(call, {
          wakeAt: after(located),
          dialing: { kind, request: effect.request, since },
        });
        break;
      }
      if (call.dialing) line.updateCall(call, { wakeAt: null, dialing: undefined });
      const id = sendRequest(ctx, { agent: getAgent(call), ...located }, token);
      if (kind === 'open')
        line.updateCall(call, { watch: id, isWatchOpen: false, unreadChanges: [] });
      break;
    }
    case 'dial':
      line.resume(call, toResult(dialForCall(line, call, effect)));
      break;
    case 'changes':
      line.updateCall(call, { awaits: 'changes', wakeAt: after(effect.within) });
      break;
    case 'receive':
      line.updateCall(call, { awaits: effect.terminal });
      break;
    case 'send':
    case 'hangUp':
      if (effect.kind === 'send') sendStreamInput(ctx, effect.id, effect.input);
      else cancelRequest(ctx, effect.id);
      line.resume(call, toResult(null));
      break;
    case 'network': {
      const { source, request } = effect;
      const callback = { to: ctx.self, token };
      const body: SendRequestBody = { type: 'SEND_REQUEST', source, request, callback };
      ctx.effects.push({ kind: 'call', to: TRAFFIC_ID, body });
      break;
    }
    case 'inspect':
      line.resume(call, toResult(effect.read(ctx.entities as Entities)));
      break;
    case 'note':
      addNote(ctx, effect.reason, { ...effect.data, number: line.command.number });
      line.resume(call, toResult(null));
      break;
    case 'call':
      line.record({ hasChanged: true, hasTriedChange: true });
      ctx.effects.push(...line.flushFiles(), effect);
      // Only the next event sees the entity's new state.
      line.updateCall(call, { wakeAt: after(1) });
      break;
    case 'etcd': {
      if (ctx.entities?.get(ETCD_CLIENT) === undefined) {
        line.resume(call, toResult(null));
        break;
      }
      const callback = { to: ctx.self, token };
      const body: ClientBody = { type: 'CALL', call: effect.call, member: effect.member, callback };
      ctx.effects.push({ kind: 'call', to: ETCD_CLIENT, body });
      const etcdLabel = formatCtlCall(effect.call);
      if (hasWritten(etcdLabel, 'OK')) line.record({ hasTriedChange: true });
      if (ENDLESS_ETCD_CALL.test(etcdLabel)) line.record({ isStreaming: true });
      line.updateCall(call, { awaits: 'etcd', etcdLabel });
      break;
    }
    case 'etcdRequest': {
      const { to, kv, within } = effect;
      const id = `line/${line.command.number}/${slot}/${ctx.now}`;
      const body: RequestBody = {
        type: 'Request',
        id,
        client: ctx.self,
        operation: { op: 'kv', kv },
      };
      ctx.effects.push({ kind: 'send', to, body });
      line.updateCall(call, { wakeAt: after(within), etcdRequest: id });
      break;
    }
    case 'why': {
      const body: WhyBody = { type: 'WHY', question: effect.question, token };
      ctx.effects.push({ kind: 'call', to: ctx.self, body });
      break;
    }
    case 'edit':
      line.command = { ...line.command, editor: effect.editor };
      line.updateCall(call, { awaits: 'editor' });
  }
}

/** Resumes a call that waits for something that has arrived already. */
export function takeQueued(line: LineContext, call: ToolCall): void {
  const { awaits } = call;
  const [changes, ...unreadChanges] = call.unreadChanges;
  const [message, ...unreadOutput] = call.unreadOutput;
  const [input, ...typeahead] = line.job.typeahead;
  if (awaits === 'changes' && changes !== undefined) {
    line.updateCall(call, { unreadChanges });
    line.resume(call, toResult(changes));
  }
  if (awaits !== 'none' && awaits !== 'signals' && awaits !== 'lines') return;
  if (message !== undefined) {
    line.updateCall(call, { unreadOutput });
    line.resume(call, toResult(message));
  } else if (input !== undefined && (awaits === 'lines' || input.kind === 'interrupt')) {
    line.job = { ...line.job, typeahead };
    line.resume(call, toResult(input));
  }
}

function closeWatch({ ctx }: LineContext, { watch }: ToolCall): void {
  if (ctx.state.connection.calls.some(({ request }) => request.id === watch))
    cancelRequest(ctx, watch);
}

/** Requests that were sent already are not canceled. */
export function closeCall(line: LineContext, call: ToolCall): void {
  closeWatch(line, call);
  for (const id of call.streams) cancelRequest(line.ctx, id);
  if (call.awaits === 'editor') line.command = { ...line.command, editor: undefined };
  const body: ClientBody = { type: 'QUIT', signal: 'INT' };
  if (call.awaits === 'etcd') line.ctx.effects.push({ kind: 'call', to: ETCD_CLIENT, body });
}
