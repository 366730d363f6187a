/** Builds the node patches for `label` and `taint`. */

import type { Node } from '../kube/types';

/** The patch and the word printed on success, or kubectl's error message. */
type NodePatchResult = { readonly body: object; readonly done: string } | string;

/** Follows kubectl pkg/cmd/label, which prints `unlabeled` if the object became shorter. */
export function createLabelPatch(
  terminal: { print(line: string): void },
  { metadata }: Node,
  changes: readonly string[],
): NodePatchResult {
  const before = new Map(Object.entries(metadata.labels ?? {}));
  const labels: Record<string, string | null> = {};
  let growth = 0;
  for (const change of changes) {
    const [key = '', value] = change.replace(/-$/, '').split('=');
    const old = before.get(key);
    if (value === undefined && old === undefined) terminal.print(`label "${key}" not found.`);
    if (value === old) continue;
    if (value !== undefined && old !== undefined)
      return `'${key}' already has a value (${old}), and --overwrite is false`;
    labels[key] = value ?? null;
    growth += `"${key}":"${value ?? old}",`.length * (value === undefined ? -1 : 1);
  }
  if (Object.keys(labels).length === 0) return { body: {}, done: 'not labeled' };
  return { body: { metadata: { labels } }, done: growth < 0 ? 'unlabeled' : 'labeled' };
}

/** Follows kubectl pkg/cmd/taint: new taints come first, and the whole list is sent. */
export function createTaintPatch(
  { metadata, spec }: Node,
  changes: readonly string[],
): NodePatchResult {
  const parseTaint = (change: string) => {
    const [pair = '', effect = ''] = change.replace(/-$/, '').split(':');
    const [key = '', value] = pair.split('=');
    return { key, ...(value && { value }), effect };
  };
  type Taint = ReturnType<typeof parseTaint>;
  const matchesTaint =
    ({ key, effect }: Taint) =>
    (taint: Taint) =>
      taint.key === key && [taint.effect, ''].includes(effect);
  const before = spec?.taints ?? [];
  const added = changes.filter((change) => !change.endsWith('-')).map(parseTaint);
  const removed = changes.filter((change) => change.endsWith('-')).map(parseTaint);
  const duplicates = added
    .filter((taint) => before.some(matchesTaint(taint)))
    .map(({ key }) => key);
  if (duplicates.length > 0)
    return `node ${metadata.name} already has ${duplicates.join()} taint(s) with same effect(s) and --overwrite is false`;
  const absent = removed.find((taint) => !before.some(matchesTaint(taint)));
  if (absent !== undefined)
    return `taint "${absent.key}${absent.effect && `:${absent.effect}`}" not found`;
  const taints = [
    ...added,
    ...before.filter((taint) => !removed.some((removal) => matchesTaint(removal)(taint))),
  ];
  return {
    body: { spec: { taints: taints.length === 0 ? null : taints } },
    done: added.length === 0 ? 'untainted' : removed.length === 0 ? 'tainted' : 'modified',
  };
}
