/** The terminal's entries for actions that are not command lines, such as those of the menus. */

import { describeAction } from '../actions/registry';
import { getConsoleTool } from '../scenario/runEnd';
import { VIEWER_CLIENT } from '../sim/client/types';
import type { ActionBody } from '../sim/contract';
import { createRunIndex } from '../sim/eventIndex';
import type { ScriptBody } from '../sim/kernel/script';
import type { SimEvent } from '../sim/kernel/types';
import { toEventView } from './eventView';
import type { History } from './history';
import type { TranscriptEntry } from './types';

/** What a real client sends on its own account before it runs a command. */
const DISCOVERY_PATH = /^\/(version|api(\/v1)?|apis(\/[^/?]+){0,2}|openapi\/.*)\/?(\?|$)/;

/** Actions, what they caused at the same instant, and the responses to the user's client. */
const getIndex = createRunIndex(
  () => ({ actions: [] as SimEvent[], results: [] as SimEvent[] }),
  ({ actions, results }, event) => {
    if (event.body.type === 'script') actions.push(event);
    else if (event.to === USER_CLIENT || event.at === actions.at(-1)?.at) results.push(event);
  },
);
const USER_CLIENT = `client/${VIEWER_CLIENT}`;

export function getActionEntries(history: History, step: number): TranscriptEntry[] {
  const own = new Set(
    history.input.actions
      .filter((userAction) => getConsoleTool(userAction) === null)
      .map(({ at, action }) => `${at} ${action.do}`),
  );
  if (own.size === 0) return [];
  const { actions, results } = getIndex(history);
  return actions.flatMap((event): TranscriptEntry[] => {
    const { action } = (event.body as ScriptBody).action as Partial<ActionBody>;
    if (action === undefined || event.id >= step || !own.has(`${event.at} ${action.do}`)) return [];
    const typed = action as Parameters<typeof describeAction>[0];
    const request = typed.do === 'request' ? typed : null;
    const isLive = history.input.now !== undefined;
    if (typed.do === 'hangup' || (isLive && DISCOVERY_PATH.test(request?.path ?? ''))) return [];
    const phrase = { en: describeAction(typed, 'en'), ko: describeAction(typed, 'ko') };
    return [
      {
        ...(request === null
          ? { line: phrase.en, phrase }
          : { line: `${request.method} ${request.path}` }),
        event: event.id,
        since: event.at,
        source: 'action',
        member: '',
        stdin: '',
        chunks: request
          ? []
          : results.flatMap((result) => (result.id < step ? readOutput(event, result) : [])),
        isRunning: false,
        isInterrupted: false,
        hasChanged: request?.method !== 'GET' && typed.do !== 'get',
      },
    ];
  });
}

/** Returns the response to an action's request, or the reason why the action was rejected. */
function readOutput(action: SimEvent, result: SimEvent): TranscriptEntry['chunks'] {
  const answer = result.notes.find(
    ({ reason, data }) => reason === 'answer' && data.sentAt === action.at,
  );
  if (answer !== undefined)
    return [{ text: `${answer.data.text}\n`, isError: answer.data.outcome !== 'ok' }];
  if (!result.causes.includes(action.id)) return [];
  const { lane, shape, label } = toEventView(result);
  return lane === 'you' && shape === 'error' ? [{ text: `${label}\n`, isError: true }] : [];
}
