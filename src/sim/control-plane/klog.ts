import { findKindByResource } from '../apiserver/kinds/index';
import type { Micros, Note } from '../kernel/types';
import type { ApiConnection } from '../kube/client/apiClient';
import { formatMicroTime } from '../kube/time';

/**
 * Completes a line such as `I server.go:150] Version: v1.34.3` with the time, counted from 1970, and
 * the process ID. Any other line stays as it is.
 */
export function stampLine(line: string, date: Micros, pid = 1): string {
  if (!/^[IWEF] /.test(line)) return line;
  const time = formatMicroTime(date, 0);
  return `${line[0]}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, -1)} ${String(pid).padStart(7)}${line.slice(1)}`;
}

/** The Go type of an informer's objects, such as `*v1.Pod`. */
export function getWatchedType({ informers }: ApiConnection, informer: unknown): string {
  const { apiVersion = '', resource = '' } = informers.get(String(informer)) ?? {};
  const kind = findKindByResource(apiVersion, resource)?.kind ?? 'PartialObjectMetadata';
  return `*${apiVersion.split('/').at(-1)}.${kind}`;
}

/** client-go's line for the note `listFailed`. */
export function formatWatchFailure(connection: ApiConnection, data: Note['data']): string {
  const type = getWatchedType(connection, data.informer);
  const error = JSON.stringify(`failed to list ${type}: ${data.error}`);
  return `E reflector.go:205] "Failed to watch" err=${error} logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:160" type="${type}"`;
}
