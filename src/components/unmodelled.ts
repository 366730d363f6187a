import { nanosOf } from '../kube/quantity';
import { FEATURE_GATES } from '../kube/release';
import type { KubeObject } from '../kube/types';
import { FLAG_NAMES, removedIn } from './apiserver/commandLine';
import type { IdleKind } from './apiserver/objects';
import { CLOUD_FLAGS } from './cloud/schema';
import type { Refused } from './contract';
import { isForManager, MANAGER_FLAGS } from './controllers/flagNames';
import type { Deed } from './dispatch';
import { nameErrorOf, pullErrorOf, repositoryOf } from './kubelet/sim/registry';
import { type Guess, guessesIn } from './kubelet/sim/software';
import type { KubeSpec } from './spec';
import { PROVISIONERS } from './storage/types';

/**
 * What an object may say that a real cluster acts on and this one does not: one table, for kubectl's warnings, a
 * document's doubts and the object's card. No simulation reads it. Whoever models one of them removes its line.
 */
interface Gap {
  readonly code: GapCode;
  /** Kind and field, as `Pod.spec.containers.0.image`; a template counts as a Pod. */
  readonly at: RegExp;
  /** Values with which nobody is misled. `holder` = the container that has the field, or else the `spec`. */
  readonly unless?: (value: string, kube: KubeSpec | null, holder: unknown) => boolean;
  /** What the message names; absent = the field's value. */
  readonly getSubject?: (holder: unknown) => string;
  /** What happens here, and what one has to know or can do. */
  readonly describe: GapText;
  readonly isAssumed?: true;
}

type GapCode =
  | 'idleKind'
  | Guess
  | 'webhookService'
  | 'webhookUrl'
  | 'webhookCaBundle'
  | 'autoscalerWithoutMetrics'
  | 'customMetric'
  | 'misplacedLoad'
  | 'invalidLoad'
  | 'tokenSecret'
  | 'topologyHints'
  | 'aggregatedApi'
  | 'volumeDataSource'
  | 'unknownProvisioner'
  | 'csiAttachment'
  | 'recyclePolicy'
  | 'volumeExpansion'
  | 'definitionRules'
  | 'databasePassword'
  | 'interpreterInput'
  | 'nginxPermissions'
  | 'hostPathType'
  | 'runAsNonRoot'
  | 'tinyMemoryLimit'
  | 'postStartHook'
  | 'unknownImage';

/** Returns a gap's message and remedy. */
export type GapText = (subject: string) => readonly [message: string, remedy: string];

/** Replacements for the English messages, which are the ones that kubectl prints. */
export type GapTranslations = Readonly<Record<GapCode, GapText>>;

const IMAGE = /^Pod\.spec\.(initC|c)ontainers\.\d+\.image$/;
/** Up to some 16Mi; also `128m` and `128`, where the unit is a slip. */
const TINY = /^(([1-9]|1[0-6])Mi?|[1-9]\d{0,3}(Ki|k)|[1-9]\d{0,6}m?)$/;

/** What one would expect of the idle kinds. */
const IDLE = {
  Ingress: 'a real ingress controller routes requests by it',
  IngressClass: 'the controller that it names does not run here',
  NetworkPolicy: 'a real network plugin filters traffic by it',
  CustomResourceDefinition: 'no operator acts on its objects',
} as const satisfies Record<IdleKind, unknown>;

/** It has an effect, though its objects have none. */
export const DEFINITION = 'CustomResourceDefinition';

function idle(): Gap[] {
  return Object.entries(IDLE).map(([kind, real]) => ({
    code: 'idleKind',
    at: new RegExp(`^${kind}\\.kind$`),
    describe: () => [
      kind === DEFINITION
        ? 'The new kind is served and checked by its schema'
        : `This ${kind} is stored, without effect`,
      real,
    ],
  }));
}

