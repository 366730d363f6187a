/**
 * `run`, `expose` and `autoscale`, which each create an object from flags and, for the last two,
 * from an existing object.
 */

import type { Kind } from '../../apiserver/kinds/kind';
import { getApiGroup } from '../../apiserver/server/status';
import type { Fields } from '../../kernel/json';
import { getQuantityError } from '../../kube/quantity';
import type { KubeObject, LabelSelector, Pod } from '../../kube/types';
import { createRequestError } from '../errors';
import {
  buildObject,
  getBuiltInKind,
  omitEmpty,
  parseIntOrString,
  parseQuantityArg,
} from './createCommands';
import { type FlagSpecs, fatal, hasManifests, type Program, type Shell } from './program';
import {
  FILE_FLAGS,
  fetchObjects,
  getDryRunMode,
  type ResourceInfo,
  resolveTargets,
  WRITE_FLAGS,
} from './resources';
import { attachToNewPod, SESSION_FLAGS } from './sessionCommands';
import {
  applyPatchLocally,
  createObject,
  createResultPrinter,
  failUsage,
  getListFlag,
  getNumberFlag,
  parseLabels,
  splitOnce,
  type ValidatedCommandSpec,
  withFlagValidation,
} from './writeHelpers';

const COMMON_FLAGS: FlagSpecs = { ...WRITE_FLAGS, 'save-config': 'switch' };
const OVERRIDE_FLAGS: FlagSpecs = { overrides: 'text', 'override-type': 'text' };

function applyOverrides(shell: Shell, kind: Kind, object: KubeObject): KubeObject {
  if (shell.getString('overrides') === '') return object;
  const type = shell.getString('override-type', 'merge');
  if (!['json', 'merge', 'strategic'].includes(type)) fatal(`invalid override type: ${type}`);
  let patch: unknown;
  try {
    patch = JSON.parse(shell.getString('overrides'));
  } catch {
    fatal('Invalid JSON Patch');
  }
  return applyPatchLocally(kind, object, type, patch);
}

