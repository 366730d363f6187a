import type { StreamInput } from '../../sim/kube/api/podStreams';

/** Linux keeps at most this much of a line (N_TTY_BUF_SIZE). */
const MAX_LINE_CHARS = 4_095;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the keys of a terminal
const KEY_PATTERN = /\x1b(?:\[[\d;]*[@-~]|O.)?|\r\n|./gsu;

/**
 * Edits lines as a terminal does in canonical mode. kubectl sends each key, and the run gets only
 * whole lines, so a saved session has one action per line. Returns a function that takes keys.
 */
export function createLineEditor(
  echo: (text: string) => void,
  send: (input: StreamInput) => void,
): (keys: string) => void {
  let line: string[] = [];
  const erase = (count: number) => echo('\b \b'.repeat(line.splice(line.length - count).length));
  const endLine = (echoed: string, input: StreamInput) => {
    echo(echoed);
    line = [];
    send(input);
  };
  return (keys) => {
    for (const [key] of keys.matchAll(KEY_PATTERN)) {
      if (/^[\r\n]/.test(key)) endLine('\n', { kind: 'input', text: `${line.join('')}\n` });
      else if (key === '\x03') endLine('^C\n', { kind: 'interrupt' });
      else if (key === '\x04' && line.length === 0) endLine('\n', { kind: 'endOfInput' });
      else if (key === '\x7f' || key === '\b') erase(1);
      else if (key === '\x15') erase(line.length);
      else if (key >= ' ' && line.length < MAX_LINE_CHARS) {
        line.push(key);
        echo(key);
      }
    }
  };
}
