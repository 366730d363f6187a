import type { PluginFactory } from '../framework';

/**
 * Devices that pods claim (plugins/dynamicresources). There are no claims here, and so it has nothing to say but that
 * there are none whose devices could be taken back.
 */
export const dynamicResources: PluginFactory = () => ({
  name: 'DynamicResources',
  postFilter: ({ isBeforeFilter }) =>
    // It looks for what it has noted before filtering, and gives up: the event says so.
    isBeforeFilter
      ? { reason: ['not found'], ends: true }
      : { reason: ['no new claims to deallocate'] },
});
