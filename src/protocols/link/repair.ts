/**
 * Undoes the damage that chat apps, email, course pages and phones do to a link. Nothing removed
 * here can occur in a valid link, whose values are percent-encoded and whose payloads are letters
 * and digits.
 */

/** Returns the fragment without `#`, given a fragment, a URL, or copied text that contains one. */
export function repairLink(text: string): string {
  const cleaned = stripTrailingJunk(
    stripMarkup(unwrapLines(stripHtmlEntities(unescapeText(text)))),
  );
  // Parameters that were appended to an address without a query begin with `&`.
  const fragment = extractFragment(cleaned).replace(/^([^?&]*)&(?=\w+=)/, '$1?');
  const queryStart = fragment.indexOf('?') + 1;
  const query = queryStart === 0 ? '' : restoreAmpersands(fragment.slice(queryStart));
  const pairs = query.split('&').filter((pair) => pair !== '' && !TRACKING_PARAM.test(pair));
  const path = repairPath(queryStart === 0 ? fragment : fragment.slice(0, queryStart - 1));
  return pairs.length === 0 ? path : `${path}?${pairs.join('&')}`;
}

/** Whether pasted text contains an Orrery link. */
export function containsLink(text: string): boolean {
  return /^\/(?:[sx]|lab|build|assignment|hand-in|grade|talk)\/./i.test(repairLink(text));
}

/**
 * Soft hyphens, joiners, direction marks and byte order marks, both literal and percent-encoded,
 * and encoded line breaks.
 */
const INVISIBLE_CHARS =
  /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufeff]|%(?:0[ad]|c2%ad|e2%80%(?:8[b-f]|a[a-e])|e2%81%a[0-4]|ef%bb%bf)/gi;
/**
 * Trailing punctuation and brackets from the surrounding text. `…` marks where a program truncated
 * the link.
 */
