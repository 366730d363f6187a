import { pathOf } from '../../../kube/api';
import { RBAC } from '../../../kube/rbac';
import type { KubeObject } from '../../../kube/types';
import { groupOf } from '../../apiserver/sim/status';
import { discovered, isCalled } from '../sim/errands';
import type { Fields } from '../sim/threeWayPatch';
import { builtIn, generated, nameIn, type Recipe, some } from './createCommands';
import { attempt, fatal, type Program, type Shell, terminalOf } from './program';
import { formatted, OUTPUT_FLAGS } from './resources';
import { checked, durationOf, halves, labelsIn, valuesOf } from './writes';

/** `kubectl create` for who may do what: accounts, their tokens, roles and bindings. */

const VERBS =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
    ' ',
  );
export const URL_VERBS = '* get post put delete patch head options'.split(' ');
/** They can be impersonated, and no server lists them. */
const UNLISTED = ['*', 'users', 'groups'];

function* role(shell: Shell): Program<Fields | null> {
  const given = [...new Set(valuesOf(shell, 'verb'))];
  const verbs = given.includes('*') ? ['*'] : given;
  const [resources, urls] = [valuesOf(shell, 'resource'), valuesOf(shell, 'non-resource-url')];
  if (shell.has('aggregation-rule')) {
    if (verbs.length + resources.length + urls.length > 0)
      fatal(
        'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
      );
    const clusterRoleSelectors = [{ matchLabels: labelsIn(shell.text('aggregation-rule')) }];
    return { aggregationRule: { clusterRoleSelectors }, rules: null };
  }
  if (verbs.length === 0) fatal('at least one verb must be specified');
  if (resources.length + urls.length === 0) fatal('at least one resource must be specified');
  for (const verb of verbs) {
    if (resources.length > 0 && !VERBS.includes(verb))
      shell.err(`Warning: '${verb}' is not a standard resource verb\n`);
    if (urls.length > 0 && !URL_VERBS.includes(verb))
      fatal(`invalid verb: '${verb}' for nonResourceURL`);
  }
  const byGroup = new Map<string, Set<string>>();
  for (const written of resources.includes('*') ? ['*'] : resources) {
    const [type, sub] = halves(written, '/');
    const [bare, named = ''] = halves(type, '.');
    const kind = UNLISTED.includes(bare)
      ? null
      : yield* discovered(terminalOf(shell), isCalled(type));
    if (kind === undefined) {
      // The real one says this without `error: `.
      shell.err(
        `the server doesn't have a resource type "${bare}"${named && ` in group "${named}"`}\n`,
      );
      return null;
    }
    const group = kind === null ? named : groupOf(kind.apiVersion);
    byGroup.set(
      group,
      (byGroup.get(group) ?? new Set<string>()).add(
        [kind?.resource ?? bare, sub].filter(Boolean).join('/'),
      ),
    );
  }
  const resourceNames = some([...new Set(shell.list('resource-name'))]);
  const rules = [...byGroup.keys()].sort().map((group) => ({
    apiGroups: [group],
    resources: [...(byGroup.get(group) ?? [])],
    resourceNames,
    verbs,
  }));
  return { rules: [...rules, ...(urls.length > 0 ? [{ nonResourceURLs: urls, verbs }] : [])] };
}

function binding(shell: Shell): Fields {
  if (shell.has('role') === shell.has('clusterrole'))
    fatal('exactly one of clusterrole or role must be specified');
  const named = (kind: string) =>
    shell.list(kind.toLowerCase()).map((name) => ({ apiGroup: RBAC, kind, name }));
  const accounts = shell.list('serviceaccount').map((given) => {
    const [namespace, name, more] = given.split(':');
    if (!namespace || !name || more !== undefined)
      fatal('serviceaccount must be <namespace>:<name>');
    return { kind: 'ServiceAccount', name, namespace };
  });
  return {
    roleRef: [...named('Role'), ...named('ClusterRole')].at(-1),
    subjects: some([...named('User'), ...named('Group'), ...accounts]),
  };
}

function* token(shell: Shell): Program {
  const [name, kind] = [nameIn('create token', shell), builtIn('ServiceAccount')];
  const seconds = durationOf(shell, 'duration') / 1e6;
  if (seconds < 0) fatal('--duration must be greater than or equal to 0');
  if (!Number.isInteger(seconds))
    fatal('--duration cannot be expressed in units less than seconds');
  const spec = {
    ...(shell.has('audience') && { audiences: shell.list('audience') }),
    ...(seconds > 0 && { expirationSeconds: seconds }),
  };
  const heard = yield* attempt(shell, {
    method: 'POST',
    path: pathOf(kind, {
      namespace: shell.namespace,
      name: encodeURIComponent(name),
      sub: 'token',
    }),
    body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
  });
  if (heard.error !== '') fatal(`failed to create token: ${heard.error}`);
  const answer = heard.body as KubeObject & { status: { token: string } };
  shell.out(shell.has('output') ? formatted(shell, kind, answer) : answer.status.token);
}

const RULE_FLAGS = { verb: 'list', resource: 'list', 'resource-name': 'list' } as const;
const SUBJECT_FLAGS = {
  clusterrole: 'text',
  user: 'list',
  group: 'list',
  serviceaccount: 'list',
} as const;
const SUBJECTS = '[--user=NAME] [--group=NAME] [--serviceaccount=NAMESPACE:NAME]';

const GENERATORS: readonly Recipe[] = [
  {
    name: 'create serviceaccount',
    aliases: ['create sa'],
    about: 'Make a ServiceAccount',
    usage: 'NAME',
    flags: {},
    kind: 'ServiceAccount',
    failure: 'serviceaccount',
    make: () => ({}),
  },
  {
    name: 'create role',
    about: 'Make a Role',
    usage: 'NAME --verb=VERB,… --resource=TYPE,…',
    flags: RULE_FLAGS,
    kind: 'Role',
    make: role,
  },
  {
    name: 'create clusterrole',
    about: 'Make a ClusterRole',
    usage: 'NAME --verb=VERB,… --resource=TYPE,…',
    flags: { ...RULE_FLAGS, 'non-resource-url': 'list', 'aggregation-rule': 'text' },
    kind: 'ClusterRole',
    make: role,
  },
  {
    name: 'create rolebinding',
    about: 'Give a role to somebody, in one namespace',
    usage: `NAME (--role=NAME | --clusterrole=NAME) ${SUBJECTS}`,
    flags: { ...SUBJECT_FLAGS, role: 'text' },
    kind: 'RoleBinding',
    failure: 'rolebinding',
    make: binding,
  },
  {
    name: 'create clusterrolebinding',
    about: 'Give a ClusterRole to somebody, everywhere',
    usage: `NAME --clusterrole=NAME ${SUBJECTS}`,
    flags: SUBJECT_FLAGS,
    required: ['clusterrole'],
    kind: 'ClusterRoleBinding',
    failure: 'clusterrolebinding',
    make: binding,
  },
];

export const ACCESS_GENERATORS = [
  ...GENERATORS.map(generated),
  checked({
    name: 'create token',
    about: "Ask for a ServiceAccount's token",
    usage: 'NAME [--duration=10m]',
    flags: { ...OUTPUT_FLAGS, audience: 'list', duration: 'text' },
    lacks: ['bound-object-kind', 'bound-object-name', 'bound-object-uid'],
    run: token,
  }),
];
