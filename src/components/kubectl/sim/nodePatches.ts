import type { Node } from '../../../kube/types';

/** What `label` and `taint` change of a node. */

/** The patch and the word that is printed after it, or why kubectl sends none. */
type Marked = { readonly body: object; readonly done: string } | string;

/** kubectl pkg/cmd/label, which calls it `unlabeled` when the object has become shorter. */
export function labelled(
  terminal: { print(line: string): void },
  { metadata }: Node,
  changes: readonly string[],
): Marked {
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

/** kubectl pkg/cmd/taint: new ones come first, and the list is sent whole. */
export function tainted({ metadata, spec }: Node, changes: readonly string[]): Marked {
  const read = (change: string) => {
    const [pair = '', effect = ''] = change.replace(/-$/, '').split(':');
    const [key = '', value] = pair.split('=');
    return { key, ...(value && { value }), effect };
  };
  type Read = ReturnType<typeof read>;
  const is =
    ({ key, effect }: Read) =>
    (one: Read) =>
      one.key === key && [one.effect, ''].includes(effect);
  const before = spec?.taints ?? [];
  const added = changes.filter((one) => !one.endsWith('-')).map(read);
  const removed = changes.filter((one) => one.endsWith('-')).map(read);
  const twice = added.filter((one) => before.some(is(one))).map(({ key }) => key);
  if (twice.length > 0)
    return `node ${metadata.name} already has ${twice.join()} taint(s) with same effect(s) and --overwrite is false`;
  const absent = removed.find((one) => !before.some(is(one)));
  if (absent !== undefined)
    return `taint "${absent.key}${absent.effect && `:${absent.effect}`}" not found`;
  const taints = [...added, ...before.filter((one) => !removed.some((gone) => is(gone)(one)))];
  return {
    body: { spec: { taints: taints.length === 0 ? null : taints } },
    done: added.length === 0 ? 'untainted' : removed.length === 0 ? 'tainted' : 'modified',
  };
}
