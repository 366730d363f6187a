import { changeView, type Store } from './store';

/**
 * Opens the editor for a line that begins with `kubectl edit`; saving there is the deed with this line. False = it is
 * another line, or one that needs no editor: the caller runs it.
 */
export function openEditorFor(store: Store, line: string): boolean {
  const isEdit = /^\s*(kubectl|k)\s+((-n|--namespace)\s+\S+\s+|-\S+\s+)*edit\s+\S/.test(line);
  if (!isEdit || /\s(-[hfo]|--(help|filename|output|subresource))|[|;&<>]/.test(line)) return false;
  changeView(store, { manifests: { kind: 'edit', line: line.trim() } });
  return true;
}
