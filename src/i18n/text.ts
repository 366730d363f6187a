/** The languages of the interface. */
export type Lang = 'en' | 'ko';

export interface LocalizedText {
  readonly en: string;
  readonly ko: string;
}
