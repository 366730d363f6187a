/** The containers' logs as a node's files, in the CRI log format. */

import type { Micros } from '../../base/kernel/types';
import { formatMicroTime } from '../../kube/api/time';
import type { FileEntry, FileTree } from '../../kube/component-base/files';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import { readContainerLog } from '../../nodes/kubelet/runtime/containerLogs';
import type { Machine } from '../../nodes/shell/types';
import { listContainers } from '../tool/nodeState';
import { KUBELET_ENVIRONMENT } from './podKubectl';

/** The files are derived from the runtime's state, so nothing can be written there. */
export const LOG_MOUNTS: Machine['mounts'] = {
  '/var/log/pods': { isReadOnly: true },
  '/var/log/containers': { isReadOnly: true },
};

export function listLogFiles(kubelet: KubeletState, now: Micros): FileTree {
  const runtime = { state: kubelet, now, environment: KUBELET_ENVIRONMENT };
  const files: Record<string, FileEntry> = {};
  for (const { id, name, restarts, startedAt, pod } of listContainers(kubelet)) {
    const path = `/var/log/pods/${pod.namespace}_${pod.name}_${pod.uid}/${name}/${restarts}.log`;
    const modifiedAt = kubelet.epoch + startedAt;
    let content: string | undefined;
    files[path] = {
      kind: 'file',
      mode: 0o640,
      modifiedAt,
      get text() {
        content ??= (readContainerLog(runtime, pod.uid, id)?.lines ?? [])
          .map(
            ({ at, stream, text }) => `${formatMicroTime(kubelet.epoch, at)} ${stream} F ${text}`,
          )
          .join('');
        return content;
      },
    };
    const link = `/var/log/containers/${pod.name}_${pod.namespace}_${name}-${id}.log`;
    files[link] = { kind: 'link', text: path, modifiedAt };
  }
  return files;
}
