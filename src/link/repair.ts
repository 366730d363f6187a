/**
 * What chats, mails, course pages and phones do to a link on its way, taken back. Everything that is removed
 * here stands nowhere in a link of ours: its values are percent-encoded, its payloads are letters and digits.
 */

/** A link's fragment without `#`, from a fragment, an address, or a text that somebody copied around it. */
export function repairLink(text: string): string {
  const plain = withoutTail(withoutMarkup(unwrapped(withoutEntities(unescaped(text)))));
  const fragment = fragmentOf(plain);
  // A second question mark comes from whoever appends something of their own.
  const cut = fragment.indexOf('?') + 1;
  const query = cut === 0 ? '' : fragment.slice(cut).replaceAll('?', '&');
  const pairs = query.split('&').filter((pair) => pair !== '' && !TRACKING.test(pair));
  const path = cut === 0 ? fragment : fragment.slice(0, cut - 1);
  return pairs.length === 0 ? path : `${path}?${pairs.join('&')}`;
}

/** Whether a text that was pasted holds a link of ours. */
export function holdsLink(text: string): boolean {
  return /^\/(?:[sx]|build)\/./i.test(repairLink(text));
}

/** Soft hyphens, joiners, marks of direction and of byte order, as characters and percent-encoded. */
const INVISIBLE =
  /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufeff]|%(?:c2%ad|e2%80%(?:8[b-f]|a[a-e])|e2%81%a[0-4]|ef%bb%bf)/gi;
/** What a sentence or a bracket around a link leaves behind it; `…` stands where a program cut it off. */
const TAIL =
  /(?:[\s.,;:!'"”’»>\]}、。…*~`）」』]|(?<=\w)\/|%(?:3cbr\/?%3e|20|22|3e|60|e2%80%(?:9[9d]|a6)|c2%bb|ef%bc%89|e3%80%8[12df]))+$/i;
const PARTICLE = /(?:[가-힣]|%e[a-d]%[89ab][\da-f]%[89ab][\da-f])+$/i;
const TRACKING = /^(?:fbclid|gclid|dclid|msclkid|igshid|igsh|mc_[ce]id|twclid|yclid|utm_\w+)=/i;
/** Where a link of ours begins in its fragment, or in the path of an address that lost its `#`. */
const START = /\/[sx]\/|(?<=#|%23)\/(?:build|why-pending|write-a-lesson)\b/i;
/** Outlook, Google and their like put the whole address into a parameter of their own. */
const FORWARDED = /https?:\/\/[^\s#]*?[?&](?:amp;)?\w+=(https?%3a[^\s&#]+)\S*/i;

/** Out of a forwarder's address and a string of JSON, and without what nobody sees. */
function unescaped(text: string): string {
  const inner = decoded(FORWARDED.exec(text)?.[1] ?? '');
  const own = START.test(inner) && !/#\/./.test(text) ? inner : text;
  return own.replace(INVISIBLE, '').replaceAll('\\u0026', '&').replaceAll('\\/', '/');
}

/** Up to where HTML, a forum's `[/url]` or the label of Slack's `<address|label>` begins. */
function withoutMarkup(text: string): string {
  const start = text.search(START);
  const end = start < 0 ? -1 : text.slice(start).search(/[|<\]]|">|\[\/url/i);
  return end < 0 ? text : text.slice(0, start + end);
}

/** `&amp;` of an editor for HTML, also when it went through two of them. */
function withoutEntities(text: string): string {
  return text
    .replace(/&(?:amp;|#38;|#x26;)+/gi, '&')
    .replace(/&(?:lt|gt|quot|apos|nbsp|#\d+|#x[\da-f]+);/gi, ' ')
    .replace(/&amp$/i, '');
}

/** Out of a mail's short lines and quotation marks, and out of the sentence around it. */
function unwrapped(text: string): string {
  const lines = text.trim().split(/[ \t]*\r?\n[ \t>]*/);
  let joined = lines[0] ?? '';
  lines.slice(1).forEach((line, i) => {
    // Only a line that was full goes on in the next one, and a link goes on without a space.
    const goesOn = (lines[i]?.length ?? 0) >= 60 && !/\s/.test(line.trim());
    joined += goesOn ? line : ` ${line}`;
  });
  const words = joined.split(/\s+/);
  return words.find((word) => START.test(decoded(word))) ?? joined.trim();
}

function withoutTail(text: string): string {
  const bare = text.replace(TAIL, '');
  // A bracket belongs to the link only when it was opened in it.
  const own = bare.slice(Math.max(0, bare.search(/#|%23|\/[sx]\//i)));
  const isClosedTwice = own.split('(').length < own.split(')').length;
  if (isClosedTwice && bare.endsWith(')')) return withoutTail(bare.slice(0, -1));
  // Korean puts its particles right behind a link. A word that is all Hangul was typed, not left behind.
  const particle = PARTICLE.exec(bare);
  return particle !== null && /[\w-]/.test(bare[particle.index - 1] ?? '')
    ? bare.slice(0, particle.index)
    : bare;
}

function fragmentOf(text: string): string {
  const [before = '', ...parts] = text.replace(/:~:.*$/s, '').split('#');
  const own = parts.find((part) => /^!?\/?[sx]\/./i.test(part));
  if (own !== undefined) return decodedOnce(own.replace(/^!?\/?/, '/'));
  // A path without any `#`.
  if (parts.length === 0 && START.test(before))
    return decodedOnce(before.slice(before.search(START)));
  const fragment = parts[0] ?? before;
  // `%23` for `#`, or a whole fragment that was encoded, perhaps twice.
  for (let text = decoded(fragment), last = fragment; text !== last; text = decoded(text)) {
    if (START.test(text)) return text.slice(text.search(START));
    last = text;
  }
  return fragment;
}

/** Its question mark, too, was encoded: then everything behind it was. */
function decodedOnce(fragment: string): string {
  return !fragment.includes('?') && /%3f/i.test(fragment) ? decoded(fragment) : fragment;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
