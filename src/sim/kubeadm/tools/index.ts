import { ETCD_NODE_TOOLS } from '../../etcd/program/nodeTools';
import type { Tool } from '../../terminal/tool';
import { APT_TOOLS } from './apt';
import { HOST_SETUP_TOOLS } from './hostSetup';
import { kubeadm } from './kubeadm';
import { openssl } from './openssl';

export const KUBEADM_TOOLS: readonly Tool[] = [
  kubeadm,
  ...APT_TOOLS,
  ...HOST_SETUP_TOOLS,
  openssl,
  ...ETCD_NODE_TOOLS,
];
