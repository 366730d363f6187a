/** The entrypoint scripts of official images, which end by executing their arguments. */

import type { Micros } from '../../../base/kernel/types';
import type { RuntimeContainer } from '../../host/kubeletTypes';
import { getBaseName } from './containerImage';
import { getImage, getTemplateSource } from './environment';
import { appendTemplates, type PodRun } from './podRun';

/** Returns the command that the script executes, or null if `argv` does not start the script. */
export function runEntrypointScript(
  run: PodRun,
  container: RuntimeContainer,
  [path = '', ...args]: readonly string[],
  at: Micros,
): readonly string[] | null {
  const { script, command } = getImage(run, container).record;
  if (script === undefined || getBaseName(path) !== getBaseName(script.path)) return null;
  const [program = ''] = command;
  const isFlag = /^-|\.conf$|\.js$|^https?:/.test(args[0] ?? '');
  const argv = script.acceptsFlags && isFlag ? [program, ...args] : args;
  if (argv[0] === program && script.log) {
    const source = getTemplateSource(run, container, at);
    appendTemplates(run, container.id, { stream: 'stdout', templates: script.log, source });
  }
  return argv;
}
