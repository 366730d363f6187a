/**
 * `--raw` of `get`, `create`, `replace` and `delete`: sends a file unchanged to a path, and prints
 * the answer unchanged (kubectl pkg/rawhttp).
 *
 * Simplified: `--raw` prints an object's fields in the order in which the server holds them.
 */

import { toGoJson } from '../../../control-plane/apiserver/server/encoding';
import { isPrettyPrint } from '../../../control-plane/apiserver/server/mediaTypes';
import { isWatch } from '../../../kube/api/requestUrl';
import type { RequestOptions } from '../../../kube/client/apiClient';
import {
  fatal,
  followWatch,
  hasManifests,
  type Program,
  type Shell,
  sendRequestOrFail,
} from './program';

const WRITE_METHODS = { create: 'POST', replace: 'PUT', delete: 'DELETE' } as const;
type WriteCommand = keyof typeof WRITE_METHODS;

/** An empty `--raw` counts as absent. */
export function isRaw(shell: Shell): boolean {
  return shell.getString('raw') !== '';
}

export function* getRaw(shell: Shell): Program {
  if (shell.args.length > 0 || hasManifests(shell))
    fatal('arguments may not be passed when --raw is specified');
  if (shell.getBool('watch') || shell.getBool('watch-only') || shell.hasFlag('selector'))
    fatal(
      '--raw may not be specified with other flags that filter the server request or alter the output',
    );
  if (shell.hasFlag('output')) fatal('--raw and --output are mutually exclusive');
  const request = { method: 'GET', path: parseRawPath(shell) } as const;
  if (!isWatch(request)) return yield* printResponse(shell, request);
  yield* followWatch(request, ({ type, object }) =>
    shell.out(toJsonLine({ type, object: toGoJson(object) })),
  );
}

/** Flags that only shape the usual request, even `--dry-run`, have no effect on a raw one. */
export function* writeRaw(shell: Shell, command: WriteCommand): Program {
  const isBodyRequired = command !== 'delete';
  if (isBodyRequired && !hasManifests(shell)) fatal('must specify one of -f and -k');
  const [file, secondFile] = shell.getStrings('filename').flatMap((value) => value.split(','));
  if (secondFile !== undefined || (isBodyRequired && file === undefined))
    fatal('--raw can only use a single local file or stdin');
  if (/^https?:\/\//.test(file ?? '')) fatal('--raw cannot read from a url');
  if (shell.getBool('recursive')) fatal('--raw and --recursive are mutually exclusive');
  if (command === 'create' && shell.getString('selector') !== '')
    fatal('--raw and --selector (-l) are mutually exclusive');
  if (shell.getString('output') !== '') fatal('--raw and --output are mutually exclusive');
  const request = { method: WRITE_METHODS[command], path: parseRawPath(shell) };
  yield* printResponse(shell, file ? { ...request, body: readBody(shell, file) } : request);
}

/** Returns the path and query. The kubeconfig names the server, even if the flag is a whole URL. */
function parseRawPath(shell: Shell): string {
  const url = shell.getString('raw');
  const reject = (reason: string): never =>
    fatal(`--raw must be a valid URL path: parse ${JSON.stringify(url)}: ${reason}`);
  const path = url.replace(/^[a-z][a-z\d+.-]*:\/\/[^/?]*\/?/i, '/');
  if (!path.startsWith('/')) reject('invalid URI for request');
  const badEscape = /^[^?]*?(%(?![\da-f]{2})[^?]{0,2})/i.exec(path)?.[1];
  return badEscape === undefined ? path : reject(`invalid URL escape ${JSON.stringify(badEscape)}`);
}

function readBody(shell: Shell, file: string): string {
  const text = shell.read(file);
  if (text !== undefined || file === '-') return text ?? '';
  // Opening a folder succeeds, so the error comes only while the request is being sent.
  const isFolder = shell.files(file.replace(/^\.(\/|$)/, '').replace(/([^/])$/, '$1/')).length > 0;
  return fatal(
    isFolder
      ? `Unable to connect to the server: read ${file}: is a directory`
      : `open ${file}: no such file or directory`,
  );
}

function* printResponse(shell: Shell, request: RequestOptions): Program {
  const body = yield* sendRequestOrFail<unknown>(shell, request);
  if (typeof body === 'string') shell.out(body);
  // The server ends only compact JSON with a line break.
  else if (isPrettyPrint(request.path)) shell.out(JSON.stringify(toGoJson(body), null, 2));
  else shell.out(toJsonLine(toGoJson(body)));
}

function toJsonLine(value: unknown): string {
  return `${JSON.stringify(value)}\n`;
}
