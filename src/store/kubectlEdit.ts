import { changeView, type Store } from './store';

/**
 * Opens the manifest editor for a `kubectl edit` command; saving there performs the command.
 * Returns false if the command needs no editor, in which case the caller runs it.
 */
export function tryOpenKubectlEdit(store: Store, line: string): boolean {
  const isEdit =
    /^\s*((KUBE_)?EDITOR=\S+\s+)?(kubectl|k)\s+((-n|--namespace)\s+\S+\s+|-\S+\s+)*edit\s+\S/.test(
      line,
    );
  if (!isEdit || /\s(-[hfo]|--(help|filename|output|subresource))|[|;&<>]/.test(line)) return false;
  changeView(store, { manifests: { kind: 'edit', line: line.trim() } });
  return true;
}
