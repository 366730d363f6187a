import type { Container, Labels, PodSpec, PodTemplate } from '../../../../kube/types';
import { containersOf } from './plugin';

/** The Pod Security Standards, as each release has had them (k8s.io/pod-security-admission/policy). */

export const LEVELS = ['privileged', 'baseline', 'restricted'] as const;

export interface Standard {
  readonly level: (typeof LEVELS)[number];
  /** Of `v1.x`. */
  readonly minor: number;
}

type Violation = readonly [reason: string, detail: string];

/** `newest` = the server's own release: it knows no later rules. */
export function violationsOf(
  { metadata, spec }: PodTemplate,
  standard: Standard,
  newest: number,
): Violation[] {
  if (standard.level === 'privileged') return [];
  const minor = Math.min(standard.minor, newest);
  const pod: Judged = {
    spec,
    annotations: metadata?.annotations ?? {},
    containers: containersOf(spec),
    minor,
  };
  const stricter =
    standard.level === 'baseline' ? [] : RESTRICTED.filter(({ since }) => since <= minor);
  const isWindows = minor >= 25 && pod.spec.os?.name === 'windows';
  const checks = [
    ...BASELINE.filter((check) => !stricter.some(({ replaces }) => replaces === check)),
    ...stricter.filter(({ isOfLinux }) => !(isOfLinux && isWindows)).map(({ check }) => check),
  ];
  return checks.map((check) => check(pod)).filter(([, detail]) => detail !== '');
}

interface Context {
  readonly privileged?: boolean;
  readonly allowPrivilegeEscalation?: boolean;
  readonly runAsNonRoot?: boolean;
  readonly runAsUser?: number;
  readonly procMount?: string;
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
  readonly appArmorProfile?: { readonly type: string };
  readonly seccompProfile?: { readonly type: string };
  readonly seLinuxOptions?: Readonly<Partial<Record<'type' | 'user' | 'role', string>>>;
  readonly sysctls?: readonly { readonly name: string }[];
  readonly windowsOptions?: { readonly hostProcess?: boolean };
}
type Secured<T> = T & { readonly securityContext?: Context };

interface Judged {
  readonly spec: Secured<PodSpec> & {
    readonly hostPID?: boolean;
    readonly hostIPC?: boolean;
    readonly os?: { readonly name: string };
  };
  readonly annotations: Labels;
  readonly containers: readonly Secured<Container>[];
  readonly minor: number;
}

/** Without a detail the pod has passed. */
type Check = (pod: Judged) => Violation;

/** Both in the order in which a refusal names them. */
const BASELINE: readonly Check[] = [
  appArmor,
  addedCapabilities,
  hostNamespaces,
  hostPaths,
  hostPorts,
  probeHosts,
  privileged,
  procMount,
  seLinux,
  unconfined,
  sysctls,
  hostProcess,
];
const RESTRICTED: readonly { check: Check; since: number; replaces?: Check; isOfLinux?: true }[] = [
  { check: escalation, since: 8, isOfLinux: true },
  { check: droppedCapabilities, since: 22, replaces: addedCapabilities, isOfLinux: true },
  { check: volumeTypes, since: 0, replaces: hostPaths },
  { check: nonRoot, since: 0 },
  { check: rootUser, since: 23 },
  { check: confined, since: 19, replaces: unconfined, isOfLinux: true },
];

const quoted = (all: readonly string[]) => `"${all.join('", "')}"`;
const distinct = (all: readonly string[]) => [...new Set(all)].sort();
const plural = (word: string, all: readonly unknown[]) => (all.length === 1 ? word : `${word}s`);
const listed = (word: string, all: readonly string[]) =>
  all.length === 0 ? '' : `${plural(word, all)} ${quoted(all)}`;
const uses = (all: readonly unknown[]) => (all.length === 1 ? 'uses' : 'use');
const joined = (between: string, ...parts: string[]) => parts.filter(Boolean).join(between);

/** The values that are wrong, or just whether something is. */
type Fault = readonly string[] | string | boolean | undefined;

/** Who is at fault, as `pod and containers "a", "b"`, and with which values. */
function blame(
  { containers }: Judged,
  faultOf: (context: Context, container?: Container) => Fault,
  ofPod?: Context,
) {
  const valuesOf = (fault: Fault) => (fault ? [fault].flat().map(String) : []);
  const own = valuesOf(ofPod && faultOf(ofPod));
  const faults = containers.map((one) => valuesOf(faultOf(one.securityContext ?? {}, one)));
  const names = containers.filter((_, i) => faults[i]?.length).map(({ name }) => name);
  const who = joined(' and ', own.length > 0 ? 'pod' : '', listed('container', names));
  return { who, names, values: distinct([...own, ...faults.flat()]) };
}

