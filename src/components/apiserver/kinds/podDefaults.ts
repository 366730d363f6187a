import type { Container, PodSpec, PodTemplate, Probe } from '../../../kube/types';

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

const POD = {
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  dnsPolicy: 'ClusterFirst',
  securityContext: {},
  schedulerName: 'default-scheduler',
};

/** Of a pod and of every template of pods. */
export function specDefaults(spec: PodSpec): PodSpec {
  const container = (one: Container) => containerDefaults(one, spec.hostNetwork === true);
  const whole = filled(spec, POD);
  // The older name of the field still counts, and both are written.
  const account = spec.serviceAccountName || spec.serviceAccount || undefined;
  return replaced(whole, {
    serviceAccountName: account,
    serviceAccount: account,
    containers: mapped(whole.containers, container),
    initContainers: mapped(whole.initContainers, container),
    volumes: mapped(whole.volumes, volumeDefaults),
  } as Partial<PodSpec>);
}

/** Only of pods themselves. */
export function podDefaults(spec: PodSpec): PodSpec {
  const whole = filled(specDefaults(spec), { enableServiceLinks: true });
  return replaced(whole, {
    containers: mapped(whole.containers, requestDefaults),
    initContainers: mapped(whole.initContainers, requestDefaults),
  } as Partial<PodSpec>);
}

export function templateDefaults(template: PodTemplate): PodTemplate {
  return replaced(template, {
    metadata: template.metadata ?? {},
    spec: specDefaults(template.spec),
  });
}

const PORT = { protocol: 'TCP' };

function containerDefaults(container: Container, onHost: boolean): Container {
  const whole = filled(container, {
    resources: {},
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: pullPolicyOf(container.image ?? ''),
  });
  return replaced(whole, {
    ports: mapped(whole.ports, (port) =>
      filled(port, onHost ? { ...PORT, hostPort: port.containerPort } : PORT),
    ),
    env: mapped(whole.env, envDefaults),
    livenessProbe: probeDefaults(whole.livenessProbe),
    readinessProbe: probeDefaults(whole.readinessProbe),
    startupProbe: probeDefaults(whole.startupProbe),
  } as Partial<Container>);
}

type EnvVar = NonNullable<Container['env']>[number];

/** A field of the pod is one of its v1 form (SetDefaults_ObjectFieldSelector). */
function envDefaults(variable: EnvVar): EnvVar {
  const { valueFrom } = variable;
  if (valueFrom?.fieldRef === undefined) return variable;
  const fieldRef = filled(valueFrom.fieldRef, { apiVersion: 'v1' });
  return replaced(variable, { valueFrom: replaced(valueFrom, { fieldRef }) });
}

/** `latest`, also by not saying so, may mean something else tomorrow; a digest never does. */
function pullPolicyOf(image: string): string {
  const [name = '', digest] = image.split('@');
  // What cannot be read as a name has no tag.
  if (digest !== undefined || /\s|^[^:.]*[A-Z]/.test(name)) return 'IfNotPresent';
  const last = name.slice(name.lastIndexOf('/') + 1);
  const tag = last.includes(':') ? last.slice(last.indexOf(':') + 1) : 'latest';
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
const MOUNTED_FILES = ['configMap', 'secret', 'projected'] as const;

/** A volume without a source is an empty folder. */
function volumeDefaults(volume: Volume): Volume {
  if (Object.keys(volume).length === 1) return { ...volume, emptyDir: {} };
  if (volume.hostPath) return completed(volume, { hostPath: { type: '' } });
  if (volume.downwardAPI)
    return completed(volume, {
      downwardAPI: {
        ...MODE,
        items: [{ fieldRef: (given: object) => filled(given, { apiVersion: 'v1' }) }],
      },
    });
  const source = MOUNTED_FILES.find((name) => volume[name] !== undefined);
  if (source === undefined) return volume;
  return replaced(volume, { [source]: filled(volume[source] as object, MODE) });
}
