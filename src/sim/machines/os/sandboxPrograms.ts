/**
 * Checks for the binaries that containerd needs to create a pod sandbox: the CNI plugins, the shim
 * and runc. They may be missing on a host where the user installs everything by hand.
 */

import type { FileTree } from '../../kube/component-base/files';
import { CNI_PLUGIN_FOLDER, readNetworkConfig } from '../../nodes/host/cniFiles';
import { findProgramFile } from './programFiles';

const isInstalled = (files: FileTree, command: string): boolean =>
  findProgramFile(files, command).kind === 'program';

/** Returns the error of libcni's FindInPath for the first plugin that is missing, or ''. */
export function findMissingPlugin(files: FileTree): string {
  const missing = readNetworkConfig(files)?.plugins.find(
    (plugin) => !(`${CNI_PLUGIN_FOLDER}/${plugin}` in files),
  );
  return missing === undefined
    ? ''
    : `plugin type="${missing}" failed (add): failed to find plugin "${missing}" in path [${CNI_PLUGIN_FOLDER}]`;
}

/** Returns containerd's error if it finds no shim or no runc, or ''. */
export function findMissingRuntime(files: FileTree): string {
  const prefix = 'failed to create containerd task';
  if (!isInstalled(files, 'containerd-shim-runc-v2'))
    return `${prefix}: failed to start shim: failed to resolve runtime path: runtime "io.containerd.runc.v2" binary not installed "containerd-shim-runc-v2": file does not exist`;
  return isInstalled(files, 'runc')
    ? ''
    : `${prefix}: failed to create shim task: OCI runtime create failed: exec: "runc": executable file not found in $PATH`;
}
