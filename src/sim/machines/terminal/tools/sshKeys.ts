/**
 * `ssh-keygen` and `ssh-copy-id`. The keys are placeholders without cryptography, and the simulated
 * sshd does not check them.
 */

import { getOwn } from '../../../base/kernel/json';
import { quoteForShell as quote } from '../../../base/text/commandLine';
import { deriveHex, formatPem, KEY_ID_DIGITS } from '../../../kube/api/pki/certificates';
import { parseOptions } from '../../../nodes/shell/commands/options';
import { getParent } from '../../../nodes/shell/files';
import { CommandError, UnsimulatedError } from '../../../nodes/shell/limits';
import { HOME } from '../../../nodes/shell/sessions';
import { confirm, getTime, printLines, writeFiles } from '../../tool/machine';
import { runAtOnce, type Tool, type ToolIo } from '../../tool/tool';

const FATAL_EXIT_CODE = 255;
const SSH_FOLDER = `${HOME}/.ssh`;

/** Maps each value of `-t` to the algorithm name at the start of the public key. */
const KEY_ALGORITHMS: Readonly<Record<string, string>> = {
  rsa: 'ssh-rsa',
  ecdsa: 'ecdsa-sha2-nistp256',
  ed25519: 'ssh-ed25519',
};

/**
 * Implements `ssh-keygen`. The default key type is RSA, as before OpenSSH 9.5, because tutorials
 * refer to `id_rsa` in their later steps.
 */
function generateKey(args: readonly string[], io: ToolIo): number {
  const { get, has, operands } = parseOptions({ name: 'ssh-keygen', args }, 't= b= f= N= P= C= q');
  if (operands.length > 0) throw new CommandError('Too many arguments.');
  const type = get('t') ?? 'rsa';
  const algorithm = getOwn(KEY_ALGORITHMS, type);
  if (algorithm === undefined) throw new CommandError(`unknown key type ${type}`, FATAL_EXIT_CODE);
  const passphrase = get('N') ?? get('P');
  if (passphrase) throw new UnsimulatedError('a key with a passphrase', "write -N ''");
  const print = (...lines: string[]) => has('q') || printLines(io, ...lines);
  const path = get('f') ?? `${SSH_FOLDER}/id_${type}`;
  print(`Generating public/private ${type} key pair.`);
  if (!has('f')) print(`Enter file in which to save the key (${path}): (answered by Orrery)`);
  if (io.findEntry(path) && !confirm(io, `${path} already exists.\nOverwrite (y/n)?`)) return 1;
  if (passphrase === undefined)
    print(
      'Enter passphrase (empty for no passphrase): (answered by Orrery)',
      'Enter same passphrase again: (answered by Orrery)',
    );
  const folder = getParent(io.resolve(path));
  if (io.findEntry(folder) === undefined) {
    if (folder !== SSH_FOLDER)
      throw new CommandError(`Saving key "${path}" failed: No such file or directory`);
    writeFiles(io, { [folder]: { kind: 'directory', mode: 0o700 } });
  }
  const keyId = deriveHex(`ssh-keygen ${io.node} ${path} ${getTime(io)}`, KEY_ID_DIGITS);
  const comment = get('C') ?? `root@${io.node ?? 'workstation'}`;
  writeFiles(io, {
    [path]: { kind: 'file', mode: 0o600, text: formatPem('OPENSSH PRIVATE KEY', keyId) },
    [`${path}.pub`]: { kind: 'file', text: `${algorithm} ${btoa(keyId)} ${comment}\n` },
  });
  print(
    `Your identification has been saved in ${path}`,
    `Your public key has been saved in ${path}.pub`,
  );
  io.err('Orrery: this key is a stand-in without cryptography, so it protects nothing\n');
  return 0;
}

function copyKey(args: readonly string[], io: ToolIo): number {
  const { get, operands } = parseOptions({ name: 'ssh-copy-id', args }, 'f i= o=');
  const [destination] = operands;
  if (destination === undefined || operands.length > 1)
    throw new CommandError('Usage: ssh-copy-id [-i identity_file] [user@]hostname');
  const defaultName = io.files(SSH_FOLDER).find((name) => /^id.*\.pub$/.test(name));
  const given = get('i')?.replace(/(\.pub)?$/, '.pub');
  const path = given ?? (defaultName && `${SSH_FOLDER}/${defaultName}`);
  if (path === undefined) throw new CommandError('ERROR: No identities found');
  const key = io.read(path)?.trim();
  if (key === undefined)
    throw new CommandError(`ERROR: failed to open ID file '${path}': No such file`);
  io.err(`/usr/bin/ssh-copy-id: INFO: Source of key(s) to be installed: "${path}"\n`);
  const skipped =
    '/usr/bin/ssh-copy-id: WARNING: All keys were skipped because they already exist on the remote system.';
  const script = [
    'mkdir -p -m 700 .ssh',
    `if [ -f .ssh/authorized_keys ] && grep -qF ${quote(key)} .ssh/authorized_keys; then echo ${quote(skipped)} >&2; exit; fi`,
    `echo ${quote(key)} >> .ssh/authorized_keys`,
    'chmod 600 .ssh/authorized_keys',
    "echo 'Number of key(s) added: 1'",
  ];
  io.continueWith({ argv: ['ssh', '-n', destination, script.join('; ')], hasNoInput: true });
  return 0;
}

export const SSH_KEY_TOOLS: readonly Tool[] = [
  { name: 'ssh-keygen', description: '', run: runAtOnce(generateKey) },
  { name: 'ssh-copy-id', description: '', run: runAtOnce(copyKey) },
];
