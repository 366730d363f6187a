/**
 * `kubectl rollout undo`. The API has no undo operation, so kubectl patches the workload with the
 * pod template of an earlier revision (kubectl pkg/polymorphichelpers/rollback.go).
 */

import { applyMergePatch, isSameJson } from '../../base/kernel/json';
import { formatLabelSelector } from '../../control-plane/apiserver/kinds/columns';
import type { Kind } from '../../control-plane/apiserver/kinds/kind';
import { LAST_APPLIED_ANNOTATION } from '../../control-plane/apiserver/managed-fields/fieldManager';
import { buildApiPath } from '../../kube/api/api';
import type {
  ControllerRevision,
  Deployment,
  KubeList,
  KubeObject,
  ReplicaSet,
} from '../../kube/api/types';
import type { RequestOptions } from '../../kube/client/apiClient';
import type { Shell } from './cli/program';
import { createClientError } from './errors';
import {
  checkResponse,
  type KubectlTask,
  requestApi,
  STRATEGIC_PATCH_HEADERS,
  type TaskTerminal,
} from './taskSteps';

interface WorkloadInfo {
  /**
   * The workload as read from the server. StatefulSets and DaemonSets are also typed as
   * `Deployment`, since their selector and template are in the same place.
   */
  readonly live: Deployment;
  readonly path: string;
  /** For example `deployment.apps/web`. */
  readonly title: string;
}

/**
 * Warns if the workload is managed with `kubectl apply`, in the kubectl releases that have this
 * warning. A rollback does not update the last-applied annotation, which can mislead the next
 * `apply`.
 */
export function warnOfAppliedWorkload(shell: Shell, kind: Kind, { metadata }: KubeObject): void {
  const isApplied = metadata.annotations?.[LAST_APPLIED_ANNOTATION] !== undefined;
  if (isApplied && shell.hasChange('kubectlUndoWarning'))
    shell.err(
      `Warning: resource ${kind.resource}/${metadata.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED_ANNOTATION} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
    );
}

export function* undoRollout(
  terminal: TaskTerminal,
  { live, path, title }: WorkloadInfo,
  toRevision: number,
): KubectlTask {
  const fail = (text: string) => terminal.fail(createClientError(text));
  const { name, namespace, uid } = live.metadata;
  const usesReplicaSets = live.kind === 'Deployment';
  const resource = usesReplicaSets ? 'replicasets' : 'controllerrevisions';
  const query = `labelSelector=${encodeURIComponent(formatLabelSelector(live.spec.selector))}`;
  const listResponse = yield* requestApi({
    method: 'GET',
    path: `${buildApiPath({ apiVersion: 'apps/v1', resource }, { namespace })}?${query}`,
  });
  if (!checkResponse(terminal, listResponse)) return;
  const history = (listResponse.body as KubeList).items
    .filter(({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.controller && owner.uid === uid),
    )
    .map((record) =>
      usesReplicaSets
        ? fromReplicaSet(live, record as ReplicaSet)
        : fromControllerRevision(live, record as ControllerRevision),
    )
    .sort((a, b) => a.number - b.number);
  // Revision 0 means the one before the newest.
  const target =
    toRevision === 0 ? history.at(-2) : history.find(({ number }) => number === toRevision);
  if (target === undefined) {
    if (toRevision > 0) return fail(`unable to find specified revision ${toRevision} in history`);
    return fail(
      usesReplicaSets
        ? `no rollout history found for deployment "${name}"`
        : 'no last revision to roll back to',
    );
  }
  if (live.spec.paused)
    return fail(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  if (target.isCurrent)
    return terminal.print(
      `${title} skipped rollback (current template already matches revision ${toRevision})`,
    );
  const response = yield* requestApi({ method: 'PATCH', path, ...target.patch });
  if (response.error !== '') fail(`failed restoring revision ${toRevision}: ${response.error}`);
  else if (checkResponse(terminal, response)) terminal.print(`${title} rolled back`);
}

interface Revision {
  readonly number: number;
  readonly isCurrent: boolean;
  /** The patch that restores this revision. */
  readonly patch: Pick<RequestOptions, 'headers' | 'body'>;
}

function fromControllerRevision(
  { spec }: Deployment,
  { revision, data }: ControllerRevision,
): Revision {
  return {
    number: revision,
    isCurrent: isSameJson(data, { spec: { template: { ...spec.template, $patch: 'replace' } } }),
    patch: { headers: STRATEGIC_PATCH_HEADERS, body: data },
  };
}

/**
 * These annotations keep the Deployment's current values; all others are restored with the template
 * (annotationsToSkip).
 */
const ANNOTATIONS_TO_SKIP = [
  LAST_APPLIED_ANNOTATION,
  'deprecated.deployment.rollback.to',
  ...['revision', 'revision-history', 'desired-replicas', 'max-replicas'].map(
    (name) => `deployment.kubernetes.io/${name}`,
  ),
];

function fromReplicaSet(live: Deployment, replicaSet: ReplicaSet): Revision {
  const template = applyMergePatch(replicaSet.spec.template, {
    metadata: { labels: { 'pod-template-hash': null } },
  });
  const listAnnotations = ({ metadata }: KubeObject) => Object.entries(metadata.annotations ?? {});
  const annotations = Object.fromEntries([
    ...listAnnotations(live).filter(([key]) => ANNOTATIONS_TO_SKIP.includes(key)),
    ...listAnnotations(replicaSet).filter(([key]) => !ANNOTATIONS_TO_SKIP.includes(key)),
  ]);
  return {
    number: Number(replicaSet.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
    isCurrent: isSameJson(template, live.spec.template),
    patch: {
      headers: { 'content-type': 'application/json-patch+json' },
      body: [
        { op: 'replace', path: '/spec/template', value: template },
        { op: 'replace', path: '/metadata/annotations', value: annotations },
      ],
    },
  };
}
