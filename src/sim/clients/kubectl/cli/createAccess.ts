/** `kubectl create` for access control: service accounts, tokens, roles and bindings. */

import type { Fields } from '../../../base/kernel/json';
import { buildApiPath, getApiGroup } from '../../../kube/api/api';
import { RBAC_GROUP } from '../../../kube/api/rbac';
import type { KubeObject } from '../../../kube/api/types';
import { discoverKind, matchKindName } from '../resourceLookup';
import { type CreateGenerator, getNameArg, toCreateCommand } from './createCommands';
import { getBuiltInKind, omitEmpty } from './generators';
import { createTaskTerminal, fatal, type Program, type Shell, sendRequest } from './program';
import { formatObject, OUTPUT_FLAGS } from './resources';
import {
  getDurationFlag,
  getListFlag,
  parseLabels,
  splitOnce,
  withFlagValidation,
} from './writeHelpers';

const RESOURCE_VERBS =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
    ' ',
  );
export const URL_VERBS = '* get post put delete patch head options'.split(' ');
/** Resources that can be impersonated but do not appear in discovery. */
const UNDISCOVERABLE_RESOURCES = ['*', 'users', 'groups'];

function* buildRole(shell: Shell): Program<Fields | null> {
  const requestedVerbs = [...new Set(getListFlag(shell, 'verb'))];
  const verbs = requestedVerbs.includes('*') ? ['*'] : requestedVerbs;
  const [resources, urls] = [
    getListFlag(shell, 'resource'),
    getListFlag(shell, 'non-resource-url'),
  ];
  if (shell.hasFlag('aggregation-rule')) {
    if (verbs.length + resources.length + urls.length > 0)
      fatal(
        'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
      );
    const clusterRoleSelectors = [
      { matchLabels: parseLabels(shell.getString('aggregation-rule')) },
    ];
    return { aggregationRule: { clusterRoleSelectors }, rules: null };
  }
  if (verbs.length === 0) fatal('at least one verb must be specified');
  if (resources.length + urls.length === 0) fatal('at least one resource must be specified');
  for (const verb of verbs) {
    if (resources.length > 0 && !RESOURCE_VERBS.includes(verb))
      shell.err(`Warning: '${verb}' is not a standard resource verb\n`);
    if (urls.length > 0 && !URL_VERBS.includes(verb))
      fatal(`invalid verb: '${verb}' for nonResourceURL`);
  }
  const resourcesByGroup = new Map<string, Set<string>>();
  for (const resourceArg of resources.includes('*') ? ['*'] : resources) {
    const [type, sub] = splitOnce(resourceArg, '/');
    const [resourceName, groupName = ''] = splitOnce(type, '.');
    const kind = UNDISCOVERABLE_RESOURCES.includes(resourceName)
      ? null
      : yield* discoverKind(createTaskTerminal(shell), matchKindName(type));
    if (kind === undefined) {
      // The real kubectl prints this without the `error: ` prefix.
      shell.err(
        `the server doesn't have a resource type "${resourceName}"${groupName && ` in group "${groupName}"`}\n`,
      );
      return null;
    }
    const group = kind === null ? groupName : getApiGroup(kind.apiVersion);
    resourcesByGroup.set(
      group,
      (resourcesByGroup.get(group) ?? new Set<string>()).add(
        [kind?.resource ?? resourceName, sub].filter(Boolean).join('/'),
      ),
    );
  }
  const resourceNames = omitEmpty([...new Set(shell.getStrings('resource-name'))]);
  const rules = [...resourcesByGroup.keys()].sort().map((group) => ({
    apiGroups: [group],
    resources: [...(resourcesByGroup.get(group) ?? [])],
    resourceNames,
    verbs,
  }));
  return { rules: [...rules, ...(urls.length > 0 ? [{ nonResourceURLs: urls, verbs }] : [])] };
}

function buildBinding(shell: Shell): Fields {
  if (shell.hasFlag('role') === shell.hasFlag('clusterrole'))
    fatal('exactly one of clusterrole or role must be specified');
  const toRefs = (kind: string) =>
    shell.getStrings(kind.toLowerCase()).map((name) => ({ apiGroup: RBAC_GROUP, kind, name }));
  const accounts = shell.getStrings('serviceaccount').map((account) => {
    const [namespace, name, extra] = account.split(':');
    if (!namespace || !name || extra !== undefined)
      fatal('serviceaccount must be <namespace>:<name>');
    return { kind: 'ServiceAccount', name, namespace };
  });
  return {
    roleRef: [...toRefs('Role'), ...toRefs('ClusterRole')].at(-1),
    subjects: omitEmpty([...toRefs('User'), ...toRefs('Group'), ...accounts]),
  };
}

const BOUND_OBJECT_KINDS = ['Node', 'Pod', 'Secret'];

