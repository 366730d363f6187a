import type { Service } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, forbid } from './plugin';

/**
 * Rejects new external IPs, which can intercept other traffic. Existing ones may stay
 * (plugin/pkg/admission/network/denyserviceexternalips).
 */
export const denyServiceExternalIPs: AdmissionPlugin<Service> = {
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
