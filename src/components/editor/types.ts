/** What the keys of Vim and nano ask of the file that is being edited. */
export interface EditorBuffer {
  readonly name: string;
  isModified(text: string): boolean;
  write(text: string): void;
  /** What has been written takes effect. */
  quit(): void;
}

export type EditorKeys = 'plain' | 'vim' | 'nano';
