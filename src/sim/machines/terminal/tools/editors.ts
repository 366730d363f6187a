/** `vi`, `vim` and `nano`. The page shows the editor, and an `input` action closes it. */

import { openEditor } from '../../../clients/kubectl/cli/program';
import { parseOptions } from '../../../nodes/shell/commands/options';
import { getParent } from '../../../nodes/shell/files';
import { CommandError, UnsimulatedError } from '../../../nodes/shell/limits';
import type { Tool } from '../../tool/tool';

export const EDITORS = (['vi', 'vim', 'nano'] as const).map(
  (name): Tool => ({
    name,
    description: { vi: '', vim: 'Edit a file with the keys of Vim', nano: 'Edit a file' }[name],
    *run(args, io) {
      const { operands } = parseOptions({ name, args }, '');
      const [file, ...others] = operands.filter((operand) => !/^\+\d*$/.test(operand));
      if (file === undefined || file === '-' || others.length > 0)
        throw new UnsimulatedError(`${name} without exactly one file`, `write ${name} FILE`);
      const path = io.resolve(file);
      if (io.findEntry(path)?.kind === 'directory')
        throw new CommandError(`"${file}" is a directory`);
      // The real editors fail only when saving, which here would lose the text.
      if (io.node !== null && io.findEntry(getParent(path)) === undefined)
        throw new CommandError(`Directory '${getParent(path)}' does not exist`);
      const old = io.read(path);
      const text = old ?? '';
      const request = { program: name, node: io.node, path, text, isNew: old === undefined };
      const saved = io.read('-') ?? (yield* openEditor(request));
      if (saved !== text) io.write(path, saved);
      return 0;
    },
  }),
);
