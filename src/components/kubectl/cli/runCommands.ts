import { quantityError } from '../../../kube/quantity';
import type { KubeObject, LabelSelector, Pod } from '../../../kube/types';
import type { Kind } from '../../apiserver/kinds/kind';
import { groupOf } from '../../apiserver/sim/status';
import { refusedWith } from '../sim/complaints';
import type { Fields } from '../sim/threeWayPatch';
import { builtIn, intOrString, objectOf, quantityIn, some } from './createCommands';
import { type Flags, fatal, type Program, type Shell } from './program';
import { FILE_FLAGS, type Found, objectsOf, targetsOf, WRITING_FLAGS } from './resources';
import {
  checked,
  halves,
  labelsIn,
  misused,
  numberOf,
  patchedHere,
  post,
  printer,
  type Writer,
} from './writes';

/** `run`, `expose` and `autoscale`: one object made of flags, and of what another one says. */

const FLAGS: Flags = { ...WRITING_FLAGS, 'save-config': 'switch' };
const OVERRIDES: Flags = { overrides: 'text', 'override-type': 'text' };

function overridden(shell: Shell, kind: Kind, object: KubeObject): KubeObject {
  if (shell.text('overrides') === '') return object;
  const type = shell.text('override-type', 'merge');
  if (!['json', 'merge', 'strategic'].includes(type)) fatal(`invalid override type: ${type}`);
  let patch: unknown;
  try {
    patch = JSON.parse(shell.text('overrides'));
  } catch {
    fatal('Invalid JSON Patch');
  }
  return patchedHere(kind, object, type, patch);
}

function* run(shell: Shell): Program {
  const [name, ...more] = shell.args;
  if (name === undefined) return misused('run', 'NAME is required for run');
  const [image, words] = [shell.text('image'), [...more, ...shell.rest]];
  if (
    !/^[a-zA-Z0-9][\w.:/@+-]*$/.test(image) ||
    /[A-Z]/.test(image.split('/').at(-1)?.split(/[:@]/)[0] ?? '')
  )
    fatal(`Invalid image name "${image}": invalid reference format`);
  const restartPolicy = shell.text('restart', 'Always');
  if (!['Always', 'OnFailure', 'Never'].includes(restartPolicy))
    misused('run', `invalid restart policy: ${restartPolicy}`);
  const imagePullPolicy = shell.text('image-pull-policy') || undefined;
  if (![undefined, 'Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy))
    misused('run', `invalid image pull policy: ${imagePullPolicy}`);
  if (shell.isOn('expose') && !shell.has('port'))
    fatal('--port must be set when exposing a service');
  const pairsOf = (flag: string, fault: string) =>
    shell.list(flag).map((given) => {
      const [key, value] = halves(given);
      return key && value !== undefined ? [key, value] : fatal(`${fault}: ${given}`);
    });
  const labels = shell.text('labels') === '' ? { run: name } : labelsIn(shell.text('labels'));
  const port = numberOf(shell, 'port');
  const container = {
    name,
    image,
    imagePullPolicy,
    [shell.isOn('command') ? 'command' : 'args']: some(words),
    env: some(
      pairsOf('env', 'invalid env').map(([key, value]) => ({
        name: key,
        value: value || undefined,
      })),
    ),
    ports: port > 0 ? [{ containerPort: port }] : undefined,
    resources: {},
    securityContext: shell.has('privileged') ? { privileged: shell.isOn('privileged') } : undefined,
  };
  const [pods, services] = [builtIn('Pod'), builtIn('Service')];
  const pod = objectOf(shell, pods, name, {
    metadata: {
      labels,
      annotations: some(Object.fromEntries(pairsOf('annotations', 'invalid annotation format'))),
    },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy },
    status: {},
  });
  const print = printer(shell);
  const made = yield* create(shell, pods, overridden(shell, pods, pod), 'kubectl-run');
  if (shell.isOn('expose')) {
    const service = objectOf(shell, services, name, {
      metadata: { labels: shell.has('labels') ? labels : undefined },
      spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: labels },
      status: { loadBalancer: {} },
    });
    print(services, yield* create(shell, services, service, 'kubectl-run'), 'created');
  }
  print(pods, made, 'created');
}

function* create(shell: Shell, kind: Kind, object: KubeObject, manager: string): Program<unknown> {
  const heard = yield* post(shell, kind, object, manager);
  return heard.error === '' ? heard.body : fatal(refusedWith(heard));
}

