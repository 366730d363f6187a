/** The charts of metrics, in their default order from top to bottom. */
export const CHART_NAMES = [
  'users',
  'requests',
  'latency',
  'rejected',
  'queued',
  'memory',
  'fsync',
  'leader',
  'database',
  'pending',
  'cpu',
  'replicas',
  'podMemory',
  'dns',
] as const;

export type ChartName = (typeof CHART_NAMES)[number];

/** How many charts are shown at once. */
export const MAX_CHARTS = 4;
