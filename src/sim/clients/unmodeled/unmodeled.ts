import { CLOUD_FLAGS } from '../../control-plane/cloud-controller-manager/schema';
import { parseQuantityNanos } from '../../kube/api/quantity';
import { FEATURE_GATES } from '../../kube/api/releaseChanges';
import type { KubeObject } from '../../kube/api/types';
import { parseX509Request } from '../../kube/api/x509';
import { FLAG_NAMES, isFlagRemoved, listUnsimulatedApis } from '../../kube/config/commandLine';
import { MANAGER_FLAGS, targetsManager } from '../../kube/config/managerFlagNames';
import type { KubeSpec } from '../../kube/config/spec';
import { PROVISIONERS } from '../../kube/config/storageSpec';
import type { RefusedInput } from '../../kube/contract/contract';
import type { AnyAction } from '../../kube/contract/dispatch';
import { getImageProgram, isEtcdClient } from '../../nodes/host/componentImages';
import { getImageBaseName, getImageNameError } from '../../nodes/host/imageRegistry';
import { findImageRecord, getPullError } from '../../nodes/host/images/catalog';
import {
  type ContainerAssumption,
  findContainerAssumptions,
} from '../../nodes/host/images/containerAssumptions';
import { checkHostPath, type HostPathSource } from '../../nodes/kubelet/hostFiles';
import { isLocalDriver } from '../../nodes/storage/types';
import type { InertKind } from './inertKinds';
import { MODELED_REGISTRY } from './modeledAddons';
import { POD_FIELD_RULES, type PodGapCode } from './unmodeledPods';
import { findReleaseGaps, RELEASE_FIELD_RULES, type ReleaseGapTexts } from './unmodeledRelease';

/**
 * Rules for object fields that a real cluster acts on but the simulation does not. One table serves
 * kubectl's warnings, scenario warnings and the object card; the simulation never reads it. Remove
 * a rule when its field becomes modeled.
 */
interface UnmodeledRule {
  readonly code: GapCode;
  /**
   * Matches kind and field, as in `Pod.spec.containers.0.image`. A pod template counts as a Pod.
   */
  readonly fieldPattern: RegExp;
  /**
   * Suppresses the warning for values that would not mislead. `parent` is the container that has
   * the field, or else the `spec`.
   */
  readonly unless?: (
    value: string,
    kube: KubeSpec | null,
    parent: unknown,
    spec: unknown,
  ) => boolean;
  /** What the message names; absent = the pattern's group `subject`, or else the field's value. */
  readonly getSubject?: (parent: unknown) => string;
  /** Returns the message (what happens in the simulation) and the fix. */
  readonly describe: GapText;
  readonly isAssumed?: true;
}

type GapCode =
  | 'idleKind'
  | 'idleFeature'
  | 'restartAll'
  | ContainerAssumption
  | PodGapCode
  | 'webhookService'
  | 'webhookUrl'
  | 'webhookCaBundle'
  | 'autoscalerWithoutMetrics'
  | 'customMetric'
  | 'misplacedLoad'
  | 'invalidLoad'
  | 'topologyHints'
  | 'aggregatedApi'
  | 'volumeDataSource'
  | 'unknownProvisioner'
  | 'csiAttachment'
  | 'recyclePolicy'
  | 'unsignedCertificate'
  | 'conversionWebhook'
  | 'laterValidation'
  | 'hostPathType'
  | 'gitRepoVolume'
  | 'tinyMemoryLimit'
  | 'runAsNonRoot'
  | 'unknownImage';

/** Returns a gap's message and fix. */
export type GapText = (subject: string) => readonly [message: string, fix: string];

/** Replacements for the English messages, which are the ones that kubectl prints. */
export type GapTranslations = Readonly<Record<GapCode, GapText>> & ReleaseGapTexts;

const IMAGE_FIELD = /^Pod\.spec\.(initC|c)ontainers\.\d+\.image$/;
/** Matches up to about 16Mi, including `128m` and `128`, where the unit is a mistake. */
const TINY_MEMORY_LIMIT = /^(([1-9]|1[0-6])Mi?|[1-9]\d{0,3}(Ki|k)|[1-9]\d{0,6}m?)$/;