/** The objects that a line names one by one. */
export function* namedObjects(shell: Shell): Program<Found[]> {
  if (shell.args.length === 0 && !shell.has('filename'))
    fatal(
      "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
    );
  const targets = yield* targetsOf(shell);
  if (targets.some(({ name }) => name === ''))
    fatal('resource(s) were provided, but no name was specified');
  return yield* objectsOf(shell, targets);
}

/** What the kinds that can be exposed have of these. */
interface Exposed {
  readonly selector?: LabelSelector;
  readonly template?: { readonly spec: Pod['spec'] };
  readonly containers?: Pod['spec']['containers'];
  readonly ports?: readonly { readonly port: number; readonly protocol?: string }[];
}

function selectorOf({ kind, object }: Found, { selector }: Exposed): Fields {
  const lacking = (why: string) =>
    fatal(`couldn't retrieve selectors via --selector flag or introspection: ${why}`);
  if (kind.kind === 'Pod')
    return (
      some(object.metadata.labels ?? {}) ?? lacking('the pod has no labels and cannot be exposed')
    );
  if (kind.apiVersion === 'v1')
    return some({ ...selector }) ?? lacking('the service has no pod selector set');
  const terms = (selector?.matchExpressions ?? []).map(
    ({ key, operator, values = [] }) =>
      `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  if (terms.length > 0)
    lacking(`couldn't convert expressions - "[${terms.join(' ')}]" to map-based selector format`);
  return selector?.matchLabels ?? {};
}

/** Each with every protocol that is named for it; only several need names. */
function portsOf(shell: Shell, spec: Exposed): Fields[] {
  const open =
    spec.ports ??
    (spec.template?.spec.containers ?? spec.containers ?? []).flatMap(({ ports = [] }) =>
      ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
    );
  const numbers = shell.has('port')
    ? [numberOf(shell, 'port')]
    : [...new Set(open.map(({ port }) => port))];
  return numbers.flatMap((port, i) => {
    const own = open.filter((one) => one.port === port).map(({ protocol = 'TCP' }) => protocol);
    const protocols = shell.has('protocol')
      ? [shell.text('protocol')]
      : (some([...new Set(own)]) ?? ['TCP']);
    return protocols.map((protocol) => ({
      name:
        protocols.length > 1
          ? `port-${i + 1}-${protocol.toLowerCase()}`
          : numbers.length > 1
            ? `port-${i + 1}`
            : undefined,
      port,
      protocol,
      targetPort: intOrString(shell.text('target-port') || String(port)),
    }));
  });
}

const EXPOSABLE = ['Pod', 'Service', 'ReplicationController', 'Deployment', 'ReplicaSet'];

function* expose(shell: Shell): Program {
  const [services, print] = [builtIn('Service'), printer(shell)];
  const given = (flag: string) => shell.text(flag) || undefined;
  // Its --selector is the Service's, and chooses no objects.
  const text: Shell['text'] = (flag, otherwise) =>
    flag === 'selector' ? '' : shell.text(flag, otherwise);
  for (const found of yield* namedObjects({ ...shell, text })) {
    const { kind, object, namespace } = found;
    if (kind.type === '' || !EXPOSABLE.includes(kind.kind))
      fatal(`cannot expose a ${[kind.kind, groupOf(kind.apiVersion)].filter(Boolean).join('.')}`);
    const { spec } = object as unknown as { spec: Exposed };
    const selector = given('selector') ? labelsIn(shell.text('selector')) : selectorOf(found, spec);
    const ports = some(portsOf(shell, spec));
    if (ports === undefined && given('cluster-ip') !== 'None')
      fatal("couldn't find port via --port flag or introspection");
    const service = objectOf(shell, services, given('name') ?? found.name.slice(0, 63), {
      metadata: {
        labels: given('labels') ? labelsIn(shell.text('labels')) : object.metadata.labels,
        ...(namespace !== shell.namespace && { namespace }),
      },
      spec: {
        ports,
        selector,
        type: given('type'),
        clusterIP: given('cluster-ip'),
        externalIPs: given('external-ip')?.split(','),
        loadBalancerIP: given('type') === 'LoadBalancer' ? given('load-balancer-ip') : undefined,
        sessionAffinity: given('session-affinity'),
      },
      status: { loadBalancer: {} },
    });
    print(
      services,
      yield* create(shell, services, overridden(shell, services, service), 'kubectl-expose'),
      'exposed',
    );
  }
}

/** `70%` of what is requested, or an amount; a bare number is in millicores or mebibytes. */
function metricOf(name: 'cpu' | 'memory', given: string): Fields[] {
  if (given === '') return [];
  const amount = /^[\d.]+$/.test(given) ? `${given}${name === 'cpu' ? 'm' : 'Mi'}` : given;
  if (!/^[1-9]\d*%$/.test(given) && quantityError(amount) !== '')
    fatal(`invalid resource ${name} value: ${given}`);
  const target = given.endsWith('%')
    ? { type: 'Utilization', averageUtilization: Number.parseInt(given, 10) }
    : { type: 'AverageValue', averageValue: quantityIn(amount) };
  return [{ type: 'Resource', resource: { name, target } }];
}

function* autoscale(shell: Shell): Program {
  if (shell.has('cpu-percent'))
    shell.err(
      "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n",
    );
  const [min, max, percent] = [
    numberOf(shell, 'min', -1),
    numberOf(shell, 'max'),
    numberOf(shell, 'cpu-percent'),
  ];
  if (max < 1) fatal(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    fatal(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  if (percent > 0 && shell.has('cpu')) fatal('--cpu-percent and --cpu are mutually exclusive');
  const metrics = some([
    ...metricOf('cpu', percent > 0 ? `${percent}%` : shell.text('cpu')),
    ...metricOf('memory', shell.text('memory')),
  ]);
  const [scalers, print] = [builtIn('HorizontalPodAutoscaler', 'autoscaling/v2'), printer(shell)];
  for (const { kind, name, namespace } of yield* namedObjects(shell)) {
    if (kind.type !== '' && !kind.subresources.includes('scale'))
      fatal(`cannot autoscale a ${kind.kind}: the server could not find the requested resource`);
    const scaler = objectOf(shell, scalers, shell.text('name') || name, {
      metadata: namespace === shell.namespace ? {} : { namespace },
      spec: {
        scaleTargetRef: { apiVersion: kind.apiVersion, kind: kind.kind, name },
        minReplicas: min > 0 ? min : undefined,
        maxReplicas: max,
        metrics,
      },
      status: { currentMetrics: null, desiredReplicas: 0 },
    });
    const heard = yield* post(shell, scalers, scaler, 'kubectl-autoscale');
    // 1.34 tries again with autoscaling/v1, which has only a share of the CPU, and so loses the server's reason.
    if (heard.error !== '' && percent <= 0 && metrics === undefined)
      fatal(
        'failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: empty input',
      );
    if (heard.error !== '') fatal(refusedWith(heard));
    print(scalers, heard.body, 'autoscaled');
  }
}

const texts = (names: string): Flags =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'text']));

