/** Reads which Services an app's Ingresses lead to. */

import type { Manifest } from '../../../sim/kube/api/types';
import { getField, getNamespace, toList } from '../workloads';

export interface IngressRoute {
  /** '' for every host. */
  readonly host: string;
  /** The Service, as `namespace/name`. */
  readonly service: string;
  /** It serves the host's first page. */
  readonly isRoot: boolean;
}

/** `/`, or a pattern for everything, such as `/*` and `/?(.*)`. */
const ROOT_PATH = /^\W*$/;

export function listIngressRoutes(manifests: readonly Manifest[]): IngressRoute[] {
  return manifests
    .filter(({ kind }) => kind === 'Ingress')
    .flatMap((ingress) => {
      const fallback = {
        http: { paths: [{ backend: getField(ingress, 'spec', 'defaultBackend') }] },
      };
      return [...toList(getField(ingress, 'spec', 'rules')), fallback].flatMap((rule) =>
        toList(getField(rule, 'http', 'paths')).flatMap((path): IngressRoute | [] => {
          const name = getField(path, 'backend', 'service', 'name');
          if (typeof name !== 'string') return [];
          return {
            host: String(getField(rule, 'host') ?? ''),
            service: `${getNamespace(ingress)}/${name}`,
            isRoot: ROOT_PATH.test(String(getField(path, 'path') ?? '')),
          };
        }),
      );
    });
}
