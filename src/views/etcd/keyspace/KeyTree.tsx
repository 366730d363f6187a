/** Key tree of the etcd browser. */

import './store.css';
import { type FocusEvent, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import type { EtcdView } from '../../../sim/cluster/inspection/etcd/storeViews';
import { formatThousands, formatValuePreview } from './formatStore';
import type { StoreTexts } from './storeTexts';
import { buildTreeRows, type TreeRow } from './treeRows';

interface KeyTreeProps {
  readonly view: Pick<EtcdView, 'keys' | 'moreKeys' | 'writes' | 'revision'>;
  /** The key whose value is shown next to the tree. */
  readonly selectedKey: string | null;
  readonly onSelectKey: (key: string) => void;
  readonly texts: StoreTexts;
}

/**
 * Shows the keys at a revision as a tree split at `/`, and marks those written at that revision.
 */
export function KeyTree({ view, selectedKey, onSelectKey, texts }: KeyTreeProps) {
  const { keys, moreKeys, writes, revision } = view;
  const [closed, setClosed] = useState<ReadonlySet<string>>(new Set());
  const rows = useMemo(() => {
    const deletedKeys = writes.find((write) => write.revision === revision)?.deletes ?? [];
    const liveKeys = new Set(keys.map(({ key }) => key));
    return buildTreeRows({
      keys,
      deletedKeys: deletedKeys.filter((key) => !liveKeys.has(key)),
      revision,
      closed,
    });
  }, [keys, writes, revision, closed]);
  function toggle(path: string, open: boolean): void {
    setClosed((previous) => {
      const next = new Set(previous);
      if (open) next.delete(path);
      else next.add(path);
      return next;
    });
  }
  const { ref, stop, onKeyDown, onFocus } = useTreeKeyboard({
    rows,
    selectedKey,
    onToggle: toggle,
    onSelectKey,
  });
  if (rows.length === 0) return <p className="hint-text">{texts.emptyAtRevision}</p>;
  return (
    <>
      <div
        ref={ref}
        role="tree"
        aria-label={texts.keys}
        className="etcd-tree"
        onKeyDown={onKeyDown}
        onFocus={onFocus}
      >
        {rows.map((row) => (
          <Row
            key={row.path}
            row={row}
            isSelected={row.path === selectedKey}
            isTabStop={row.path === stop}
            onPress={() => {
              if (row.kind === 'folder') toggle(row.path, !row.isOpen);
              else onSelectKey(row.path);
            }}
            texts={texts}
          />
        ))}
      </div>
      {moreKeys > 0 && <p className="hint-text">{texts.moreKeys(formatThousands(moreKeys))}</p>}
    </>
  );
}

interface RowProps {
  readonly row: TreeRow;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  readonly onPress: () => void;
  readonly texts: StoreTexts;
}

/** Rows are compared by value, because every write rebuilds the tree. */
const Row = memo(
  function Row({ row, isSelected, isTabStop, onPress, texts }: RowProps) {
    const { path, name, level, kind, isOpen, count, key, isChanged } = row;
    const changeLabel = kind === 'gone' ? texts.deleted : texts.changed;
    return (
      // biome-ignore lint/a11y/useKeyWithClickEvents: the enclosing tree handles the keyboard
      <div
        role="treeitem"
        data-path={path}
        className={`${kind}${isChanged ? ' changed' : ''}`}
        style={{ paddingLeft: `calc(${level - 1} * 14px + 4px)` }}
        aria-level={level}
        aria-posinset={row.position}
        aria-setsize={row.siblings}
        aria-selected={isSelected}
        aria-expanded={kind === 'folder' ? isOpen : undefined}
        tabIndex={isTabStop ? 0 : -1}
        onClick={onPress}
      >
        <span className="expander" aria-hidden="true">
          {kind === 'folder'
            ? isOpen
              ? '▾'
              : '▸'
            : isChanged
              ? kind === 'gone'
                ? '✕'
                : '■'
              : ''}
        </span>
        <span translate="no" className="name">
          {name}
        </span>
        {isChanged && <span className="sr-only">{changeLabel}</span>}
        <span translate="no" className="preview">
          {kind === 'folder'
            ? !isOpen && texts.keyCount(formatThousands(count))
            : key && formatValuePreview(key.value)}
        </span>
        <span className="revision">{row.revision === 0 ? '' : formatThousands(row.revision)}</span>
      </div>
    );
  },
  (prevProps, nextProps) =>
    prevProps.isSelected === nextProps.isSelected &&
    prevProps.isTabStop === nextProps.isTabStop &&
    prevProps.texts === nextProps.texts &&
    isSameRow(prevProps.row, nextProps.row),
);

function isSameRow(a: TreeRow, b: TreeRow): boolean {
  return (
    a.path === b.path &&
    a.name === b.name &&
    a.level === b.level &&
    a.kind === b.kind &&
    a.isOpen === b.isOpen &&
    a.count === b.count &&
    a.isChanged === b.isChanged &&
    a.position === b.position &&
    a.siblings === b.siblings &&
    a.revision === b.revision &&
    a.key?.value === b.key?.value
  );
}

interface TreeKeyboardInput {
  readonly rows: readonly TreeRow[];
  readonly selectedKey: string | null;
  readonly onToggle: (path: string, open: boolean) => void;
  readonly onSelectKey: (key: string) => void;
}

/**
 * Keyboard navigation of a tree (WAI-ARIA Authoring Practices, Tree View): one Tab stop, arrow keys
 * within.
 */
function useTreeKeyboard({ rows, selectedKey, onToggle, onSelectKey }: TreeKeyboardInput) {
  const ref = useRef<HTMLDivElement>(null);
  const [focusedPath, setFocusedPath] = useState<string | null>(null);
  const hasRow = (path: string | null) => rows.some((row) => row.path === path);
  const tabStopPath = hasRow(focusedPath)
    ? focusedPath
    : hasRow(selectedKey)
      ? selectedKey
      : (rows[0]?.path ?? null);

  function focusRow(row: TreeRow | undefined): void {
    if (row === undefined) return;
    setFocusedPath(row.path);
    const items = ref.current?.querySelectorAll<HTMLElement>('[role="treeitem"]') ?? [];
    [...items].find((item) => item.dataset.path === row.path)?.focus();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const index = rows.findIndex(({ path }) => path === tabStopPath);
    const row = rows[index];
    if (row === undefined) return;
    switch (event.key) {
      case 'ArrowDown':
        focusRow(rows[index + 1]);
        break;
      case 'ArrowUp':
        focusRow(rows[index - 1]);
        break;
      case 'Home':
        focusRow(rows[0]);
        break;
      case 'End':
        focusRow(rows.at(-1));
        break;
      case 'ArrowRight':
        if (row.kind === 'folder' && !row.isOpen) onToggle(row.path, true);
        else if (row.kind === 'folder') focusRow(rows[index + 1]);
        break;
      case 'ArrowLeft':
        if (row.kind === 'folder' && row.isOpen) onToggle(row.path, false);
        else focusRow(rows.find(({ path }) => path === row.parent));
        break;
      case 'Enter':
      case ' ':
        if (row.kind === 'folder') onToggle(row.path, !row.isOpen);
        else onSelectKey(row.path);
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  function onFocus(event: FocusEvent): void {
    const { path } = (event.target as HTMLElement).dataset;
    if (path !== undefined) setFocusedPath(path);
  }

  return { ref, stop: tabStopPath, onKeyDown, onFocus };
}
