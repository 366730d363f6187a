/** The color themes that the design tokens define. */
export type Theme = 'light' | 'dark' | 'projector';
