import type { Micros } from '../kernel/types';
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