/** What a real cluster would do with each inert kind. */
const INERT_KIND_HINTS = {
  Ingress: 'a real ingress controller routes requests by it',
  IngressClass: 'the controller that it names does not run here',
  NetworkPolicy: 'a real network plugin filters traffic by it',
  CustomResourceDefinition: 'no operator acts on its objects',
  CSIStorageCapacity: 'a real scheduler avoids nodes without enough storage',
  DeviceClass: 'the simulated scheduler allocates no devices',
  IPAddress: 'a real API server gives its address to no other Service',
  ResourceClaim: 'the simulated scheduler places its pods without a device',
  ResourceClaimTemplate: 'a real controller creates a ResourceClaim from it for each pod',
  ResourceSlice: 'the simulated scheduler allocates no devices',
  ServiceCIDR: 'a real API server gives Services addresses from its range',
  VolumeAttributesClass: 'a real CSI driver applies its parameters to volumes',
} as const satisfies Record<InertKind, unknown>;

/** A CRD does have an effect, although its custom objects have none. */
export const CRD_KIND = 'CustomResourceDefinition';

function createInertKindRules(): UnmodeledRule[] {
  return Object.entries(INERT_KIND_HINTS).map(([kind, hint]) => ({
    code: 'idleKind',
    fieldPattern: new RegExp(`^${kind}\\.kind$`),
    describe: () => [
      kind === CRD_KIND
        ? 'The new kind is served and checked by its schema'
        : `This ${kind} is stored, without effect`,
      hint,
    ],
  }));
}

function createAssumptionRule(code: ContainerAssumption, describe: GapText): UnmodeledRule {
  const findSubject = (container: unknown) =>
    findContainerAssumptions({
      image: getStringsAt(container, 'image')[0] ?? '',
      command: getStringsAt(container, 'command'),
      args: getStringsAt(container, 'args'),
      envTexts: getStringsAt(container, 'env'),
      hasEnvFrom: getStringsAt(container, 'envFrom').length > 0,
      mountTexts: getStringsAt(container, 'volumeMounts'),
    })[code];
  return {
    code,
    fieldPattern: IMAGE_FIELD,
    unless: (image, kube, container, spec) =>
      findSubject(container) === undefined ||
      isHostedComponent(image, kube, spec) ||
      isImageModeled(image, kube) ||
      (Boolean(kube?.controlPlane) && isEtcdClient(findSubject(container))),
    getSubject: (container) => String(findSubject(container)),
    describe,
  };
}

