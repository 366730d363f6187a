/** Warnings about a document's release and feature gates. */

import type { RefusedInput } from './contract';
import { formatReleaseVersion, NEWEST_VERSION } from './kube/release';
import { FEATURE_GATES, RELEASE_CHANGES } from './kube/releaseChanges';
import type { KubeSpec } from './spec';

export const RELEASE_GAP_TEXTS = {
  newerRelease: (version: string): readonly [message: string, remedy: string] => [
    `Kubernetes ${version} is newer than the releases that Orrery knows, so it runs as ${formatReleaseVersion(NEWEST_VERSION)}`,
    'later changes are not simulated',
  ],
  idleGate: (gate: string): readonly [message: string, remedy: string] => [
    `The feature gate ${gate} is not simulated, so setting it has no effect`,
    'a real cluster behaves differently with it',
  ],
};
export type ReleaseGapTexts = Readonly<typeof RELEASE_GAP_TEXTS>;

export function findReleaseGaps(
  kube: KubeSpec | null,
  texts: ReleaseGapTexts = RELEASE_GAP_TEXTS,
): RefusedInput[] {
  if (kube === null) return [];
  const toWarning = ([message, remedy]: readonly [string, string], ...path: string[]) => ({
    path,
    message,
    remedy,
  });
  const { unknownVersion, release } = kube;
  return [
    ...(unknownVersion
      ? [toWarning(texts.newerRelease(formatReleaseVersion(unknownVersion)), 'kubeVersion')]
      : []),
    ...FEATURE_GATES.filter(
      (gate) => gate in release.featureGates && RELEASE_CHANGES[gate].isNotSimulated,
    ).map((gate) => toWarning(texts.idleGate(gate), 'featureGates', gate)),
  ];
}
