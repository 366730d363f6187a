/**
 * Warnings about pod specs that are valid but probably unintended, in the order of
 * pkg/api/pod/warnings.go.
 */

import { checkDnsLabel, checkLabelValue } from '../../../kube/api/nameRules';
import { parseQuantityNanos } from '../../../kube/api/quantity';
import type { PersistentVolumeClaim } from '../../../kube/api/storage';
import type {
  Container,
  KubeObject,
  NodeSelectorTerm,
  PodSpec,
  PodTemplate,
} from '../../../kube/api/types';
import type { FileSource } from './sourceRules';

type WarnIf = (condition: unknown, field: string, message: string) => void;
type Annotations = Readonly<Record<string, string>>;

const REQUIRED_FIELD = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED_FIELD = 'preferredDuringSchedulingIgnoredDuringExecution';
const NULL_SELECTOR_WARNING = 'a null labelSelector results in matching no pod';
const SECCOMP_ANNOTATION = 'seccomp.security.alpha.kubernetes.io';

/** `prefix` is a template's path with a trailing dot, or '' for a pod. */
export function getPodWarnings({ metadata, spec }: PodTemplate, prefix: string): string[] {
  const warnings: string[] = [];
  const warnIf: WarnIf = (condition, field, message) => {
    if (condition) warnings.push(`${prefix}spec.${field}: ${message}`);
  };
  const annotations: Annotations = metadata?.annotations ?? {};
  const warnIfDeprecatedAnnotation = (
    key: string,
    since: string,
    field: string,
    owner?: object,
  ) => {
    if (key in annotations && !Object(owner).securityContext?.[field])
      warnings.push(
        `${prefix}metadata.annotations[${key}]: ${since}; use the "${field}" field instead`,
      );
  };
  addNodeLabelWarnings(spec, warnIf);
  warnIfDeprecatedAnnotation(
    'scheduler.alpha.kubernetes.io/critical-pod',
    'non-functional in v1.16+',
    'priorityClassName',
  );
  spec.volumes?.forEach((item, i) => {
    const field = `${prefix}spec.volumes[${i}]`;
    const claim: PersistentVolumeClaim['spec'] | undefined = Object(item.ephemeral)
      .volumeClaimTemplate?.spec;
    warnings.push(
      ...getVolumeSourceWarnings(item, field),
      ...(claim ? getClaimSizeWarnings(claim, `${field}.ephemeral.volumeClaimTemplate.spec`) : []),
    );
  });
  spec.volumes?.forEach((item) => {
    warnings.push(...getFileWarnings(item));
  });
  for (const [list, key] of [
    ['hostAliases', 'ip'],
    ['imagePullSecrets', 'name'],
  ] as const) {
    const values: (string | undefined)[] =
      Object(spec)[list]?.map((item: Annotations) => item[key]) ?? [];
    values.forEach((item, i) => {
      warnIf(values.indexOf(item) < i, `${list}[${i}].${key}`, `duplicate ${key} "${item ?? ''}"`);
      warnIf(!item, `${list}[${i}].${key}`, 'invalid empty name ""');
    });
  }
  warnIfDeprecatedAnnotation(
    `${SECCOMP_ANNOTATION}/pod`,
    'non-functional in v1.27+',
    'seccompProfile',
    spec,
  );
  for (const list of ['initContainers', 'containers'] as const)
    spec[list]?.forEach((item, i) => {
      warnIfDeprecatedAnnotation(
        `container.${SECCOMP_ANNOTATION}/${item.name}`,
        'non-functional in v1.27+',
        'seccompProfile',
        item,
      );
      if (prefix)
        warnIfDeprecatedAnnotation(
          `container.apparmor.security.beta.kubernetes.io/${item.name}`,
          'deprecated since v1.30',
          'appArmorProfile',
          item,
        );
      addContainerWarnings(item, `${list}[${i}]`, warnIf);
    });
  addPortWarnings(spec, prefix, warnings);
  warnIf(
    (spec.terminationGracePeriodSeconds ?? 0) < 0,
    'terminationGracePeriodSeconds',
    'must be >= 0; negative values are invalid and will be treated as 1',
  );
  for (const name of ['podAffinity', 'podAntiAffinity'] as const) {
    const terms = spec.affinity?.[name];
    terms?.[REQUIRED_FIELD]?.forEach((item, i) => {
      warnIf(
        !item.labelSelector,
        `affinity.${name}.${REQUIRED_FIELD}[${i}].labelSelector`,
        NULL_SELECTOR_WARNING,
      );
    });
    terms?.[PREFERRED_FIELD]?.forEach(({ podAffinityTerm: item }, i) => {
      warnIf(
        !item.labelSelector,
        `affinity.${name}.${PREFERRED_FIELD}[${i}].podAffinityTerm.labelSelector`,
        NULL_SELECTOR_WARNING,
      );
    });
  }
  return warnings;
}

