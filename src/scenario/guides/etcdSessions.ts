/** Reads what a page shows of an interactive `etcdctl txn`: its prompts, and the rows typed at them. */

const INTERACTIVE_TXN = /\betcdctl\s.*\btxn\b.*\s(-i|--interactive)(\s|$)/;
/** In the order in which etcdctl asks. */
const PROMPTS = [/^compares:$/, /^success requests \(.*\):$/, /^failure requests \(.*\):$/];
/** What etcdctl prints once it has run the transaction. */
const RESULT = /^(SUCCESS|FAILURE)$/;

/**
 * If `rows` start with the session of `command`, removes them, and returns the command with the
 * typed rows as a here-document. Any other command is returned as it is.
 */
export function takeTxnSession(command: string, rows: string[]): string {
  // A command with `<` already has its input.
  if (!INTERACTIVE_TXN.test(command) || command.includes('<')) return command;
  const texts = rows.map((row) => row.trim());
  const promptRows = PROMPTS.map((prompt) => texts.findIndex((text) => prompt.test(text)));
  const [firstPrompt = -1, _successPrompt, lastPrompt = -1] = promptRows;
  const followsCommandDirectly = texts.slice(0, firstPrompt).every((text) => !isTyped(text));
  if (promptRows.includes(-1) || !followsCommandDirectly) return command;
  const afterSession = texts.findIndex(
    (text, i) => i > lastPrompt && (text === '' || RESULT.test(text)),
  );
  const end = afterSession < 0 ? texts.length : afterSession;
  // An empty line ends each answer.
  const input = promptRows.flatMap((promptRow, i) => [
    ...texts.slice(promptRow + 1, promptRows[i + 1] ?? end).filter(isTyped),
    '',
  ]);
  rows.splice(0, end);
  return [`${command} <<'EOF'`, ...input, 'EOF'].join('\n');
}

const isTyped = (text: string): boolean => text !== '' && !text.startsWith('#');
