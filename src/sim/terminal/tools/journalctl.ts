/** `journalctl`, for the two units of a node. */

import { hasMatch } from '../../apiserver/cel/re2';
import type { Micros } from '../../kernel/types';
import { parseTime } from '../../kube/time';
import type { JournalEntry } from '../../node/types';
import { parseCount } from '../../shell/commands/filter';
import { formatDate } from '../../shell/commands/format';
import { parseDuration, parseOptions } from '../../shell/commands/options';
import { UnsimulatedError } from '../../shell/limits';
import { compilePattern } from '../../shell/patterns';
import { readOwnNode } from '../nodeState';
import { getRunTime, pauseFollowing, type Tool, type ToolIo } from '../tool';

const OPTIONS =
  'u,unit= n,lines= f,follow r,reverse b,boot S,since= o,output= g,grep= e,pager-end x,catalog l,full a,all no-pager';

export function formatJournalEntry({ at, source, text }: JournalEntry, io: ToolIo): string {
  return `${formatDate('%b %d %T', io.kube.epoch + at)} ${io.node} ${source}: ${text}\n`;
}

function parseSince(text: string, io: ToolIo): Micros {
  const [, count, unit] = /^(?:-|(?=.* ago$))(\d+) ?([smhd])[a-z]*(?: ago)?$/.exec(text) ?? [];
  if (count !== undefined) return getRunTime(io) - parseDuration(count + unit, true);
  const today = formatDate('%F', io.now() * 1_000);
  const [whole, date = today, time = '00:00', seconds = ':00'] =
    /^(?:today|(\d{4}-\d\d-\d\d)? ?(?:(\d\d:\d\d)(:\d\d)?)?)$/.exec(text) ?? [];
  const at = whole ? parseTime(`${date}T${time}${seconds}Z`) : Number.NaN;
  if (Number.isNaN(at))
    throw new UnsimulatedError(`journalctl --since '${text}'`, "write '5 min ago' or a date");
  return at - io.kube.epoch;
}

export const JOURNALCTL: Tool = {
  name: 'journalctl',
  description: "Read the kubelet's log: journalctl -u kubelet",
  needsNode: true,
  subcommands: ['-u kubelet', '-u containerd'],
  *run(args, io) {
    const { has, get, getAll, operands } = parseOptions({ name: 'journalctl', args }, OPTIONS);
    if (operands.length > 0)
      throw new UnsimulatedError(`journalctl ${operands[0]}`, 'write journalctl -u kubelet');
    if (!/^(short|cat)$/.test(get('o') ?? 'short'))
      throw new UnsimulatedError(`journalctl -o ${get('o')}`);
    const units = getAll('u').map((unit) => unit.replace(/\.service$/, ''));
    const since = has('S') ? parseSince(get('S') ?? '', io) : -Infinity;
    const [search = '', charge] = [get('g'), () => {}];
    const pattern = compilePattern(/[A-Z]/.test(search) ? search : `(?i)${search}`, charge);
    const lines = get('n') ?? (has('f') ? '10' : 'all');
    let count = lines === 'all' ? Infinity : parseCount(lines);
    let last: JournalEntry | undefined;
    for (let poll = 0; ; poll += 1) {
      const { journal = [], bootedAt = 0 } = (yield* readOwnNode(io)).os ?? {};
      const found = journal
        .slice(last ? journal.lastIndexOf(last) + 1 : 0)
        .filter(({ unit }) => units.length === 0 || units.includes(unit))
        .filter(({ at }) => at >= since && (at >= bootedAt || !has('b')))
        .filter(({ text }) => hasMatch(pattern, text, charge));
      const texts = found
        .slice(Math.max(0, found.length - count))
        .map((entry) => (get('o') === 'cat' ? `${entry.text}\n` : formatJournalEntry(entry, io)));
      io.out(
        (has('r') ? texts.reverse() : texts).join('') || (has('f') ? '' : '-- No entries --\n'),
      );
      if (!has('f')) return 0;
      [last, count] = [journal.at(-1), Infinity];
      yield* pauseFollowing(poll);
    }
  },
};
