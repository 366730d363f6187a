import { readSelector } from '../../../kube/labelSelectors';
import { canonicalQuantity, quantityError } from '../../../kube/quantity';
import type { KubeObject } from '../../../kube/types';
import { VERSIONS } from '../../apiserver/kinds';
import type { Kind } from '../../apiserver/kinds/kind';
import { base64 } from '../../etcd/ctl/printData';
import { refusedWith } from '../sim/complaints';
import type { Fields } from '../sim/threeWayPatch';
import { fatal, type KubectlCommand, type Program, type Shell } from './program';
import { objectsOf, printDone, targetsOf } from './resources';
import {
  checked,
  halves,
  MAKING_FLAGS,
  misused,
  numberOf,
  post,
  valuesOf,
  type Writer,
} from './writes';

/**
 * `kubectl create KIND NAME` (kubectl pkg/cmd/create). The objects have the empty maps that Go's types leave in them,
 * because people print them with `--dry-run=client -o yaml`.
 */

export interface Recipe extends Omit<Writer, 'run'> {
  readonly kind: string;
  /** `failed to create …`; absent = the server's refusal is told as it is. */
  readonly failure?: string;
  /** All but its kind, name and namespace; null = it has told why there is none. */
  make(shell: Shell, name: string): Fields | Program<Fields | null>;
}

export function builtIn(name: string, apiVersion?: string): Kind {
  const found = VERSIONS.find(
    (one) => one.kind === name && one.apiVersion === (apiVersion ?? one.apiVersion),
  );
  return found ?? fatal(`the server doesn't have a resource type "${name}"`);
}

/** The namespace is written into it only where the line names one. */
export function objectOf(shell: Shell, kind: Kind, name: string, fields: Fields): KubeObject {
  const place = kind.isNamespaced && shell.has('namespace') && { namespace: shell.namespace };
  const metadata = { name, ...place, ...(fields.metadata as Fields | undefined) };
  // Through JSON, so that what is undefined is absent.
  return JSON.parse(
    JSON.stringify({ apiVersion: kind.apiVersion, kind: kind.kind, ...fields, metadata }),
  );
}

export function nameIn(command: string, { args }: Shell): string {
  return args.length === 1
    ? (args[0] ?? '')
    : misused(command, `exactly one NAME is required, got ${args.length}`);
}

export function generated({ kind: called, failure, make, ...command }: Recipe): KubectlCommand {
  return checked({
    ...command,
    flags: { ...command.flags, ...MAKING_FLAGS },
    *run(shell) {
      const [kind, name] = [builtIn(called), nameIn(command.name, shell)];
      const made = make(shell, name);
      const fields = Symbol.iterator in made ? yield* made as Program<Fields | null> : made;
      if (fields === null) return shell.exit(1);
      const heard = yield* post(shell, kind, objectOf(shell, kind, name, fields), 'kubectl-create');
      if (heard.error !== '')
        fatal(
          failure === undefined
            ? refusedWith(heard)
            : `failed to create ${failure}${called === 'Secret' ? '' : ':'} ${heard.error}`,
        );
      printDone(shell, kind, heard.body as KubeObject, 'created');
    },
  });
}

/** Go leaves out what is empty. */
export function some<T extends object>(all: T): T | undefined {
  return Object.keys(all).length > 0 ? all : undefined;
}

function deployment(shell: Shell, name: string): Fields {
  const [labels, images, port] = [
    { app: name },
    valuesOf(shell, 'image'),
    numberOf(shell, 'port', -1),
  ];
  if (images.length > 1 && shell.rest.length > 0)
    fatal('cannot specify multiple --image options and command');
  const containers = images.map((image, i) => ({
    name: (image.split('/').at(-1) ?? '')
      .replace(/[:@].*/, '')
      .replace(/[_.]/g, '-')
      .toLowerCase(),
    image,
    command: some(shell.rest),
    ports: i === 0 && port >= 0 ? [{ containerPort: port }] : undefined,
    resources: {},
  }));
  const template = { metadata: { labels }, spec: { containers } };
  const replicas = numberOf(shell, 'replicas', 1);
  return {
    metadata: { labels },
    spec: { replicas, selector: { matchLabels: labels }, strategy: {}, template },
    status: {},
  };
}