function addContainerWarnings({ resources, env }: Container, field: string, warnIf: WarnIf): void {
  for (const name of ['memory', 'ephemeral-storage'])
    for (const amountType of ['limits', 'requests'] as const) {
      const amount = resources?.[amountType]?.[name];
      warnIf(
        amount && (parseQuantityNanos(amount) ?? 0n) % 1_000_000_000n,
        `${field}.resources.${amountType}[${name}]`,
        `fractional byte value "${amount}" is invalid, must be an integer`,
      );
    }
  env?.forEach(({ name, value }, i) => {
    const isExtended = value?.includes(`$(${name})`) && value !== `$(${name})`;
    warnIf(
      !isExtended && env.findIndex((envVar) => envVar.name === name) < i,
      `${field}.env[${i}]`,
      `hides previous definition of "${name}", which may be dropped when using apply`,
    );
  });
}

/** pkg/api/node/util.go, deprecatedNodeLabels. */
const DEPRECATED_NODE_LABELS = new Map([
  ['beta.kubernetes.io/arch', 'deprecated since v1.14; use "kubernetes.io/arch" instead'],
  ['beta.kubernetes.io/os', 'deprecated since v1.14; use "kubernetes.io/os" instead'],
  [
    'failure-domain.beta.kubernetes.io/region',
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  ],
  [
    'failure-domain.beta.kubernetes.io/zone',
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  ],
  [
    'beta.kubernetes.io/instance-type',
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  ],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
]);

function addNodeLabelWarnings(
  { nodeSelector, affinity, topologySpreadConstraints }: PodSpec,
  warnIf: WarnIf,
): void {
  const checkLabel = (key: string, field: string, prefix = `${key} is `) =>
    warnIf(DEPRECATED_NODE_LABELS.has(key), field, prefix + DEPRECATED_NODE_LABELS.get(key));
  const checkTerm = ({ matchExpressions }: NodeSelectorTerm, field: string) =>
    matchExpressions?.forEach(({ key, values }, i) => {
      const at = `affinity.nodeAffinity.${field}.matchExpressions[${i}]`;
      checkLabel(key, `${at}.key`);
      values?.forEach((value, j) => {
        for (const problem of checkLabelValue(value))
          warnIf(true, `${at}.values[${j}]`, `${value} is invalid, ${problem}`);
      });
    });
  for (const key in nodeSelector) checkLabel(key, `nodeSelector[${key}]`, '');
  affinity?.nodeAffinity?.[REQUIRED_FIELD]?.nodeSelectorTerms.forEach((term, i) => {
    checkTerm(term, `${REQUIRED_FIELD}.nodeSelectorTerms[${i}]`);
  });
  affinity?.nodeAffinity?.[PREFERRED_FIELD]?.forEach((term, i) => {
    checkTerm(term.preference, `${PREFERRED_FIELD}[${i}].preference`);
  });
  topologySpreadConstraints?.forEach(({ topologyKey, labelSelector }, i) => {
    checkLabel(topologyKey, `topologySpreadConstraints[${i}].topologyKey`);
    warnIf(!labelSelector, `topologySpreadConstraints[${i}].labelSelector`, NULL_SELECTOR_WARNING);
  });
}

/** The minor releases in which each source was deprecated and removed. */
const DEPRECATED_VOLUME_SOURCES: Readonly<Record<string, readonly number[]>> = {
  photonPersistentDisk: [11, 16],
  gitRepo: [11, 33],
  scaleIO: [16, 22],
  flocker: [22, 25],
  storageos: [22, 25],
  quobyte: [22, 25],
  glusterfs: [25, 26],
  cephfs: [28, 31],
  rbd: [28, 31],
};

