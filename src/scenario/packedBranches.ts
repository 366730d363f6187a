import * as v from 'valibot';
import type { Action } from '../actions/registry';
import { checkAction, knownIn } from './checkTimeline';
import { type Finding, findingsOf } from './findings';
import { endOf } from './runEnd';
import { action as actionSchema } from './schema';
import type { Scenario, UserAction } from './types';

/** Branches as links carry them; the run itself, A, and the scenario's own branches need no mention. */
export interface UnpackedBranch {
  readonly name: string;
  readonly label: string;
  readonly actions: readonly UserAction[];
  readonly parent: string;
  readonly from: number;
}

const NAMES = ['B', 'C', 'D'];

/**
 * Reads the `a` of a link: a list of actions is one branch, `{b: [[name, parent, from, label, actions], …]}`
 * several. Whatever is wrong is named, the good ones are kept.
 */
export function unpackBranches(
  value: unknown,
  scenario: Scenario,
): { readonly branches: readonly UnpackedBranch[]; readonly findings: readonly Finding[] } {
  if (value === undefined) return { branches: [], findings: [] };
  const several = (value as { b?: unknown } | null)?.b;
  if (!Array.isArray(several)) {
    const { actions, findings } = unpackActions(value, scenario);
    if (actions.length === 0) return { branches: [], findings };
    const name = NAMES[scenario.branches.length] ?? 'D';
    return {
      branches: [{ name, label: '', actions, parent: 'A', from: actions[0]?.at ?? 0 }],
      findings,
    };
  }
  const branches: UnpackedBranch[] = [];
  const findings: Finding[] = [];
  for (const packed of several.slice(0, NAMES.length) as unknown[]) {
    const read = readBranch(packed, scenario);
    if (read === null)
      findings.push({
        path: ['a'],
        message: 'one of its branches cannot be read',
        remedy: 'copy the link again',
        atKey: false,
      });
    else {
      branches.push(read.branch);
      findings.push(...read.findings);
    }
  }
  return { branches, findings };
}

function readBranch(packed: unknown, scenario: Scenario) {
  if (!Array.isArray(packed) || packed.length !== 5) return null;
  const [name, parent, from, label, given] = packed as unknown[];
  if (typeof name !== 'string' || !NAMES.includes(name)) return null;
  if (typeof from !== 'number' || typeof label !== 'string') return null;
  const { actions, findings } = unpackActions(given, scenario);
  const branch: UnpackedBranch = {
    name,
    label: label.slice(0, 60),
    actions,
    parent: typeof parent === 'string' ? parent : 'A',
    from,
  };
  return { branch, findings };
}

const MOST_ACTIONS = 2_000;

/** Reads what a link carries; whatever is wrong is named, the good ones are kept. */
export function unpackActions(
  value: unknown,
  scenario: Scenario,
): { readonly actions: readonly UserAction[]; readonly findings: readonly Finding[] } {
  if (value === undefined) return { actions: [], findings: [] };
  if (!Array.isArray(value) || value.length > MOST_ACTIONS) {
    return {
      actions: [],
      findings: [
        {
          path: ['a'],
          message: 'the actions are no list of at most 2,000',
          remedy: 'copy the link again',
          atKey: false,
        },
      ],
    };
  }
  const actions: UserAction[] = [];
  const findings: Finding[] = [];
  let at = 0;
  value.forEach((packed: unknown, i) => {
    const read = readOne(packed, at, scenario, actions, i);
    if ('findings' in read) findings.push(...read.findings);
    else {
      at = read.at;
      actions.push(read);
    }
  });
  return { actions, findings };
}

function readOne(
  packed: unknown,
  before: number,
  scenario: Scenario,
  sofar: readonly UserAction[],
  i: number,
): UserAction | { findings: readonly Finding[] } {
  const wrong = (message: string, remedy: string) => ({
    findings: [{ path: ['a', i], message, remedy, atKey: false }],
  });
  if (
    !Array.isArray(packed) ||
    packed.length !== 3 ||
    typeof packed[0] !== 'number' ||
    !Number.isInteger(packed[0])
  ) {
    return wrong('this is no action', 'copy the link again');
  }
  const at = before + packed[0];
  if (packed[0] < 0 || (at > scenario.until && at > endOf(scenario, sofar)))
    return wrong(
      'the action lies outside of the run',
      'actions follow each other, up to the end of the run',
    );
  const fields: object = typeof packed[2] === 'object' && packed[2] !== null ? packed[2] : {};
  const parsed = v.safeParse(actionSchema, { do: packed[1], ...fields });
  if (!parsed.success)
    return {
      findings: findingsOf(actionSchema, parsed.issues).map((finding) => ({
        ...finding,
        path: ['a', i, ...finding.path],
      })),
    };
  // The schema is built from the very verbs that the type lists.
  const action = parsed.output as unknown as Action;
  const done = [...scenario.timeline, ...sofar].map((entry) => entry.action);
  const findings = checkAction(action, knownIn(scenario.cluster, done), ['a', i]);
  return findings.length > 0 ? { findings } : { at, action };
}
