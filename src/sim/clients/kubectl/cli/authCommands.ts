/** `kubectl auth can-i` and `whoami` (kubectl pkg/cmd/auth). */

import { getApiGroup } from '../../../kube/api/api';
import { discoverKind, matchKindName } from '../resourceLookup';
import { URL_VERBS } from './createAccess';
import { buildRuleRows } from './describe/describeSettings';
import { tryDiscovery } from './discoveryCache';
import { createPrinter } from './objectPrinters';
import {
  createTaskTerminal,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequestOrFail,
} from './program';
import { formatTable, warnOfAmbiguousName } from './resources';

function* postReview<Status>(shell: Shell, group: string, kind: string, spec?: object) {
  const apiVersion = `${group}.k8s.io/v1`;
  return yield* sendRequestOrFail<{ readonly status: Status }>(shell, {
    method: 'POST',
    path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
    body: { apiVersion, kind, ...(spec && { spec }) },
  });
}

const RESOURCE_VERBS = [
  ...['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'],
  ...['use', 'bind', 'impersonate', '*', 'approve', 'sign', 'escalate', 'attest'],
];

function* canI(shell: Shell): Program {
  const [isQuiet, isAllNamespaces] = [shell.getBool('quiet'), shell.getBool('all-namespaces')];
  const subresource = shell.getString('subresource');
  if (shell.getBool('list')) {
    if (shell.args.length > 0) fatal('list option must be specified with no arguments');
    if (isQuiet || isAllNamespaces || subresource !== '')
      fatal(
        "list option can't be specified with neither quiet, all-namespaces nor subresource options",
      );
    return yield* listRules(shell);
  }
  const [verb = '', resourceArg = ''] = shell.args;
  if (shell.args.length !== 2)
    fatal(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  if (shell.getBool('no-headers')) fatal('--no-headers cannot be set without --list specified');
  const warn = (text: string) => shell.err(`Warning: ${text}\n\n`);
  const isUrl = resourceArg.startsWith('/');
  let spec: object = { nonResourceAttributes: { verb, path: resourceArg } };
  if (isUrl && subresource !== '') fatal('--subresource can not be used with NonResourceURL');
  if (!isUrl) {
    const [type = '', ...name] = resourceArg.split('/');
    warnOfAmbiguousName(shell, type);
    const kind =
      type === '*' || (yield* tryDiscovery(shell, 2)) !== null
        ? undefined
        : yield* discoverKind(createTaskTerminal(shell), matchKindName(type));
    const [resource = '', ...rest] = type.toLowerCase().split('.');
    const group = kind ? getApiGroup(kind.apiVersion) : rest.join('.');
    const groupSuffix = group === '' ? '' : ` in group '${group}'`;
    if (kind === undefined && !['*', 'users', 'groups'].includes(type))
      warn(`the server doesn't have a resource type '${resource}'${groupSuffix}`);
    if (kind?.isNamespaced === false && !isAllNamespaces)
      warn(`resource '${kind.resource}' is not namespace scoped${groupSuffix}`);
    spec = {
      resourceAttributes: {
        ...{ verb, subresource, name: name.join('/') },
        ...{ resource: kind?.resource ?? type, group: kind ? group : '' },
        namespace: isAllNamespaces ? '' : shell.namespace,
      },
    };
  }
  if (isUrl ? !URL_VERBS.includes(verb) : !isAllNamespaces && !RESOURCE_VERBS.includes(verb))
    warn(`verb '${verb}' is not a known verb`);
  const { status } = yield* postReview<{
    allowed: boolean;
    reason?: string;
    evaluationError?: string;
  }>(shell, 'authorization', 'SelfSubjectAccessReview', spec);
  const denial = ['no', status.reason, status.evaluationError].filter(Boolean).join(' - ');
  if (!isQuiet) shell.out(`${status.allowed ? 'yes' : denial}\n`);
  if (!status.allowed) shell.exit(1);
}

type PolicyRule = Partial<
  Record<'verbs' | 'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs', string[]>
>;

/**
 * Prints one row per resource (with all its verbs), per name and per URL, sorted by the rules' Go
 * string form.
 */
function* listRules(shell: Shell): Program {
  const { status } = yield* postReview<{
    resourceRules?: PolicyRule[];
    nonResourceRules?: PolicyRule[];
    incomplete?: boolean;
    evaluationError?: string;
  }>(shell, 'authorization', 'SelfSubjectRulesReview', { namespace: shell.namespace });
  if (status.incomplete)
    shell.err(`Warning: the list may be incomplete: ${status.evaluationError ?? ''}\n`);
  const rows = buildRuleRows([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])]);
  const header = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  shell.out(formatTable([...(shell.getBool('no-headers') ? [] : [header]), ...rows]));
}

interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

function* whoAmI(shell: Shell): Program {
  const response = yield* postReview<{ userInfo: UserInfo }>(
    shell,
    'authentication',
    'SelfSubjectReview',
  );
  if (shell.hasFlag('output')) return shell.out(createPrinter(shell)(response));
  const { username, uid, groups, extra = {} } = response.status.userInfo;
  const rows = [
    ['ATTRIBUTE', 'VALUE'],
    ['Username', username ?? ''],
    ['UID', uid ?? ''],
    ['Groups', groups ? `[${groups.join(' ')}]` : ''],
    ...Object.keys(extra)
      .sort()
      .map((key) => [`Extra: ${key}`, `[${extra[key]?.join(' ')}]`]),
  ];
  shell.out(formatTable(rows.filter(([, value]) => value !== '')));
}

export const AUTH_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'auth can-i',
    description: 'Ask whether something is allowed',
    usage: 'VERB TYPE[/NAME]|/PATH [--as=USER] | --list',
    flags: {
      ...{ 'all-namespaces,A': 'switch', 'quiet,q': 'switch', subresource: 'text' },
      ...{ list: 'switch', 'no-headers': 'switch' },
    },
    run: canI,
  },
  {
    name: 'auth whoami',
    description: 'Ask whom the server takes you for',
    usage: '[-o yaml|json]',
    flags: { 'output,o': 'text' },
    unmodeledFlags: ['template', 'allow-missing-template-keys', 'show-managed-fields'],
    run: whoAmI,
  },
];
