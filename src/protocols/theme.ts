/** The color themes. Embed messages and stored preferences use these names. */
export type Theme = 'light' | 'dark' | 'projector';