function guess(which: Guess, en: readonly [string, string]): Gap {
  const statementOf = (container: unknown) => {
    const [image = ''] = textsAt(container, 'image');
    return guessesIn(image, textsAt(container, 'command'), textsAt(container, 'args'))[which];
  };
  return {
    code: which,
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.(command|args)\.0$/,
    unless: (_, __, container) => statementOf(container) === undefined,
    getSubject: (container) => String(statementOf(container)),
    describe: (statement) => [`No program really runs, so "${statement}" is taken ${en[0]}`, en[1]],
  };
}

const GAPS: readonly Gap[] = [
  ...idle(),
  {
    code: 'webhookService',
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.service\.name$/,
    unless: (_, kube) =>
      /"orrery\/(label|deny|warn|delay|silent|untrusted)"/.test(JSON.stringify(kube?.objects)),
    describe: (name) => [
      `No program really runs, so ready pods of "${name}" allow everything`,
      'unless their Service has the annotation orrery/deny, orrery/label or orrery/silent',
    ],
  },
  {
    code: 'webhookUrl',
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.url$/,
    describe: (url) => [
      `There is nothing outside the cluster, so each call of ${url} fails`,
      'name a Service instead',
    ],
  },
  {
    code: 'webhookCaBundle',
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.caBundle$/,
    describe: () => [
      'Certificates are not verified, so any PEM will do as caBundle',
      'for the x509 error, annotate the Service with orrery/untrusted=true',
    ],
  },
  {
    code: 'autoscalerWithoutMetrics',
    at: /^HorizontalPodAutoscaler\.kind$/,
    unless: (_, kube) => kube?.hasMetrics === true,
    describe: () => [
      'This cluster has no metrics, so the autoscaler only keeps its minimum and maximum',
      'write cluster.metrics: true in the scenario, and a load in its timeline',
    ],
  },
  {
    code: 'customMetric',
    at: /^HorizontalPodAutoscaler\.spec\.metrics\..*\.metric\.name$/,
    describe: (name) => [
      `Only cpu and memory are measured, so "${name}" stays unknown`,
      'a real cluster needs an adapter for it',
    ],
  },
  {
    code: 'misplacedLoad',
    at: /^(?!Pod\.metadata\.).*\.annotations\.orrery\/load$/,
    describe: () => ['orrery/load has no effect here', 'annotate pods, or their template'],
  },
  {
    code: 'invalidLoad',
    at: /^Pod\.metadata\.annotations\.orrery\/load$/,
    unless: (cpu) => (nanosOf(cpu) ?? -1n) >= 0n,
    describe: (cpu) => [
      `"${cpu}" is no amount of CPU, so there is no load`,
      'write one such as 600m',
    ],
  },
  {
    code: 'tokenSecret',
    at: /^Secret\.type$/,
    unless: (type) => type !== 'kubernetes.io/service-account-token',
    describe: () => [
      'The token controller is not modelled yet, so this Secret gets no token',
      'use kubectl create token',
    ],
  },
  {
    code: 'topologyHints',
    at: /^Service\.metadata\.annotations\.service\.kubernetes\.io\/topology-(mode|aware-hints)$/,
    unless: (mode) => !/^auto$/i.test(mode),
    describe: () => [
      'Hints by the share of each zone are not modelled, so these endpoints get none',
      'spec.trafficDistribution gives hints',
    ],
  },
  {
    code: 'aggregatedApi',
    at: /^APIService\.spec\.service\.name$/,
    unless: isLeftBehind,
    describe: (name) => [
      `No program really runs, so "${name}" serves no resources`,
      'only whether it is available is modelled',
    ],
  },
  {
    code: 'volumeDataSource',
    at: /^(PersistentVolumeClaim|StatefulSet\.spec\.volumeClaimTemplates\.\d+)\.spec\.dataSource(Ref)?\.name$/,
    describe: (name) => [
      `Snapshots and clones are not modelled, so nothing is copied from "${name}" and the volume is empty`,
      'a real claim stays Pending while that source is missing',
    ],
  },
  {
    code: 'unknownProvisioner',
    at: /^StorageClass\.provisioner$/,
    unless: (name, kube) =>
      name === 'kubernetes.io/no-provisioner' ||
      name === (kube?.storage && PROVISIONERS[kube.storage.driver]),
    describe: (name) => [
      `No provisioner "${name}" runs here, so it makes and deletes no volumes`,
      'create a PersistentVolume for each claim, or write cluster.storage: local in the scenario and use the class standard',
    ],
  },
  {
    code: 'csiAttachment',
    at: /^PersistentVolume\.spec\.csi\.driver$/,
    unless: (_, kube) => (kube?.storage?.driver ?? 'local') !== 'local',
    describe: (name) => [
      `Without cluster.storage: csi nothing is attached, so a volume of "${name}" is mounted at once, even on two nodes`,
      'a real ReadWriteOnce disk keeps the second pod waiting with a Multi-Attach error',
    ],
  },
  {
    code: 'recyclePolicy',
    at: /^PersistentVolume\.spec\.persistentVolumeReclaimPolicy$/,
    unless: (policy) => policy !== 'Recycle',
    describe: () => [
      'Recycle is not modelled, so the volume stays Released',
      'a real one is emptied and becomes Available again',
    ],
  },
  {
    code: 'volumeExpansion',
    at: /^StorageClass\.allowVolumeExpansion$/,
    unless: (value) => value !== 'true',
    describe: () => [
      'Resizing is not modelled yet, so a claim that asks for more keeps its capacity',
      'a real driver makes the volume grow',
    ],
  },
  {
    code: 'definitionRules',
    at: /^CustomResourceDefinition\..*\.(x-kubernetes-validations|allOf|anyOf|oneOf|not|multipleOf|conversion\.webhook)\b/,
    describe: () => [
      'CEL rules, combined schemas and conversion webhooks of a definition are not modelled, so they refuse and change nothing',
      'types, required, enum, bounds, patterns and defaults do hold',
    ],
  },
  {
    code: 'databasePassword',
    at: IMAGE,
    unless: (image, kube, container) =>
      !/^(postgres|mysql)$/.test(repositoryOf(image)) ||
      isTold(image, kube) ||
      textsAt(container, 'command', 'envFrom').length > 0 ||
      textsAt(container, 'env').some((text) =>
        /^(POSTGRES_(PASSWORD|HOST_AUTH_METHOD)|MYSQL_(ROOT|RANDOM_ROOT|ALLOW_EMPTY)_PASSWORD)/.test(
          text,
        ),
      ),
    describe: (image) => [
      `No program really runs, so "${image}" runs on without a password`,
      'a real one with no data yet exits unless env gives it one',
    ],
  },
  {
    code: 'interpreterInput',
    at: IMAGE,
    unless: (image, kube, container) =>
      !/^(python|node|perl)$/.test(repositoryOf(image)) ||
      isTold(image, kube) ||
      textsAt(container, 'command', 'args').length > 0 ||
      textsAt(container, 'stdin').includes('true'),
    describe: (image) => [
      `No program really runs, so "${image}" runs on without a command`,
      'a real interpreter ends at once where nobody types',
    ],
  },
  guess('runs', ['to run for ever', 'a real one may end, fail or not be found']),
  guess('idles', [
    'to run for ever and of itself uses no CPU, memory or disk',
    'give its image "uses" under cluster.images in the scenario',
  ]),
  guess('succeeds', [
    'to succeed at once',
    "a real one may fail; for a failure write sh -c 'exit 1'",
  ]),
  guess('exists', [
    'to exist',
    'busybox and alpine come with sh alone, so a real container may not start',
  ]),
  {
    code: 'nginxPermissions',
    at: /^Pod\.spec\.(.*\.)?securityContext\.(runAsUser|readOnlyRootFilesystem)$/,
    unless: (value, _, holder) =>
      ['0', 'false'].includes(value) ||
      !textsAt(holder, 'image', 'containers.0.image').some(
        (image) => repositoryOf(image) === 'nginx',
      ),
    describe: () => [
      'No program really runs, so nginx starts without root or a writable file system',
      'the real image crashes unless it can write to /var/cache/nginx and /run',
    ],
  },
  {
    code: 'hostPathType',
    at: /^Pod\.spec\.volumes\.\d+\.hostPath\.type$/,
    unless: (type) => type === '' || type.endsWith('OrCreate'),
    describe: (type) => [
      `Nodes have no files, so the hostPath is taken to be a ${type}`,
      'a real kubelet does not mount one that is missing',
    ],
  },
  {
    code: 'runAsNonRoot',
    at: /^Pod\.spec\.(.*\.)?securityContext\.runAsNonRoot$/,
    unless: (value, _, holder) =>
      value !== 'true' || textsAt(holder, 'securityContext.runAsUser').some((user) => user !== '0'),
    describe: () => [
      'runAsNonRoot is not modelled yet, so the container starts',
      'a real kubelet refuses one that would run as root',
    ],
  },
  {
    code: 'tinyMemoryLimit',
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.resources\.limits\.memory$/,
    unless: (limit) => !TINY.test(limit),
    describe: (limit) => [
      `A container uses no memory unless its image says so (uses), so a limit of ${limit} is taken to be enough`,
      'a real container that needs more is OOMKilled or does not start',
    ],
  },
  {
    code: 'postStartHook',
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.lifecycle\.postStart\./,
    describe: () => [
      'postStart is not modelled yet, so the hook is skipped',
      'a real kubelet waits for it, and kills the container if it fails',
    ],
  },
  {
    code: 'unknownImage',
    at: IMAGE,
    unless: isAccountedFor,
    isAssumed: true,
    describe: (image) => [
      `No registry is asked, so the image "${image}" is taken to exist`,
      `if it does not, use the tag :broken, or write cluster.images: {"${image}": {missing: true}} in the scenario (false if it does)`,
    ],
  },
];