const WRITERS: readonly Writer[] = [
  {
    name: 'run',
    about: 'Start one Pod',
    usage: 'NAME --image=IMAGE [--command] [-- WORD…]',
    flags: {
      ...FLAGS,
      ...OVERRIDES,
      ...texts('image image-pull-policy port restart labels,l'),
      ...{
        env: 'list',
        annotations: 'list',
        command: 'switch',
        expose: 'switch',
        privileged: 'switch',
      },
    },
    numbers: ['port'],
    required: ['image'],
    lacks: [
      'stdin',
      'i',
      'tty',
      't',
      'attach',
      'rm',
      'quiet',
      'q',
      'leave-stdin-open',
      'pod-running-timeout',
    ],
    run,
  },
  {
    name: 'expose',
    about: 'Make a Service for the pods of an object',
    usage: 'TYPE NAME [--port=N] [--target-port=N] [--type=TYPE]',
    flags: {
      ...FLAGS,
      ...FILE_FLAGS,
      ...OVERRIDES,
      ...texts(
        'port target-port protocol name type selector labels,l cluster-ip external-ip load-balancer-ip session-affinity',
      ),
    },
    numbers: ['port'],
    run: expose,
  },
  {
    name: 'autoscale',
    about: 'Make a HorizontalPodAutoscaler for an object',
    usage: 'TYPE NAME [--min=N] --max=N [--cpu=70%]',
    flags: { ...FLAGS, ...FILE_FLAGS, ...texts('min max cpu cpu-percent memory name') },
    numbers: ['min', 'max', 'cpu-percent'],
    required: ['max'],
    run: autoscale,
  },
];

export const RUN_COMMANDS = WRITERS.map(checked);
