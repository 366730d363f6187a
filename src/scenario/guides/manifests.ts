/**
 * Tutorials often show a manifest or a patch in a code block, and then pass a file name to kubectl
 * without ever creating the file. This module gives such a block a command that saves the block's
 * text under that file name.
 */

import type { Snippet } from './tokens';
import type { CodeBlock } from './types';

/** A path that ends in `.yaml` or `.yml`, and is not the tail of a URL. */
const FILE_NAME = String.raw`(?<![\w./~:-])[\w./~-]{1,200}\.ya?ml\b`;
const ANY_NAME = new RegExp(FILE_NAME, 'g');
const APPLIED_NAME = new RegExp(String.raw`(?<=\s(?:-f|--filename)[ =])${FILE_NAME}`, 'g');
const PATCH_NAME = /(?<=\s--patch-file[ =])[\w./~-]{1,200}/g;
const EDITED_NAME = new RegExp(`^(?:sudo )?(?:vim?|nano) (${FILE_NAME})`);
/**
 * Matches a file name that a block declares in its first comment, or after its fence as in
 * `title=pod.yaml`.
 */
const DECLARED_NAME = new RegExp(
  `^(?:# *(?:file(?:name)?: *)?|title=|filename=)(${FILE_NAME}) *$`,
  'i',
);
/** How many of the following blocks are searched for a command that applies the manifest. */
const MAX_DISTANCE = 6;

/**
 * Returns `blocks` with a `cat > FILE` command added to each manifest or patch whose file name is
 * known. `snippets[i]` is the source of `blocks[i]`.
 */
export function addSaveLines(
  blocks: readonly CodeBlock[],
  snippets: readonly Snippet[],
): CodeBlock[] {
  return blocks.map((block, i) => {
    const { words = [], lead = '' } = snippets[i] ?? {};
    if (!isData(block) || !isComplete(block.text) || block.file || words.includes('norun'))
      return block;
    const following = blocks.slice(i + 1, i + 1 + MAX_DISTANCE);
    const declaredName = [...words, block.text.split('\n', 1).join('')]
      .map((text) => DECLARED_NAME.exec(text)?.[1])
      .find(Boolean);
    const file = isManifest(block)
      ? (declaredName ?? findFileName(lead, blocks[i - 1], following))
      : findPatchName(declaredName ?? lead, following);
    if (file === undefined) return block;
    const command = `cat > ${file} <<'EOF'\n${block.text}\nEOF`;
    return { ...block, file, guideLines: [{ line: block.line, command }] };
  });
}

function isData({ language, isInline, guideLines }: CodeBlock): boolean {
  return /^(ya?ml|json|plain|)$/.test(language) && !isInline && guideLines.length === 0;
}

function isManifest(block: CodeBlock): boolean {
  return isData(block) && /^apiVersion: /m.test(block.text) && /^kind: /m.test(block.text);
}

/**
 * False for an excerpt (has an ellipsis), kubectl output (has a `uid`) or a shell transcript (has
 * `EOF` or a prompt).
 */
function isComplete(text: string): boolean {
  return !/^[ #-]*(\.\.\.|…)|^ {2}uid: |^\s*EOF\s*$|^\$ /m.test(text);
}

const listCommands = ({ guideLines }: CodeBlock): string[] =>
  guideLines.flatMap((guideLine) => ('command' in guideLine ? guideLine.command : []));

/**
 * Returns the file names that match `pattern` in the blocks' commands, except for files that those
 * commands write.
 */
function listAppliedFiles(blocks: readonly CodeBlock[], pattern = APPLIED_NAME): string[] {
  const text = blocks.flatMap(listCommands).join('\n');
  const isWritten = (name: string) => text.includes(`> ${name}`) || text.includes(`>${name}`);
  return [...new Set(text.match(pattern))].filter((name) => !isWritten(name));
}

/**
 * Infers a manifest's file name from `lead` (the paragraph before it), from a preceding editor
 * command, or from the next command with `-f`. Returns undefined if the name is ambiguous.
 */
function findFileName(
  lead: string,
  previous: CodeBlock | undefined,
  following: readonly CodeBlock[],
): string | undefined {
  const nameInText = lead.match(ANY_NAME)?.at(-1);
  if (nameInText !== undefined && listAppliedFiles(following).includes(nameInText))
    return nameInText;
  const previousCommand = previous ? (listCommands(previous).at(-1) ?? '') : '';
  const editedName = EDITED_NAME.exec(previousCommand)?.[1];
  if (editedName !== undefined) return editedName;
  const isOutput = /-o[ =]?yaml\s*$|^cat /.test(previousCommand);
  // No name is guessed for a command's output, or for the second of two consecutive manifests,
  // since the next command could apply either manifest.
  if (isOutput || (previous && isManifest(previous))) return undefined;
  const next = following.find((block) => isManifest(block) || listAppliedFiles([block]).length > 0);
  const appliedNames = next ? listAppliedFiles([next]) : [];
  return appliedNames.length === 1 ? appliedNames[0] : undefined;
}

/**
 * Returns a patch's file name. A patch cannot be recognized by its content, so the name must appear
 * both in `text` and in a later command's `--patch-file`.
 */
function findPatchName(text: string, following: readonly CodeBlock[]): string | undefined {
  const words = text.split(/[^\w./~-]+/);
  const names = listAppliedFiles(following, PATCH_NAME).filter((name) => words.includes(name));
  return names.length === 1 ? names[0] : undefined;
}
