/** Warnings about a document's release and feature gates. */

import {
  formatReleaseVersion,
  isFeatureEnabled,
  NEWEST_VERSION,
  type Release,
} from '../../kube/api/release';
import { FEATURE_GATES, type FeatureGate, RELEASE_CHANGES } from '../../kube/api/releaseChanges';
import type { EtcdSpec } from '../../kube/config/etcdSpec';
import type { KubeSpec } from '../../kube/config/spec';
import type { RefusedInput } from '../../kube/contract/contract';

const RELEASE_GAP_TEXTS = {
  newerRelease: (version: string): readonly [message: string, fix: string] => [
    `Kubernetes ${version} is newer than the releases that Orrery knows, so it runs as ${formatReleaseVersion(NEWEST_VERSION)}`,
    'later changes are not simulated',
  ],
  newerEtcd: (version: string, known: string): readonly [message: string, fix: string] => [
    `etcd ${version} is newer than the releases that Orrery knows, so it runs as ${known}`,
    'later changes are not simulated',
  ],
  idleGate: (gate: string): readonly [message: string, fix: string] => [
    `The feature gate ${gate} is not simulated, whether it is on or off`,
    'a real cluster behaves differently with it',
  ],
  idleFeature: (gate: string): readonly [message: string, fix: string] => [
    `The feature ${gate} is not simulated, so this has no effect or is rejected`,
    'a real cluster with that feature gate behaves differently',
  ],
  restartAll: (): readonly [message: string, fix: string] => [
    'RestartAllContainers is not simulated, so only the container that exits restarts',
    "a real kubelet restarts all of the pod's containers",
  ],
};
export type ReleaseGapTexts = Readonly<typeof RELEASE_GAP_TEXTS>;

/** Fields that use a gate which is not simulated, matched as in `unmodeled.ts`. */
const GATED_FIELDS: readonly (readonly [FeatureGate, field: RegExp, value?: RegExp])[] = [
  ['EnvFiles', /^Pod\..*\.fileKeyRef\.key$/],
  ['HostnameOverride', /^Pod\.spec\.hostnameOverride$/],
  ['ImageVolume', /^Pod\.spec\.volumes\.\d+\.image\.reference$/],
  ['MutatingAdmissionPolicy', /^MutatingAdmissionPolicy(Binding)?\.kind$/],
  ['DRAExtendedResource', /^DeviceClass\.spec\.extendedResourceName$/],
  ['HPAScaleToZero', /^HorizontalPodAutoscaler\.spec\.minReplicas$/, /^0$/],
  ['VolumeLimitScaling', /^CSIDriver\.spec\.preventPodSchedulingIfMissing$/],
  ['StorageCapacityScoring', /^CSIDriver\.spec\.storageCapacity$/, /^true$/],
];

const isGateOn = (kube: KubeSpec | null, gate: FeatureGate) =>
  kube !== null && isFeatureEnabled(kube.release, gate);

/** Rules for `unmodeled.ts`. A real cluster whose gate is off ignores these fields too. */
export const RELEASE_FIELD_RULES = [
  ...GATED_FIELDS.map(([gate, fieldPattern, valuePattern]) => ({
    code: 'idleFeature' as const,
    fieldPattern,
    unless: (value: string, kube: KubeSpec | null) =>
      !isGateOn(kube, gate) || valuePattern?.test(value) === false,
    getSubject: () => gate,
    describe: RELEASE_GAP_TEXTS.idleFeature,
  })),
  {
    code: 'idleFeature' as const,
    fieldPattern:
      /^Pod\.spec\.(workloadRef|schedulingGroup)\.|^(PodGroup|Workload)\.spec\..*\.gang\.minCount$/,
    getSubject: () => 'GenericWorkload',
    describe: RELEASE_GAP_TEXTS.idleFeature,
  },
  {
    code: 'restartAll' as const,
    fieldPattern: /^Pod\..*\.restartPolicyRules\.\d+\.action$/,
    unless: (action: string, kube: KubeSpec | null) =>
      action !== 'RestartAllContainers' || !isGateOn(kube, 'RestartAllContainersOnContainerExits'),
    describe: RELEASE_GAP_TEXTS.restartAll,
  },
];

/**
 * Returns kubectl's warning for a kind that the release serves and Orrery does not. `type` is a kind
 * or a resource, optionally with its group.
 */
export function describeUnservedKind(type: unknown, release: Release): string | undefined {
  const gate = 'MutatingAdmissionPolicy';
  return typeof type === 'string' &&
    /^mutatingadmissionpolic(y|ies|ybindings?)(\.|$)/i.test(type) &&
    isFeatureEnabled(release, gate)
    ? RELEASE_GAP_TEXTS.idleFeature(gate).join('; ')
    : undefined;
}

export function findReleaseGaps(
  { kube, etcd }: { readonly kube: KubeSpec | null; readonly etcd?: EtcdSpec },
  texts: ReleaseGapTexts = RELEASE_GAP_TEXTS,
): RefusedInput[] {
  const toWarning = ([message, fix]: readonly [string, string], ...path: string[]) => ({
    path,
    message,
    fix,
  });
  const etcdGaps = etcd?.unknownRelease
    ? [toWarning(texts.newerEtcd(etcd.unknownRelease, etcd.release ?? ''), 'etcdVersion')]
    : [];
  if (kube === null) return etcdGaps;
  const { unknownVersion, release } = kube;
  return [
    ...etcdGaps,
    ...(unknownVersion
      ? [toWarning(texts.newerRelease(formatReleaseVersion(unknownVersion)), 'kubeVersion')]
      : []),
    ...FEATURE_GATES.filter(
      (gate) => gate in release.featureGates && RELEASE_CHANGES[gate].isNotSimulated,
    ).map((gate) => toWarning(texts.idleGate(gate), 'featureGates', gate)),
  ];
}
