/** kube-apiserver's start and its probes. */

import { ANONYMOUS_USER } from '../../../control-plane/apiserver/auth/authentication';
import { isGranted, runAuthorizers } from '../../../control-plane/apiserver/auth/authorization';
import { EMPTY_ATTRIBUTES } from '../../../control-plane/apiserver/auth/rbacAuthorizer';
import { getProbeStatus, isStarved } from '../../../control-plane/apiserver/server/health';
import type { ApiServerState } from '../../../control-plane/apiserver/types';
import { formatLogLine } from '../../../control-plane/etcd/server/log';
import type { Program } from '../../../kube/component-base/program';
import { FLAG_NAMES } from '../../../kube/config/flagNames';
import { canReadEtcd } from '../../../nodes/dial/apiServers';
import { reloadProgram } from '../reload';
import { startProgram } from '../startup';
import { configureServer } from './configure';
import { reloadServer } from './reloadServer';

const quietFlags = [
  ...FLAG_NAMES,
  'shutdown-watch-termination-grace-period',
  ...['allowed-names', 'username-headers', 'group-headers', 'extra-headers-prefix'].map(
    (name) => `requestheader-${name}`,
  ),
];

export const serverProgram: Program<ApiServerState> = {
  start: (launch) =>
    startProgram({ component: 'kube-apiserver', quietFlags, configure: configureServer }, launch),
  reload: (launch) => reloadProgram('kube-apiserver', launch, reloadServer),
  probe(request, { state, entities }) {
    if (!state.isServing)
      return state.etcd.failures > 0 ? { error: 'net/http: TLS handshake timeout' } : 500;
    // The kubelet sends no credentials.
    if (!state.options['anonymous-auth']) return 401;
    const [path = ''] = request.path.split('?');
    const attributes = { ...EMPTY_ATTRIBUTES, isResource: false, verb: 'get', path };
    if (!isGranted(runAuthorizers({ state }, ANONYMOUS_USER, attributes))) return 403;
    const hasEtcd = canReadEtcd(state, entities) && !isStarved(state);
    return getProbeStatus(state, request.path, hasEtcd);
  },
  describeFaults({ state, entities, epoch, now }) {
    // A server without a connection logs each failed dial.
    if (!state.etcd.isOpen || canReadEtcd(state, entities)) return [];
    const line = formatLogLine('warn', epoch + now, 'retrying of unary invoker failed', {
      logger: 'etcd-client',
      method: '/etcdserverpb.KV/Range',
      error: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
    });
    return [line];
  },
  getHealth: (state) =>
    state.etcd.isOpen && state.isServing && !isStarved(state) && state.cache.unreadable.length,
};
