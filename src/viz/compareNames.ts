/** More digits than a name's number has. */
const NUMBER_WIDTH = 16;

/**
 * Orders the names of hosts and API objects, with `node-9` before `node-10`. They are ASCII, and
 * the first use of `Intl.Collator` would delay a picture by loading its tables.
 */
export function compareNames(a: string, b: string): number {
  const [left, right] = [padNumbers(a), padNumbers(b)];
  return left < right ? -1 : Number(left > right);
}

function padNumbers(name: string): string {
  return name.replace(/\d+/g, (digits) => digits.padStart(NUMBER_WIDTH, '0'));
}