const UNMODELED_RULES: readonly UnmodeledRule[] = [
  ...createInertKindRules(),
  ...RELEASE_FIELD_RULES,
  ...POD_FIELD_RULES,
  {
    code: 'webhookService',
    fieldPattern: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.service\.name$/,
    unless: (_, kube) =>
      /"orrery\/(label|deny|warn|delay|silent|untrusted)"/.test(JSON.stringify(kube?.objects)),
    describe: (name) => [
      `No program really runs, so ready pods of "${name}" allow everything`,
      'unless their Service has the annotation orrery/deny, orrery/label or orrery/silent',
    ],
  },
  {
    code: 'webhookUrl',
    fieldPattern: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.url$/,
    describe: (url) => [
      `There is nothing outside the cluster, so each call of ${url} fails`,
      'name a Service instead',
    ],
  },
  {
    code: 'webhookCaBundle',
    fieldPattern: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.caBundle$/,
    describe: () => [
      'Certificates are not verified, so any PEM will do as caBundle',
      'for the x509 error, annotate the Service with orrery/untrusted=true',
    ],
  },
  {
    code: 'autoscalerWithoutMetrics',
    fieldPattern: /^HorizontalPodAutoscaler\.kind$/,
    unless: (_, kube) => kube?.hasMetrics === true,
    describe: () => [
      'Without metrics-server, the autoscaler only keeps its minimum and maximum',
      'write cluster.metrics: true in the scenario, and a load in its timeline',
    ],
  },
  {
    code: 'customMetric',
    fieldPattern: /^HorizontalPodAutoscaler\.spec\.metrics\..*\.metric\.name$/,
    describe: (name) => [
      `Only cpu and memory are measured, so "${name}" stays unknown`,
      'a real cluster needs an adapter for it',
    ],
  },
  {
    code: 'misplacedLoad',
    fieldPattern: /^(?!Pod\.metadata\.).*\.annotations\.orrery\/load$/,
    describe: () => ['orrery/load has no effect here', 'annotate pods, or their template'],
  },
  {
    code: 'invalidLoad',
    fieldPattern: /^Pod\.metadata\.annotations\.orrery\/load$/,
    unless: (cpu) => (parseQuantityNanos(cpu) ?? -1n) >= 0n,
    describe: (cpu) => [
      `"${cpu}" is no amount of CPU, so there is no load`,
      'write one such as 600m',
    ],
  },
  {
    code: 'topologyHints',
    fieldPattern:
      /^Service\.metadata\.annotations\.service\.kubernetes\.io\/topology-(mode|aware-hints)$/,
    unless: (mode) => !/^auto$/i.test(mode),
    describe: () => [
      'Hints by the share of each zone are not modeled, so these endpoints get none',
      'spec.trafficDistribution gives hints',
    ],
  },
  {
    code: 'aggregatedApi',
    fieldPattern: /^APIService\.spec\.service\.name$/,
    unless: (name, kube) => name === 'metrics-server' || isOrphanedService(name, kube),
    describe: (name) => [
      `No program really runs, so "${name}" serves no resources`,
      'only whether it is available is modeled',
    ],
  },
  {
    code: 'volumeDataSource',
    fieldPattern:
      /^(PersistentVolumeClaim|StatefulSet\.spec\.volumeClaimTemplates\.\d+)\.spec\.dataSource(Ref)?\.name$/,
    describe: (name) => [
      `Snapshots and clones are not modeled, so nothing is copied from "${name}" and the volume is empty`,
      'a real claim stays Pending while that source is missing',
    ],
  },
  {
    code: 'unknownProvisioner',
    fieldPattern: /^StorageClass\.provisioner$/,
    unless: (name, kube) =>
      name === 'kubernetes.io/no-provisioner' ||
      name === (kube?.storage && PROVISIONERS[kube.storage.driver]) ||
      kube?.storage?.otherProvisioners?.includes(name) === true,
    describe: (name) => [
      `No provisioner "${name}" runs here, so it makes and deletes no volumes`,
      'create a PersistentVolume for each claim, or write cluster.storage: local in the scenario and use the class standard',
    ],
  },
  {
    code: 'csiAttachment',
    fieldPattern: /^PersistentVolume\.spec\.csi\.driver$/,
    unless: (_, kube) => !isLocalDriver(kube?.storage?.driver ?? 'local'),
    describe: (name) => [
      `Without cluster.storage: csi nothing is attached, so a volume of "${name}" is mounted at once, even on two nodes`,
      'a real ReadWriteOnce disk keeps the second pod waiting with a Multi-Attach error',
    ],
  },
  {
    code: 'recyclePolicy',
    fieldPattern: /^PersistentVolume\.spec\.persistentVolumeReclaimPolicy$/,
    unless: (policy) => policy !== 'Recycle',
    describe: () => [
      'Recycle is not modeled, so the volume stays Released',
      'a real one is emptied and becomes Available again',
    ],
  },
  {
    code: 'unsignedCertificate',
    fieldPattern: /^CertificateSigningRequest\.status\.conditions\.\d+\.type$/,
    unless: (type, _, csr) =>
      type !== 'Approved' || Object(parseX509Request(String(Object(csr).spec?.request))).simulated,
    describe: () => [
      'This request has a real key and Orrery has no cryptography, so its certificate gets no real signature and cannot be used to log in',
      'make the key and the request with the openssl of this terminal',
    ],
  },
  {
    code: 'conversionWebhook',
    fieldPattern: /^CustomResourceDefinition\.spec\.conversion\.webhook\b/,
    describe: () => [
      'Conversion webhooks are not modeled, so only the apiVersion of an object changes',
      'a real API server calls the webhook to convert between versions',
    ],
  },
  {
    code: 'laterValidation',
    fieldPattern: /^CustomResourceDefinition\..*\.openAPIV3Schema\..*\.(format|rule)$/,
    unless: (value, kube) =>
      (kube?.release.minor ?? 0) <= 34 ||
      !/^(k8s-\w+-name|int32|float)$|\.(sort|sortBy|distinct|flatten|reverse|slice|range)\(/.test(
        value,
      ),
    describe: (value) => [
      `Definitions are validated as in 1.34, which does not support "${value}"`,
      'a later release may enforce it',
    ],
  },
  createAssumptionRule('unknownProgram', (program) => [
    `The program "${program}" is not simulated, so it is assumed to keep running, or to succeed in a Job or an init container`,
    "a real one may fail; for a failure write sh -c 'exit 1'",
  ]),
  createAssumptionRule('resourceUse', (program) => [
    program.startsWith('stress')
      ? `"${program}" uses no CPU or disk in the simulation, and memory only with --vm`
      : `"${program}" uses no CPU, memory or disk in the simulation`,
    'give its image "uses" under cluster.images in the scenario',
  ]),
  createAssumptionRule('databasePassword', (image) => [
    `"${image}" has no password, so it starts only with a claim or hostPath outside its data directory, which is assumed to hold a database`,
    'a real one with no data yet exits unless env gives it one',
  ]),
  {
    code: 'runAsNonRoot',
    fieldPattern: /^Pod\.spec\.(.*\.)?securityContext\.runAsNonRoot$/,
    unless: (value, kube, parent) =>
      value !== 'true' ||
      getStringsAt(parent, 'securityContext.runAsUser', 'containers.0.securityContext.runAsUser')
        .length > 0 ||
      getStringsAt(parent, 'image', 'containers.0.image').every((image) =>
        isKnownImage(image, kube),
      ),
    describe: () => [
      "The image's user is unknown, so runAsNonRoot is assumed to be met",
      'a real kubelet refuses an image that runs as root; set its user under cluster.images in the scenario',
    ],
  },
  {
    code: 'hostPathType',
    fieldPattern: /^(Pod\.spec\.volumes\.\d+|PersistentVolume\.spec)\.hostPath\.path$/,
    unless: isHostPathKnown,
    describe: (path) => [
      `Nodes have only the paths of a new Linux host, so "${path}" cannot be mounted with this type until it is created`,
      'use DirectoryOrCreate, or list the path under cluster.nodes[].paths in the scenario',
    ],
  },
  {
    code: 'gitRepoVolume',
    fieldPattern: /^Pod\.spec\.volumes\.\d+\.gitRepo\.repository$/,
    describe: () => [
      'gitRepo volumes are not simulated, so nothing is cloned and the pod starts',
      'from 1.33 a real kubelet fails to mount one; clone into an emptyDir with an init container',
    ],
  },
  {
    code: 'tinyMemoryLimit',
    fieldPattern: /^Pod\.spec\.(initC|c)ontainers\.\d+\.resources\.limits\.memory$/,
    unless: (limit, kube, container) =>
      !TINY_MEMORY_LIMIT.test(limit) ||
      getStringsAt(container, 'image').some((image) => isSystemImage(image, kube)),
    describe: (limit) => [
      `A container uses no memory unless its image says so (uses), so a limit of ${limit} is taken to be enough`,
      'a real container that needs more is OOMKilled or does not start',
    ],
  },
  {
    code: 'unknownImage',
    fieldPattern: IMAGE_FIELD,
    unless: (image, kube, _, spec) =>
      isKnownImage(image, kube) || isHostedComponent(image, kube, spec),
    isAssumed: true,
    describe: (image) => [
      `No registry is asked, so the image "${image}" is taken to exist`,
      `if it does not, use the tag :broken, or write cluster.images: {"${image}": {missing: true}} in the scenario (false if it does)`,
    ],
  },
];

/** A catalog image with a tag of this form is not worth a warning. */
const USUAL_TAG = /^[^:]*(:(latest|stable|alpine|v?\d+(\.\d+)*)(-[a-z][\w.-]*)?)?$/;

function isKnownImage(image: string, kube: KubeSpec | null): boolean {
  // A machine checks the tag of etcd's image itself.
  if (kube?.controlPlane && getImageProgram(image) === 'etcd') return true;
  return (findImageRecord(image) !== null && USUAL_TAG.test(image)) || isImageModeled(image, kube);
}

/** Whether the image also fails in the simulation, or the scenario describes its repository. */
function isImageModeled(image: string, kube: KubeSpec | null): boolean {
  const described = Object.keys(kube?.kubelets[0]?.images ?? {}).map(getImageBaseName);
  return (
    (getImageNameError(image) ?? getPullError(image, null)) !== null ||
    described.includes(getImageBaseName(image)) ||
    isSystemImage(image, kube)
  );
}

/** A kubeadm cluster runs every component's program in a pod that has the host's network. */
function isHostedComponent(image: string, kube: KubeSpec | null, spec: unknown): boolean {
  if (!kube?.controlPlane) return false;
  return Boolean(getImageProgram(image) && Object(spec).hostNetwork);
}

/** A kubeadm cluster runs these programs in any pod. */
function isSystemImage(image: string, kube: KubeSpec | null): boolean {
  if (image.startsWith(MODELED_REGISTRY)) return true;
  return (
    Boolean(kube?.controlPlane) &&
    /^(coredns|kube-(proxy|scheduler)|cloud-)/.test(getImageProgram(image))
  );
}

/**
 * Whether some node can mount every volume of `spec` that has this path. The machines of a kubeadm
 * cluster have files, so their kubelets report a missing one as real ones do.
 */
function isHostPathKnown(path: string, kube: KubeSpec | null, spec: unknown): boolean {
  if (kube?.controlPlane) return true;
  const extraPaths = kube?.kubelets.flatMap(({ paths = [] }) => paths) ?? [];
  return [getValueAtPath(spec, ['volumes']) ?? spec].flat().every((volume) => {
    const source = getValueAtPath(volume, ['hostPath']) as HostPathSource | undefined;
    return source?.path !== path || checkHostPath(source, extraPaths).error === undefined;
  });
}

/** Yields each scalar with its path. An unvalidated manifest may have any shape. */
function* walkLeaves(
  value: unknown,
  path: RefusedInput['path'],
): Generator<[RefusedInput['path'], string]> {
  if (value == null || value === '') return;
  if (typeof value !== 'object') yield [path, String(value)];
  else
    for (const [key, child] of Array.isArray(value) ? value.entries() : Object.entries(value))
      yield* walkLeaves(child, [...path, key]);
}

function getValueAtPath(value: unknown, path: RefusedInput['path']): unknown {
  return path.reduce<unknown>((current, key) => Object(current)[key], value);
}

function getStringsAt(parent: unknown, ...fields: readonly string[]): string[] {
  return fields.flatMap((field) =>
    [...walkLeaves(getValueAtPath(parent, field.split('.')), [])].map(([, text]) => text),
  );
}

/**
 * Whether the scenario has this Service and no workload in its namespace. A real APIService would
 * then serve nothing either.
 */
function isOrphanedService(name: string, kube: KubeSpec | null): boolean {
  const objects = (kube?.objects ?? []) as readonly Partial<KubeObject>[]; // The schema requires a name on every object.
  const service = objects.find(
    (object) => object.kind === 'Service' && object.metadata?.name === name,
  );
  const sameNamespace = objects.filter(
    (object) => object.metadata?.namespace === service?.metadata?.namespace,
  );
  return service !== undefined && sameNamespace.every(({ kind }) => kind === 'Service');
}

function dedupeByMessage(warnings: readonly RefusedInput[]): RefusedInput[] {
  return warnings.filter(
    ({ message }, i) => warnings.findIndex((other) => other.message === message) === i,
  );
}

export function findUnmodeledFields(
  object: { readonly kind?: unknown },
  kube: KubeSpec | null,
  translations?: GapTranslations,
): RefusedInput[] {
  return dedupeByMessage(
    [...walkLeaves(object, [])].flatMap(([path, value]) => {
      const field = [object.kind, ...path]
        .join('.')
        .replace(/^CronJob\.spec\.jobTemplate\b/, 'Job')
        .replace(
          /^(Job|Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet)\.spec\.template\b/,
          'Pod',
        );
      const containersIndex = path.findIndex(
        (key) => key === 'containers' || key === 'initContainers',
      );
      const spec = getValueAtPath(object, path.slice(0, path.lastIndexOf('spec') + 1));
      const parent =
        containersIndex < 0 ? spec : getValueAtPath(object, path.slice(0, containersIndex + 2));
      const rules = UNMODELED_RULES.filter(
        ({ fieldPattern, unless }) =>
          fieldPattern.test(field) && !unless?.(value, kube, parent, spec),
      );
      return rules.map((rule) => {
        const getText = translations?.[rule.code] ?? rule.describe;
        const subject = rule.getSubject?.(parent) ?? rule.fieldPattern.exec(field)?.groups?.subject;
        const [message, fix] = getText(subject ?? value);
        return { path, message, fix, ...(rule.isAssumed && { isAssumed: rule.isAssumed }) };
      });
    }),
  );
}

interface ScenarioInput {
  readonly cluster: Parameters<typeof findReleaseGaps>[0];
  readonly timeline: readonly { readonly action: AnyAction }[];
}

function getFlagsTarget(action: AnyAction) {
  if (!targetsManager(action as object)) return 'apiserver';
  return String(action.target).startsWith('cloud') ? 'cloud' : 'manager';
}

function findUnmodeledFlags(
  kube: KubeSpec | null,
  program: 'apiserver' | 'manager' | 'cloud',
  flags: object,
  ...path: RefusedInput['path']
): RefusedInput[] {
  const knownFlags: readonly string[] = {
    apiserver: FLAG_NAMES,
    manager: MANAGER_FLAGS,
    cloud: CLOUD_FLAGS,
  }[program];
  const warnings: RefusedInput[] = [];
  const addWarning = (message: string, fix: string) => warnings.push({ path, message, fix });
  const ignoredFlags: string[] = [];
  for (const [name, value] of Object.entries(flags)) {
    if (program === 'apiserver' && name === 'runtime-config')
      ignoredFlags.push(...listUnsimulatedApis(String(value)).map((api) => `${name}=${api}`));
    if (value === null || knownFlags.includes(name)) continue;
    if (kube && program !== 'cloud' && isFlagRemoved(kube.release, program, name))
      addWarning(
        `This release has removed --${name}, so the program exits with "unknown flag"`,
        'remove the flag',
      );
    else if (name === 'feature-gates')
      addWarning(
        'Orrery ignores --feature-gates on a command line',
        `use the top-level field featureGates, which supports ${FEATURE_GATES.join(', ')}`,
      );
    else ignoredFlags.push(name);
  }
  if (ignoredFlags.length > 0)
    addWarning(
      `These flags are not modeled and have no effect: --${ignoredFlags.join(', --')}`,
      'Orrery does not check whether a real server accepts them',
    );
  return warnings;
}

/**
 * Finds unmodeled flags and manifest fields in a scenario. Each is reported at its first
 * occurrence.
 */
export function findUnmodeledSettings(
  { cluster, timeline }: ScenarioInput,
  translations?: GapTranslations,
): RefusedInput[] {
  const { kube } = cluster;
  const checkObjects = (objects: KubeSpec['objects'], ...basePath: RefusedInput['path']) =>
    objects.flatMap((object, i) =>
      findUnmodeledFields(object, kube, translations).map((warning) => ({
        ...warning,
        path: [...basePath, 'objects', i, ...warning.path],
      })),
    );
  return dedupeByMessage([
    ...findReleaseGaps(cluster, translations),
    ...(kube?.apiserver.machines ?? []).flatMap(({ flags }) =>
      findUnmodeledFlags(kube, 'apiserver', flags, 'cluster', 'apiserver'),
    ),
    ...findUnmodeledFlags(kube, 'manager', kube?.controllers.line ?? {}, 'cluster', 'controllers'),
    ...findUnmodeledFlags(kube, 'cloud', kube?.cloud?.line ?? {}, 'cluster', 'cloud'),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'flags'
        ? findUnmodeledFlags(kube, getFlagsTarget(action), action.set as object, 'timeline', i)
        : [],
    ),
    ...checkObjects(kube?.objects ?? []),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'apply'
        ? checkObjects(action.objects as KubeSpec['objects'], 'timeline', i)
        : [],
    ),
  ]);
}