function jobSpec(shell: Shell, name: string, restartPolicy: string): Fields {
  const containers = [
    { name, image: shell.text('image'), command: some(shell.rest), resources: {} },
  ];
  return { template: { metadata: {}, spec: { containers, restartPolicy } } };
}

function* job(shell: Shell, name: string): Program<Fields> {
  if (shell.has('image') === shell.has('from')) fatal('either --image or --from must be specified');
  if (shell.has('image')) return { spec: jobSpec(shell, name, 'Never'), status: {} };
  if (shell.rest.length > 0) fatal('cannot specify --from and command');
  const source = yield* theOne(shell, [shell.text('from')]);
  if (source.kind !== 'CronJob') fatal(`unknown object type *v1.${source.kind}`);
  const { metadata, spec } = (
    source as unknown as {
      spec: { jobTemplate: { metadata?: KubeObject['metadata']; spec: Fields } };
    }
  ).spec.jobTemplate;
  const owner = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    name: source.metadata.name,
    uid: source.metadata.uid,
  };
  return {
    metadata: {
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...metadata?.annotations },
      labels: metadata?.labels,
      ownerReferences: [{ ...owner, controller: true }],
    },
    spec,
    status: {},
  };
}

function* theOne(shell: Shell, args: readonly string[]): Program<KubeObject> {
  const targets = yield* targetsOf(shell, args);
  if (targets[0]?.name === '') fatal('resource(s) were provided, but no name was specified');
  const [found] = yield* objectsOf({ ...shell, fail: fatal }, targets);
  return found?.object ?? fatal('from must be an existing cronjob');
}

/** A number where it is one, else a name or a share. */
export const intOrString = (text: string) => (/^[+-]?\d+$/.test(text) ? Number(text) : text);

function portIn(text: string): number {
  const why = !/^\d+$/.test(text)
    ? 'invalid syntax'
    : Number(text) > 65_535
      ? 'value out of range'
      : '';
  return why === '' ? Number(text) : fatal(`strconv.ParseUint: parsing "${text}": ${why}`);
}

function service(type: string, flags: Recipe['flags'], about: string): Recipe {
  return {
    name: `create service ${type.toLowerCase()}`,
    aliases: [`create svc ${type.toLowerCase()}`],
    about,
    usage: type === 'ExternalName' ? 'NAME --external-name=HOST' : 'NAME --tcp=PORT[:TARGET]',
    flags: { tcp: 'list', ...flags },
    numbers: ['node-port'],
    required: type === 'ExternalName' ? ['external-name'] : [],
    kind: 'Service',
    failure: `${type} service`,
    make(shell, name) {
      const ports = valuesOf(shell, 'tcp').map((given) => {
        const [port, target = port] = halves(given, ':');
        const nodePort = numberOf(shell, 'node-port') || undefined;
        return {
          name: given.replace(':', '-'),
          port: portIn(port),
          targetPort: intOrString(target),
          protocol: 'TCP',
          nodePort,
        };
      });
      const [clusterIP, externalName] = ['clusterip', 'external-name'].map(
        (flag) => shell.text(flag) || undefined,
      );
      if (ports.length === 0 && clusterIP !== 'None' && type !== 'ExternalName')
        fatal('at least one tcp port specifier must be provided');
      const labels = { app: name };
      const spec = { type, selector: labels, ports: some(ports), clusterIP, externalName };
      return { metadata: { labels }, spec, status: { loadBalancer: {} } };
    },
  };
}

const RULE = /^([\w*\-.]*)(\/.*)=([\w-]+):([\w-]+)(,tls(?:=([\w-]+)?)?)?$/;

