/**
 * Revisions of a Deployment: each version of its template has its own ReplicaSet
 * (deployment/util/deployment_util.go).
 */

import { canonicalJson } from '../../../../base/kernel/json';
import { memoizeByIdentity } from '../../../../base/kernel/memoize';
import { withoutCoreDnsFields } from '../../../../kube/api/coreDnsTemplate';
import type { Deployment, Labels, PodTemplate, ReplicaSet } from '../../../../kube/api/types';
import { REVISION_ANNOTATION } from '../../../../kube/api/wellKnownNames';
import { newControllerRef } from '../../../../kube/controller-runtime/controllerRef';
import {
  compareByCreationTime,
  DESIRED_REPLICAS_ANNOTATION,
  getMaxSurge,
  MAX_REPLICAS_ANNOTATION,
} from './rollout';

export const POD_TEMPLATE_HASH_LABEL = 'pod-template-hash';
const REVISION_HISTORY_ANNOTATION = 'deployment.kubernetes.io/revision-history';
/** Length limit of the revision history annotation (sync.go, maxRevHistoryLengthInChars). */
const MAX_REVISION_HISTORY_CHARS = 2_000;
/** Deployment annotations that are not copied to its ReplicaSets. */
const ANNOTATIONS_TO_SKIP = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION_ANNOTATION,
  REVISION_HISTORY_ANNOTATION,
  DESIRED_REPLICAS_ANNOTATION,
  MAX_REPLICAS_ANNOTATION,
  'deployment.kubernetes.io/replicas-before-scale',
  'deprecated.deployment.rollback.to',
]);
/** MaxInt32, which means an unlimited history or no progress deadline. */
export const UNLIMITED = 2_147_483_647;

/** Serializes a template canonically, ignoring the hash label that the controller adds. */
const serializeTemplate = memoizeByIdentity((template: PodTemplate): string => {
  const { labels = {}, ...metadata } = template.metadata ?? {};
  const labelsWithoutHash = Object.entries(labels).filter(
    ([name]) => name !== POD_TEMPLATE_HASH_LABEL,
  );
  return canonicalJson({
    ...template,
    metadata: {
      ...metadata,
      ...(labelsWithoutHash.length > 0 && { labels: Object.fromEntries(labelsWithoutHash) }),
    },
  });
});

export function areTemplatesEqual(a: PodTemplate, b: PodTemplate): boolean {
  return serializeTemplate(a) === serializeTemplate(b);
}

/**
 * Returns the ReplicaSet of the current template (the oldest if there are several) and all others.
 */
export function splitNewAndOldReplicaSets(
  { spec }: Deployment,
  sets: readonly ReplicaSet[],
): { readonly newest: ReplicaSet | null; readonly old: readonly ReplicaSet[] } {
  const sorted = [...sets].sort(compareByCreationTime);
  const newest = sorted.find((set) => areTemplatesEqual(set.spec.template, spec.template)) ?? null;
  return { newest, old: sorted.filter((set) => set !== newest) };
}

export function getReplicaSetRevision({ metadata }: ReplicaSet): number {
  const revision = Number(metadata.annotations?.[REVISION_ANNOTATION] ?? 0);
  return Number.isInteger(revision) ? revision : 0;
}

export function getNextRevision(old: readonly ReplicaSet[]): number {
  return Math.max(0, ...old.map(getReplicaSetRevision)) + 1;
}

/** Characters that cannot spell words (apimachinery util/rand, SafeEncodeString). */
const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/** FNV-32a of the template and the collision count (controller_utils.go, ComputeHash). */
export function computeTemplateHash(template: PodTemplate, collisions: number | undefined): string {
  const bytes = new TextEncoder().encode(serializeTemplate(withoutCoreDnsFields(template)));
  const count =
    collisions === undefined ? [] : [0, 8, 16, 24].map((shift) => (collisions >>> shift) & 255);
  let hash = 0x811c9dc5;
  for (const byte of [...bytes, ...count, ...(count.length > 0 ? [0, 0, 0, 0] : [])])
    hash = Math.imul(hash ^ byte, 0x01000193);
  return String(hash >>> 0).replaceAll(
    /\d/g,
    (digit) => SAFE_ALPHABET[digit.charCodeAt(0) % SAFE_ALPHABET.length] ?? '',
  );
}