const looseType = (profile: Context['seccompProfile']) =>
  profile && !['RuntimeDefault', 'Localhost'].includes(profile.type) && profile.type;

function looseAnnotations(
  { annotations }: Judged,
  isMeant: (key: string) => boolean,
  allowed: RegExp,
): string[] {
  return Object.entries(annotations)
    .filter(([key, value]) => isMeant(key) && !allowed.test(value))
    .map(([key, value]) => `${key}="${value}"`)
    .sort();
}

function appArmor(pod: Judged): Violation {
  const fields = blame(
    pod,
    ({ appArmorProfile }) => looseType(appArmorProfile),
    pod.spec.securityContext,
  );
  const notes = looseAnnotations(
    pod,
    (key) => key.startsWith('container.apparmor.security.beta.kubernetes.io/'),
    /^(runtime\/default)?$|^localhost\//,
  );
  const who = joined(' and ', fields.who, notes.length > 0 ? plural('annotation', notes) : '');
  const values = [...fields.values, ...notes];
  return [
    plural('forbidden AppArmor profile', values),
    who && `${who} must not set AppArmor profile type to ${quoted(values)}`,
  ];
}

const USUAL_CAPABILITIES =
  /^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)$/;

function addedBeyond(pod: Judged, allowed: RegExp): string {
  const { who, values } = blame(pod, ({ capabilities }) =>
    capabilities?.add?.filter((one) => !allowed.test(one)),
  );
  return who && `${who} must not include ${quoted(values)} in securityContext.capabilities.add`;
}

function addedCapabilities(pod: Judged): Violation {
  return ['non-default capabilities', addedBeyond(pod, USUAL_CAPABILITIES)];
}

function droppedCapabilities(pod: Judged): Violation {
  const { who } = blame(pod, ({ capabilities }) => !capabilities?.drop?.includes('ALL'));
  const kept = who && `${who} must set securityContext.capabilities.drop=["ALL"]`;
  return ['unrestricted capabilities', joined('; ', kept, addedBeyond(pod, /^NET_BIND_SERVICE$/))];
}

function hostNamespaces({ spec }: Judged): Violation {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field]);
  return ['host namespaces', shared.map((field) => `${field}=true`).join(', ')];
}

function hostPaths({ spec: { volumes = [] } }: Judged): Violation {
  const names = volumes.filter(({ hostPath }) => hostPath).map(({ name }) => String(name));
  return ['hostPath volumes', listed('volume', names)];
}

const HARMLESS_VOLUMES =
  /^(name|configMap|csi|downwardAPI|emptyDir|ephemeral|image|persistentVolumeClaim|projected|secret)$/;

function volumeTypes({ spec: { volumes = [] } }: Judged): Violation {
  const typesOf = (volume: object) =>
    Object.keys(volume).filter((field) => !HARMLESS_VOLUMES.test(field));
  const names = volumes.filter((one) => typesOf(one).length > 0).map(({ name }) => String(name));
  const types = listed('restricted volume type', distinct(volumes.flatMap(typesOf)));
  return ['restricted volume types', types && `${listed('volume', names)} ${uses(names)} ${types}`];
}

function hostPorts(pod: Judged): Violation {
  const { who, names, values } = blame(pod, (_, container) =>
    container?.ports?.flatMap(({ hostPort }) => (hostPort ? String(hostPort) : [])),
  );
  return [
    'hostPort',
    who && `${who} ${uses(names)} ${plural('hostPort', values)} ${values.join(', ')}`,
  ];
}

type Handler = Partial<Record<'httpGet' | 'tcpSocket', { readonly host?: string }>> | undefined;

function probeHosts(pod: Judged): Violation {
  const { names, values } = blame(pod, (_, container) => {
    const { livenessProbe, readinessProbe, startupProbe, lifecycle = {} } = container ?? {};
    const handlers = [
      livenessProbe,
      readinessProbe,
      startupProbe,
      ...Object.values(lifecycle),
    ] as Handler[];
    return (
      pod.minor >= 34 && handlers.flatMap((one) => one?.httpGet?.host || one?.tcpSocket?.host || [])
    );
  });
  const reason = 'probe or lifecycle host';
  const who = listed('container', distinct(names));
  return [reason, who && `${who} ${uses(names)} ${listed(reason, values)}`];
}

function privileged(pod: Judged): Violation {
  const { who } = blame(pod, (context) => context.privileged);
  return ['privileged', who && `${who} must not set securityContext.privileged=true`];
}

function procMount(pod: Judged): Violation {
  const { who, values } = blame(
    pod,
    (context) => context.procMount !== 'Default' && context.procMount,
  );
  return ['procMount', who && `${who} must not set securityContext.procMount to ${quoted(values)}`];
}

