/** Removes line numbers and inline code fences from a copied document. Lines keep their numbers. */

/** A line of a document: a key as Kubernetes spells them, or the start of JSON or EDN. */
export const DATA_LINE =
  /^\s*(?:- +)?(?:["'“]?(?!error:|https?:)[a-z][\w./-]*["'”]?:(?:\s|$)|\{|\[\s*(?:[[\]{"]|$))/;

const NUMBERED_HEAD = /^ *\d+[\t ]+(?:- )?"?(?:apiVersion|kind)"?:/m;
const LINE_NUMBER = /^ *(\d+)(?:\t| (?= *\S)| *$)/;

/** Removes the numbers that `cat -n`, `nl` or an editor puts before every line. */
export function removeLineNumbers(text: string): string {
  if (!NUMBERED_HEAD.test(text.slice(0, 10_000))) return text;
  const lines = text.split('\n');
  const numbers = lines.flatMap((line) => LINE_NUMBER.exec(line)?.[1] ?? []).map(Number);
  const isCounted = numbers.every((number, i) => i === 0 || number === (numbers[i - 1] ?? 0) + 1);
  if (!isCounted || lines.some((line) => DATA_LINE.test(line))) return text;
  // A terminal turns the tab after the number into spaces.
  const gap = /\d( *)/.exec(NUMBERED_HEAD.exec(text)?.[0].replace(/\d+/, '0') ?? '')?.[1] ?? '';
  const prefix = new RegExp(`^ *\\d+(?:\\t| {1,${gap.length || 1}}|$)`);
  return lines.map((line) => line.replace(prefix, '')).join('\n');
}

const OPENING_FENCE = /^(?:[^\s`][^`]*)?```(?=(?:apiVersion|kind): |\{|--- *$|# )/;
const CLOSING_FENCE = /(?<=[^`\s]) ?``` *$/;
/** Lines near a fence that may be events or logs, which are read too. */
const MAY_BE_OUTPUT =
  /```|Warning|Normal|nodes are|[Ee]rror|[Ff]ailed|\d{4} |^\s|^[A-Z][\w-]*: {2}/;

/** Chats put a fence on the first and the last line of the code. The prose around it is dropped. */
export function removeInlineFences(text: string): string {
  if (!text.includes('```')) return text;
  const lines = text.split('\n');
  const dropProse = (from: number, step: number) => {
    for (let i = from; i >= 0 && i < lines.length; i += step) {
      const line = lines[i] ?? '';
      if (DATA_LINE.test(line) || MAY_BE_OUTPUT.test(line)) return;
      lines[i] = i === from ? '```' : '';
    }
  };
  const fenced = [...lines.keys()].filter((i) => lines[i]?.includes('```'));
  let isOpen = false;
  for (const i of fenced) {
    const line = lines[i] ?? '';
    if (!isOpen && OPENING_FENCE.test(line) && !DATA_LINE.test(line)) {
      lines[i] = line.replace(OPENING_FENCE, '');
      dropProse(i - 1, -1);
      isOpen = true;
    } else if (/^```\w* *$/.test(line)) isOpen = !isOpen;
    // A block scalar may hold fences too, so the closing one is not followed by indented text.
    if (isOpen && CLOSING_FENCE.test(lines[i] ?? '') && !/^ +\S/.test(lines[i + 1] ?? '')) {
      lines[i] = (lines[i] ?? '').replace(CLOSING_FENCE, '');
      dropProse(i + 1, 1);
      isOpen = false;
    }
  }
  return lines.join('\n');
}