const MAX_NAME_CHARS = 253;

/** Builds the ReplicaSet for a template that has none yet. */
export function buildNewReplicaSet(
  deployment: Deployment,
  revision: number,
  replicas: number,
): ReplicaSet {
  const { metadata, spec, status } = deployment;
  const hash = computeTemplateHash(spec.template, status.collisionCount);
  const labels: Labels = { ...spec.template.metadata?.labels, [POD_TEMPLATE_HASH_LABEL]: hash };
  const { selector, template, minReadySeconds } = spec;
  const set = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${metadata.name.slice(0, MAX_NAME_CHARS - 1 - hash.length)}-${hash}`,
      namespace: metadata.namespace,
      labels,
      ownerReferences: [newControllerRef(deployment)],
    },
    spec: {
      replicas,
      ...(minReadySeconds !== undefined && { minReadySeconds }),
      selector: {
        ...selector,
        matchLabels: { ...selector.matchLabels, [POD_TEMPLATE_HASH_LABEL]: hash },
      },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  } as unknown as ReplicaSet; // the server adds the rest
  const annotated = withRevision(deployment, set, revision);
  return withReplicasAnnotations(deployment, annotated);
}

/**
 * Annotates a ReplicaSet with its Deployment's desired and maximum size, so that later scaling can
 * be detected.
 */
export function withReplicasAnnotations(deployment: Deployment, set: ReplicaSet): ReplicaSet {
  const { replicas } = deployment.spec;
  return withAnnotations(set, {
    [DESIRED_REPLICAS_ANNOTATION]: String(replicas),
    [MAX_REPLICAS_ANNOTATION]: String(replicas + getMaxSurge(deployment)),
  });
}

/**
 * Gives the current ReplicaSet the highest revision. One that was current before keeps its earlier
 * revisions in an annotation.
 */
export function withRevision(
  { metadata }: Deployment,
  set: ReplicaSet,
  revision: number,
): ReplicaSet {
  const inherited = Object.entries(metadata.annotations ?? {}).filter(
    ([name]) => !ANNOTATIONS_TO_SKIP.has(name),
  );
  const copied = withAnnotations(set, Object.fromEntries(inherited));
  const before = getReplicaSetRevision(set);
  if (before >= revision) return copied;
  const numbered = withAnnotations(copied, { [REVISION_ANNOTATION]: String(revision) });
  if (set.metadata.annotations?.[REVISION_ANNOTATION] === undefined) return numbered;
  const earlier = (set.metadata.annotations[REVISION_HISTORY_ANNOTATION] ?? '')
    .split(',')
    .filter((entry) => entry !== '');
  const history = [...earlier, String(before)];
  while (history.join(',').length > MAX_REVISION_HISTORY_CHARS) history.shift();
  return withAnnotations(numbered, { [REVISION_HISTORY_ANNOTATION]: history.join(',') });
}

function withAnnotations(set: ReplicaSet, annotations: Labels): ReplicaSet {
  const before = set.metadata.annotations ?? {};
  if (Object.entries(annotations).every(([name, value]) => before[name] === value)) return set;
  return { ...set, metadata: { ...set.metadata, annotations: { ...before, ...annotations } } };
}

/**
 * Returns the old ReplicaSets beyond the history limit, lowest revision first, except those that
 * still have pods.
 */
export function getReplicaSetsToCleanUp(
  { spec }: Deployment,
  old: readonly ReplicaSet[],
): ReplicaSet[] {
  const { revisionHistoryLimit = UNLIMITED } = spec;
  if (revisionHistoryLimit === UNLIMITED) return [];
  const alive = old.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  return alive
    .sort(
      (a, b) => getReplicaSetRevision(a) - getReplicaSetRevision(b) || compareByCreationTime(a, b),
    )
    .slice(0, Math.max(0, alive.length - revisionHistoryLimit))
    .filter(
      ({ metadata, spec, status }) =>
        spec.replicas === 0 &&
        status.replicas === 0 &&
        (metadata.generation ?? 0) <= (status.observedGeneration ?? 0),
    );
}
