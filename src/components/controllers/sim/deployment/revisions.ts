import { canonicalJson } from '../../../../kernel/json';
import type { Deployment, Labels, PodTemplate, ReplicaSet } from '../../../../kube/types';
import { referenceOf } from '../machinery/owning';
import { DESIRED, isOlder, MAX, maxSurge } from './rollout';

/** Each version of a Deployment's template has a ReplicaSet of its own (deployment/util/deployment_util.go). */

export const HASH = 'pod-template-hash';
export const REVISION = 'deployment.kubernetes.io/revision';
const HISTORY = 'deployment.kubernetes.io/revision-history';
/** Earlier revisions of a ReplicaSet are kept up to so many characters (sync.go, maxRevHistoryLengthInChars). */
const LONGEST_HISTORY = 2_000;
/** Annotations of a Deployment that say nothing about its ReplicaSets. */
const OWN = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  HISTORY,
  DESIRED,
  MAX,
  'deployment.kubernetes.io/replicas-before-scale',
  'deprecated.deployment.rollback.to',
]);
/** MaxInt32: everything is kept, nothing is ever late. */
export const UNLIMITED = 2_147_483_647;

const texts = new WeakMap<PodTemplate, string>();

/** Equal templates give equal texts; the hash that the controller itself adds does not count. */
function textOf(template: PodTemplate): string {
  const known = texts.get(template);
  if (known !== undefined) return known;
  const { labels = {}, ...metadata } = template.metadata ?? {};
  const own = Object.entries(labels).filter(([name]) => name !== HASH);
  const text = canonicalJson({
    ...template,
    metadata: { ...metadata, ...(own.length > 0 && { labels: Object.fromEntries(own) }) },
  });
  texts.set(template, text);
  return text;
}

export function areEqual(a: PodTemplate, b: PodTemplate): boolean {
  return textOf(a) === textOf(b);
}

/** The ReplicaSet of the template as it is now, the oldest if there are several, and all others. */
export function byTemplate(
  { spec }: Deployment,
  sets: readonly ReplicaSet[],
): { readonly newest: ReplicaSet | null; readonly old: readonly ReplicaSet[] } {
  const sorted = [...sets].sort(isOlder);
  const newest = sorted.find((set) => areEqual(set.spec.template, spec.template)) ?? null;
  return { newest, old: sorted.filter((set) => set !== newest) };
}

export function revisionOf({ metadata }: ReplicaSet): number {
  const revision = Number(metadata.annotations?.[REVISION] ?? 0);
  return Number.isInteger(revision) ? revision : 0;
}

export function nextRevision(old: readonly ReplicaSet[]): number {
  return Math.max(0, ...old.map(revisionOf)) + 1;
}

/** Digits that spell no word (apimachinery util/rand, SafeEncodeString). */
const SAFE = 'bcdfghjklmnpqrstvwxz2456789';

/** FNV-32a of the template and of how often its hash has met another one's (controller_utils.go, ComputeHash). */
export function templateHash(template: PodTemplate, collisions: number | undefined): string {
  const bytes = new TextEncoder().encode(textOf(template));
  const count =
    collisions === undefined ? [] : [0, 8, 16, 24].map((by) => (collisions >>> by) & 255);
  let hash = 0x811c9dc5;
  for (const byte of [...bytes, ...count, ...(count.length > 0 ? [0, 0, 0, 0] : [])])
    hash = Math.imul(hash ^ byte, 0x01000193);
  return String(hash >>> 0).replaceAll(
    /\d/g,
    (digit) => SAFE[digit.charCodeAt(0) % SAFE.length] ?? '',
  );
}

/** Names have 253 characters at most. */
const LONGEST_NAME = 253;

/** The ReplicaSet for a template that has none yet. */
export function newSet(deployment: Deployment, revision: number, replicas: number): ReplicaSet {
  const { metadata, spec, status } = deployment;
  const hash = templateHash(spec.template, status.collisionCount);
  const labels: Labels = { ...spec.template.metadata?.labels, [HASH]: hash };
  const { selector, template, minReadySeconds } = spec;
  const set = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${metadata.name.slice(0, LONGEST_NAME - 1 - hash.length)}-${hash}`,
      namespace: metadata.namespace,
      labels,
      ownerReferences: [referenceOf(deployment)],
    },
    spec: {
      replicas,
      ...(minReadySeconds !== undefined && { minReadySeconds }),
      selector: { ...selector, matchLabels: { ...selector.matchLabels, [HASH]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  } as unknown as ReplicaSet; // the server adds the rest
  const annotated = withRevision(deployment, set, revision);
  return withSizes(deployment, annotated);
}

/** Notes on a ReplicaSet how large its Deployment should be, to see later whether that has changed. */
export function withSizes(deployment: Deployment, set: ReplicaSet): ReplicaSet {
  const { replicas } = deployment.spec;
  return withAnnotations(set, {
    [DESIRED]: String(replicas),
    [MAX]: String(replicas + maxSurge(deployment)),
  });
}

/** The current ReplicaSet has the highest revision; one that was current before remembers its earlier ones. */
export function withRevision(
  { metadata }: Deployment,
  set: ReplicaSet,
  revision: number,
): ReplicaSet {
  const given = Object.entries(metadata.annotations ?? {}).filter(([name]) => !OWN.has(name));
  const copied = withAnnotations(set, Object.fromEntries(given));
  const before = revisionOf(set);
  if (before >= revision) return copied;
  const numbered = withAnnotations(copied, { [REVISION]: String(revision) });
  if (set.metadata.annotations?.[REVISION] === undefined) return numbered;
  const earlier = (set.metadata.annotations[HISTORY] ?? '').split(',').filter((one) => one !== '');
  const history = [...earlier, String(before)];
  while (history.join(',').length > LONGEST_HISTORY) history.shift();
  return withAnnotations(numbered, { [HISTORY]: history.join(',') });
}

function withAnnotations(set: ReplicaSet, annotations: Labels): ReplicaSet {
  const before = set.metadata.annotations ?? {};
  if (Object.entries(annotations).every(([name, value]) => before[name] === value)) return set;
  return { ...set, metadata: { ...set.metadata, annotations: { ...before, ...annotations } } };
}

/** Old ReplicaSets that nobody needs any more: the lowest revisions go, but none that still has pods. */
export function outdated({ spec }: Deployment, old: readonly ReplicaSet[]): ReplicaSet[] {
  const { revisionHistoryLimit = UNLIMITED } = spec;
  if (revisionHistoryLimit === UNLIMITED) return [];
  const alive = old.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  return alive
    .sort((a, b) => revisionOf(a) - revisionOf(b) || isOlder(a, b))
    .slice(0, Math.max(0, alive.length - revisionHistoryLimit))
    .filter(
      ({ metadata, spec, status }) =>
        spec.replicas === 0 &&
        status.replicas === 0 &&
        (metadata.generation ?? 0) <= (status.observedGeneration ?? 0),
    );
}