function ingress(shell: Shell): Fields {
  const backendOf = (name = '', port = '') => ({
    service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
  });
  const fallback = shell.text('default-backend');
  if (fallback === '' && !shell.has('rule'))
    fatal(
      'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  if (fallback !== '' && fallback.split(':').length !== 2)
    fatal('default-backend should be in format servicename:serviceport');
  const paths = new Map<string, Fields[]>();
  const secured = new Map<string, string[]>();
  for (const rule of shell.list('rule')) {
    const [, host = '', path = '', name, port, tls, secret = ''] =
      RULE.exec(rule) ??
      fatal(
        `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
      );
    const one = {
      path: path.replace(/\*$/, ''),
      pathType: path.endsWith('*') ? 'Prefix' : 'Exact',
      backend: backendOf(name, port),
    };
    paths.set(host, [...(paths.get(host) ?? []), one]);
    if (tls && (host || secret) && ![...secured.values()].flat().includes(host))
      secured.set(secret, [...(secured.get(secret) ?? []), host].filter(Boolean));
  }
  const annotations = shell.list('annotation').map((given) => {
    const [key, value] = halves(given);
    return value === undefined ? fatal(`invalid annotation format: ${given}`) : [key, value];
  });
  const spec = {
    ingressClassName: shell.text('class') || undefined,
    defaultBackend: fallback === '' ? undefined : backendOf(...fallback.split(':')),
    rules: some(
      [...paths].map(([host, all]) => ({ host: host || undefined, http: { paths: all } })),
    ),
    tls: some(
      [...secured].map(([secret, hosts]) => ({
        hosts: some(hosts),
        secretName: secret || undefined,
      })),
    ),
  };
  return {
    metadata: { annotations: some(Object.fromEntries(annotations)) },
    spec,
    status: { loadBalancer: {} },
  };
}

const SOURCES = { 'from-literal': 'list', 'from-file': 'list', 'from-env-file': 'list' } as const;

function textOf(shell: Shell, path: string): string {
  return shell.read(path) ?? fatal(`error reading ${path}: no such file or directory`);
}

/** Keys and values of a ConfigMap or a Secret. */
function dataOf(shell: Shell, what: 'ConfigMap' | 'Secret', name: string): [string, string][] {
  if (shell.has('from-env-file') && (shell.has('from-file') || shell.has('from-literal')))
    fatal('from-env-file cannot be combined with from-file or from-literal');
  const pairs = [
    ...valuesOf(shell, 'from-file').flatMap((given) => filePairs(shell, given)),
    ...shell.list('from-literal').map((given): [string, string] => {
      const [key, value] = halves(given);
      return key && value !== undefined
        ? [key, value]
        : fatal(`invalid literal source ${given}, expected key=value`);
    }),
    ...valuesOf(shell, 'from-env-file')
      .flatMap((path) => textOf(shell, path).split(/\r?\n/))
      .map((line) => line.trimStart())
      .filter((line) => line !== '' && !line.startsWith('#'))
      // A name alone takes its value from an environment, and here there is none.
      .map((line): [string, string] => [halves(line)[0], halves(line)[1] ?? '']),
  ];
  const seen = new Set<string>();
  for (const [key] of pairs) {
    if (!/^[-.\w]+$/.test(key))
      fatal(
        `"${key}" is not ${what === 'Secret' ? 'valid key name for a Secret' : 'a valid key name for a ConfigMap:'} a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')`,
      );
    if (seen.has(key))
      fatal(
        what === 'Secret'
          ? `cannot add key ${key}, another key by that name already exists`
          : `cannot add key "${key}", another key by that name already exists in Data for ConfigMap "${name}"`,
      );
    seen.add(key);
  }
  return pairs;
}

/** `key=file`, a file under its own name, or the files of a folder. */
function filePairs(shell: Shell, given: string): [string, string][] {
  const [key, path] = halves(given);
  if (path !== undefined) return [[key, textOf(shell, path)]];
  const folder = key.replace(/^\.(\/|$)/, '').replace(/([^/])$/, '$1/');
  const within = shell
    .files()
    .filter((name) => name.startsWith(folder) && !name.slice(folder.length).includes('/'));
  return (within.length > 0 ? within : [key]).map((file) => [
    file.split('/').at(-1) ?? '',
    textOf(shell, file),
  ]);
}

function secret(type: string, pairs: readonly [string, string][]): Fields {
  return {
    type: type || undefined,
    data: some(Object.fromEntries(pairs.map(([key, text]) => [key, base64(text)]))),
  };
}

function registrySecret(shell: Shell): Fields {
  const [username, password, email] = ['username', 'password', 'email'].map(
    (what) => shell.text(`docker-${what}`) || undefined,
  );
  if (!username || !password)
    fatal(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  const entry = { username, password, email, auth: base64(`${username}:${password}`) };
  const auths = { [shell.text('docker-server', 'https://index.docker.io/v1/')]: entry };
  return secret('kubernetes.io/dockerconfigjson', [
    ['.dockerconfigjson', JSON.stringify({ auths })],
  ]);
}

export function quantityIn(text: string): string {
  return quantityError(text) === '' ? canonicalQuantity(text) : fatal(quantityError(text));
}

function quota(shell: Shell): Fields {
  const hard = valuesOf(shell, 'hard').map((given) => {
    const [name, amount] = halves(given);
    return amount === undefined
      ? fatal(`Invalid argument syntax ${given}, expected <resource>=<value>`)
      : [name, quantityIn(amount)];
  });
  return {
    spec: { hard: some(Object.fromEntries(hard)), scopes: some(valuesOf(shell, 'scopes')) },
    status: {},
  };
}

function budget(shell: Shell): Fields {
  const [least, most] = [shell.text('min-available'), shell.text('max-unavailable')];
  if (shell.text('selector') === '') fatal('a selector must be specified');
  if (least === '' && most === '')
    fatal('one of min-available or max-unavailable must be specified');
  if (least !== '' && most !== '')
    fatal('min-available and max-unavailable cannot be both specified');
  if (!/^\d+%?$/.test(least + most))
    fatal(`invalid format specified for ${least === '' ? 'max-unavailable' : 'min-available'}`);
  const terms = readSelector(shell.text('selector'));
  if (typeof terms === 'string')
    return fatal(`couldn't parse the selector string "${shell.text('selector')}": ${terms}`);
  const [odd] = /!=|[<>]/.exec(shell.text('selector')) ?? [];
  if (odd !== undefined) fatal(`"${odd}" is not a valid label selector operator`);
  const isPlain = ({ key }: { key: string }) =>
    shell
      .text('selector')
      .split(',')
      .some((term) => halves(term)[0].trim() === key && term.includes('='));
  const selector = {
    matchLabels: some(
      Object.fromEntries(terms.filter(isPlain).map(({ key, values }) => [key, values?.[0]])),
    ),
    matchExpressions: some(terms.filter((one) => !isPlain(one))),
  };
  return {
    spec: {
      selector,
      [least === '' ? 'maxUnavailable' : 'minAvailable']: intOrString(least + most),
    },
    status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
  };
}

const GENERATORS: readonly Recipe[] = [
  {
    name: 'create deployment',
    aliases: ['create deploy'],
    about: 'Make a Deployment',
    usage: 'NAME --image=IMAGE [--replicas=N] [-- COMMAND…]',
    flags: { image: 'list', port: 'text', 'replicas,r': 'text' },
    numbers: ['port', 'replicas'],
    required: ['image'],
    kind: 'Deployment',
    failure: 'deployment',
    make: deployment,
  },
  {
    name: 'create namespace',
    aliases: ['create ns'],
    about: 'Make a Namespace',
    usage: 'NAME',
    flags: {},
    kind: 'Namespace',
    make: () => ({ spec: {}, status: {} }),
  },
  {
    name: 'create configmap',
    aliases: ['create cm'],
    about: 'Make a ConfigMap of values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]FILE]',
    flags: SOURCES,
    lacks: ['append-hash'],
    kind: 'ConfigMap',
    failure: 'configmap',
    make: (shell, name) => ({ data: some(Object.fromEntries(dataOf(shell, 'ConfigMap', name))) }),
  },
  {
    name: 'create secret generic',
    about: 'Make a Secret of values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]FILE]',
    flags: { ...SOURCES, type: 'text' },
    lacks: ['append-hash'],
    kind: 'Secret',
    failure: 'secret',
    make: (shell, name) => secret(shell.text('type'), dataOf(shell, 'Secret', name)),
  },
  {
    name: 'create secret docker-registry',
    about: 'Make a Secret for pulling images',
    usage: 'NAME --docker-username=USER --docker-password=PASSWORD [--docker-server=HOST]',
    flags: {
      'docker-server': 'text',
      'docker-username': 'text',
      'docker-password': 'text',
      'docker-email': 'text',
    },
    lacks: ['append-hash', 'from-file'],
    kind: 'Secret',
    failure: 'secret',
    make: registrySecret,
  },
  service('ClusterIP', { clusterip: 'text' }, 'Make a Service with an address inside the cluster'),
  service('NodePort', { 'node-port': 'text' }, 'Make a Service with a port on every node'),
  service('LoadBalancer', {}, 'Make a Service that asks for a load balancer'),
  service(
    'ExternalName',
    { 'external-name': 'text' },
    'Make a Service that is another name for a host',
  ),
  {
    name: 'create ingress',
    aliases: ['create ing'],
    about: 'Make an Ingress',
    usage: 'NAME --rule=HOST/PATH=SERVICE:PORT[,tls[=SECRET]]',
    flags: { rule: 'list', class: 'text', 'default-backend': 'text', annotation: 'list' },
    kind: 'Ingress',
    failure: 'ingress',
    make: ingress,
  },
  {
    name: 'create job',
    about: 'Make a Job, or run a CronJob now',
    usage: 'NAME (--image=IMAGE [-- COMMAND…] | --from=cronjob/NAME)',
    flags: { image: 'text', from: 'text' },
    kind: 'Job',
    failure: 'job',
    make: job,
  },
  {
    name: 'create cronjob',
    aliases: ['create cj'],
    about: 'Make a CronJob',
    usage: "NAME --image=IMAGE --schedule='* * * * *' [-- COMMAND…]",
    flags: { image: 'text', schedule: 'text', restart: 'text' },
    required: ['image', 'schedule'],
    kind: 'CronJob',
    failure: 'cronjob',
    make(shell, name) {
      const jobTemplate = {
        metadata: { name },
        spec: jobSpec(shell, name, shell.text('restart', 'OnFailure')),
      };
      return { spec: { schedule: shell.text('schedule'), jobTemplate }, status: {} };
    },
  },
  {
    name: 'create quota',
    aliases: ['create resourcequota'],
    about: 'Make a ResourceQuota',
    usage: 'NAME --hard=RESOURCE=AMOUNT,…',
    flags: { hard: 'text', scopes: 'text' },
    kind: 'ResourceQuota',
    failure: 'quota',
    make: quota,
  },
  {
    name: 'create poddisruptionbudget',
    aliases: ['create pdb'],
    about: 'Make a PodDisruptionBudget',
    usage: 'NAME --selector=SELECTOR (--min-available=N | --max-unavailable=N)',
    flags: { selector: 'text', 'min-available': 'text', 'max-unavailable': 'text' },
    kind: 'PodDisruptionBudget',
    failure: 'poddisruptionbudgets',
    make: budget,
  },
  {
    name: 'create priorityclass',
    aliases: ['create pc'],
    about: 'Make a PriorityClass',
    usage: 'NAME --value=N',
    flags: {
      value: 'text',
      description: 'text',
      'global-default': 'switch',
      'preemption-policy': 'text',
    },
    numbers: ['value'],
    kind: 'PriorityClass',
    failure: 'priorityclass',
    make: (shell) => ({
      value: numberOf(shell, 'value'),
      description: shell.text('description') || undefined,
      globalDefault: shell.isOn('global-default') || undefined,
      preemptionPolicy: shell.text('preemption-policy', 'PreemptLowerPriority'),
    }),
  },
];

export const CREATE_COMMANDS = GENERATORS.map(generated);
