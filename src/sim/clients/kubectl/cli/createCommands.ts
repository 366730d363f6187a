import type { Fields } from '../../../base/kernel/json';
import { parseSelectorOrError } from '../../../kube/api/labelSelectors';
import { canonicalizeQuantity, getQuantityError } from '../../../kube/api/quantity';
import type { KubeObject } from '../../../kube/api/types';
import { toBase64 } from '../../etcdctl/ctl/printData';
import { createRequestError } from '../errors';
import { DATA_SOURCE_FLAGS, hashData, readDataPairs, readKeyPair } from './dataSources';
import { buildObject, getBuiltInKind, omitEmpty, parseIntOrString } from './generators';
import { fatal, type KubectlCommand, type Program, type Shell } from './program';
import { fetchObjects, printResult, resolveTargets } from './resources';
import {
  CREATE_FLAGS,
  createObject,
  failUsage,
  getListFlag,
  getNumberFlag,
  splitOnce,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

/** Describes one `kubectl create` subcommand. */
export interface CreateGenerator extends Omit<ValidatedCommandSpec, 'run'> {
  readonly kind: string;
  /** The noun in `failed to create …`. If absent, the server's error is printed unchanged. */
  readonly errorLabel?: string;
  /** Builds all fields except kind, name and namespace. Returns null after printing an error. */
  generate(shell: Shell, name: string): Fields | Program<Fields | null>;
}

export function getNameArg(command: string, { args }: Shell): string {
  return args.length === 1
    ? (args[0] ?? '')
    : failUsage(command, `exactly one NAME is required, got ${args.length}`);
}

export function toCreateCommand({
  kind: kindName,
  errorLabel,
  generate,
  ...command
}: CreateGenerator): KubectlCommand {
  return withFlagValidation({
    ...command,
    flags: { ...command.flags, ...CREATE_FLAGS },
    *run(shell) {
      const [kind, name] = [getBuiltInKind(kindName), getNameArg(command.name, shell)];
      const result = generate(shell, name);
      const fields = Symbol.iterator in result ? yield* result as Program<Fields | null> : result;
      if (fields === null) return shell.exit(1);
      const response = yield* createObject(
        // `create service` has --save-config but ignores it.
        kindName === 'Service' ? { ...shell, getBool: () => false } : shell,
        kind,
        buildObject(
          shell,
          kind,
          shell.getBool('append-hash') ? `${name}-${hashData(kindName, name, fields)}` : name,
          fields,
        ),
        'kubectl-create',
      );
      if (response.error !== '')
        fatal(
          errorLabel === undefined
            ? createRequestError(response)
            : `failed to create ${errorLabel}${kindName === 'Secret' ? '' : ':'} ${response.error}`,
        );
      printResult(shell, kind, response.body as KubeObject, 'created');
    },
  });
}

function buildDeployment(shell: Shell, name: string): Fields {
  const [labels, images, port] = [
    { app: name },
    getListFlag(shell, 'image'),
    getNumberFlag(shell, 'port', -1),
  ];
  if (images.length > 1 && shell.argsAfterDash.length > 0)
    fatal('cannot specify multiple --image options and command');
  const containers = images.map((image, i) => ({
    name: (image.split('/').at(-1) ?? '')
      .replace(/[:@].*/, '')
      .replace(/[_.]/g, '-')
      .toLowerCase(),
    image,
    command: omitEmpty(shell.argsAfterDash),
    ports: i === 0 && port >= 0 ? [{ containerPort: port }] : undefined,
    resources: {},
  }));
  const template = { metadata: { labels }, spec: { containers } };
  const replicas = getNumberFlag(shell, 'replicas', 1);
  return {
    metadata: { labels },
    spec: { replicas, selector: { matchLabels: labels }, strategy: {}, template },
    status: {},
  };
}

function buildJobSpec(shell: Shell, name: string, restartPolicy: string): Fields {
  const containers = [
    {
      name,
      image: shell.getString('image'),
      command: omitEmpty(shell.argsAfterDash),
      resources: {},
    },
  ];
  return { template: { metadata: {}, spec: { containers, restartPolicy } } };
}

function* buildJob(shell: Shell, name: string): Program<Fields> {
  if (shell.hasFlag('image') === shell.hasFlag('from'))
    fatal('either --image or --from must be specified');
  if (shell.hasFlag('image')) return { spec: buildJobSpec(shell, name, 'Never'), status: {} };
  if (shell.argsAfterDash.length > 0) fatal('cannot specify --from and command');
  const source = yield* getSingleObject(shell, [shell.getString('from')]);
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

function* getSingleObject(shell: Shell, args: readonly string[]): Program<KubeObject> {
  const targets = yield* resolveTargets(shell, args);
  if (targets[0]?.name === '') fatal('resource(s) were provided, but no name was specified');
  const [info] = yield* fetchObjects({ ...shell, fail: fatal }, targets);
  return info?.object ?? fatal('from must be an existing cronjob');
}

/** Parses an IntOrString: a number if possible, otherwise a name or percentage. */
function parsePort(text: string): number {
  const reason = !/^\d+$/.test(text)
    ? 'invalid syntax'
    : Number(text) > 65_535
      ? 'value out of range'
      : '';
  return reason === '' ? Number(text) : fatal(`strconv.ParseUint: parsing "${text}": ${reason}`);
}

function defineServiceGenerator(
  type: string,
  flags: CreateGenerator['flags'],
  description: string,
): CreateGenerator {
  return {
    name: `create service ${type.toLowerCase()}`,
    aliases: [`create svc ${type.toLowerCase()}`],
    description,
    usage: type === 'ExternalName' ? 'NAME --external-name=HOST' : 'NAME --tcp=PORT[:TARGET]',
    flags: { tcp: 'list', ...flags },
    numericFlags: ['node-port'],
    requiredFlags: type === 'ExternalName' ? ['external-name'] : [],
    kind: 'Service',
    errorLabel: `${type} service`,
    generate(shell, name) {
      const ports = getListFlag(shell, 'tcp').map((arg) => {
        const [port, target = port] = splitOnce(arg, ':');
        const nodePort = getNumberFlag(shell, 'node-port') || undefined;
        return {
          name: arg.replace(':', '-'),
          port: parsePort(port),
          targetPort: parseIntOrString(target),
          protocol: 'TCP',
          nodePort,
        };
      });
      const [clusterIP, externalName] = ['clusterip', 'external-name'].map(
        (flag) => shell.getString(flag) || undefined,
      );
      if (ports.length === 0 && clusterIP !== 'None' && type !== 'ExternalName')
        fatal('at least one tcp port specifier must be provided');
      const labels = { app: name };
      const spec = { type, selector: labels, ports: omitEmpty(ports), clusterIP, externalName };
      return { metadata: { labels }, spec, status: { loadBalancer: {} } };
    },
  };
}

const INGRESS_RULE_PATTERN = /^([\w*\-.]*)(\/.*)=([\w-]+):([\w-]+)(,tls(?:=([\w-]+)?)?)?$/;

function buildIngress(shell: Shell): Fields {
  const toBackend = (name = '', port = '') => ({
    service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
  });
  const fallback = shell.getString('default-backend');
  if (fallback === '' && !shell.hasFlag('rule'))
    fatal(
      'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  if (fallback !== '' && fallback.split(':').length !== 2)
    fatal('default-backend should be in format servicename:serviceport');
  const paths = new Map<string, Fields[]>();
  const hostsBySecret = new Map<string, string[]>();
  for (const rule of shell.getStrings('rule')) {
    const [, host = '', path = '', name, port, tls, secret = ''] =
      INGRESS_RULE_PATTERN.exec(rule) ??
      fatal(
        `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
      );
    const httpPath = {
      path: path.replace(/\*$/, ''),
      pathType: path.endsWith('*') ? 'Prefix' : 'Exact',
      backend: toBackend(name, port),
    };
    paths.set(host, [...(paths.get(host) ?? []), httpPath]);
    if (tls && (host || secret) && ![...hostsBySecret.values()].flat().includes(host))
      hostsBySecret.set(secret, [...(hostsBySecret.get(secret) ?? []), host].filter(Boolean));
  }
  const annotations = shell.getStrings('annotation').map((arg) => {
    const [key, value] = splitOnce(arg);
    return value === undefined ? fatal(`invalid annotation format: ${arg}`) : [key, value];
  });
  const spec = {
    ingressClassName: shell.getString('class') || undefined,
    defaultBackend: fallback === '' ? undefined : toBackend(...fallback.split(':')),
    rules: omitEmpty(
      [...paths].map(([host, hostPaths]) => ({
        host: host || undefined,
        http: { paths: hostPaths },
      })),
    ),
    tls: omitEmpty(
      [...hostsBySecret].map(([secret, hosts]) => ({
        hosts: omitEmpty(hosts),
        secretName: secret || undefined,
      })),
    ),
  };
  return {
    metadata: { annotations: omitEmpty(Object.fromEntries(annotations)) },
    spec,
    status: { loadBalancer: {} },
  };
}

function buildSecret(type: string, pairs: readonly [string, string][]): Fields {
  return {
    type: type || undefined,
    data: omitEmpty(Object.fromEntries(pairs.map(([key, text]) => [key, toBase64(text)]))),
  };
}

function buildRegistrySecret(shell: Shell): Fields {
  const [username, password, email] = ['username', 'password', 'email'].map(
    (field) => shell.getString(`docker-${field}`) || undefined,
  );
  if (!username || !password)
    fatal(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  const entry = { username, password, email, auth: toBase64(`${username}:${password}`) };
  const auths = { [shell.getString('docker-server', 'https://index.docker.io/v1/')]: entry };
  return buildSecret('kubernetes.io/dockerconfigjson', [
    ['.dockerconfigjson', JSON.stringify({ auths })],
  ]);
}

export function parseQuantityArg(text: string): string {
  return getQuantityError(text) === '' ? canonicalizeQuantity(text) : fatal(getQuantityError(text));
}

function buildQuota(shell: Shell): Fields {
  const hard = getListFlag(shell, 'hard').map((arg) => {
    const [name, amount] = splitOnce(arg);
    return amount === undefined
      ? fatal(`Invalid argument syntax ${arg}, expected <resource>=<value>`)
      : [name, parseQuantityArg(amount)];
  });
  return {
    spec: {
      hard: omitEmpty(Object.fromEntries(hard)),
      scopes: omitEmpty(getListFlag(shell, 'scopes')),
    },
    status: {},
  };
}

function buildDisruptionBudget(shell: Shell): Fields {
  const [minAvailable, maxUnavailable] = [
    shell.getString('min-available'),
    shell.getString('max-unavailable'),
  ];
  if (shell.getString('selector') === '') fatal('a selector must be specified');
  if (minAvailable === '' && maxUnavailable === '')
    fatal('one of min-available or max-unavailable must be specified');
  if (minAvailable !== '' && maxUnavailable !== '')
    fatal('min-available and max-unavailable cannot be both specified');
  if (!/^\d+%?$/.test(minAvailable + maxUnavailable))
    fatal(
      `invalid format specified for ${minAvailable === '' ? 'max-unavailable' : 'min-available'}`,
    );
  const terms = parseSelectorOrError(shell.getString('selector'));
  if (typeof terms === 'string')
    return fatal(`couldn't parse the selector string "${shell.getString('selector')}": ${terms}`);
  const [invalidOperator] = /!=|[<>]/.exec(shell.getString('selector')) ?? [];
  if (invalidOperator !== undefined)
    fatal(`"${invalidOperator}" is not a valid label selector operator`);
  const isEqualityTerm = ({ key }: { key: string }) =>
    shell
      .getString('selector')
      .split(',')
      .some((term) => splitOnce(term)[0].trim() === key && term.includes('='));
  const selector = {
    matchLabels: omitEmpty(
      Object.fromEntries(terms.filter(isEqualityTerm).map(({ key, values }) => [key, values?.[0]])),
    ),
    matchExpressions: omitEmpty(terms.filter((requirement) => !isEqualityTerm(requirement))),
  };
  return {
    spec: {
      selector,
      [minAvailable === '' ? 'maxUnavailable' : 'minAvailable']: parseIntOrString(
        minAvailable + maxUnavailable,
      ),
    },
    status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
  };
}

const GENERATORS: readonly CreateGenerator[] = [
  {
    name: 'create deployment',
    aliases: ['create deploy'],
    description: 'Make a Deployment',
    usage: 'NAME --image=IMAGE [--replicas=N] [-- COMMAND…]',
    flags: { image: 'list', port: 'text', 'replicas,r': 'text' },
    numericFlags: ['port', 'replicas'],
    requiredFlags: ['image'],
    kind: 'Deployment',
    errorLabel: 'deployment',
    generate: buildDeployment,
  },
  {
    name: 'create namespace',
    aliases: ['create ns'],
    description: 'Make a Namespace',
    usage: 'NAME',
    flags: {},
    kind: 'Namespace',
    generate: () => ({ spec: {}, status: {} }),
  },
  {
    name: 'create configmap',
    aliases: ['create cm'],
    description: 'Make a ConfigMap of values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]FILE]',
    flags: DATA_SOURCE_FLAGS,
    kind: 'ConfigMap',
    errorLabel: 'configmap',
    generate: (shell, name) => ({
      data: omitEmpty(Object.fromEntries(readDataPairs(shell, 'ConfigMap', name))),
    }),
  },
  {
    name: 'create secret generic',
    description: 'Make a Secret of values or files',
    usage: 'NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]FILE]',
    flags: { ...DATA_SOURCE_FLAGS, type: 'text' },
    kind: 'Secret',
    errorLabel: 'secret',
    generate: (shell, name) =>
      buildSecret(shell.getString('type'), readDataPairs(shell, 'Secret', name)),
  },
  {
    name: 'create secret tls',
    description: 'Make a Secret of a certificate and its key',
    usage: 'NAME --cert=FILE --key=FILE',
    flags: { cert: 'text', key: 'text', 'append-hash': 'switch' },
    kind: 'Secret',
    errorLabel: 'secret',
    generate: (shell) => buildSecret('kubernetes.io/tls', readKeyPair(shell)),
  },
  {
    name: 'create secret docker-registry',
    description: 'Make a Secret for pulling images',
    usage: 'NAME --docker-username=USER --docker-password=PASSWORD [--docker-server=HOST]',
    flags: {
      'docker-server': 'text',
      'docker-username': 'text',
      'docker-password': 'text',
      'docker-email': 'text',
      'append-hash': 'switch',
    },
    unmodeledFlags: ['from-file'],
    kind: 'Secret',
    errorLabel: 'secret',
    generate: buildRegistrySecret,
  },
  defineServiceGenerator(
    'ClusterIP',
    { clusterip: 'text' },
    'Make a Service with an address inside the cluster',
  ),
  defineServiceGenerator(
    'NodePort',
    { 'node-port': 'text' },
    'Make a Service with a port on every node',
  ),
  defineServiceGenerator('LoadBalancer', {}, 'Make a Service that asks for a load balancer'),
  defineServiceGenerator(
    'ExternalName',
    { 'external-name': 'text' },
    'Make a Service that is another name for a host',
  ),
  {
    name: 'create ingress',
    aliases: ['create ing'],
    description: 'Make an Ingress',
    usage: 'NAME --rule=HOST/PATH=SERVICE:PORT[,tls[=SECRET]]',
    flags: { rule: 'list', class: 'text', 'default-backend': 'text', annotation: 'list' },
    kind: 'Ingress',
    errorLabel: 'ingress',
    generate: buildIngress,
  },
  {
    name: 'create job',
    description: 'Make a Job, or run a CronJob now',
    usage: 'NAME (--image=IMAGE [-- COMMAND…] | --from=cronjob/NAME)',
    flags: { image: 'text', from: 'text' },
    kind: 'Job',
    errorLabel: 'job',
    generate: buildJob,
  },
  {
    name: 'create cronjob',
    aliases: ['create cj'],
    description: 'Make a CronJob',
    usage: "NAME --image=IMAGE --schedule='* * * * *' [-- COMMAND…]",
    flags: { image: 'text', schedule: 'text', restart: 'text' },
    requiredFlags: ['image', 'schedule'],
    kind: 'CronJob',
    errorLabel: 'cronjob',
    generate(shell, name) {
      const jobTemplate = {
        metadata: { name },
        spec: buildJobSpec(shell, name, shell.getString('restart', 'OnFailure')),
      };
      return { spec: { schedule: shell.getString('schedule'), jobTemplate }, status: {} };
    },
  },
  {
    name: 'create quota',
    aliases: ['create resourcequota'],
    description: 'Make a ResourceQuota',
    usage: 'NAME --hard=RESOURCE=AMOUNT,…',
    flags: { hard: 'text', scopes: 'text' },
    kind: 'ResourceQuota',
    errorLabel: 'quota',
    generate: buildQuota,
  },
  {
    name: 'create poddisruptionbudget',
    aliases: ['create pdb'],
    description: 'Make a PodDisruptionBudget',
    usage: 'NAME --selector=SELECTOR (--min-available=N | --max-unavailable=N)',
    flags: { selector: 'text', 'min-available': 'text', 'max-unavailable': 'text' },
    kind: 'PodDisruptionBudget',
    errorLabel: 'poddisruptionbudgets',
    generate: buildDisruptionBudget,
  },
  {
    name: 'create priorityclass',
    aliases: ['create pc'],
    description: 'Make a PriorityClass',
    usage: 'NAME --value=N',
    flags: {
      value: 'text',
      description: 'text',
      'global-default': 'switch',
      'preemption-policy': 'text',
    },
    numericFlags: ['value'],
    kind: 'PriorityClass',
    errorLabel: 'priorityclass',
    generate: (shell) => ({
      value: getNumberFlag(shell, 'value'),
      description: shell.getString('description') || undefined,
      globalDefault: shell.getBool('global-default') || undefined,
      preemptionPolicy: shell.getString('preemption-policy', 'PreemptLowerPriority'),
    }),
  },
];

export const CREATE_COMMANDS = GENERATORS.map(toCreateCommand);
