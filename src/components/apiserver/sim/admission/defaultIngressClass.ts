import type { KubeObject } from '../../../../kube/types';
import { objectsUnder } from '../cache';
import { REGISTRY } from '../etcd';
import { ALLOWED, type Plugin, withSpec } from './plugin';

type Ingress = KubeObject & { readonly spec?: { readonly ingressClassName?: string } };

/** An Ingress that names no class gets the newest default one (plugin/pkg/admission/network/defaultingressclass). */
export const defaultIngressClass: Plugin<Ingress> = {
  name: 'DefaultIngressClass',
  handles: ['CREATE ingresses.networking.k8s.io'],
  mutate: ({ turn, object }) => {
    const named =
      object.spec?.ingressClassName ?? object.metadata.annotations?.['kubernetes.io/ingress.class'];
    const marked = objectsUnder(turn, `${REGISTRY}ingressclasses/`)
      .map(({ metadata }) => metadata)
      .filter(
        ({ annotations }) =>
          annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
      );
    if (named !== undefined || marked.length === 0) return ALLOWED;
    // Within one second the first name wins.
    const { name } = marked.reduce((a, b) => (b.creationTimestamp > a.creationTimestamp ? b : a));
    return { object: withSpec(object, { ingressClassName: name }) };
  },
};
