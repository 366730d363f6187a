/** `scp`, implemented as a generated shell script that pipes the data between two hosts. */

import { quoteForShell as quote } from '../../../base/text/commandLine';
import { parseOptions } from '../../../nodes/shell/commands/options';
import { getBaseName } from '../../../nodes/shell/files';
import { CommandError } from '../../../nodes/shell/limits';
import { runAtOnce, type Tool, type ToolIo } from '../../tool/tool';

/** An operand of scp. */
interface Place {
  readonly path: string;
  readonly isRemote: boolean;
  /** Returns the shell command that runs `script` on the operand's host. */
  run(script: string): string;
}

/** `HOST:PATH`. A remote path starts in the home folder, with or without `~/`. */
const REMOTE_OPERAND = /^([^/:]+):(?:~\/?)?(.*)$/s;

function parsePlace(operand: string, sshOptions: string): Place {
  const [, host, path = operand] = REMOTE_OPERAND.exec(operand) ?? [];
  const shell = host === undefined ? 'bash -c' : `ssh ${sshOptions}${quote(host)}`;
  return {
    path: path || '.',
    isRemote: host !== undefined,
    run: (script) => `${shell} ${quote(script)}`,
  };
}

const failWith = (message: string): string => `{ echo ${quote(`scp: ${message}`)} >&2; exit 1; }`;

/**
 * Returns a script that copies one file. The source sends the file's mode on the first line, and
 * the target applies that mode if it creates the file.
 */
function copyFile(source: Place, target: Place): string {
  const path = quote(source.path);
  const missing = source.isRemote ? source.path : `stat local "${source.path}"`;
  const check = [
    `[ -e ${path} ] || ${failWith(`${missing}: No such file or directory`)}`,
    `[ -f ${path} ] || ${failWith(`${source.path}: not a regular file`)}`,
  ];
  const opening = target.isRemote ? 'dest open' : 'open local';
  const noFolder = failWith(`${opening} "${target.path}": No such file or directory`);
  const receive = [
    `file=${quote(target.path)}`,
    `[ -d "$file" ] && file="$file"/${quote(getBaseName(source.path))}`,
    // The added x makes dirname keep the last folder of a path that ends in a slash.
    `[ -d "$(dirname "$file"x)" ] || ${noFolder}`,
    'read mode',
    'if [ -e "$file" ]; then cat > "$file"; else cat > "$file" && chmod "$mode" "$file"; fi',
  ];
  const send = source.run(`stat -L -c %a ${path}; cat ${path}`);
  return `${source.run(check.join('; '))} && ${send} | ${target.run(receive.join('; '))}`;
}

function copyFolder(source: Place, target: Place): string {
  const receive = [
    `folder=${quote(target.path)}`,
    `[ -d "$folder" ] && folder="$folder"/${quote(getBaseName(source.path))}`,
    '{ [ -d "$folder" ] || mkdir "$folder"; } && tar -C "$folder" -xf -',
  ];
  return `${source.run(`tar -C ${quote(source.path)} -cf - .`)} | ${target.run(receive.join('; '))}`;
}

function runScp(args: readonly string[], io: ToolIo): number {
  const options = parseOptions({ name: 'scp', args }, 'p q r C i= o=');
  const sshOptions = options
    .getAll('o')
    .map((setting) => `-o ${quote(setting)} `)
    .join('');
  const sources = options.operands.map((operand) => parsePlace(operand, sshOptions));
  const target = sources.pop();
  if (target === undefined || sources.length === 0)
    throw new CommandError('usage: scp [-r] [NODE:]FILE... [NODE:]TARGET');
  const steps = sources.map((source) => {
    if (!options.has('r')) return copyFile(source, target);
    const isFolder = source.run(`[ -d ${quote(source.path)} ]`);
    return `if ${isFolder}; then ${copyFolder(source, target)}; else ${copyFile(source, target)}; fi`;
  });
  if (sources.length > 1) {
    // Since OpenSSH 9, several files make scp create their remote folder (scp.c, source_sftp).
    const folder = quote(target.path);
    const otherwise = target.isRemote
      ? `mkdir ${folder}`
      : failWith(`${target.path}: Not a directory`);
    steps.unshift(target.run(`[ -d ${folder} ] || ${otherwise}`));
  }
  // Courses rarely say when to log out of a node, so students run commands that are meant for the
  // jump host (`terminal`) elsewhere. If a local source is missing there, a hint is printed.
  const { isBare, terminal } = io.controlPlane ?? {};
  const lacksSource = sources.some(({ isRemote, path }) => !isRemote && !io.findEntry(path));
  if (isBare && lacksSource && terminal !== undefined && io.node !== terminal)
    io.err(`Orrery: you are on ${io.node}; exit leads back to ${terminal}\n`);
  io.continueWith({ argv: ['bash', '-c', steps.join(' && ')], hasNoInput: true });
  return 0;
}

export const SCP: Tool = {
  name: 'scp',
  description: 'Copy files to or from a node',
  run: runAtOnce(runScp),
};
