/** Before engine 18, systemd followed links to the installed programs, but saw no move or copy. */

import type { FileTree } from '../../../kube/component-base/files';
import { createProgramFiles } from '../programFiles';

export function getLegacyProgramFiles(files: FileTree): FileTree {
  const links = Object.entries(files).filter(([, { kind }]) => kind === 'link');
  return { ...Object.fromEntries(links), ...createProgramFiles() };
}
