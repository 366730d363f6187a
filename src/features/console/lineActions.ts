/**
 * Turns a line typed in the terminal into the action that the simulation records, and validates it.
 */

import * as v from 'valibot';
import { sendAction } from '../../actions/consistency';
import { CLIENT_TIMEOUT_MICROS } from '../../actions/definition';
import type { Action } from '../../actions/registry';
import { checkAction, getKnownNames } from '../../scenario/checkTimeline';
import type { Finding } from '../../scenario/findings';
import { createEtcdctlAction } from '../../scenario/typedActions';
import type { RunInput } from '../../scenario/types';
import type { ConsistencySpec } from '../../sim/consistency/types';
import { withProgramName } from '../../sim/etcd/ctl/commandText';
import { getNamedMembers, parseCtl } from '../../sim/etcd/ctl/parseCtl';
import { type CtlProblem, isCtlProblem, problem } from '../../sim/etcd/ctl/types';
import type { ConsoleLine } from './commandLines';

interface LineContext {
  /** The etcd member that the user has chosen, if any. */
  readonly member: string | null;
  /** A running command waits for the line at its prompt. */
  readonly isInput: boolean;
}

/**
 * Validates the action in the same way as one read from a shared link, so that every accepted line
 * can be restored. `finding` is the first error, if there is one.
 */
export function buildLineAction(
  { scenario, actions }: RunInput,
  line: ConsoleLine,
  context: LineContext,
): { readonly action: Action; readonly finding: Finding | undefined } {
  const knownNames = getKnownNames(
    scenario.cluster,
    [...scenario.timeline, ...actions].map(({ action }) => action),
  );
  const action = createAction(line, context, knownNames.members[0]);
  const [finding] = checkAction(action, knownNames, []);
  return { action, finding };
}

function createAction(
  { tool, command, stdin, source }: ConsoleLine,
  context: LineContext,
  firstMember: string | undefined,
): Action {
  if (context.isInput) return { do: 'input', text: source };
  const member = context.member ?? firstMember ?? 'leader';
  if (tool !== 'kubectl') return createEtcdctlAction(command, member);
  // The `kubectl` action runs any shell line. An etcdctl in it talks to the first member by
  // default.
  const namesMember = command.includes('etcdctl') && member !== firstMember;
  return {
    do: 'kubectl',
    command,
    ...(stdin !== undefined && { stdin }),
    ...(namesMember && { member }),
  };
}

/** Any long flag besides the four that a consistency cluster's stores simulate. */
const UNSUPPORTED_FLAG = /\s--(?!(endpoints|consistency|command-timeout|print-value-only)\b)/;

/**
 * Parses etcdctl for a consistency cluster, where simplified stores run side by side. They only get
 * and put single keys, so this returns null for any other command.
 */
export function parseStoreCommand(
  command: string,
  consistency: ConsistencySpec,
): Action | CtlProblem | null {
  const call = parseCtl(command);
  if (isCtlProblem(call)) return call;
  if (call.does !== 'request' || call.format !== 'simple' || call.lacksValue) return null;
  const { kv } = call;
  const line = withProgramName(command);
  const isSingleGet = kv.op === 'range' && kv.end === '';
  if (kv.op !== 'put' && !isSingleGet) return null;
  if (UNSUPPORTED_FLAG.test(line) || call.endpoints.length > 1) return null;
  const parsed = v.safeParse(v.object(sendAction.fields), {
    node: getNamedMembers(call)[0] ?? consistency.nodes[0],
    key: kv.key,
    ...(kv.op === 'put'
      ? { value: kv.value }
      : { option: `--consistency=${kv.serializable ? 's' : 'l'}` }),
    line,
  });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    return problem(`this ${v.getDotPath(issue)} is not simulated`, issue.message);
  }
  const timeout = call.timeout ?? CLIENT_TIMEOUT_MICROS;
  const action = { ...parsed.output, do: 'send', timeout } as const;
  const error = sendAction.validate(action, consistency, null);
  return error === null ? action : problem(error.message, error.fix);
}
