/**
 * Converts a tutorial's transcript of an interactive `etcdctl txn`, which mixes prompts and typed
 * input, into a command that runs without interaction.
 */

const INTERACTIVE_TXN = /\betcdctl\s.*\btxn\b.*\s(-i|--interactive)(\s|$)/;
/** The prompts of `etcdctl txn`, in the order in which it prints them. */
const PROMPTS = [/^compares:$/, /^success requests \(.*\):$/, /^failure requests \(.*\):$/];
/** What etcdctl prints once it has run the transaction. */
const RESULT = /^(SUCCESS|FAILURE)$/;

/**
 * If `rows` start with the transcript of `command`, removes the transcript from `rows` and returns
 * the command with the typed input as a here-document. Otherwise returns `command` unchanged.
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
  // etcdctl expects an empty line after the input for each prompt.
  const input = promptRows.flatMap((promptRow, i) => [
    ...texts.slice(promptRow + 1, promptRows[i + 1] ?? end).filter(isTyped),
    '',
  ]);
  rows.splice(0, end);
  return [`${command} <<'EOF'`, ...input, 'EOF'].join('\n');
}

const isTyped = (text: string): boolean => text !== '' && !text.startsWith('#');
