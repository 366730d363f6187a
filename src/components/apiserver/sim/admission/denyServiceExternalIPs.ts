import type { Service } from '../../../../kube/types';
import { ALLOWED, forbid, type Plugin } from './plugin';

/** With them one can draw anybody's traffic; those that are there may stay (plugin/pkg/admission/network/denyserviceexternalips). */
export const denyServiceExternalIPs: Plugin<Service> = {
  name: 'DenyServiceExternalIPs',
  isOptional: true,
  handles: ['CREATE services', 'UPDATE services'],
  validate: (attributes) => {
    const { object, before } = attributes;
    return object.spec.externalIPs?.some((address) => !before?.spec.externalIPs?.includes(address))
      ? forbid(attributes, 'Use of external IPs is denied by admission control')
      : ALLOWED;
  },
};
