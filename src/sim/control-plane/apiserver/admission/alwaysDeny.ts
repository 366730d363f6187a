import { type AdmissionPlugin, forbid } from './plugin';

/**
 * Rejects every write. It is last in the list but runs in the mutating phase, so nothing reaches
 * validation (plugin/pkg/admission/deny).
 */
export const alwaysDeny: AdmissionPlugin = {
  name: 'AlwaysDeny',
  isOptional: true,
  mutate: (attributes) => forbid(attributes, 'admission control is denying all modifications'),
};
