import type { KubeObject } from '../../../kube/api/types';
import { REGISTRY_PREFIX } from '../server/etcdClient';
import { listCachedByPrefix } from '../server/watchCache';
import { type AdmissionPlugin, ALLOWED, withSpec } from './plugin';

type Ingress = KubeObject & { readonly spec?: { readonly ingressClassName?: string } };

/**
 * An Ingress without a class gets the newest default class
 * (plugin/pkg/admission/network/defaultingressclass).
 */
export const defaultIngressClass: AdmissionPlugin<Ingress> = {
  name: 'DefaultIngressClass',
  handles: ['CREATE ingresses.networking.k8s.io'],
  mutate: ({ ctx, object }) => {
    const className =
      object.spec?.ingressClassName ?? object.metadata.annotations?.['kubernetes.io/ingress.class'];
    const defaultClasses = listCachedByPrefix(ctx, `${REGISTRY_PREFIX}ingressclasses/`)
      .map(({ metadata }) => metadata)
      .filter(
        ({ annotations }) =>
          annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true',
      );
    if (className !== undefined || defaultClasses.length === 0) return ALLOWED;
    // Among classes created in the same second, the first name wins.
    const { name } = defaultClasses.reduce((a, b) =>
      b.creationTimestamp > a.creationTimestamp ? b : a,
    );
    return { object: withSpec(object, { ingressClassName: name }) };
  },
};
