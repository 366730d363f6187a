/** A container's log: appending to it within its limits, and rendering it. */

import type { Micros } from '../../../base/kernel/types';
import type { ContainerLog, LogLine } from '../../host/runtime/contract';
import type { StoredLog, TemplateOutput } from '../../host/runtime/types';
import type { OutputLine } from '../../shell/types';
import { fillTemplate, getTemplateValues } from './templates';

/** The log keeps the newest lines, within both limits. */
const MAX_LOG_LINES = 1_000;
const MAX_LOG_CHARS = 100_000;
/** Enough for an entrypoint script, a start and a shutdown. */
const MAX_PENDING_OUTPUTS = 3;

export const EMPTY_LOG: StoredLog = { rendered: { lines: [], dropped: 0 }, pending: [] };

export function renderLog({ rendered, pending }: StoredLog): ContainerLog {
  return pending.reduce((log, { stream, templates, source, port }) => {
    const values = Object.assign(getTemplateValues(source), port === undefined ? {} : { port });
    const output = templates.map((line) => ({ stream, text: `${fillTemplate(line, values)}\n` }));
    return appendLines(log, source.at, output);
  }, rendered);
}

export function withLines(log: StoredLog, at: Micros, output: readonly OutputLine[]): StoredLog {
  return { rendered: appendLines(renderLog(log), at, output), pending: [] };
}

export function withTemplates(log: StoredLog, output: TemplateOutput): StoredLog {
  return log.pending.length < MAX_PENDING_OUTPUTS
    ? { rendered: log.rendered, pending: [...log.pending, output] }
    : { rendered: renderLog(log), pending: [output] };
}

function appendLines(log: ContainerLog, at: Micros, output: readonly OutputLine[]): ContainerLog {
  const lines: LogLine[] = [...log.lines, ...output.map((line) => Object.assign({ at }, line))];
  let first = lines.length - 1;
  let chars = lines[first]?.text.length ?? 0;
  while (first > 0 && lines.length - first < MAX_LOG_LINES) {
    chars += lines[first - 1]?.text.length ?? 0;
    if (chars > MAX_LOG_CHARS) break;
    first -= 1;
  }
  return { lines: lines.slice(first), dropped: log.dropped + first };
}
