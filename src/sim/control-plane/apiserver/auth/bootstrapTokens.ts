/** The tokens of `kubeadm token create` (plugin/pkg/auth/authenticator/token/bootstrap). */

import { parseTime } from '../../../kube/api/time';
import type { KubeObject } from '../../../kube/api/types';
import type { ApiServerContext } from '../server/etcdClient';
import type { UserInfo } from '../types';

type Secret = KubeObject & {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
};

export function findBootstrapUser(
  { state, now }: Pick<ApiServerContext, 'state' | 'now'>,
  token: string,
): UserInfo | null {
  const [, id, password] = /^([a-z\d]{6})\.([a-z\d]{16})$/.exec(token) ?? [];
  if (id === undefined || !state.options['enable-bootstrap-token-auth']) return null;
  const secret: Secret | undefined = state.cache.objects.get(
    `/registry/secrets/kube-system/bootstrap-token-${id}`,
  );
  if (secret?.type !== 'bootstrap.kubernetes.io/token') return null;
  const read = (key: string) => atob(secret.data?.[key] ?? '');
  const isValid =
    read('token-id') === id &&
    read('token-secret') === password &&
    read('usage-bootstrap-authentication') === 'true' &&
    (read('expiration') === '' || parseTime(read('expiration')) > state.epoch + now);
  const groups = ['system:bootstrappers', ...read('auth-extra-groups').split(',').filter(Boolean)];
  return isValid ? { name: `system:bootstrap:${id}`, groups } : null;
}
