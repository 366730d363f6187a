/** Turns stored log lines into a response (cri-client pkg/logs/logs.go, ReadLogs). */

import type { Micros } from '../../base/kernel/types';
import type { LogOptions } from './podStreams';
import { formatMicroTime } from './time';

export interface TimedLine {
  readonly at: Micros;
  /** Includes its newline, if it has one. */
  readonly text: string;
}

/** `tailLines` counts from the end of the whole log, and `since` then drops older lines. */
export function formatLogText(
  lines: readonly TimedLine[],
  { since, tailLines, timestamps, limitBytes }: LogOptions,
  epoch: Micros,
): string {
  const text = lines
    .slice(Math.max(0, lines.length - (tailLines ?? lines.length)))
    .filter(({ at }) => since === null || at >= since)
    .map(({ at, text }) =>
      timestamps ? `${formatMicroTime(epoch, at).replace('Z', '000Z')} ${text}` : text,
    )
    .join('');
  if (limitBytes === null) return text;
  return new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, limitBytes));
}

/** Returns the options for the lines that follow `sentText`, or null if `limitBytes` is reached. */
export function getFollowOptions(options: LogOptions, sentText: string): LogOptions | null {
  const { limitBytes } = options;
  const remaining = limitBytes && limitBytes - new TextEncoder().encode(sentText).length;
  if (remaining !== null && remaining <= 0) return null;
  return { ...options, tailLines: null, limitBytes: remaining };
}
