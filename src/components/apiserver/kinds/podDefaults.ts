import type { Container, PodSpec, PodStatus, PodTemplate, Probe } from '../../../kube/types';

/**
 * What a pod's specification says where its manifest says nothing (pkg/apis/core/v1/defaults.go). Whatever has all
 * of it comes back as the same object: that tells everybody behind that nothing has changed.
 */

type Fields = Readonly<Record<string, unknown>>;

/** `given` over what is missing in it. */
export function filled<T extends object>(given: T, defaults: Fields): T {
  for (const name in defaults)
    if ((given as Fields)[name] === undefined) return { ...defaults, ...withoutAbsent(given) } as T;
  return given;
}

/** A field that is there without a value would hide its default. */
function withoutAbsent(given: object): Fields {
  const entries = Object.entries(given);
  return entries.some(([, value]) => value === undefined)
    ? Object.fromEntries(entries.filter(([, value]) => value !== undefined))
    : (given as Fields);
}

/** A list whose items went through `change`; the same one where none did. */
export function mapped<T>(
  list: readonly T[] | undefined,
  change: (item: T) => T,
): readonly T[] | undefined {
  const next = list?.map(change);
  return next?.some((item, i) => item !== list?.[i]) ? next : list;
}

/** An object with some of its fields replaced; the same one where they are what they were. */
export function replaced<T extends object>(given: T, fields: Partial<T>): T {
  for (const name in fields)
    if (fields[name] !== given[name]) {
      const next = { ...given, ...fields };
      for (const one in fields) if (fields[one] === undefined) delete next[one];
      return next;
    }
  return given;
}

/**
 * Defaults at any depth, written in the shape of the object: a value stands where there is none or an empty text, an
 * object is made if need be, `[x]` holds for each item of a list, and a function changes what is there.
 */
export function completed<T>(given: T, defaults: unknown): T {
  if (typeof defaults === 'function') return given === undefined ? given : defaults(given);
  if (Array.isArray(defaults))
    return (given && mapped(given as unknown[], (item) => completed(item, defaults[0]))) as T;
  if (typeof defaults !== 'object')
    return given === undefined || given === '' ? (defaults as T) : given;
  const object = (given ?? {}) as Fields;
  const fields: Record<string, unknown> = {};
  for (const name in defaults) fields[name] = completed(object[name], (defaults as Fields)[name]);
  return replaced(object, fields) as T;
}

/** For `completed`: defaults of an object that is not made where there is none. */
function ifThere(defaults: Fields) {
  return (given: object) => completed(given, defaults);
}

const POD = {
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  dnsPolicy: 'ClusterFirst',
  securityContext: {},
  schedulerName: 'default-scheduler',
};

/** Of a pod and of every template of pods. */
function specDefaults(spec: PodSpec): PodSpec {
  const whole = filled(spec, POD);
  // The older name of the field still counts, and both are written.
  const account = spec.serviceAccountName || spec.serviceAccount || undefined;
  return replaced(whole, {
    serviceAccountName: account,
    serviceAccount: account,
    containers: mapped(whole.containers, containerDefaults),
    initContainers: mapped(whole.initContainers, containerDefaults),
    volumes: mapped(whole.volumes, volumeDefaults),
  } as Partial<PodSpec>);
}

/** Only of pods themselves. */
export function podDefaults(spec: PodSpec): PodSpec {
  const whole = filled(specDefaults(spec), { enableServiceLinks: true });
  const container = (one: Container) =>
    requestDefaults(spec.hostNetwork ? completed(one, ON_HOST) : one);
  return replaced(whole, {
    containers: mapped(whole.containers, container),
    initContainers: mapped(whole.initContainers, container),
  } as Partial<PodSpec>);
}

/** Fields that Go writes even when they are empty. */
const REPORTED = {
  state: {},
  lastState: {},
  ready: false,
  restartCount: 0,
  image: '',
  imageID: '',
};

/** Either field of the address makes the other; where they differ the older counts (apis/core/v1/conversion.go). */
export function statusDefaults(status: PodStatus): PodStatus {
  const first = status.podIPs?.[0]?.ip;
  const ip = status.podIP || first;
  return replaced(status, {
    podIP: ip,
    podIPs: ip === first ? status.podIPs : [{ ip }],
    containerStatuses: mapped(status.containerStatuses, (one) => filled(one, REPORTED)),
    initContainerStatuses: mapped(status.initContainerStatuses, (one) => filled(one, REPORTED)),
  } as Partial<PodStatus>);
}