function* runPod(shell: Shell): Program {
  // The name may even come after `--`.
  const [name, ...containerArgs] = [...shell.args, ...shell.argsAfterDash];
  if (name === undefined) return failUsage('run', 'NAME is required for run');
  const image = shell.getString('image');
  if (
    !/^[a-zA-Z0-9][\w.:/@+-]*$/.test(image) ||
    /[A-Z]/.test(image.split('/').at(-1)?.split(/[:@]/)[0] ?? '')
  )
    fatal(`Invalid image name "${image}": invalid reference format`);
  const stdin = shell.getBool('stdin');
  const attaches = shell.getBool('attach', stdin);
  if (shell.getBool('tty') && !stdin)
    failUsage('run', '-i/--stdin is required for containers with -t/--tty=true');
  if (shell.getBool('rm') && !attaches)
    failUsage('run', '--rm should only be used for attached containers');
  if (attaches && getDryRunMode(shell) !== 'none')
    failUsage(
      'run',
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  const restartPolicy = shell.getString('restart', 'Always');
  if (!['Always', 'OnFailure', 'Never'].includes(restartPolicy))
    failUsage('run', `invalid restart policy: ${restartPolicy}`);
  const imagePullPolicy = shell.getString('image-pull-policy') || undefined;
  if (![undefined, 'Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy))
    failUsage('run', `invalid image pull policy: ${imagePullPolicy}`);
  if (shell.getBool('expose') && !shell.hasFlag('port'))
    failUsage('run', '--port must be set when exposing a service');
  const parsePairs = (flag: string, errorPrefix: string) =>
    shell.getStrings(flag).map((arg) => {
      const [key, value] = splitOnce(arg);
      return key && value !== undefined ? [key, value] : fatal(`${errorPrefix}: ${arg}`);
    });
  const labels =
    shell.getString('labels') === '' ? { run: name } : parseLabels(shell.getString('labels'));
  const port = getNumberFlag(shell, 'port');
  const container = {
    name,
    image,
    imagePullPolicy,
    [shell.getBool('command') ? 'command' : 'args']: omitEmpty(containerArgs),
    env: omitEmpty(
      parsePairs('env', 'invalid env').map(([key, value]) => ({
        name: key,
        value: value || undefined,
      })),
    ),
    ports: shell.hasFlag('port') ? [{ containerPort: port }] : undefined,
    resources: {},
    stdin: stdin || undefined,
    stdinOnce: (stdin && !shell.getBool('leave-stdin-open')) || undefined,
    tty: shell.getBool('tty') || undefined,
    securityContext: shell.hasFlag('privileged')
      ? { privileged: shell.getBool('privileged') }
      : undefined,
  };
  const [podKind, serviceKind] = [getBuiltInKind('Pod'), getBuiltInKind('Service')];
  const pod = buildObject(shell, podKind, name, {
    metadata: {
      labels,
      annotations: omitEmpty(
        Object.fromEntries(parsePairs('annotations', 'invalid annotation format')),
      ),
    },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy },
    status: {},
  });
  const print = createResultPrinter(shell);
  const createdPod = yield* createOrFail(
    shell,
    podKind,
    applyOverrides(shell, podKind, pod),
    'kubectl-run',
  );
  const created = [createdPod];
  if (shell.getBool('expose')) {
    const service = buildObject(shell, serviceKind, name, {
      metadata: { labels: shell.hasFlag('labels') ? labels : undefined },
      spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: labels },
      status: { loadBalancer: {} },
    });
    const createdService = yield* createOrFail(shell, serviceKind, service, 'kubectl-run');
    created.push(createdService);
    print(serviceKind, createdService, 'created');
  }
  // The casts are safe: the server responds to a create with the object.
  if (attaches) yield* attachToNewPod(shell, createdPod as Pod, created as KubeObject[]);
  else print(podKind, createdPod, 'created');
}

function* createOrFail(
  shell: Shell,
  kind: Kind,
  object: KubeObject,
  manager: string,
): Program<unknown> {
  const response = yield* createObject(shell, kind, object, manager);
  return response.error === '' ? response.body : fatal(createRequestError(response));
}

/** Fetches objects that the command line must name individually. */
export function* fetchNamedObjects(shell: Shell): Program<ResourceInfo[]> {
  if (shell.args.length === 0 && !hasManifests(shell))
    fatal(
      "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
    );
  const targets = yield* resolveTargets(shell);
  if (targets.some(({ name }) => name === ''))
    fatal('resource(s) were provided, but no name was specified');
  return yield* fetchObjects(shell, targets);
}

/** The spec fields that `expose` reads; each exposable kind has some of them. */
interface ExposableSpec {
  readonly selector?: LabelSelector;
  readonly template?: { readonly spec: Pod['spec'] };
  readonly containers?: Pod['spec']['containers'];
  readonly ports?: readonly { readonly port: number; readonly protocol?: string }[];
}

function getServiceSelector({ kind, object }: ResourceInfo, { selector }: ExposableSpec): Fields {
  const failNoSelector = (reason: string) =>
    fatal(`couldn't retrieve selectors via --selector flag or introspection: ${reason}`);
  if (kind.kind === 'Pod')
    return (
      omitEmpty(object.metadata.labels ?? {}) ??
      failNoSelector('the pod has no labels and cannot be exposed')
    );
  if (kind.apiVersion === 'v1')
    return omitEmpty({ ...selector }) ?? failNoSelector('the service has no pod selector set');
  if (Object.keys(selector?.matchLabels ?? {}).length === 0)
    failNoSelector(`invalid ${kind.kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  const terms = (selector?.matchExpressions ?? []).map(
    ({ key, operator, values = [] }) =>
      `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  if (terms.length > 0)
    failNoSelector(
      `couldn't convert expressions - "[${terms.join(' ')}]" to map-based selector format`,
    );
  return selector?.matchLabels ?? {};
}

const parsePort = (text: string) =>
  /^[+-]?\d+$/.test(text) ? Number(text) : fatal(`strconv.Atoi: parsing "${text}": invalid syntax`);

/** Returns one port per number and protocol. Ports get names only if there are several. */
function getServicePorts(shell: Shell, spec: ExposableSpec): Fields[] {
  const declaredPorts =
    spec.ports ??
    (spec.template?.spec.containers ?? spec.containers ?? []).flatMap(({ ports = [] }) =>
      ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
    );
  const numbers = shell.hasFlag('port')
    ? getListFlag(shell, 'port').map(parsePort)
    : [...new Set(declaredPorts.map(({ port }) => port))];
  return numbers.flatMap((port, i) => {
    const declaredProtocols = declaredPorts
      .filter((declared) => declared.port === port)
      .map(({ protocol = 'TCP' }) => protocol);
    const protocols = shell.hasFlag('protocol')
      ? [shell.getString('protocol')]
      : (omitEmpty(declaredProtocols) ?? ['TCP']);
    return protocols.map((protocol) => ({
      name:
        protocols.length > 1
          ? `port-${i + 1}-${protocol.toLowerCase()}`
          : numbers.length > 1
            ? `port-${i + 1}`
            : undefined,
      port,
      protocol,
      targetPort: parseIntOrString(shell.getString('target-port') || String(port)),
    }));
  });
}

const EXPOSABLE_KINDS = ['Pod', 'Service', 'ReplicationController', 'Deployment', 'ReplicaSet'];

function* runExpose(shell: Shell): Program {
  const serviceKind = getBuiltInKind('Service');
  const typedShell = { ...shell, hasTypedObjects: true };
  const print = createResultPrinter(typedShell);
  const getOptionalFlag = (flag: string) => shell.getString(flag) || undefined;
  // For `expose`, --selector is the Service's selector and does not filter objects.
  const getStringWithoutSelector: Shell['getString'] = (flag, fallback) =>
    flag === 'selector' ? '' : shell.getString(flag, fallback);
  for (const info of yield* fetchNamedObjects({ ...shell, getString: getStringWithoutSelector })) {
    const { kind, object, namespace } = info;
    if (kind.type === '' || !EXPOSABLE_KINDS.includes(kind.kind))
      fatal(
        `cannot expose a ${[kind.kind, getApiGroup(kind.apiVersion)].filter(Boolean).join('.')}`,
      );
    const { spec } = object as unknown as { spec: ExposableSpec };
    const selector = getOptionalFlag('selector')
      ? parseLabels(shell.getString('selector'))
      : getServiceSelector(info, spec);
    const ports = omitEmpty(getServicePorts(shell, spec));
    if (ports === undefined && getOptionalFlag('cluster-ip') !== 'None')
      fatal("couldn't find port via --port flag or introspection");
    const service = buildObject(
      shell,
      serviceKind,
      getOptionalFlag('name') ?? info.name.slice(0, 63),
      {
        metadata: {
          labels: getOptionalFlag('labels')
            ? parseLabels(shell.getString('labels'))
            : object.metadata.labels,
          ...(namespace !== shell.namespace && { namespace }),
        },
        spec: {
          ports,
          selector,
          type: getOptionalFlag('type'),
          clusterIP: getOptionalFlag('cluster-ip'),
          externalIPs: getOptionalFlag('external-ip')?.split(','),
          loadBalancerIP:
            getOptionalFlag('type') === 'LoadBalancer'
              ? getOptionalFlag('load-balancer-ip')
              : undefined,
          sessionAffinity: getOptionalFlag('session-affinity'),
        },
        status: { loadBalancer: {} },
      },
    );
    print(
      serviceKind,
      yield* createOrFail(
        typedShell,
        serviceKind,
        applyOverrides(shell, serviceKind, service),
        'kubectl-expose',
      ),
      'exposed',
    );
  }
}

/**
 * Parses a utilization such as `70%`, or a quantity. A bare number is in millicores or mebibytes.
 */
function parseMetricTarget(name: 'cpu' | 'memory', value: string): Fields[] {
  if (value === '') return [];
  const amount = /^[\d.]+$/.test(value) ? `${value}${name === 'cpu' ? 'm' : 'Mi'}` : value;
  if (!/^[1-9]\d*%$/.test(value) && getQuantityError(amount) !== '')
    fatal(`invalid resource ${name} value: ${value}`);
  const target = value.endsWith('%')
    ? { type: 'Utilization', averageUtilization: Number.parseInt(value, 10) }
    : { type: 'AverageValue', averageValue: parseQuantityArg(amount) };
  return [{ type: 'Resource', resource: { name, target } }];
}

function* runAutoscale(shell: Shell): Program {
  if (shell.hasFlag('cpu-percent'))
    shell.err(
      "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n",
    );
  const [min, max, percent] = [
    getNumberFlag(shell, 'min', -1),
    getNumberFlag(shell, 'max'),
    getNumberFlag(shell, 'cpu-percent'),
  ];
  if (max < 1) fatal(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    fatal(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  if (percent > 0 && shell.hasFlag('cpu')) fatal('--cpu-percent and --cpu are mutually exclusive');
  const metrics = omitEmpty([
    ...parseMetricTarget('cpu', percent > 0 ? `${percent}%` : shell.getString('cpu')),
    ...parseMetricTarget('memory', shell.getString('memory')),
  ]);
  const [hpaKind, print] = [
    getBuiltInKind('HorizontalPodAutoscaler', 'autoscaling/v2'),
    createResultPrinter(shell),
  ];
  for (const { kind, name, namespace } of yield* fetchNamedObjects(shell)) {
    if (kind.type !== '' && !kind.subresources.includes('scale'))
      fatal(
        `cannot autoscale a ${kind.kind}: could not find scale subresource for ${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}, Resource=${kind.resource} in discovery information`,
      );
    const hpa = buildObject(shell, hpaKind, shell.getString('name') || name, {
      metadata: namespace === shell.namespace ? {} : { namespace },
      spec: {
        scaleTargetRef: { apiVersion: kind.apiVersion, kind: kind.kind, name },
        minReplicas: min > 0 ? min : undefined,
        maxReplicas: max,
        metrics,
      },
      status: { currentMetrics: null, desiredReplicas: 0 },
    });
    const response = yield* createObject(shell, hpaKind, hpa, 'kubectl-autoscale');
    // 1.34 falls back to autoscaling/v1, and loses the server's error if --cpu or --memory cannot
    // be expressed there.
    if (response.error !== '' && (shell.hasFlag('memory') || !shell.getString('cpu').endsWith('%')))
      fatal(
        'failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input',
      );
    if (response.error !== '') fatal(createRequestError(response));
    print(hpaKind, response.body, 'autoscaled');
  }
}

const toTextFlags = (names: string): FlagSpecs =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'text']));

const COMMAND_SPECS: readonly ValidatedCommandSpec[] = [
  {
    name: 'run',
    description: 'Start one Pod',
    usage: 'NAME --image=IMAGE [-it] [--rm] [--command] [-- WORD…]',
    flags: {
      ...COMMON_FLAGS,
      ...OVERRIDE_FLAGS,
      ...toTextFlags('image image-pull-policy port restart labels,l'),
      ...{
        env: 'list',
        annotations: 'list',
        command: 'switch',
        expose: 'switch',
        privileged: 'switch',
      },
      ...SESSION_FLAGS,
      ...{ attach: 'switch', rm: 'switch', 'leave-stdin-open': 'switch' },
    },
    numericFlags: ['port'],
    requiredFlags: ['image'],
    unmodeledFlags: 'cascade filename f force grace-period recursive R timeout wait'.split(' '),
    run: runPod,
  },
  {
    name: 'expose',
    description: 'Make a Service for the pods of an object',
    usage: 'TYPE NAME [--port=N] [--target-port=N] [--type=TYPE]',
    flags: {
      ...COMMON_FLAGS,
      ...FILE_FLAGS,
      ...OVERRIDE_FLAGS,
      ...toTextFlags(
        'port target-port protocol name type selector labels,l cluster-ip external-ip load-balancer-ip session-affinity',
      ),
    },
    run: runExpose,
  },
  {
    name: 'autoscale',
    description: 'Make a HorizontalPodAutoscaler for an object',
    usage: 'TYPE NAME [--min=N] --max=N [--cpu=70%]',
    flags: {
      ...COMMON_FLAGS,
      ...FILE_FLAGS,
      ...toTextFlags('min max cpu cpu-percent memory name'),
    },
    numericFlags: ['min', 'max', 'cpu-percent'],
    requiredFlags: ['max'],
    run: runAutoscale,
  },
];

export const RUN_COMMANDS = COMMAND_SPECS.map(withFlagValidation);
