/**
 * Defaults for pod specs (pkg/apis/core/v1/defaults.go). An object that needs no defaults is
 * returned as is, so that later stages can detect "no change" by identity.
 */

import type { Fields } from '../../../base/kernel/json';
import { extend } from '../../../base/kernel/update';
import type { Container, PodSpec, PodStatus, PodTemplate, Probe } from '../../../kube/api/types';
import { getContainers } from './containerLists';
import { canOvercommit, getContainerTotal, isPodLevelResource } from './resourceRules';

/** Fills the undefined top-level fields of `input` from `defaults`. */
export function fillMissing<T extends object>(input: T, defaults: Fields): T {
  for (const name in defaults)
    if ((input as Fields)[name] === undefined || !Object.hasOwn(input, name))
      return extend(defaults, omitUndefined(input)) as T;
  return input;
}

/** A field set to undefined would override its default in a spread. */
function omitUndefined(input: object): Fields {
  const entries = Object.entries(input);
  return entries.some(([, value]) => value === undefined)
    ? Object.fromEntries(entries.filter(([, value]) => value !== undefined))
    : (input as Fields);
}

/** Maps a list, and returns the original list if no item changed. */
export function mapIfChanged<T>(
  list: readonly T[] | undefined,
  change: (item: T) => T,
): readonly T[] | undefined {
  const next = list?.map(change);
  return next?.some((item, i) => item !== list?.[i]) ? next : list;
}

/** Replaces fields of an object, and returns the original object if none changed. */
export function replaceIfChanged<T extends object>(input: T, fields: Partial<T>): T {
  for (const name in fields)
    if (fields[name] !== input[name]) {
      const next = { ...input, ...fields };
      for (const key in fields) if (fields[key] === undefined) delete next[key];
      return next;
    }
  return input;
}

/**
 * Applies nested defaults that are written in the shape of the object. A scalar replaces undefined,
 * an object is created if missing, `[x]` applies to each list item, and a function
 * transforms an existing value.
 */
export function applyDeepDefaults<T>(input: T, defaults: unknown): T {
  if (typeof defaults === 'function') return input === undefined ? input : defaults(input);
  if (Array.isArray(defaults))
    return (input &&
      mapIfChanged(input as unknown[], (item) => applyDeepDefaults(item, defaults[0]))) as T;
  if (typeof defaults !== 'object') return input === undefined ? (defaults as T) : input;
  const object = (input ?? {}) as Fields;
  const fields: Record<string, unknown> = {};
  for (const name in defaults)
    fields[name] = applyDeepDefaults(object[name], (defaults as Fields)[name]);
  return replaceIfChanged(object, fields) as T;
}

/** For `applyDeepDefaults`: defaults that apply only if the object exists. */
function whenPresent(defaults: Fields) {
  return (input: object) => applyDeepDefaults(input, defaults);
}

const POD_SPEC_DEFAULTS = {
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  dnsPolicy: 'ClusterFirst',
  securityContext: {},
  schedulerName: 'default-scheduler',
};

/** Defaults for both pods and pod templates. */
function applySpecDefaults(spec: PodSpec): PodSpec {
  const defaulted = fillMissing(spec, POD_SPEC_DEFAULTS);
  // The deprecated `serviceAccount` field still works, and both fields are written.
  const account = spec.serviceAccountName || spec.serviceAccount || undefined;
  return replaceIfChanged(defaulted, {
    serviceAccountName: account,
    serviceAccount: account,
    containers: mapIfChanged(defaulted.containers, applyContainerDefaults),
    initContainers: mapIfChanged(defaulted.initContainers, applyContainerDefaults),
    volumes: mapIfChanged(defaulted.volumes, applyVolumeDefaults),
    ephemeralContainers: mapIfChanged(
      getContainers(defaulted, 'ephemeralContainers'),
      applyContainerDefaults,
    ),
  } as Partial<PodSpec>);
}

