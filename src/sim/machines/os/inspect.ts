/** The inspector's queries for a machine's files and journal. */

import type { QueryContext } from '../../kube/contract/contract';
import { readMachine } from '../../nodes/host/access';
import { listIdentities } from './identities';

const MAX_SHOWN_CHARS = 20_000;
const MAX_SHOWN_NAMES = 200;
const JOURNAL_TAIL_LINES = 20;

/** Returns a file's text, or the names in a folder. The name of a subfolder ends in a slash. */
export function readMachineFile(
  { world }: QueryContext,
  request: { readonly node: string; readonly path: string },
) {
  const files = readMachine(world.entities, request.node)?.files ?? {};
  const entry = files[request.path];
  const prefix = request.path.replace(/\/?$/, '/');
  const names = new Set(
    Object.entries(files)
      .filter(([path]) => path.startsWith(prefix))
      .map(([path, { kind }]) =>
        `${path.slice(prefix.length)}${kind === 'directory' ? '/' : ''}`.replace(/\/.*/, '/'),
      ),
  );
  const text = entry === undefined || entry.kind === 'directory' ? null : (entry.text ?? '');
  return {
    ...request,
    exists: entry !== undefined || names.size > 0,
    text: text?.slice(0, MAX_SHOWN_CHARS) ?? null,
    children: [...names].sort().slice(0, MAX_SHOWN_NAMES),
    isTruncated: (text?.length ?? 0) > MAX_SHOWN_CHARS || names.size > MAX_SHOWN_NAMES,
  };
}

export function readJournalTail(
  { world }: QueryContext,
  { node }: { readonly node: string },
): string {
  const entries = readMachine(world.entities, node)?.journal.slice(-JOURNAL_TAIL_LINES) ?? [];
  return entries.map(({ source, text }) => `${source}: ${text}`).join('\n');
}

export function readMachineIdentities(
  { world }: QueryContext,
  { node }: { readonly node: string },
) {
  return listIdentities(readMachine(world.entities, node)?.files ?? {});
}
