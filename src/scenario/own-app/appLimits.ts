export const APP_LIMITS = { characters: 1_000_000, objects: 300, pods: 100 } as const;