/** Returns undefined for a token that is bound to its ServiceAccount alone. */
function readBoundObjectRef(shell: Shell): Fields | undefined {
  const kind = shell.getString('bound-object-kind');
  const name = shell.getString('bound-object-name');
  const uid = shell.getString('bound-object-uid');
  if (kind === '') {
    if (name !== '')
      fatal('--bound-object-name can only be set if --bound-object-kind is provided');
    if (uid !== '') fatal('--bound-object-uid can only be set if --bound-object-kind is provided');
    return undefined;
  }
  if (!BOUND_OBJECT_KINDS.includes(kind))
    fatal(`supported --bound-object-kind values are ${BOUND_OBJECT_KINDS.join(', ')}`);
  if (name === '') fatal('--bound-object-name is required if --bound-object-kind is provided');
  return { kind, apiVersion: 'v1', name, ...(uid !== '' && { uid }) };
}

function* createToken(shell: Shell): Program {
  const [name, kind] = [getNameArg('create token', shell), getBuiltInKind('ServiceAccount')];
  const seconds = getDurationFlag(shell, 'duration') / 1e6;
  if (seconds < 0) fatal('--duration must be greater than or equal to 0');
  if (!Number.isInteger(seconds))
    fatal('--duration cannot be expressed in units less than seconds');
  const boundObjectRef = readBoundObjectRef(shell);
  const spec = {
    ...(shell.hasFlag('audience') && { audiences: shell.getStrings('audience') }),
    ...(seconds > 0 && { expirationSeconds: seconds }),
    ...(boundObjectRef && { boundObjectRef }),
  };
  const response = yield* sendRequest(shell, {
    method: 'POST',
    path: buildApiPath(kind, {
      namespace: shell.namespace,
      name: encodeURIComponent(name),
      sub: 'token',
    }),
    body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
  });
  if (response.error !== '') fatal(`failed to create token: ${response.error}`);
  const tokenRequest = response.body as KubeObject & { status: { token: string } };
  shell.out(
    shell.hasFlag('output') ? formatObject(shell, kind, tokenRequest) : tokenRequest.status.token,
  );
}

const RULE_FLAGS = { verb: 'list', resource: 'list', 'resource-name': 'list' } as const;
const SUBJECT_FLAGS = {
  clusterrole: 'text',
  user: 'list',
  group: 'list',
  serviceaccount: 'list',
} as const;
const SUBJECTS_USAGE = '[--user=NAME] [--group=NAME] [--serviceaccount=NAMESPACE:NAME]';

const GENERATORS: readonly CreateGenerator[] = [
  {
    name: 'create serviceaccount',
    aliases: ['create sa'],
    description: 'Make a ServiceAccount',
    usage: 'NAME',
    flags: {},
    kind: 'ServiceAccount',
    errorLabel: 'serviceaccount',
    generate: () => ({}),
  },
  {
    name: 'create role',
    description: 'Make a Role',
    usage: 'NAME --verb=VERB,… --resource=TYPE,…',
    flags: RULE_FLAGS,
    kind: 'Role',
    generate: buildRole,
  },
  {
    name: 'create clusterrole',
    description: 'Make a ClusterRole',
    usage: 'NAME --verb=VERB,… --resource=TYPE,…',
    flags: { ...RULE_FLAGS, 'non-resource-url': 'list', 'aggregation-rule': 'text' },
    kind: 'ClusterRole',
    generate: buildRole,
  },
  {
    name: 'create rolebinding',
    description: 'Give a role to somebody, in one namespace',
    usage: `NAME (--role=NAME | --clusterrole=NAME) ${SUBJECTS_USAGE}`,
    flags: { ...SUBJECT_FLAGS, role: 'text' },
    kind: 'RoleBinding',
    errorLabel: 'rolebinding',
    generate: buildBinding,
  },
  {
    name: 'create clusterrolebinding',
    description: 'Give a ClusterRole to somebody, everywhere',
    usage: `NAME --clusterrole=NAME ${SUBJECTS_USAGE}`,
    flags: SUBJECT_FLAGS,
    requiredFlags: ['clusterrole'],
    kind: 'ClusterRoleBinding',
    errorLabel: 'clusterrolebinding',
    generate: buildBinding,
  },
];

export const CREATE_ACCESS_COMMANDS = [
  ...GENERATORS.map(toCreateCommand),
  withFlagValidation({
    name: 'create token',
    description: "Ask for a ServiceAccount's token",
    usage: 'NAME [--duration=10m]',
    flags: {
      ...OUTPUT_FLAGS,
      audience: 'list',
      duration: 'text',
      'bound-object-kind': 'text',
      'bound-object-name': 'text',
      'bound-object-uid': 'text',
    },
    run: createToken,
  }),
];
