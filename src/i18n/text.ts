/** The languages of the interface. */
export type Lang = 'en' | 'ko';

export interface Text {
  readonly en: string;
  readonly ko: string;
}