/** Defaults for pods, including those that templates do not get. */
export function applyPodDefaults(spec: PodSpec): PodSpec {
  const defaulted = fillMissing(applySpecDefaults(spec), { enableServiceLinks: true });
  const applyPodOnlyDefaults = (container: Container) =>
    applyRequestDefaults(
      spec.hostNetwork ? applyDeepDefaults(container, HOST_NETWORK_DEFAULTS) : container,
    );
  return applyPodLevelDefaults(
    replaceIfChanged(defaulted, {
      containers: mapIfChanged(defaulted.containers, applyPodOnlyDefaults),
      initContainers: mapIfChanged(defaulted.initContainers, applyPodOnlyDefaults),
    } as Partial<PodSpec>),
  );
}

/** A pod with limits requests what its containers do, or else its limits (defaultPodRequests). */
function applyPodLevelDefaults(spec: PodSpec): PodSpec {
  const { resources } = spec;
  if (resources?.limits === undefined) return spec;
  const totals = Object.entries(getContainerTotal(spec, 'requests')).filter(([name]) =>
    canOvercommit(name),
  );
  const defaults = [...Object.entries(resources.limits), ...totals].filter(([name]) =>
    isPodLevelResource(name),
  );
  const requests = fillMissing(resources.requests ?? {}, Object.fromEntries(defaults));
  return defaults.length === 0
    ? spec
    : replaceIfChanged(spec, { resources: replaceIfChanged(resources, { requests }) });
}

/** Fields that Go writes even when they are empty. */
const CONTAINER_STATUS_DEFAULTS = {
  state: {},
  lastState: {},
  ready: false,
  restartCount: 0,
  image: '',
  imageID: '',
};

/**
 * podIP and podIPs are derived from each other. If they differ, the older podIP wins
 * (apis/core/v1/conversion.go).
 */
export function applyPodStatusDefaults(status: PodStatus): PodStatus {
  const first = status.podIPs?.[0]?.ip;
  const ip = status.podIP || first;
  return replaceIfChanged(status, {
    podIP: ip,
    podIPs: ip === first ? status.podIPs : [{ ip }],
    containerStatuses: mapIfChanged(status.containerStatuses, (containerStatus) =>
      fillMissing(containerStatus, CONTAINER_STATUS_DEFAULTS),
    ),
    initContainerStatuses: mapIfChanged(status.initContainerStatuses, (containerStatus) =>
      fillMissing(containerStatus, CONTAINER_STATUS_DEFAULTS),
    ),
  } as Partial<PodStatus>);
}

export function applyTemplateDefaults(template: PodTemplate): PodTemplate {
  return replaceIfChanged(template, {
    metadata: template.metadata ?? {},
    spec: applySpecDefaults(template.spec),
  });
}

const HOST_NETWORK_DEFAULTS = {
  ports: [(port: Fields) => fillMissing(port, { hostPort: port.containerPort })],
};
const PORT_DEFAULTS = { protocol: 'TCP' };

function applyContainerDefaults(container: Container): Container {
  const defaulted = fillMissing(container, {
    resources: {},
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: getDefaultPullPolicy(container.image ?? ''),
  });
  return replaceIfChanged(defaulted, {
    ports: mapIfChanged(defaulted.ports, (port) => fillMissing(port, PORT_DEFAULTS)),
    env: applyDeepDefaults(defaulted.env, ENV_DEFAULTS),
    lifecycle: applyDeepDefaults(defaulted.lifecycle, LIFECYCLE_DEFAULTS),
    livenessProbe: applyProbeDefaults(defaulted.livenessProbe),
    readinessProbe: applyProbeDefaults(defaulted.readinessProbe),
    startupProbe: applyProbeDefaults(defaulted.startupProbe),
  } as Partial<Container>);
}

const FIELD_REF_DEFAULTS = {
  fieldRef: whenPresent({ apiVersion: 'v1' }),
  resourceFieldRef: whenPresent({ divisor: '0' }),
};
const ENV_DEFAULTS = [{ valueFrom: whenPresent(FIELD_REF_DEFAULTS) }];

/** A registry, a lowercase path and a tag (github.com/distribution/reference). */
const IMAGE_NAME_PATTERN = /^([\w.[\]:-]+\/)?[a-z\d]+(([._/]|__|-+)[a-z\d]+)*(:\w[\w.-]{0,127})?$/;

