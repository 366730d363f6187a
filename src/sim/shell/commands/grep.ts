import { findGroups, hasMatch } from '../../apiserver/cel/re2';
import { CommandError } from '../limits';
import { compilePattern, escapeRegexp, translateRegexp } from '../patterns';
import {
  addCount,
  chomp,
  type Filter,
  type FilterIo,
  getCount,
  parseCount,
  splitLines,
} from './filter';
import { parseOptions } from './options';

const SPEC =
  'i,ignore-case v,invert-match c,count q,quiet,silent n,line-number o,only-matching w x l h H s a,text I r,R,recursive E,extended-regexp P,perl-regexp F,fixed-strings e,regexp= m,max-count= A,after-context= B,before-context= C,context= color,colour line-buffered';

export function createGrep(io: FilterIo): Filter {
  const { memory, charge, isLegacyWorkstation } = io;
  const { has, get, getAll, operands } = parseOptions(io, SPEC);
  const [patterns, named] = has('e')
    ? [getAll('e'), operands]
    : [operands.slice(0, 1), operands.slice(1)];
  const files = !has('r')
    ? named
    : named.length > 0
      ? named.flatMap(io.listFiles)
      : io.listFiles('.').map((name) => name.replace(/^\.\//, ''));
  if (patterns.length === 0) throw new CommandError('no pattern was given', 2);
  const sources = patterns.map((pattern) =>
    has('F')
      ? escapeRegexp(pattern)
      : has('P') || (has('E') && isLegacyWorkstation)
        ? pattern
        : translateRegexp(pattern, has('E')),
  );
  const source = sources.join('|');
  const bounded = has('x') ? `^(?:${source})$` : has('w') ? `\\b(?:${source})\\b` : source;
  const steps = compilePattern(has('i') ? `(?i)${bounded}` : bounded, charge);
  const [after = 0, before = 0] = ['A', 'B'].map((key) => parseCount(get(key) ?? get('C') ?? '0'));
  const max = has('m') ? parseCount(get('m') ?? '') : Infinity;
  const showsNames = has('H') || ((files.length > 1 || files[0] !== named[0]) && !has('h'));
  const listMatches = (line: string) => {
    const matches: string[] = [];
    for (let at = 0; at < line.length; ) {
      const [from = line.length, to = from] = findGroups(steps, line, at, charge) ?? [];
      if (to > from) matches.push(line.slice(from, to));
      at = Math.max(to, from + 1);
    }
    return matches;
  };
  return {
    files,
    needsWholeInput: before > 0,
    push(text, file) {
      if (file !== null) Object.assign(memory, { line: 0, hits: 0, shown: 0, until: 0 });
      const lines = splitLines(text, charge).map(chomp);
      const offset = addCount(memory, 'line', lines.length) - lines.length;
      const name = showsNames ? (file ?? '(standard input)') : '';
      const output: string[] = [];
      const show = (number: number, mark: string) => {
        const line = lines[number - offset - 1] ?? '';
        const shown = getCount(memory, 'shown');
        if (after + before > 0 && shown > 0 && number > shown + 1 && !isLegacyWorkstation)
          output.push('--\n');
        const prefix = (name && name + mark) + (has('n') ? number + mark : '');
        for (const part of has('o') ? listMatches(line) : [line]) output.push(`${prefix}${part}\n`);
        memory.shown = number;
      };
      const isSilent = has('q') || has('c') || has('l');
      for (const [i, line] of lines.entries()) {
        const number = offset + i + 1;
        // kubectl pads its columns with spaces.
        const isHit =
          getCount(memory, 'hits') < max &&
          hasMatch(steps, isLegacyWorkstation ? line.trimEnd() : line, charge) !== has('v');
        if (isHit) {
          addCount(memory, 'hits');
          memory.hasMatched = 1;
          if (isSilent) continue;
          for (
            let earlier = Math.max(getCount(memory, 'shown') + 1, number - before);
            earlier < number;
            earlier += 1
          )
            show(earlier, '-');
          show(number, ':');
          memory.until = number + after;
        } else if (number <= getCount(memory, 'until')) show(number, '-');
      }
      const hits = getCount(memory, 'hits');
      if (file !== null && has('c') && !has('q')) output.push(`${name && `${name}:`}${hits}\n`);
      if (has('l') && hits > 0 && !has('q')) output.push(`${file ?? '(standard input)'}\n`);
      io.out(output.join(''));
      return has('q') || has('l')
        ? hits > 0
        : hits >= max && offset + lines.length >= getCount(memory, 'until');
    },
    finish() {
      if (has('c') && !has('q') && files.length === 0) io.out(`${getCount(memory, 'hits')}\n`);
      return Number(memory.hasMatched === undefined && !(isLegacyWorkstation && has('c')));
    },
  };
}