export function getVolumeSourceWarnings(volume: object, field: string): string[] {
  return Object.keys(volume).flatMap((name) => {
    const [since, until] = DEPRECATED_VOLUME_SOURCES[name] ?? [];
    const end = name === 'gitRepo' ? 'and disabled by default' : 'non-functional';
    return since
      ? `${field}.${name.replace(/os$/, 'OS')}: deprecated in v1.${since}, ${end} in v1.${until}+`
      : [];
  });
}

export function getStorageClassWarnings({ metadata: { annotations = {} } }: KubeObject): string[] {
  const key = 'volume.beta.kubernetes.io/storage-class';
  return key in annotations
    ? [
        `metadata.annotations[${key}]: deprecated since v1.8; use "storageClassName" attribute instead`,
      ]
    : [];
}

export function getNameWarnings(
  { metadata }: KubeObject,
  use = 'Pod names and hostnames',
): string[] {
  const problems = checkDnsLabel(metadata.name).join(' ');
  return problems
    ? [
        `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: [${problems}]`,
      ]
    : [];
}

function addPortWarnings(spec: PodSpec, prefix: string, warnings: string[]): void {
  const seen: { readonly port: NonNullable<Container['ports']>[number]; readonly at: string }[] =
    [];
  for (const list of ['initContainers', 'containers'] as const)
    for (const [i, { ports = [] }] of (spec[list] ?? []).entries())
      for (const [j, port] of ports.entries()) {
        const { name = '', hostPort = 0, containerPort, protocol, hostIP = '' } = port;
        const at = `${prefix}spec.${list}[${i}].ports[${j}]`;
        if (hostIP && !hostPort)
          warnings.push(
            `${at}: hostIP set without hostPort: {Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`,
          );
        for (const { port: other, at: otherAt } of seen) {
          if (other.containerPort !== containerPort || other.protocol !== protocol) continue;
          const [otherPort, otherIp] = [other.hostPort ?? 0, other.hostIP ?? ''];
          if (otherPort === hostPort && otherIp === hostIP)
            warnings.push(`${at}: duplicate port definition with ${otherAt}`);
          else if (hostPort === 0 || otherPort === 0)
            warnings.push(`${at}: overlapping port definition with ${otherAt}`);
          else if (hostPort === otherPort && !hostIP !== !otherIp)
            warnings.push(`${at}: dangerously ambiguous port definition with ${otherAt}`);
        }
        const namesake = name && seen.find((other) => other.port.name === name);
        if (namesake)
          warnings.push(
            `${at}: duplicate port name "${name}" with ${namesake.at}, services and probes that select ports by name will use ${namesake.at}`,
          );
        seen.push({ port, at });
      }
}

/** Warns about a file that another one hides, and about empty projections (warningsForOverlappingVirtualPaths). */
function getFileWarnings(volume: Readonly<Record<string, unknown>>): string[] {
  const { configMap, secret, downwardAPI, projected }: Partial<Record<string, FileSource>> =
    Object(volume);
  const subject = `volume "${volume.name}"`;
  if (projected)
    return (projected.sources ?? [])
      .filter((source) => Object.keys(source).length === 0)
      .map(() => `${subject} (Projected) has no sources provided`);
  const label = configMap
    ? `ConfigMap "${configMap.name}"`
    : secret
      ? `Secret "${secret.secretName}"`
      : 'DownwardAPI';
  const paths =
    (configMap ?? secret ?? downwardAPI)?.items?.map(({ path }) => path.replace(/\/+$/, '')) ?? [];
  return paths.flatMap((path, i) =>
    paths
      .slice(0, i)
      .filter((other) => `${path}/`.startsWith(`${other}/`) || other.startsWith(`${path}/`))
      .map((other) => `${subject} (${label}): overlapping paths: "${other}" with "${path}"`),
  );
}

export function getClaimSizeWarnings(
  { resources }: PersistentVolumeClaim['spec'],
  field: string,
): string[] {
  return (['requests', 'limits'] as const).flatMap((amountType) => {
    const size = resources?.[amountType]?.storage ?? '0';
    return (parseQuantityNanos(size) ?? 0n) % 1_000_000_000n
      ? `${field}.resources.${amountType}[storage]: fractional byte value "${size}" is invalid, must be an integer`
      : [];
  });
}
