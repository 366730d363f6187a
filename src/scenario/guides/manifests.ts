/**
 * Guides often show a manifest or a patch, and then use a file of it that no command has written.
 * This gives such a block a command that saves it under that name.
 */

import type { Snippet } from './tokens';
import type { CodeBlock } from './types';

/** A path that ends in `.yaml` or `.yml`, and is not the tail of a URL. */
const FILE_NAME = String.raw`(?<![\w./~:-])[\w./~-]{1,200}\.ya?ml\b`;
const ANY_NAME = new RegExp(FILE_NAME, 'g');
const APPLIED_NAME = new RegExp(String.raw`(?<=\s(?:-f|--filename)[ =])${FILE_NAME}`, 'g');
const PATCH_NAME = /(?<=\s--patch-file[ =])[\w./~-]{1,200}/g;
const EDITED_NAME = new RegExp(`^(?:sudo )?(?:vim?|nano) (${FILE_NAME})`);
/** As a block's first comment, or after its fence as in `title=pod.yaml`. */
const OWN_NAME = new RegExp(`^(?:# *(?:file(?:name)?: *)?|title=|filename=)(${FILE_NAME}) *$`, 'i');
/** How many blocks later a command may apply the manifest. */
const MAX_DISTANCE = 6;

/** `snippets` are those that the blocks were made from. */
export function addSaveLines(
  blocks: readonly CodeBlock[],
  snippets: readonly Snippet[],
): CodeBlock[] {
  return blocks.map((block, i) => {
    const { words = [], lead = '' } = snippets[i] ?? {};
    if (!isData(block) || !isComplete(block.text) || block.file || words.includes('norun'))
      return block;
    const following = blocks.slice(i + 1, i + 1 + MAX_DISTANCE);
    const ownName = [...words, block.text.split('\n', 1).join('')]
      .map((text) => OWN_NAME.exec(text)?.[1])
      .find(Boolean);
    const file = isManifest(block)
      ? (ownName ?? findFileName(lead, blocks[i - 1], following))
      : findPatchName(ownName ?? lead, following);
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

/** An ellipsis marks an excerpt, a uid marks output, and `EOF` or a prompt marks a shell session. */
function isComplete(text: string): boolean {
  return !/^[ #-]*(\.\.\.|…)|^ {2}uid: |^\s*EOF\s*$|^\$ /m.test(text);
}

const listCommands = ({ guideLines }: CodeBlock): string[] =>
  guideLines.flatMap((guideLine) => ('command' in guideLine ? guideLine.command : []));

/** The files that the blocks apply without writing them first. `pattern` matches their names. */
function listAppliedFiles(blocks: readonly CodeBlock[], pattern = APPLIED_NAME): string[] {
  const text = blocks.flatMap(listCommands).join('\n');
  const isWritten = (name: string) => text.includes(`> ${name}`) || text.includes(`>${name}`);
  return [...new Set(text.match(pattern))].filter((name) => !isWritten(name));
}

/** `lead` is the text before the manifest. Returns undefined if the name is in doubt. */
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
  // Of two manifests in a row, either could be the one that is applied next.
  if (isOutput || (previous && isManifest(previous))) return undefined;
  const next = following.find((block) => isManifest(block) || listAppliedFiles([block]).length > 0);
  const appliedNames = next ? listAppliedFiles([next]) : [];
  return appliedNames.length === 1 ? appliedNames[0] : undefined;
}

/** A patch looks like any excerpt, so `text` must name it, and a command must patch with it. */
function findPatchName(text: string, following: readonly CodeBlock[]): string | undefined {
  const words = text.split(/[^\w./~-]+/);
  const names = listAppliedFiles(following, PATCH_NAME).filter((name) => words.includes(name));
  return names.length === 1 ? names[0] : undefined;
}
