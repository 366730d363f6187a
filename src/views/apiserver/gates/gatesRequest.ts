/** What the picture draws of a request. It comes from a story's caption, or from the server's trace. */

import { GATES } from '../../../actions/gateActions';
import type { RequestState } from '../../../explain/captions/apiserver/gates/memory';
import type { Lang } from '../../../i18n/text';
import type { GateView } from '../../../sim/cluster/inspection/apiserver/gateView';
import type { RequestTrace } from '../../../sim/cluster/inspection/apiserver/traceBuilder';
import { formatStatusCode, requestDetailsTexts } from '../request-details/requestDetailsTexts';
import { gatesTexts } from './gatesTexts';

/** How far a request has come. */
export interface Passage extends Pick<RequestState, 'passed' | 'from' | 'refusal'> {
  /** A read goes around the last three gates. */
  readonly isRead: boolean;
  /** It was refused by no gate, but at the entrance, between two of them or by etcd. */
  readonly isRefusedElsewhere: boolean;
}

export interface GatesRequest extends Passage, Pick<RequestState, 'watchers'> {
  readonly sender: string;
  readonly title: string;
  /** The sender as the server knows them, with a check mark once it does. */
  readonly stamp: string;
  /** What it has gained in mutating admission. */
  readonly gained: string;
}

/** The value of `passed` for a request that is stored or answered. */
export const TRACK_END = GATES.length + 1;

export function describeNarratedRequest(requestState: RequestState, lang: Lang): GatesRequest {
  const texts = gatesTexts[lang];
  const isKnown = requestState.user !== '' && requestState.user !== 'anonymous';
  const user =
    texts.senders[requestState.sender === 'page' && isKnown ? 'bob' : requestState.sender];
  const gained = requestState.gained === 'ServiceAccount' ? texts.defaults : requestState.gained;
  return {
    ...requestState,
    sender: texts.senders[requestState.sender],
    title: texts.subjects[requestState.subject],
    stamp: isKnown ? `✓ ${user}` : user,
    gained: gained && `+ ${gained}`,
    isRead: requestState.subject === 'PodList',
    isRefusedElsewhere: requestState.passed < 0,
  };
}

export function countPassedGates({ path, steps, response }: RequestTrace): number {
  // The server answers a path such as `/version` itself, right after authorization.
  if (response !== null && response.code < 400)
    return path.startsWith('/api') ? TRACK_END : GATES.indexOf('mutation');
  const closed = GATES.findIndex((gate) => {
    const outcome = steps.find(({ stage }) => stage === gate)?.outcome;
    return outcome !== 'passed' && outcome !== 'idle';
  });
  return closed < 0 ? GATES.length : closed;
}

/** `position` counts passed gates. While the request travels, it is less than the trace's count. */
export function describeTracedRequest(
  trace: RequestTrace,
  sender: string,
  lang: Lang,
  position = countPassedGates(trace),
): { readonly request: GatesRequest; readonly progress: number } {
  const { response, steps } = trace;
  const passed = Math.ceil(position);
  const hasArrived = position >= countPassedGates(trace);
  const findStep = (name: string | undefined) => steps.find(({ stage }) => stage === name);
  const hasGained = position > GATES.indexOf('mutation') && findStep('mutation')?.changes.length;
  const isKnown = position >= 1 && trace.user !== '' && trace.user !== 'system:anonymous';
  const request = {
    passed,
    from: passed - 1,
    sender,
    title: trace.name ? `${trace.verb} ${trace.name}` : trace.summary,
    stamp: isKnown ? `✓ ${sender}` : sender,
    gained: hasGained ? `+ ${gatesTexts[lang].defaults}` : '',
    refusal: hasArrived && response && response.code >= 400 ? formatStatusCode(response) : '',
    isRead: trace.method === 'GET',
    isRefusedElsewhere: findStep(GATES[passed])?.outcome !== 'stopped',
    watchers: [],
  };
  return { request, progress: 1 - (passed - position) };
}

/** The holder of the token, the impersonated account, or whom the certificate names. */
export function nameSender(trace: RequestTrace, gate: GateView | null, lang: Lang): string {
  const texts = requestDetailsTexts[lang];
  if (trace.origin !== '') return texts.page;
  if (trace.impersonatedUser !== '') return trace.impersonatedUser.replace(/^.*:/, '');
  if (gate?.usesOwnCertificate) return texts.you;
  const known = gate ? [...gate.loadedTokens, ...gate.tokens] : [];
  const holder = known.findLast(({ token }) => token === trace.token)?.user;
  return holder ?? (trace.certificate || trace.user || texts.unknownSender);
}
