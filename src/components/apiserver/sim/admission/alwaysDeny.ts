import { forbid, type Plugin } from './plugin';

/** Last in the list, but among those that mutate: nothing comes as far as validation (plugin/pkg/admission/deny). */
export const alwaysDeny: Plugin = {
  name: 'AlwaysDeny',
  isOptional: true,
  mutate: (attributes) => forbid(attributes, 'admission control is denying all modifications'),
};