const TRAILING_JUNK =
  /(?:[\s.,;:!'"”’»>\]}、。…*~`）」』]|(?<=[\w-])\/|%(?:3cbr\/?%3e|20|22|3e|60|e2%80%(?:9[9d]|a6)|c2%bb|ef%bc%89|e3%80%8[12df]))$/i;
const HANGUL_SYLLABLE = /(?:[가-힣]|%e[a-d]%[89ab][\da-f]%[89ab][\da-f])$/i;
/** The two patterns above read at most this many characters from the end. */
const MAX_SUFFIX_CHARS = 12;
const MAX_ENCODING_LAYERS = 5;
const ESCAPED_AMPERSAND = /&(?:amp;|#0*38;|#x0*26;)+/gi;
const TRACKING_PARAM =
  /^(?:fbclid|gclid|dclid|msclkid|igshid|igsh|mc_[ce]id|twclid|yclid|utm_\w+)=/i;
/** The first segment of every address. */
const PAGES =
  '(?:[sx](?=[/%])|(?:build|failures|why-pending|write-a-lesson|write-a-lab|labs?|levels|exam|course|notes|review|self-test|instructors|stories|own-app|hard-way|assign|assignment|hand-in|grade|talk|live)(?![\\w-]))';
/** Without a `#`, only these can be told from a site's own folders. */
const BARE_ROUTE =
  /\/(?:[sx]\/|lab\/[\w-]+\?|talk\/slide\/|(?:build|assignment|hand-in|grade|talk)\/1\.[\w-]{8})/i;
/** Matches the start of a route, in a fragment or in the path of a URL that lost its `#`. */
const LINK_START = new RegExp(
  `${BARE_ROUTE.source}|(?<=#|%23|%2523)!?(?:/|%(?:25)*2f)${PAGES}`,
  'i',
);
const ROUTE_FRAGMENT = new RegExp(`^!?/?${PAGES}`, 'i');
/** An encoded `#` or `?`, or an encoded slash that is not within a scenario's id. */
const ENCODED_SEPARATOR = /%(?:25)*(?:23|3f)|^(?!\/s\/).*%(?:25)*2f/i;
/** Outlook, Google and similar services wrap the whole URL in a redirect parameter. */
const REDIRECT_URL = /https?:\/\/[^\s#]{0,1000}?[?&](?:amp;)?\w+=(https?%3a[^\s&#]+)\S*/i;

/** The parameters whose values are a user's own text, in which `&` and `=` are encoded. */
const TEXT_PARAM = /^(?:mn|with)=/;

/** Unwraps redirect URLs, undoes JSON and Markdown escapes, and removes invisible characters. */
function unescapeText(text: string): string {
  return unwrapRedirects(text)
    .replace(INVISIBLE_CHARS, '')
    .replaceAll('\\u0026', '&')
    .replace(/\\([/_~&-])/g, '$1');
}

/** A link that was forwarded twice has one redirect inside another. */
function unwrapRedirects(text: string): string {
  let link = text;
  for (let layer = 0; layer < MAX_ENCODING_LAYERS && !/#\/./.test(link); layer += 1) {
    const inner = safeDecode(REDIRECT_URL.exec(link)?.[1] ?? '');
    if (!LINK_START.test(inner) && !/#\/|%23%2f/i.test(inner)) break;
    link = inner;
  }
  return link;
}

/**
 * Cuts the text where HTML, a forum's `[/url]`, or the label of Slack's `<address|label>` begins.
 */
function stripMarkup(text: string): string {
  const start = text.search(LINK_START);
  const end = start < 0 ? -1 : text.slice(start).search(/[|<\]]|">|\[\/url/i);
  return end < 0 ? text : text.slice(0, start + end);
}

/** Undoes an HTML editor's `&amp;`, even if it was applied twice. */
function stripHtmlEntities(text: string): string {
  return text
    .replace(ESCAPED_AMPERSAND, '&')
    .replace(/&(?:lt|gt|quot|apos|nbsp|#\d+|#x[\da-f]+);/gi, ' ')
    .replace(/&amp$/i, '');
}

/**
 * Rejoins lines wrapped and quoted by email, and extracts the link from the surrounding sentence.
 */
function unwrapLines(text: string): string {
  const lines = text.trim().split(/(?:(?<![ \t])[ \t]+)?\r?\n[ \t>]*/);
  let joined = lines[0] ?? '';
  lines.slice(1).forEach((line, i) => {
    // A link continues only after a full line, and only if the next line has no spaces.
    const isContinuation = (lines[i]?.length ?? 0) >= 60 && !/\s/.test(line.trim());
    joined += isContinuation ? line : ` ${line}`;
  });
  const words = joined.split(/\s+/);
  return words.find((word) => LINK_START.test(safeDecode(word))) ?? joined.trim();
}

/**
 * Returns where the repetitions of `suffix` before `end` begin. A pattern that ends in `+$` would
 * take quadratic time.
 */
function findSuffixStart(text: string, end: number, suffix: RegExp): number {
  for (let start = end; ; ) {
    const match = suffix.exec(text.slice(Math.max(0, start - MAX_SUFFIX_CHARS), start));
    if (match === null) return start;
    start -= match[0].length;
  }
}

function stripTrailingJunk(text: string): string {
  let end = findSuffixStart(text, text.length, TRAILING_JUNK);
  // A closing parenthesis is part of the link only if it was opened inside the link.
  const linkPart = text.slice(Math.max(0, text.search(/#|%23|\/[sx]\//i)), end);
  let unmatchedParens = linkPart.split(')').length - linkPart.split('(').length;
  for (; unmatchedParens > 0 && text[end - 1] === ')'; unmatchedParens -= 1)
    end = findSuffixStart(text, end - 1, TRAILING_JUNK);
  // Korean attaches particles directly to a link. A word that is entirely Hangul was typed on
  // purpose and is kept.
  const particleStart = findSuffixStart(text, end, HANGUL_SYLLABLE);
  return text.slice(0, /[\w-]/.test(text[particleStart - 1] ?? '') ? particleStart : end);
}

function extractFragment(text: string): string {
  const [before = '', ...parts] = text
    .replace(/:~:.*$/s, '')
    .replace(/^([^#]*?)%23(?=\/)/, '$1#')
    .split('#')
    .flatMap((part) => decodeSeparators(part).split('#'));
  const routePart = parts.find((part) => ROUTE_FRAGMENT.test(part));
  if (routePart !== undefined) return routePart.replace(/^!?\/?/, '/');
  const fragment = parts[0] ?? before;
  return fragment.slice(Math.max(0, fragment.search(BARE_ROUTE)));
}

/** Some encoders escape the characters that need no escape, and hide a trailing slash or dot. */
function repairPath(path: string): string {
  return path
    .replace(/%(?:25)*(2d|2e|5f|7e)/gi, (_, code: string) => decodeURIComponent(`%${code}`))
    .replace(/(?<=[\w-])[./]$/, '');
}

/**
 * Removes layers of percent-encoding until the separators are plain. It stops there, because the
 * values have a layer of their own.
 */
function decodeSeparators(text: string): string {
  let decoded = text;
  for (let layer = 0; layer < MAX_ENCODING_LAYERS; layer += 1) {
    const [path = ''] = decoded.split('?', 1);
    const query = decoded.slice(path.length);
    if (ENCODED_SEPARATOR.test(path)) decoded = decodeLayer(path) + query;
    else if (isEncodedQuery(path, query)) decoded = path + decodeLayer(query);
    else break;
  }
  return decoded;
}

/** Whether the query's own `=` is encoded, or a site's query runs on into an encoded fragment. */
function isEncodedQuery(path: string, query: string): boolean {
  if (/^\?\w+%(?:25)*3d/i.test(query)) return true;
  const hasRoute = ROUTE_FRAGMENT.test(path) || (path + query).includes('#');
  return !hasRoute && /%(?:25)*23%(?:25)*2f/i.test(query);
}

/** A cut may have left half of an escape at the end, and the layer may have hidden `&amp;`. */
function decodeLayer(text: string): string {
  return safeDecode(text.replace(/%[\da-f]?$/i, '')).replace(ESCAPED_AMPERSAND, '&');
}

/**
 * A second question mark comes from a service that appended its own parameters. `%26` before a
 * plain `=` is no part of a value, where both would be encoded. Only a user's text has the two.
 */
function restoreAmpersands(query: string): string {
  return query
    .replace(/\?|(?:&|%(?:25)*26)(?:amp(?:;|%3b))*(?=\w+=)/gi, '&')
    .split('&')
    .map((pair) => (TEXT_PARAM.test(pair) ? pair : pair.replace(/%26\w+%3d.*/i, decodeLayer)))
    .join('&');
}

function safeDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
