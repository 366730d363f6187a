/** Tells a cluster's run from inside its API server: who asks for what, and what each gate does. */

import { findRuleSwitch, findSampleRequest } from '../../../../actions/gateActions';
import type { Action } from '../../../../actions/registry';
import type { ApiRequest } from '../../../../sim/kube/api/api';
import { createInsideNarrator } from '../../createInsideNarrator';
import type { Touch } from '../../createNarrator';
import { isApiServing, isQuotaFull, type Status } from '../../map/status';
import type { TypedNote } from '../../notes';
import type { Ending, Line } from '../../story';
import { advance, follow } from './followRequest';
import type { GatesMemory, GatesTeller } from './memory';
import { say } from './texts';

const INITIAL_MEMORY: GatesMemory = {
  awaited: [],
  followed: [],
  answer: null,
  rule: null,
  hasRestarted: false,
};

export const apiServerGatesNarrator = createInsideNarrator<GatesMemory>({
  initialMemory: INITIAL_MEMORY,
  opening: say('opening'),
  readTouch,
  readNote,
  readEvent,
  findWait: ({ memory }) =>
    memory.awaited.length + memory.followed.length > 0 ? { kind: 'awaitWork' } : null,
  listAnswers,
});

function readTouch(teller: GatesTeller, { action, interrupts }: Touch<Status>): Line | null {
  teller.remember(interrupts ? { answer: null } : INITIAL_MEMORY);
  const request = findSampleRequest(action);
  const line = { kind: 'touch', subjects: ['apiserver'], holdSeconds: 0 };
  if (request) {
    teller.remember({ awaited: [...teller.memory.awaited, request.sender] });
    const ask = say(`${request.ask}Ask`);
    const { sender } = request;
    const sentence =
      sender === 'you' ? say('youAsk', { ask }) : say('asks', { who: say(sender), ask });
    return { ...line, sentence };
  }
  const rule = findRuleSwitch(action);
  if (isRestart(action)) teller.remember({ hasRestarted: true });
  else if (rule) teller.remember({ rule });
  if (rule) return { ...line, sentence: say(`${rule.gate}${rule.turnsOn ? 'On' : 'Off'}`) };
  if (!isRestart(action)) return null;
  const flags = Object.entries(action.set).map(([name, value]) =>
    value === null ? say('withoutFlag', { flag: `--${name}` }) : `--${name}=${value}`,
  );
  return { ...line, sentence: say('youRestart', { flags }) };
}

function isRestart(action: Action): action is Extract<Action, { do: 'flags' }> {
  return action.do === 'flags' && action.target === undefined;
}

function readNote(teller: GatesTeller, { reason, data }: TypedNote): boolean {
  if (reason !== 'replied' || !data.request.startsWith('kubectl/')) return false;
  const { followed, rule } = teller.memory;
  if (rule !== null && /\/(rolebindings|limitranges|resourcequotas)/.test(data.path)) {
    if (data.method !== 'GET' && data.code < 300)
      teller.remember({ answer: { kind: 'rest', sentence: say('ruleStored') } });
    return true;
  }
  // A request that is answered as it arrives is not followed yet.
  const isArriving = teller.event.body.type === 'ApiRequest' && teller.memory.awaited.length > 0;
  return isArriving || followed.some(({ request }) => request.id === data.request);
}

function readEvent(teller: GatesTeller): void {
  const { to, kind, body, notes } = teller.event;
  const { followed, awaited } = teller.memory;
  const isLost = to.startsWith('kubectl/') && notes.some(({ reason }) => reason === 'unanswered');
  if (isLost && followed.length === 0 && awaited.length > 0) {
    const answer = { kind: 'rest', sentence: say('noResponse') };
    teller.remember({ awaited: awaited.slice(1), answer });
    teller.tell(answer);
  }
  const isInServer = to.startsWith('apiserver/') && kind !== 'dropped';
  if (isInServer && body.type === 'ApiRequest') readArrival(teller, body as ApiRequest);
  const mayAdvance = body.type === 'ApiRequest' || body.type === 'Response' || notes.length > 0;
  if (isLost || (isInServer && mayAdvance)) advance(teller);
}

function readArrival(teller: GatesTeller, request: ApiRequest): void {
  const { client, method, path, credentials, headers } = request;
  const { awaited } = teller.memory;
  // Other requests can overtake a page's, which waits for its preflight.
  const index = awaited.findIndex((other) => (other === 'page') === Boolean(headers?.origin));
  const sender = awaited[index];
  const isPods = /\/namespaces\/default\/pods$/.test(path);
  if (client.startsWith('kubectl/')) {
    if (sender && isPods) {
      teller.remember({ awaited: awaited.toSpliced(index, 1) });
      const isRead = (headers?.['access-control-request-method'] ?? method) === 'GET';
      follow(teller, request, { sender, subject: isRead ? 'PodList' : 'Pod' });
    } else if (method === 'PATCH' && path.includes('/scale') && teller.isNews('scale', 1))
      follow(teller, request, { sender: 'you', subject: 'Scale' });
    return;
  }
  const isOfController = Object(credentials).account === 'replicaset-controller';
  const isDeletion = method === 'DELETE' && path.includes('/namespaces/default/pods/');
  if (!isOfController || !(isDeletion || (isPods && method === 'POST'))) return;
  // A refused controller tries again and again. Its first success after that is news too.
  if (!teller.isNews(`controller ${isQuotaFull(teller.status)}`, 1)) return;
  const subject = isDeletion ? 'Delete' : 'Pod';
  follow(teller, request, { sender: 'controller', subject }, say('controllerAsks'));
}

function listAnswers({ memory, status, story }: GatesTeller): Ending[] {
  if (status.outage !== null) return [];
  // If a rule has let pods through, the story is about them.
  if (memory.answer && !(memory.rule && story.topics.has('bind'))) return [memory.answer];
  const hasRestarted = memory.hasRestarted && isApiServing(status);
  return hasRestarted ? [{ kind: 'rest', sentence: say('restarted') }] : [];
}
