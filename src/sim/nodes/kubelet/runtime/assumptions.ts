/**
 * Recognizes results of the shell that come from gaps in the simulation.
 *
 * Simplified: The catalog lists only some files and tools of large images such as `python`, and
 * none of an unknown one. A script, probe or hook that fails there for lack of a file that the real
 * image may have is assumed to work. So is a container whose command installs packages. Outside a
 * user's session, a tool that is not simulated succeeds, in a probe only while the container's
 * program responds.
 */

import type { RuntimeContainer } from '../../host/kubeletTypes';
import type { PodProcess } from '../../host/runtime/types';
import type { OutputLine } from '../../shell/types';
import { getImage } from './environment';
import { isWithin, readFiles } from './fileSystem';
import type { PodRun } from './podRun';
import { getMounts } from './volumeMounts';

const PATH_PATTERN = /(?<![\w:/$}.-])\.?\/[\w.][\w./-]*/g;
const KNOWN_PATHS = /^\/(tmp|dev)\/|^\/(usr\/)?bin\/(ba|da|a)?sh$/;
/** Where an image from the catalog has files that its record does not list. */
const SYSTEM_PATHS = /^\/(usr|etc|var|opt|lib|run|s?bin)\/|^\/[^/]+\.sh$/;
/** Tools of the base images that often run until they are stopped. */
const LASTING_TOOLS =
  /^(kubectl proxy|nc|top|watch|crond|syslogd|dd|ping|perl|\/dev\/(zero|u?random))( |$)/;
const NOT_FOUND = /No such file|not found|can't (cd|open)|cannot open/;

/**
 * Whether a command may have failed only because the image has files that the catalog does not
 * list. Such a failure would be invented. Files in /tmp and in volumes are always known.
 */
export function dependsOnUnknownFiles(
  run: PodRun,
  container: RuntimeContainer,
  { argv, batchOutput, role }: PodProcess,
  output: readonly OutputLine[],
): boolean {
  const { record, spec } = getImage(run, container);
  if (!record.isPartial || spec?.contents?.files !== undefined) return false;
  const errors = output.filter(({ text }) => NOT_FOUND.test(text)).map(({ text }) => text);
  const mounts = getMounts(run, container);
  const files = readFiles(run, container, mounts);
  const isUnknown = (path: string) =>
    !KNOWN_PATHS.test(path) &&
    (record.repositories.length === 0 || SYSTEM_PATHS.test(path)) &&
    !(path in files) &&
    !mounts.some((mount) => isWithin(path, mount.path));
  const findPaths = (text: string) => text.match(PATH_PATTERN) ?? [];
  if (errors.length > 0)
    return errors.some((text) => {
      const paths = findPaths(text).filter((path) => !/\/(ba|da|a)?sh$/.test(path));
      return (paths.length === 0 && record.repositories.length === 0) || paths.some(isUnknown);
    });
  // `test` fails without a message. Its file may be one that an unknown program writes.
  const isProbe = role !== 'main' && batchOutput !== null && container.instance.servers.length > 0;
  return isProbe && /\btest |\[ /.test(argv.join(' ')) && findPaths(argv.join(' ')).some(isUnknown);
}

/** Whether one of the things that the shell does not simulate may be a program that keeps running. */
export function includesLastingProgram(
  run: PodRun,
  container: RuntimeContainer,
  unsimulated: readonly string[],
): boolean {
  const { tools } = getImage(run, container);
  return unsimulated.some(
    (name) => LASTING_TOOLS.test(name) || (/^[\w.-]+$/.test(name) && !tools.includes(name)),
  );
}