/** The images of everybody's examples, with a tag that looks like one of theirs: a warning would be noise. */
const ORDINARY =
  /^(docker\.io\/(library\/)?|registry\.k8s\.io\/)?(nginx|httpd|redis|memcached|postgres|mysql|mongo|busybox|alpine|debian|ubuntu|fedora|bash|python|node|perl|pause|hello-world)(:(latest|stable|alpine|\d\d?(\.\d\d?(\.[0-2]?\d)?)?)(-(alpine|slim))?)?$/;

function isAccountedFor(image: string, kube: KubeSpec | null): boolean {
  return ORDINARY.test(image) || isTold(image, kube);
}

/** It fails here too, or the scenario's author has said what there is to say of its tags. */
function isTold(image: string, kube: KubeSpec | null): boolean {
  const described = Object.keys(kube?.kubelets[0]?.images ?? {}).map(repositoryOf);
  return (
    (nameErrorOf(image) ?? pullErrorOf(image, null)) !== null ||
    described.includes(repositoryOf(image))
  );
}

/** Each text and number with the way to it: a manifest that nobody has judged yet may have any shape. */
function* leavesOf(value: unknown, path: Refused['path']): Generator<[Refused['path'], string]> {
  if (value == null || value === '') return;
  if (typeof value !== 'object') yield [path, String(value)];
  else
    for (const [key, one] of Array.isArray(value) ? value.entries() : Object.entries(value))
      yield* leavesOf(one, [...path, key]);
}

