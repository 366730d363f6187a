/** `kubectl apply --overwrite=false` and `--force` (kubectl pkg/cmd/apply/patcher.go). */

import { canonicalJson, type Fields, isJsonObject, isSameJson } from '../../../base/kernel/json';
import { formatYaml } from '../../../base/text/yamlWriter';
import {
  LAST_APPLIED_ANNOTATION,
  toLastAppliedJson,
} from '../../../control-plane/apiserver/managed-fields/fieldManager';
import type { KubeObject } from '../../../kube/api/types';
import { withLastApplied } from '../applyTask';
import { createThreeWayMergePatch } from '../threeWayPatch';
import type { RequestResult } from '../types';
import { type Program, type Shell, sendRequest, sleep } from './program';
import { buildTargetPath } from './resources';
import { createObject, type FileObject, getDurationFlag } from './writeHelpers';

/** Whether two patches set the same field to different values. */
function hasConflict(a: unknown, b: unknown): boolean {
  if (!isJsonObject(a) || !isJsonObject(b)) return !isSameJson(a, b);
  return Object.keys(a).some(
    (key) => !key.startsWith('$') && Object.hasOwn(b, key) && hasConflict(a[key], b[key]),
  );
}

/**
 * Returns kubectl's error if the patch would undo a change that was made since the last apply, and
 * otherwise ''.
 */
export function findOverwrite(
  shell: Shell,
  info: FileObject,
  live: KubeObject,
  patch: unknown,
): string {
  const original = live.metadata.annotations?.[LAST_APPLIED_ANNOTATION] ?? '';
  const applied: Fields = JSON.parse(original || '{}');
  const changes = createThreeWayMergePatch(info.kind.type, applied, { ...live }, applied);
  if (!hasConflict(patch, changes)) return '';
  const conflict = `patch:\n${formatYaml(patch)}\nconflicts with changes made from original to current:\n${formatYaml(changes)}\n`;
  for (const spec of ['openapi v3 spec', 'openapi spec'])
    shell.err(`warning: error calculating patch from ${spec}: ${conflict}\n`);
  const modified = toLastAppliedJson(withLastApplied(info.object));
  return `creating patch with:\noriginal:\n${original}\nmodified:\n${modified}\ncurrent:\n${canonicalJson(live)}\n\nfor: ${conflict}`;
}

/**
 * Deletes an object that cannot be patched and creates it again. If that fails, restores `live`.
 * Returns kubectl's own error if the restore fails too, or if the object is still there after
 * `--timeout`, which by default allows no wait.
 */
export function* deleteAndCreate(
  shell: Shell,
  info: FileObject,
  live: KubeObject,
): Program<RequestResult | string> {
  const path = buildTargetPath(shell, info);
  const body = { propagationPolicy: 'Background' };
  const deleted = yield* sendRequest(shell, { method: 'DELETE', path, body });
  if (deleted.error !== '') return deleted;
  const deadline = shell.now() + getDurationFlag(shell, 'timeout') / 1_000;
  while ((yield* sendRequest(shell, { method: 'GET', path })).code !== 404) {
    if (shell.now() >= deadline) return 'context deadline exceeded';
    yield* sleep(1_000_000);
  }
  const create = (object: KubeObject) =>
    createObject(shell, info.kind, object, 'kubectl-client-side-apply');
  const created = yield* create(withLastApplied(info.object));
  if (created.error === '') return created;
  const metadata = { ...live.metadata, resourceVersion: '' };
  const restored = yield* create({ ...live, metadata });
  return restored.error === ''
    ? created
    : `An error occurred force-replacing the existing object with the newly provided one:\n\n${created.error}.\n\nAdditionally, an error occurred attempting to restore the original object:\n\n${restored.error}`;
}
