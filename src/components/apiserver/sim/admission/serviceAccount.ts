import type { Container, Pod, PodSpec } from '../../../../kube/types';
import { drawName } from '../draws';
import type { ServerTurn } from '../etcd';
import { ALLOWED, type Plugin, withSpec } from './plugin';

const TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Every pod runs as somebody, and gets a token for the API (plugin/pkg/admission/serviceaccount). Accounts are no
 * objects here: each namespace is taken to have those that are asked for.
 */
export const serviceAccount: Plugin<Pod> = {
  name: 'ServiceAccount',
  handles: ['CREATE pods'],
  mutate: ({ turn, object, isReinvoked }) => {
    if (isReinvoked) return ALLOWED;
    const { spec } = object;
    const name = spec.serviceAccountName || 'default';
    const named = { ...spec, serviceAccountName: name, serviceAccount: name };
    const { automountServiceAccountToken: wants = true } = spec as {
      readonly automountServiceAccountToken?: boolean;
    };
    return { object: withSpec(object, wants ? withToken(turn, named) : named) };
  },
};

function withToken(turn: ServerTurn, spec: PodSpec): PodSpec {
  const name = drawName(turn, 'kube-api-access-');
  const mount = { name, readOnly: true, mountPath: TOKEN_FOLDER };
  const mounted = (container: Container): Container => {
    const { volumeMounts = [] } = container;
    return volumeMounts.some(({ mountPath }) => mountPath === TOKEN_FOLDER)
      ? container
      : { ...container, volumeMounts: [...volumeMounts, mount] };
  };
  return {
    ...spec,
    containers: spec.containers.map(mounted),
    ...(spec.initContainers !== undefined && { initContainers: spec.initContainers.map(mounted) }),
    volumes: [...(spec.volumes ?? []), { name, projected: TOKEN }],
  };
}

const TOKEN = {
  sources: [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: {
        items: [
          {
            path: 'namespace',
            fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' },
          },
        ],
      },
    },
  ],
  defaultMode: 420,
};
