/** Builds the rows of the etcd browser's key tree. */

import type { KeyView } from '../../../sim/cluster/inspection/etcd/storeViews';

/** A row of the key tree. The kind `gone` is a key deleted at the shown revision. */
export interface TreeRow {
  /** Unique. A folder's path ends with `/`. */
  readonly path: string;
  /** The part of the path after the parent's: `pods/`, `web`. */
  readonly name: string;
  /** 1 = outermost. */
  readonly level: number;
  readonly kind: 'folder' | 'key' | 'gone';
  readonly isOpen: boolean;
  /** Number of keys below a folder. */
  readonly count: number;
  readonly key: KeyView | null;
  /** Revision at which the key was written or deleted; 0 for a folder. */
  readonly revision: number;
  /** True if the key, or any key below a closed folder, changed at the shown revision. */
  readonly isChanged: boolean;
  /** Position among the rows with the same parent, for screen readers. */
  readonly position: number;
  readonly siblings: number;
  /** Path of the parent folder; '' at the top level. */
  readonly parent: string;
}

interface TreeInput {
  readonly keys: readonly KeyView[];
  /** Keys that were deleted at the revision that is shown. */
  readonly deletedKeys: readonly string[];
  readonly revision: number;
  /** Paths of folders that are closed. */
  readonly closed: ReadonlySet<string>;
}

interface Folder {
  path: string;
  name: string;
  readonly folders: Map<string, Folder>;
  readonly leaves: Leaf[];
}
interface Leaf {
  readonly path: string;
  readonly name: string;
  readonly key: KeyView | null;
}

/**
 * Returns the visible rows: keys split at `/`, with each folder that holds only one folder merged
 * with it.
 */
export function buildTreeRows({
  keys,
  deletedKeys,
  revision,
  closed,
}: TreeInput): readonly TreeRow[] {
  const root: Folder = { path: '', name: '', folders: new Map(), leaves: [] };
  for (const key of keys) insertKey(root, key.key, key);
  for (const key of deletedKeys) insertKey(root, key, null);
  const rows: TreeRow[] = [];
  appendRows(root, 1, { rows, revision, closed });
  return rows;
}

function insertKey(root: Folder, key: string, view: KeyView | null): void {
  let folder = root;
  let start = 0;
  // A leading slash belongs to the first name.
  for (let slash = key.indexOf('/', 1); slash >= 0; slash = key.indexOf('/', start)) {
    const path = key.slice(0, slash + 1);
    const name = key.slice(start, slash + 1);
    start = slash + 1;
    // A key that ends with a slash is a key, not an empty folder.
    if (start === key.length) break;
    const subfolder = folder.folders.get(name);
    if (subfolder !== undefined) folder = subfolder;
    else {
      const created: Folder = { path, name, folders: new Map(), leaves: [] };
      folder.folders.set(name, created);
      folder = created;
    }
  }
  const name = key.slice(folder.path.length) || key;
  folder.leaves.push({ path: key, name, key: view });
}

interface RowContext {
  readonly rows: TreeRow[];
  readonly revision: number;
  readonly closed: ReadonlySet<string>;
}

function appendRows(folder: Folder, level: number, context: RowContext): void {
  const { rows, revision, closed } = context;
  const children: (Folder | Leaf)[] = [
    ...[...folder.folders.values()].map(collapseFolder),
    ...folder.leaves,
  ];
  children.sort((a, b) => (a.path < b.path ? -1 : 1));
  children.forEach((child, i) => {
    const location = { level, position: i + 1, siblings: children.length, parent: folder.path };
    const { path, name } = child;
    if ('leaves' in child) {
      const isOpen = !closed.has(path);
      const isChanged = !isOpen && isChangedBelow(child, revision);
      const count = countKeys(child);
      rows.push({
        ...location,
        path,
        name,
        kind: 'folder',
        isOpen,
        count,
        key: null,
        revision: 0,
        isChanged,
      });
      if (isOpen) appendRows(child, level + 1, context);
      return;
    }
    const { key } = child;
    const kind = key === null ? 'gone' : 'key';
    const isChanged = key === null || key.mod === revision;
    rows.push({
      ...location,
      path,
      name,
      kind,
      isOpen: false,
      count: 0,
      key,
      revision: key?.mod ?? revision,
      isChanged,
    });
  });
}

/** Merges a folder that contains only one other folder into a single row. */
function collapseFolder(folder: Folder): Folder {
  const [only, second] = folder.folders.values();
  if (only === undefined || second !== undefined || folder.leaves.length > 0) return folder;
  return collapseFolder({ ...only, name: folder.name + only.name });
}

function countKeys({ folders, leaves }: Folder): number {
  let count = leaves.filter(({ key }) => key !== null).length;
  for (const subfolder of folders.values()) count += countKeys(subfolder);
  return count;
}

function isChangedBelow({ folders, leaves }: Folder, revision: number): boolean {
  if (leaves.some(({ key }) => key === null || key.mod === revision)) return true;
  return [...folders.values()].some((subfolder) => isChangedBelow(subfolder, revision));
}
