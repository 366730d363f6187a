/** Extracts the examples from Markdown documents. */

import { existsSync, readFileSync } from 'node:fs';

export function listCodeBlocks(file: string, language: string): string[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const blocks = text.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\``, 'gm'));
  return [...blocks].map(([, code = '']) => code);
}

/** A line with its continuation lines and its here-document. */
const COMMAND_PATTERN = /^.*<<-? *'?(\w+)'?.*\n[\s\S]*?^\1$|^(?:.*\\\n)*.+$/gm;
const ORRERY_PATTERN = /(?:^|[|&] *)(?:\w+=\S+ +)*(?:npx +--no-install +)?orrery(?: |$)/m;
/** Commands that prepare an input file for a later line. */
const SETUP_PATTERN = /^(?:cat|cp|echo|mkdir|printf) /;

/** Lists the `orrery` commands in `sh` blocks, and the commands that write their input files. */
export function listShellCommands(file: string): string[] {
  return listCodeBlocks(file, 'sh')
    .flatMap((code) => code.match(COMMAND_PATTERN) ?? [])
    .map((command) => (command.includes('<<') ? command : command.replace(/(?:^| +)# .*/, '')))
    .filter((command) => ORRERY_PATTERN.test(command) || SETUP_PATTERN.test(command));
}

/** Lists the `yaml` blocks whose first line names a file, such as `# my.yaml`. */
export function listNamedFiles(file: string): { name: string; text: string }[] {
  return listCodeBlocks(file, 'yaml').flatMap((text) => {
    const [, name] = /^# ([\w.-]+\.ya?ml)\b/.exec(text) ?? [];
    return name === undefined ? [] : { name, text };
  });
}
