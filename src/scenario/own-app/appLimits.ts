export const APP_LIMITS = { characters: 1_000_000, objects: 1_500, pods: 500 } as const;