function seLinux(pod: Judged): Violation {
  const allowed =
    pod.minor >= 31 ? /^container(_init|_kvm|_engine)?_t$/ : /^container(_init|_kvm)?_t$/;
  const by = (...fields: ('type' | 'user' | 'role')[]) =>
    blame(
      pod,
      ({ seLinuxOptions: given = {} }) =>
        fields.flatMap((field) =>
          field === 'type' && allowed.test(given.type ?? '') ? [] : given[field] || [],
        ),
      pod.spec.securityContext,
    );
  const { who } = by('type', 'user', 'role');
  const what = joined(
    '; ',
    listed('type', by('type').values),
    by('user').who && 'user may not be set',
    by('role').who && 'role may not be set',
  );
  return ['seLinuxOptions', who && `${who} set forbidden securityContext.seLinuxOptions: ${what}`];
}

function unconfined(pod: Judged): Violation {
  // Until then profiles were annotations.
  if (pod.minor < 19) {
    const domain = 'seccomp.security.alpha.kubernetes.io';
    const keys = [
      `${domain}/pod`,
      ...pod.containers.map(({ name }) => `container.${domain}/${name}`),
    ];
    const notes = looseAnnotations(
      pod,
      (key) => keys.includes(key),
      /^(runtime|docker)\/default$|^localhost\//,
    );
    return [
      'seccompProfile',
      notes.length === 0 ? '' : `forbidden ${plural('annotation', notes)} ${notes.join(', ')}`,
    ];
  }
  const { who, values } = blame(
    pod,
    ({ seccompProfile }) => looseType(seccompProfile),
    pod.spec.securityContext,
  );
  return [
    'seccompProfile',
    who && `${who} must not set securityContext.seccompProfile.type to ${quoted(values)}`,
  ];
}

/** Containers that neither say it nor have it from their pod. */
function unsaid(pod: Judged, field: keyof Context, wanted: string): string {
  const { who } = blame(
    pod,
    (context) => (context[field] ?? pod.spec.securityContext?.[field]) === undefined,
  );
  return who && `pod or ${who} must set securityContext.${field}${wanted}`;
}

function confined(pod: Judged): Violation {
  const [reason, detail] = unconfined(pod);
  return [
    reason,
    detail || unsaid(pod, 'seccompProfile', '.type to "RuntimeDefault" or "Localhost"'),
  ];
}

/** Since which release each is thought safe. */
const SAFE_SYSCTLS = [
  [0, /^kernel\.shm_rmid_forced$/],
  [
    0,
    /^net\.ipv4\.(ip_local_port_range|tcp_syncookies|ping_group_range|ip_unprivileged_port_start)$/,
  ],
  [27, /^net\.ipv4\.ip_local_reserved_ports$/],
  [29, /^net\.ipv4\.tcp_(keepalive_(time|intvl|probes)|fin_timeout)$/],
  [32, /^net\.ipv4\.tcp_[rw]mem$/],
] as const;

function sysctls({ spec, minor }: Judged): Violation {
  const names = (spec.securityContext?.sysctls ?? []).map(({ name }) => name);
  const isSafe = (name: string) =>
    SAFE_SYSCTLS.some(([since, safe]) => since <= minor && safe.test(name));
  return ['forbidden sysctls', names.filter((name) => !isSafe(name)).join(', ')];
}

function hostProcess(pod: Judged): Violation {
  const { who } = blame(
    pod,
    ({ windowsOptions }) => windowsOptions?.hostProcess,
    pod.spec.securityContext,
  );
  return [
    'hostProcess',
    who && `${who} must not set securityContext.windowsOptions.hostProcess=true`,
  ];
}

function escalation(pod: Judged): Violation {
  const { who } = blame(pod, ({ allowPrivilegeEscalation = true }) => allowPrivilegeEscalation);
  return [
    'allowPrivilegeEscalation != false',
    who && `${who} must set securityContext.allowPrivilegeEscalation=false`,
  ];
}

function nonRoot(pod: Judged): Violation {
  const { who } = blame(
    pod,
    ({ runAsNonRoot }) => runAsNonRoot === false,
    pod.spec.securityContext,
  );
  return [
    'runAsNonRoot != true',
    who
      ? `${who} must not set securityContext.runAsNonRoot=false`
      : unsaid(pod, 'runAsNonRoot', '=true'),
  ];
}

function rootUser(pod: Judged): Violation {
  const { who } = blame(pod, ({ runAsUser }) => runAsUser === 0, pod.spec.securityContext);
  return ['runAsUser=0', who && `${who} must not set runAsUser=0`];
}
