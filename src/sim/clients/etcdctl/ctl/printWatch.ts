/** Formats what `etcdctl watch` prints (watch_command.go, printWatchCh). */

import type { MemberState } from '../../../control-plane/etcd/types';
import type { WatchResponseBody } from '../../../kube/etcd-api/requests';
import {
  formatHeaderFields,
  formatKeyFields,
  headerToJson,
  keyValueToJson,
  omitEmpty,
  stringifyJson,
} from './printData';
import { type PrintOptions, printKeyValue, TABLE_NOT_SUPPORTED } from './printResponse';

/**
 * Returns the output for one response. `error` is the reason for a cancellation, or ''. Only the
 * formats with a header ask for the member.
 */
export function printWatchResponse(
  body: WatchResponseBody,
  error: string,
  options: PrintOptions,
  getMember: () => MemberState,
): string {
  if (options.format === 'table')
    return `${body.canceled ? `watch was canceled (${error})\n` : ''}Error: ${TABLE_NOT_SUPPORTED}\n`;
  const lines = printEvents(body, options, getMember);
  return (
    error === ''
      ? lines
      : [`watch was canceled (${error})`, ...lines, 'Error: watch is canceled by the server']
  )
    .map((line) => `${line}\n`)
    .join('');
}

function printEvents(
  { events, revision, canceled }: WatchResponseBody,
  options: PrintOptions,
  getMember: () => MemberState,
): string[] {
  if (options.format === 'simple')
    return events.flatMap(({ type, kv, prevKv }) => [
      type,
      ...(prevKv ? printKeyValue(prevKv, options) : []),
      ...printKeyValue(kv, options),
    ]);
  const { disk, raft } = getMember();
  // A cancellation's header has no revision, and one that the client raises has no header.
  const header =
    canceled?.compactRevision === 0
      ? { revision: 0 }
      : { by: disk.identity, revision: canceled ? 0 : revision, term: raft.term };
  if (options.format === 'fields')
    return [
      ...formatHeaderFields(header, options.release),
      ...events.flatMap(({ type, kv, prevKv }) => [
        `"Type" : ${type}`,
        ...(prevKv ? formatKeyFields(prevKv, 'Prev') : []),
        ...formatKeyFields(kv),
      ]),
    ];
  const Events = events.map(({ type, kv, prevKv }) =>
    omitEmpty({
      type: Number(type === 'DELETE'),
      kv: keyValueToJson(kv),
      prev_kv: prevKv && keyValueToJson(prevKv),
    }),
  );
  return [
    stringifyJson({
      Header: headerToJson(header),
      Events: canceled?.compactRevision === 0 ? null : Events,
      CompactRevision: canceled?.compactRevision ?? 0,
      Canceled: canceled !== undefined,
      Created: false,
    }),
  ];
}
