import { groupOf } from '../../apiserver/sim/status';
import { discovered, isCalled } from '../sim/errands';
import { URL_VERBS } from './createAccess';
import { ruleRows } from './describe/describeSettings';
import { printerOf } from './objectPrinters';
import { fatal, type KubectlCommand, must, type Program, type Shell, terminalOf } from './program';
import { isAdmitted, tabulated } from './resources';

/** What the server says of whoever asks (kubectl pkg/cmd/auth). */

function* review<Status>(shell: Shell, group: string, kind: string, spec?: object) {
  const apiVersion = `${group}.k8s.io/v1`;
  return yield* must<{ readonly status: Status }>(shell, {
    method: 'POST',
    path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
    body: { apiVersion, kind, ...(spec && { spec }) },
  });
}

const VERBS = [
  ...['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'],
  ...['use', 'bind', 'impersonate', '*', 'approve', 'sign', 'escalate', 'attest'],
];

function* canI(shell: Shell): Program {
  const [isQuiet, isEverywhere] = [shell.isOn('quiet'), shell.isOn('all-namespaces')];
  const subresource = shell.text('subresource');
  if (shell.isOn('list')) {
    if (shell.args.length > 0) fatal('list option must be specified with no arguments');
    if (isQuiet || isEverywhere || subresource !== '')
      fatal(
        "list option can't be specified with neither quiet, all-namespaces nor subresource options",
      );
    return yield* listRules(shell);
  }
  const [verb = '', what = ''] = shell.args;
  if (shell.args.length !== 2)
    fatal(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  if (shell.isOn('no-headers')) fatal('--no-headers cannot be set without --list specified');
  const warn = (text: string) => shell.err(`Warning: ${text}\n\n`);
  const isUrl = what.startsWith('/');
  let spec: object = { nonResourceAttributes: { verb, path: what } };
  if (isUrl && subresource !== '') fatal('--subresource can not be used with NonResourceURL');
  if (!isUrl) {
    const [type = '', ...name] = what.split('/');
    const kind =
      type === '*' || !(yield* isAdmitted(shell, 2))
        ? undefined
        : yield* discovered(terminalOf(shell), isCalled(type));
    const [resource = '', ...rest] = type.toLowerCase().split('.');
    const group = kind ? groupOf(kind.apiVersion) : rest.join('.');
    const within = group === '' ? '' : ` in group '${group}'`;
    if (kind === undefined && !['*', 'users', 'groups'].includes(type))
      warn(`the server doesn't have a resource type '${resource}'${within}`);
    if (kind?.isNamespaced === false && !isEverywhere)
      warn(`resource '${kind.resource}' is not namespace scoped${within}`);
    spec = {
      resourceAttributes: {
        ...{ verb, subresource, name: name.join('/') },
        ...{ resource: kind?.resource ?? type, group: kind ? group : '' },
        namespace: isEverywhere ? '' : shell.namespace,
      },
    };
  }
  if (!(isUrl ? URL_VERBS : VERBS).includes(verb)) warn(`verb '${verb}' is not a known verb`);
  const { status } = yield* review<{ allowed: boolean; reason?: string; evaluationError?: string }>(
    shell,
    'authorization',
    'SelfSubjectAccessReview',
    spec,
  );
  const no = ['no', status.reason, status.evaluationError].filter(Boolean).join(' - ');
  if (!isQuiet) shell.out(`${status.allowed ? 'yes' : no}\n`);
  if (!status.allowed) shell.exit(1);
}

type Rule = Partial<
  Record<'verbs' | 'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs', string[]>
>;

/** One row for each resource with all its verbs, one for each name and each URL; in the order of the rules' Go text. */
function* listRules(shell: Shell): Program {
  const { status } = yield* review<{
    resourceRules?: Rule[];
    nonResourceRules?: Rule[];
    incomplete?: boolean;
    evaluationError?: string;
  }>(shell, 'authorization', 'SelfSubjectRulesReview', { namespace: shell.namespace });
  if (status.incomplete)
    shell.err(`Warning: the list may be incomplete: ${status.evaluationError ?? ''}\n`);
  const rows = ruleRows([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])]);
  const head = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  shell.out(tabulated([...(shell.isOn('no-headers') ? [] : [head]), ...rows]));
}

interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

function* whoAmI(shell: Shell): Program {
  const answer = yield* review<{ userInfo: UserInfo }>(
    shell,
    'authentication',
    'SelfSubjectReview',
  );
  if (shell.has('output')) return shell.out(printerOf(shell)(answer));
  const { username, uid, groups, extra = {} } = answer.status.userInfo;
  const rows = [
    ['ATTRIBUTE', 'VALUE'],
    ['Username', username ?? ''],
    ['UID', uid ?? ''],
    ['Groups', groups ? `[${groups.join(' ')}]` : ''],
    ...Object.keys(extra)
      .sort()
      .map((key) => [`Extra: ${key}`, `[${extra[key]?.join(' ')}]`]),
  ];
  shell.out(tabulated(rows.filter(([, value]) => value !== '')));
}

export const AUTH_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'auth can-i',
    about: 'Ask whether something is allowed',
    usage: 'VERB TYPE[/NAME]|/PATH [--as=USER] | --list',
    flags: {
      ...{ 'all-namespaces,A': 'switch', 'quiet,q': 'switch', subresource: 'text' },
      ...{ list: 'switch', 'no-headers': 'switch' },
    },
    run: canI,
  },
  {
    name: 'auth whoami',
    about: 'Ask whom the server takes you for',
    usage: '[-o yaml|json]',
    flags: { 'output,o': 'text' },
    lacks: ['template', 'allow-missing-template-keys', 'show-managed-fields'],
    run: whoAmI,
  },
];