function valueAt(value: unknown, path: Refused['path']): unknown {
  return path.reduce<unknown>((one, key) => Object(one)[key], value);
}

function textsAt(holder: unknown, ...fields: readonly string[]): string[] {
  return fields.flatMap((field) =>
    [...leavesOf(valueAt(holder, field.split('.')), [])].map(([, text]) => text),
  );
}

/** The document has this Service and no pod beside it: a real API of that kind serves nothing either. */
function isLeftBehind(name: string, kube: KubeSpec | null): boolean {
  const objects = (kube?.objects ?? []) as readonly Partial<KubeObject>[]; // the schema wants a name of each
  const service = objects.find((one) => one.kind === 'Service' && one.metadata?.name === name);
  const beside = objects.filter((one) => one.metadata?.namespace === service?.metadata?.namespace);
  return service !== undefined && beside.every(({ kind }) => kind === 'Service');
}

function once(found: readonly Refused[]): Refused[] {
  return found.filter(({ message }, i) => found.findIndex((one) => one.message === message) === i);
}

export function unmodelledOf(
  object: { readonly kind?: unknown },
  kube: KubeSpec | null,
  translations?: GapTranslations,
): Refused[] {
  return once(
    [...leavesOf(object, [])].flatMap(([path, value]) => {
      const field = [object.kind, ...path]
        .join('.')
        .replace(/^CronJob\.spec\.jobTemplate\b/, 'Job')
        .replace(
          /^(Job|Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet)\.spec\.template\b/,
          'Pod',
        );
      const list = path.findIndex((key) => key === 'containers' || key === 'initContainers');
      const holder = valueAt(
        object,
        path.slice(0, list < 0 ? path.lastIndexOf('spec') + 1 : list + 2),
      );
      const gaps = GAPS.filter(
        ({ at, unless }) => at.test(field) && !unless?.(value, kube, holder),
      );
      return gaps.map((gap) => {
        const getText = translations?.[gap.code] ?? gap.describe;
        const [message, remedy] = getText(gap.getSubject?.(holder) ?? value);
        return { path, message, remedy, ...(gap.isAssumed && { isAssumed: gap.isAssumed }) };
      });
    }),
  );
}