export function templateDefaults(template: PodTemplate): PodTemplate {
  return replaced(template, {
    metadata: template.metadata ?? {},
    spec: specDefaults(template.spec),
  });
}

const ON_HOST = { ports: [(port: Fields) => filled(port, { hostPort: port.containerPort })] };
const PORT = { protocol: 'TCP' };

function containerDefaults(container: Container): Container {
  const whole = filled(container, {
    resources: {},
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: pullPolicyOf(container.image ?? ''),
  });
  return replaced(whole, {
    ports: mapped(whole.ports, (port) => filled(port, PORT)),
    env: completed(whole.env, VARIABLES),
    lifecycle: completed(whole.lifecycle, HOOKS),
    livenessProbe: probeDefaults(whole.livenessProbe),
    readinessProbe: probeDefaults(whole.readinessProbe),
    startupProbe: probeDefaults(whole.startupProbe),
  } as Partial<Container>);
}

const REFERENCES = {
  fieldRef: ifThere({ apiVersion: 'v1' }),
  resourceFieldRef: ifThere({ divisor: '0' }),
};
const VARIABLES = [{ valueFrom: ifThere(REFERENCES) }];

/** `latest`, also by not saying so, may mean something else tomorrow; a digest alone never does. */
function pullPolicyOf(image: string): string {
  const [name = '', digest] = image.split('@');
  // What cannot be read as a name has no tag.
  if (/\s|^[^:.]*[A-Z]/.test(name)) return 'IfNotPresent';
  const last = name.slice(name.lastIndexOf('/') + 1);
  const tag = last.includes(':') ? last.slice(last.indexOf(':') + 1) : (digest ?? 'latest');
  return tag === 'latest' ? 'Always' : 'IfNotPresent';
}

const PROBE = { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 };
type Asking = Probe & { readonly httpGet?: object };

function probeDefaults(probe: Asking | undefined): Probe | undefined {
  if (probe === undefined) return undefined;
  const { httpGet, grpc } = probe;
  if (grpc) return filled(replaced(probe, { grpc: filled(grpc, { service: '' }) }), PROBE);
  const asks = httpGet === undefined ? probe : replaced(probe, { httpGet: filled(httpGet, HTTP) });
  return filled(asks, PROBE);
}
const HTTP = { path: '/', scheme: 'HTTP' };
const HOOK = ifThere({ httpGet: ifThere(HTTP) });
const HOOKS = ifThere({ postStart: HOOK, preStop: HOOK });

/** What is limited and not requested is requested up to its limit. */
function requestDefaults(container: Container): Container {
  const { limits, requests = {} } = container.resources ?? {};
  if (limits === undefined) return container;
  const whole = filled(requests, limits);
  return whole === requests
    ? container
    : { ...container, resources: { ...container.resources, requests: whole } };
}

type Volume = NonNullable<PodSpec['volumes']>[number];
/** rw-r--r--, in decimal as JSON has it. */
const MODE = { defaultMode: 420 };
const SOURCES: Fields = {
  configMap: MODE,
  secret: MODE,
  downwardAPI: { ...MODE, items: [REFERENCES] },
  projected: {
    ...MODE,
    sources: [
      {
        downwardAPI: ifThere({ items: [REFERENCES] }),
        serviceAccountToken: ifThere({ expirationSeconds: 3600 }),
      },
    ],
  },
  hostPath: { type: '' },
  ephemeral: { volumeClaimTemplate: ifThere({ metadata: {}, spec: { volumeMode: 'Filesystem' } }) },
  iscsi: { iscsiInterface: 'default' },
  rbd: { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' },
  azureDisk: { cachingMode: 'ReadWrite', fsType: 'ext4', readOnly: false, kind: 'Shared' },
  scaleIO: { storageMode: 'ThinProvisioned', fsType: 'xfs' },
};

/** Of a pod's volume, or of a PersistentVolume's specification. */
export function sourceDefaults<T extends object>(volume: T): T {
  const source = Object.keys(volume).find((name) => name in SOURCES);
  return source ? completed(volume, { [source]: SOURCES[source] }) : volume;
}

/** A volume without a source is an empty folder. */
function volumeDefaults(volume: Volume): Volume {
  return Object.keys(volume).length === 1 ? { ...volume, emptyDir: {} } : sourceDefaults(volume);
}
