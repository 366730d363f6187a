/** The reasons why a kustomization is not built. */

/** What the user can do about a refusal. */
export const FIXES = {
  syntax: 'Correct the YAML of this line.',
  field: 'Correct this field, or remove it.',
  quote: 'Put the value in quotes.',
  render: 'Build it with the real kustomize, and drop its output on the page.',
  download: 'Download it into this folder, and name the copy.',
  path: 'Correct the path, or add the file.',
  generatorInput: 'Create the file. Git often ignores such a file, so a clone lacks it.',
  outside:
    'Move the file into the folder of this kustomization, or give its own folder a kustomization and name that folder.',
  cycle: 'Remove this entry, because a kustomization cannot include itself.',
  oneFile: 'Keep one kustomization file in this folder.',
  tooLarge: 'Include fewer folders.',
  component: 'List a Component under components, and a Kustomization under resources.',
  duplicate: 'Define each object once. To change an object of a base, list the file under patches.',
  object: 'Give the object a kind and a metadata.name.',
  target: 'Use the kind, name and namespace of an object that this kustomization includes.',
  operation: 'Correct the path of this operation. Its parent must exist in the object.',
  behavior:
    'Use behavior: merge or replace only for an object of a base, with its name and namespace.',
  ambiguous: 'Give these objects different names.',
} as const;

export type Fix = keyof typeof FIXES;

export interface Refusal {
  /** '' if no file is at fault. */
  readonly file: string;
  readonly line: number;
  /** Such as `patches[0].target`, or '' for a whole document. */
  readonly field: string;
  readonly message: string;
  readonly fix: Fix;
  /** The path that does not exist, if that is the reason. */
  readonly missingPath?: string;
}

/** Ends a build, so that nothing is half applied. */
export class RefusalError {
  constructor(readonly refusal: Refusal) {}
}

export function refuse(
  { file, line, field }: Pick<Refusal, 'file' | 'line' | 'field'>,
  message: string,
  fix: Fix,
  missingPath?: string,
): never {
  const missing = missingPath !== undefined && { missingPath };
  throw new RefusalError({ file, line, field, message, fix, ...missing });
}