interface Written {
  readonly cluster: { readonly kube: KubeSpec | null };
  readonly timeline: readonly { readonly action: Deed }[];
}

function programOf(action: Deed) {
  if (!isForManager(action as object)) return 'apiserver';
  return String(action.target).startsWith('cloud') ? 'cloud' : 'manager';
}

function idleFlags(
  kube: KubeSpec | null,
  program: 'apiserver' | 'manager' | 'cloud',
  flags: object,
  ...path: Refused['path']
): Refused[] {
  const known: readonly string[] = {
    apiserver: FLAG_NAMES,
    manager: MANAGER_FLAGS,
    cloud: CLOUD_FLAGS,
  }[program];
  const found: Refused[] = [];
  const tell = (message: string, remedy: string) => found.push({ path, message, remedy });
  const others: string[] = [];
  for (const [name, value] of Object.entries(flags)) {
    if (value === null || known.includes(name)) continue;
    if (kube && program !== 'cloud' && removedIn(kube.release, program, name))
      tell(
        `This release has no --${name} any more, so the program stops with "unknown flag"`,
        'leave it out',
      );
    else if (name === 'feature-gates')
      tell(
        '--feature-gates is not read from a command line here',
        `write featureGates: at the top of the scenario, which knows ${FEATURE_GATES.join(', ')}`,
      );
    else others.push(name);
  }
  if (others.length > 0)
    tell(
      `Not modelled, so of no effect here: --${others.join(', --')}`,
      'whether a real server takes them is not checked',
    );
  return found;
}

/** Of all flags and manifests of a scenario, each where the document says it first. */
export function unmodelledIn(
  { cluster: { kube }, timeline }: Written,
  translations?: GapTranslations,
): Refused[] {
  const among = (objects: KubeSpec['objects'], ...place: Refused['path']) =>
    objects.flatMap((object, i) =>
      unmodelledOf(object, kube, translations).map((one) => ({
        ...one,
        path: [...place, 'objects', i, ...one.path],
      })),
    );
  return once([
    ...(kube?.apiserver.machines ?? []).flatMap(({ flags }) =>
      idleFlags(kube, 'apiserver', flags, 'cluster', 'apiserver'),
    ),
    ...idleFlags(kube, 'manager', kube?.controllers.line ?? {}, 'cluster', 'controllers'),
    ...idleFlags(kube, 'cloud', kube?.cloud?.line ?? {}, 'cluster', 'cloud'),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'flags'
        ? idleFlags(kube, programOf(action), action.set as object, 'timeline', i)
        : [],
    ),
    ...among(kube?.objects ?? []),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'apply' ? among(action.objects as KubeSpec['objects'], 'timeline', i) : [],
    ),
  ]);
}
