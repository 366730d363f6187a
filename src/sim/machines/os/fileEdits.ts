/** Turns the action `editFile` into changes of a machine's files. */

import type { FileChanges, FileTree } from '../../kube/component-base/files';
import type { FileEdit } from '../../nodes/host/machineTypes';
import { isWithin } from '../../nodes/kubelet/runtime/fileSystem';
import { expireCertificate } from '../install/pki/certificateFiles';

const MAX_FILE_CHARS = 1_000_000;

/** `date` is in microseconds since 1970. An edit that finds nothing to change changes nothing. */
export function editFile(files: FileTree, edit: FileEdit, date: number): FileChanges | Error {
  const { path, moveTo, replace } = edit;
  if (edit.remove || moveTo !== undefined) {
    const entries = Object.entries(files).filter(([other]) => isWithin(other, path));
    return Object.fromEntries([
      ...entries.map(([from]) => [from, null]),
      ...(moveTo ? entries.map(([from, entry]) => [moveTo + from.slice(path.length), entry]) : []),
    ]);
  }
  const before = files[path]?.text;
  const parts = replace === undefined ? undefined : before?.split(replace);
  if (
    parts &&
    parts.join('').length + (parts.length - 1) * (edit.with ?? '').length > MAX_FILE_CHARS
  )
    return new Error(`${path} was not edited, because it would have more than 1 MB`);
  const text = edit.expire
    ? before && expireCertificate(before, date - (date % 1e6) - 1e6)
    : replace === undefined
      ? edit.text
      : parts?.join(edit.with ?? '');
  if (text === undefined || text === before) return {};
  return { [path]: { ...files[path], kind: 'file', text, modifiedAt: date } };
}
