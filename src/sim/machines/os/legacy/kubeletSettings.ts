/** Before engine 18, the kubelet started with invalid values, and ignored several valid ones. */

import { ANY_ADDRESS } from '../../../kube/component-base/sockets';
import type { KubeletSettings } from '../../../nodes/host/machineTypes';
import type { MachineContext } from '../context';

const accept = (): null => null;

export const LEGACY_START_RULES = {
  uncheckedTypes: ['pairs', 'thresholds'],
  checkFieldTypes: accept,
  checkValues: accept,
  checkMachine: accept,
  /** The scenario decides the name and the cloud, and the server has its usual socket. */
  completeSettings({ state }: MachineContext, read: KubeletSettings): KubeletSettings {
    const sockets = read.sockets.map((socket) =>
      socket.isTls ? { ...socket, address: ANY_ADDRESS, port: 10_250 } : socket,
    );
    return {
      ...read,
      sockets,
      nodeName: state.spec.name,
      hasCloudProvider: state.isInCloud === true,
    };
  },
} as const;
