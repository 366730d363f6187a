import { nanosOf } from '../../../kube/quantity';
import type {
  Container,
  KubeObject,
  NodeSelectorTerm,
  PodSpec,
  PodTemplate,
} from '../../../kube/types';
import { dnsLabel } from './metadataRules';

/** What is allowed and hardly meant, in the order of pkg/api/pod/warnings.go. */

type Say = (isSo: unknown, field: string, words: string) => void;
type Annotations = Readonly<Record<string, string>>;

const NEEDS = 'requiredDuringSchedulingIgnoredDuringExecution';
const WISHES = 'preferredDuringSchedulingIgnoredDuringExecution';
const NO_POD = 'a null labelSelector results in matching no pod';
const SECCOMP = 'seccomp.security.alpha.kubernetes.io';

/** `prefix` = the path of a template with its dot; '' for a pod. */
export function podWarnings({ metadata, spec }: PodTemplate, prefix: string): string[] {
  const said: string[] = [];
  const say: Say = (isSo, field, words) => {
    if (isSo) said.push(`${prefix}spec.${field}: ${words}`);
  };
  const annotations: Annotations = metadata?.annotations ?? {};
  const outdated = (key: string, since: string, field: string, owner?: object) => {
    if (key in annotations && !Object(owner).securityContext?.[field])
      said.push(
        `${prefix}metadata.annotations[${key}]: ${since}; use the "${field}" field instead`,
      );
  };
  labelWarnings(spec, say);
  outdated(
    'scheduler.alpha.kubernetes.io/critical-pod',
    'non-functional in v1.16+',
    'priorityClassName',
  );
  spec.volumes?.forEach((one, i) => {
    said.push(...sourceWarnings(one, `${prefix}spec.volumes[${i}]`));
  });
  for (const [list, key] of [
    ['hostAliases', 'ip'],
    ['imagePullSecrets', 'name'],
  ] as const) {
    const all: (string | undefined)[] =
      Object(spec)[list]?.map((one: Annotations) => one[key]) ?? [];
    all.forEach((one, i) => {
      say(all.indexOf(one) < i, `${list}[${i}].${key}`, `duplicate ${key} "${one ?? ''}"`);
      say(!one, `${list}[${i}].${key}`, 'invalid empty name ""');
    });
  }
  outdated(`${SECCOMP}/pod`, 'non-functional in v1.27+', 'seccompProfile', spec);
  for (const list of ['initContainers', 'containers'] as const)
    spec[list]?.forEach((one, i) => {
      outdated(
        `container.${SECCOMP}/${one.name}`,
        'non-functional in v1.27+',
        'seccompProfile',
        one,
      );
      if (prefix)
        outdated(
          `container.apparmor.security.beta.kubernetes.io/${one.name}`,
          'deprecated since v1.30',
          'appArmorProfile',
          one,
        );
      containerWarnings(one, `${list}[${i}]`, say);
    });
  for (const name of ['podAffinity', 'podAntiAffinity'] as const) {
    const terms = spec.affinity?.[name];
    terms?.[NEEDS]?.forEach((one, i) => {
      say(!one.labelSelector, `affinity.${name}.${NEEDS}[${i}].labelSelector`, NO_POD);
    });
    terms?.[WISHES]?.forEach(({ podAffinityTerm: one }, i) => {
      say(
        !one.labelSelector,
        `affinity.${name}.${WISHES}[${i}].podAffinityTerm.labelSelector`,
        NO_POD,
      );
    });
  }
  return said;
}

function containerWarnings({ resources, env }: Container, field: string, say: Say): void {
  for (const name of ['memory', 'ephemeral-storage'])
    for (const where of ['limits', 'requests'] as const) {
      const amount = resources?.[where]?.[name];
      say(
        amount && (nanosOf(amount) ?? 0n) % 1_000_000_000n,
        `${field}.resources.${where}[${name}]`,
        `fractional byte value "${amount}" is invalid, must be an integer`,
      );
    }
  env?.forEach(({ name, value }, i) => {
    const isExtended = value?.includes(`$(${name})`) && value !== `$(${name})`;
    say(
      !isExtended && env.findIndex((one) => one.name === name) < i,
      `${field}.env[${i}]`,
      `hides previous definition of "${name}", which may be dropped when using apply`,
    );
  });
}

/** pkg/api/node/util.go, deprecatedNodeLabels. */
const OLD_LABELS = new Map([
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

function labelWarnings(
  { nodeSelector, affinity, topologySpreadConstraints }: PodSpec,
  say: Say,
): void {
  const label = (key: string, field: string, lead = `${key} is `) =>
    say(OLD_LABELS.has(key), field, lead + OLD_LABELS.get(key));
  const term = ({ matchExpressions }: NodeSelectorTerm, field: string) =>
    matchExpressions?.forEach(({ key }, i) => {
      label(key, `affinity.nodeAffinity.${field}.matchExpressions[${i}].key`);
    });
  for (const key in nodeSelector) label(key, `nodeSelector[${key}]`, '');
  affinity?.nodeAffinity?.[NEEDS]?.nodeSelectorTerms.forEach((one, i) => {
    term(one, `${NEEDS}.nodeSelectorTerms[${i}]`);
  });
  affinity?.nodeAffinity?.[WISHES]?.forEach((one, i) => {
    term(one.preference, `${WISHES}[${i}].preference`);
  });
  topologySpreadConstraints?.forEach(({ topologyKey, labelSelector }, i) => {
    label(topologyKey, `topologySpreadConstraints[${i}].topologyKey`);
    say(!labelSelector, `topologySpreadConstraints[${i}].labelSelector`, NO_POD);
  });
}

/** The releases in which a source was deprecated, and removed. */
const OLD_SOURCES: Readonly<Record<string, readonly number[]>> = {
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

export function sourceWarnings(volume: object, field: string): string[] {
  return Object.keys(volume).flatMap((name) => {
    const [since, until] = OLD_SOURCES[name] ?? [];
    const end = name === 'gitRepo' ? 'and disabled by default' : 'non-functional';
    return since
      ? `${field}.${name.replace(/os$/, 'OS')}: deprecated in v1.${since}, ${end} in v1.${until}+`
      : [];
  });
}

export function classWarnings({ metadata: { annotations = {} } }: KubeObject): string[] {
  const key = 'volume.beta.kubernetes.io/storage-class';
  return key in annotations
    ? [
        `metadata.annotations[${key}]: deprecated since v1.8; use "storageClassName" attribute instead`,
      ]
    : [];
}

export function nameWarnings({ metadata }: KubeObject, use = 'Pod names and hostnames'): string[] {
  const wrong = dnsLabel(metadata.name).join(' ');
  return wrong
    ? [
        `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: [${wrong}]`,
      ]
    : [];
}