/**
 * The `latest` tag, explicit or implied, can change and is always pulled. A digest alone never
 * changes.
 */
function getDefaultPullPolicy(image: string): string {
  const [name = '', digest] = image.split('@');
  // An unparsable image name has no tag.
  if (!IMAGE_NAME_PATTERN.test(name) || name.replace(/:[^/]*$/, '').length > 255)
    return 'IfNotPresent';
  const last = name.slice(name.lastIndexOf('/') + 1);
  const tag = last.includes(':') ? last.slice(last.indexOf(':') + 1) : (digest ?? 'latest');
  return tag === 'latest' ? 'Always' : 'IfNotPresent';
}

const PROBE_DEFAULTS = {
  timeoutSeconds: 1,
  periodSeconds: 10,
  successThreshold: 1,
  failureThreshold: 3,
};
type HttpProbe = Probe & { readonly httpGet?: object };

function applyProbeDefaults(probe: HttpProbe | undefined): Probe | undefined {
  if (probe === undefined) return undefined;
  const { httpGet, grpc } = probe;
  const handlers = {
    grpc: grpc && fillMissing(grpc, { service: '' }),
    httpGet: httpGet && fillMissing(httpGet, HTTP_GET_DEFAULTS),
  };
  return fillMissing(replaceIfChanged(probe, handlers as Partial<HttpProbe>), PROBE_DEFAULTS);
}
const HTTP_GET_DEFAULTS = { path: '/', scheme: 'HTTP' };
const HOOK_DEFAULTS = whenPresent({ httpGet: whenPresent(HTTP_GET_DEFAULTS) });
const LIFECYCLE_DEFAULTS = whenPresent({ postStart: HOOK_DEFAULTS, preStop: HOOK_DEFAULTS });

/** A resource with a limit but no request gets the limit as its request. */
function applyRequestDefaults(container: Container): Container {
  const { limits, requests = {} } = container.resources ?? {};
  if (limits === undefined) return container;
  const defaulted = fillMissing(requests, limits);
  return defaulted === requests
    ? container
    : { ...container, resources: { ...container.resources, requests: defaulted } };
}

type Volume = NonNullable<PodSpec['volumes']>[number];
/** Mode 0644 (rw-r--r--), in decimal as in JSON. */
const FILE_MODE_DEFAULTS = { defaultMode: 420 };
const VOLUME_SOURCE_DEFAULTS: Fields = {
  configMap: FILE_MODE_DEFAULTS,
  secret: FILE_MODE_DEFAULTS,
  downwardAPI: { ...FILE_MODE_DEFAULTS, items: [FIELD_REF_DEFAULTS] },
  projected: {
    ...FILE_MODE_DEFAULTS,
    sources: [
      {
        downwardAPI: whenPresent({ items: [FIELD_REF_DEFAULTS] }),
        serviceAccountToken: whenPresent({ expirationSeconds: 3600 }),
      },
    ],
  },
  hostPath: { type: '' },
  image: (source: Fields) =>
    fillMissing(source, { pullPolicy: getDefaultPullPolicy(String(source.reference)) }),
  ephemeral: {
    volumeClaimTemplate: whenPresent({ metadata: {}, spec: { volumeMode: 'Filesystem' } }),
  },
  iscsi: { iscsiInterface: 'default' },
  rbd: { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' },
  azureDisk: { cachingMode: 'ReadWrite', fsType: 'ext4', readOnly: false, kind: 'Shared' },
  scaleIO: { storageMode: 'ThinProvisioned', fsType: 'xfs' },
};

/** Applies to a pod's volume or a PersistentVolume's spec. */
export function applySourceDefaults<T extends object>(volume: T): T {
  let result = volume;
  for (const source in volume)
    if (source in VOLUME_SOURCE_DEFAULTS)
      result = applyDeepDefaults(result, { [source]: VOLUME_SOURCE_DEFAULTS[source] });
  return result;
}

/** A volume without a source is an emptyDir. */
function applyVolumeDefaults(volume: Volume): Volume {
  return Object.keys(volume).length === 1
    ? { ...volume, emptyDir: {} }
    : applySourceDefaults(volume);
}
