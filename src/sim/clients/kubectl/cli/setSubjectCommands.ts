/** `kubectl set selector` and `kubectl set subject` (kubectl pkg/cmd/set). */

import { parseSelectorOrError } from '../../../kube/api/labelSelectors';
import { RBAC_GROUP } from '../../../kube/api/rbac';
import type { KubeObject } from '../../../kube/api/types';
import { loadTargetObjects, patchObject } from './patchHelpers';
import { fatal, type Program, type Shell } from './program';
import { FILE_FLAGS, SELECTION_FLAGS, WRITE_FLAGS } from './resources';
import { type ValidatedCommandSpec, withFlagValidation } from './writeHelpers';

function* setSelector(shell: Shell): Program {
  const text = shell.args.at(-1) ?? fatal('one selector is required');
  const terms = parseSelectorOrError(text);
  if (typeof terms === 'string')
    return fatal(`couldn't parse the selector string "${text}": ${terms}`);
  if (text.includes('!=')) fatal('"!=" is not a valid label selector operator');
  const expressions = terms
    .filter(({ key }) => !text.split(',').some((term) => term.trim().startsWith(`${key}=`)))
    .map(({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`);
  const selector = Object.fromEntries(terms.map(({ key, values }) => [key, values?.[0]]));
  for (const info of yield* loadTargetObjects(shell, shell.args.slice(0, -1))) {
    if (info.kind.type !== 'Service') fatal('setting a selector is only supported for Services');
    if (expressions.length > 0)
      fatal(`match expression [${expressions.join(' ')}] not supported on this object`);
    const spec = { ...(info.object as { spec?: object }).spec, selector };
    const desired = { ...info.object, spec };
    yield* patchObject(shell, info, {
      desired,
      operation: 'selector updated',
      manager: 'kubectl-set',
    });
  }
}

interface Subject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

function parseSubjects(shell: Shell): Subject[] {
  const getNames = (flag: string) => [...new Set(shell.getStrings(flag))].sort();
  const named = ['User', 'Group'].flatMap((kind) =>
    getNames(kind.toLowerCase()).map((name) => ({ kind, apiGroup: RBAC_GROUP, name })),
  );
  const accounts = getNames('serviceaccount').map((account) => {
    const [namespace, name, extra] = account.split(':');
    if (!name || extra !== undefined) return fatal('serviceaccount must be <namespace>:<name>');
    return { kind: 'ServiceAccount', name, namespace: namespace || shell.namespace };
  });
  return [...named, ...accounts];
}

function* setSubject(shell: Shell): Program {
  const objects = yield* loadTargetObjects(shell, shell.args);
  const added = parseSubjects(shell);
  if (added.length === 0)
    fatal('you must specify at least one value of user, group or serviceaccount');
  const getId = ({ kind, namespace = '', name }: Subject) => `${kind}/${namespace}/${name}`;
  for (const info of objects) {
    if (!info.kind.type.endsWith('RoleBinding')) {
      const reason = 'setting subjects is only supported for RoleBinding/ClusterRoleBinding';
      shell.fail(`error: ${info.kind.resource}/${info.name} ${reason}`);
      continue;
    }
    const { subjects = [] } = info.object as KubeObject & { subjects?: readonly Subject[] };
    const fresh = added.filter((subject) => !subjects.map(getId).includes(getId(subject)));
    const desired = { ...info.object, subjects: [...subjects, ...fresh] };
    if (fresh.length > 0)
      yield* patchObject(shell, info, {
        desired,
        operation: 'subjects updated',
        manager: 'kubectl-set',
        errorPrefix: 'failed to patch subjects to rolebinding:',
      });
  }
}

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'set selector',
    description: 'Replace the selector of a Service',
    usage: 'service NAME KEY=VALUE,…',
    flags: { ...FILE_FLAGS, ...WRITE_FLAGS, all: 'switch', local: 'switch' },
    unmodeledFlags: ['resource-version'],
    run: setSelector,
  },
  {
    name: 'set subject',
    description: 'Add users, groups or service accounts to a binding',
    usage: 'TYPE NAME [--user=NAME] [--group=NAME] [--serviceaccount=NAMESPACE:NAME]',
    flags: {
      ...SELECTION_FLAGS,
      ...WRITE_FLAGS,
      ...{ local: 'switch', user: 'list', group: 'list', serviceaccount: 'list' },
    },
    run: setSubject,
  },
];

export const SET_SUBJECT_COMMANDS = COMMAND_SPECS.map(withFlagValidation);
