/** The text of `echo`, `printf` and `date`. Dates are formatted by kube/api/strftime.ts. */

import { strftime } from '../../../kube/api/strftime';
import { checkLength, UnsimulatedError } from '../limits';
import type { Dialect } from '../syntax';

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

export function decodeEscapes(text: string): string {
  return text.replace(
    /\\(0[0-7]{0,3}|[1-7][0-7]{0,2}|x[\da-fA-F]{1,2}|.)/gs,
    (whole, code: string) => {
      if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8) & 255);
      return /^x./.test(code)
        ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
        : (ESCAPES[code] ?? whole);
    },
  );
}

/** dash knows only `-n` and always decodes escapes; the others need `-e`. */
export function formatEcho(args: readonly string[], dialect: Dialect): string {
  const count = args.findIndex((arg, i) =>
    dialect === 'dash' ? i > 0 || arg !== '-n' : !/^-[neE]+$/.test(arg),
  );
  const options = args.slice(0, count < 0 ? args.length : count).join('');
  const text = (count < 0 ? '' : args.slice(count).join(' ')) + (options.includes('n') ? '' : '\n');
  if (dialect !== 'dash' && options.lastIndexOf('e') <= options.lastIndexOf('E')) return text;
  const stop = [...text.matchAll(/\\./gs)].find(([pair]) => pair === '\\c');
  return decodeEscapes(text.slice(0, stop?.index));
}

/** C's `%f`, `%e` and `%g`. */
export function formatFloat(value: number, type: string, precision: number): string {
  const digits = Math.max(0, precision);
  if (type === 'e') return value.toExponential(digits).replace(/(?<=e.)\d$/, '0$&');
  if (type === 'f') {
    // C rounds an exact half to the even digit.
    const [, even] = /^(.*[02468])\.?50{29}$/.exec(value.toFixed(digits + 30)) ?? [];
    return even ?? value.toFixed(digits);
  }
  const decimals = Math.max(0, digits - 1);
  const exponent = Number(value.toExponential(decimals).split('e')[1] ?? 0);
  const text =
    exponent < -4 || exponent > decimals
      ? formatFloat(value, 'e', decimals)
      : formatFloat(value, 'f', decimals - exponent);
  return text.includes('.') ? text.replace(/\.?0*(e.*)?$/, '$1') : text;
}

export function formatPrintf(
  format: string,
  args: readonly string[],
  onBadNumber: (text: string) => void,
): string {
  let [result, used] = ['', 0];
  const readNumber = (text: string) => {
    const value = /^['"]./.test(text)
      ? text.charCodeAt(1)
      : /^0[0-7]+$/.test(text)
        ? Number.parseInt(text, 8)
        : Number(text);
    if (!Number.isFinite(value)) onBadNumber(text);
    return Number.isFinite(value) ? value : 0;
  };
  const convert = (flags: string, width: number, precision: number | undefined, type: string) => {
    checkLength(Math.max(width, precision ?? 0));
    const arg = args[used++] ?? '';
    let text: string;
    if ('sbc'.includes(type))
      text = (type === 'b' ? decodeEscapes(arg) : arg).slice(0, type === 'c' ? 1 : precision);
    else {
      const value = readNumber(arg);
      const integer = /^-?[1-9]\d{0,18}$/.test(arg) ? BigInt(arg) : BigInt(Math.trunc(value));
      const digits = 'feg'.includes(type)
        ? formatFloat(Math.abs(value), type, Math.min(precision ?? 6, 60))
        : (integer < 0n ? -integer : integer)
            .toString({ x: 16, X: 16, o: 8 }[type] ?? 10)
            .padStart(precision ?? 0, '0');
      const sign =
        ('feg'.includes(type) ? value : integer) < 0
          ? '-'
          : (/\+| (?!.*\+)/.exec(flags)?.[0] ?? '');
      text =
        sign +
        digits.padStart(/0/.test(flags) && !flags.includes('-') ? width - sign.length : 0, '0');
    }
    return flags.includes('-')
      ? text.padEnd(width)
      : (type === 'X' ? text.toUpperCase() : text).padStart(width);
  };
  const readSize = (text = '') => (text === '*' ? readNumber(args[used++] ?? '') : Number(text));
  const pieces = [...format.matchAll(/%([-+ #0]{0,5})(\*|\d*)(?:\.(\*|\d*))?l{0,2}(.?)|[^%]+/gs)];
  do {
    for (const [piece, flags = '', width, precision, type] of pieces) {
      if (type === undefined || type === '%') result += type ?? decodeEscapes(piece);
      else if (/[sbcdiuxXofeg]/.test(type))
        result += convert(
          flags,
          readSize(width),
          precision === undefined ? undefined : readSize(precision),
          type,
        );
      else throw new UnsimulatedError(`printf ${piece}`);
      checkLength(result.length + used * pieces.length);
    }
  } while (used > 0 && used < args.length);
  return result;
}

/** Formats a date for a command, which ends at a directive that is not simulated. */
export function formatDate(format: string, micros: number, isGnu = true): string {
  return strftime(format, micros, {
    isGnu,
    formatUnknown: (directive) => {
      throw new UnsimulatedError(`date +${directive}`);
    },
  });
}
