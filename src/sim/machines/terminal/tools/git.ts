/**
 * A simulated `git clone`. It can clone only the repository whose local folder the user has opened
 * as a guide.
 */

import { listRepositoryFiles, parseCloneUrl } from '../../../base/text/repositoryUrl';
import { parseOptions } from '../../../nodes/shell/commands/options';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { writeFiles } from '../../tool/machine';
import { runAtOnce, type Tool, type ToolIo } from '../../tool/tool';

const FATAL_EXIT_CODE = 128;
const USAGE_EXIT_CODE = 129;

function clone(args: readonly string[], io: ToolIo): number {
  const { operands, has, get } = parseOptions(
    { name: 'git clone', args },
    'depth= b,branch= single-branch q,quiet recursive,recurse-submodules',
  );
  const [url, givenFolder] = operands;
  if (url === undefined) {
    io.err('fatal: You must specify a repository to clone.\n');
    return USAGE_EXIT_CODE;
  }
  const repository = parseCloneUrl(url);
  const files = repository ? listRepositoryFiles(repository, io.kube.urls ?? {}) : [];
  if (repository === null || files.length === 0)
    throw new UnsimulatedError(
      `cloning ${url}`,
      "no request leaves this page. A guide can clone only its own repository, after you have opened that repository's whole folder",
    );
  const folder = givenFolder ?? repository.name;
  if (io.findEntry(folder)?.kind === 'file' || io.files(folder).length > 0) {
    io.err(`fatal: destination path '${folder}' already exists and is not an empty directory.\n`);
    return FATAL_EXIT_CODE;
  }
  if (!has('q')) io.err(`Cloning into '${folder}'...\n`);
  for (const [path, text] of files) {
    // The browser does not report file modes, so every file with a shebang is made executable.
    const mode = text.startsWith('#!') ? 0o755 : 0o644;
    writeFiles(io, { [`${folder}/${path}`]: { kind: 'file', text, mode } });
  }
  const branch = has('b') ? `, whether or not it has the branch ${get('b')}` : '';
  io.err(
    `Orrery: no request leaves this page, so the folder that you opened stands in for ${url}${branch}. The copy has no history and no Markdown\n`,
  );
  return 0;
}

export const GIT: Tool = {
  name: 'git',
  description: "Clone a guide's own repository",
  subcommands: ['clone'],
  run: runAtOnce(([command = 'without a command', ...args], io) => {
    if (command === 'clone') return clone(args, io);
    throw new UnsimulatedError(`git ${command}`, 'there is only git clone');
  }),
};
