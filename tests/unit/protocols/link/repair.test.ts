import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatLink, parseLink } from '../../../../src/protocols/link/link';
import { containsLink } from '../../../../src/protocols/link/repair';

const WHOLE =
  '#/s/minority-leader?t=2.916545s&f=etcd/e3&a=1.i442NDa1tDA20VFKLkoszlDSqVYqSSxKTy1RslJKNVKqjY0FAA';
const SHORT = '#/s/minority-leader?t=2s';

describe('a link that was mangled in transit is repaired:', () => {
  test('every line of links.txt opens its scenario', async () => {
    const lines = readFileSync('tests/unit/scenario/read/situations/links.txt', 'utf8')
      .split('\n')
      .filter((line) => line.startsWith('http'));
    const read = await Promise.all(lines.map(parseLink));
    expect(read.map(({ link }) => link.route.kind)).toEqual([
      ...['scenario', 'scenario', 'scenario', 'scenario', 'custom'],
    ]);
    expect(read.flatMap(({ problems }) => problems)).toEqual([]);
    // The links that had actions still have them.
    expect(read.map(({ link }) => link.view.actions !== undefined)).toEqual([
      ...[true, true, false, false, false],
    ]);
  });

  const address = `https://orrery.example/course/${WHOLE}`;
  test.each([
    ['entities', address.replaceAll('&', '&amp;')],
    ['entities of entities', address.replaceAll('&', '&amp;amp;')],
    ['numeric entities', address.replaceAll('&', '&#38;')],
    ['a bracket and a full stop', `${address}).`],
    ['a question mark', `${address}?`],
    ['quotation marks', `“${address}”`],
    ['angle brackets', `<${address}>`],
    ['an attribute of HTML', `href="${address}"`],
    ['Markdown', `[the third step](${address})`],
    ['a sentence', `See ${address}, then go on.`],
    ['a Korean particle', `${address}를`],
    ['an encoded Korean particle', `${address}${encodeURIComponent('에서')}`],
    ['a zero-width space', address.replace('&f', '\u200b&f')],
    ['an encoded byte order mark', `${address}%EF%BB%BF`],
    ['the lines of a mail', `> ${address.slice(0, 70)}\n> ${address.slice(70)}`],
    ['the lines of a mail for Windows', `${address.slice(0, 76)}\r\n${address.slice(76)}\r\nBye`],
    ['spaces in its payload', address.replace('VFKL', 'VF%20KL')],
    ['a shouting scheme', address.replace('https://orrery', 'HTTPS://Orrery')],
    ['two number signs', address.replace('#', '##')],
    ['a number sign and another one', address.replace('#', '#/#')],
    ['an encoded number sign', address.replace('#', '%23')],
    ['an encoded number sign that was encoded', address.replace('#', '#%2523')],
    ['no number sign', address.replace('#/', '')],
    ['an encoded fragment', address.replace(WHOLE, `#${encodeURIComponent(WHOLE.slice(1))}`)],
    ['trackers', `${address.replace('?', '?fbclid=Iw4&')}&utm_source=chat&utm_medium=x`],
    ['a tracker with a question mark of its own', `${address}?fbclid=IwAR0`],
    ['a link of Slack', `<${address}|the lesson>`],
    ['bold in a chat', `**${address}**`],
    ['code in a chat', `\`${address}\``],
    ['an encoded backtick', `${address}%60`],
    ['Korean brackets', `「${address}」`],
    ['a full-width bracket', `${address}${encodeURIComponent('）')}`],
    ['a slash behind it', `${address}/`],
    ['a whole anchor', `<a href="${address.replaceAll('&', '&amp;')}">the lesson</a>`],
    ['a line break of HTML', `${address}%3Cbr%3E`],
    ['a forum', `[url]${address}[/url]`],
    ['a forum with a label', `[url=${address}]the lesson[/url]`],
    ['a string of JSON', address.replaceAll('&', '\\u0026').replaceAll('/', '\\/')],
    ['a forwarder', `https://safe.example/?url=${encodeURIComponent(address)}&data=05%7C01`],
    ['a text fragment', `${address}:~:text=leader`],
  ])('%s', async (_what, text) => {
    const { link, problems } = await parseLink(text);
    expect(problems).toEqual([]);
    expect(await formatLink(link)).toBe(WHOLE);
    expect(containsLink(text)).toBe(true);
  });

  test('builder and tool links too', async () => {
    const draft = await formatLink({ route: { kind: 'build', text: 'a: 1' }, view: {} });
    for (const fragment of [draft, '#/build', '#/write-a-lesson', '#/why-pending?lang=ko']) {
      const whole = `https://orrery.example/build/${fragment}`;
      for (const text of [whole.replace('#', '%23'), `See ${whole}, then go on.`, `<${whole}|it>`])
        expect(await formatLink((await parseLink(text)).link), text).toBe(fragment);
    }
  });

  test('in a bare fragment as in a full URL', async () => {
    for (const tail of ['.', '/', '&', '?', '&gclid=a1', '&igsh=a', '&utm_term=a', '&amp'])
      expect(await parseLink(SHORT + tail), tail).toEqual(await parseLink(SHORT));
  });

  test('a truncated end', async () => {
    const { link, problems } = await parseLink(`${SHORT}&a=1.i442ND…`);
    expect(link).toEqual((await parseLink(SHORT)).link);
    expect(problems).toMatchObject([{ kind: 'truncated', part: 'a' }]);
    expect((await parseLink(`${SHORT}...`)).link).toEqual((await parseLink(SHORT)).link);
  });
});

test('a bookmark name that ends in punctuation survives', async () => {
  for (const name of [
    'Why?',
    'Stop!',
    'cut (again)',
    'etc.',
    '"so"',
    'a & b',
    '리더가 죽음',
    'a*',
    'a~',
    'a/',
    '`x`',
    '「x」',
    'a|b<br>',
  ]) {
    const link = {
      route: { kind: 'scenario', id: 'x' },
      view: { bookmarks: [1], bookmarkNames: [name] },
    } as const;
    expect((await parseLink(`(${await formatLink(link)}).`)).link).toEqual(link);
  }
});

test('plain text is not taken for a link', () => {
  for (const text of [
    '',
    'leader',
    'apiVersion: orrery/v1\nkind: Scenario',
    'https://example.org/a',
  ])
    expect(containsLink(text)).toBe(false);
});

describe('every address of the manual is repaired:', () => {
  const [, payload = ''] = WHOLE.split('&a=');
  const query = `?seed=1&with=--a%3Db%26c%23/%3F&m=1s&mn=a%252Cb&a=${payload}`;
  const fragments = [...readFileSync('docs/links.md', 'utf8').matchAll(/^\| `#(\/.+?)`/gm)]
    .map(([, path = '']) => path.replace('PAYLOAD', payload))
    .flatMap((path) => [path, path + query]);
  const site = 'https://orrery.example/course/';
  const once = (text: string) => encodeURIComponent(text);
  const twice = (text: string) => once(once(text));
  const forward = (url: string) => `https://safe.example/?url=${once(url)}&data=1`;
  const encodeMarks = (text: string) =>
    text.replace(/[-._]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);

  test.each<[string, (fragment: string) => string]>([
    ['encoded', (it) => `#${once(it)}`],
    ['encoded twice', (it) => `${site}#${twice(it)}`],
    ['encoded after the first slash', (it) => `#/${once(it.slice(1))}`],
    ['with the query encoded', (it) => `#${it.replace(/\?.*/, once)}`],
    ['with the query encoded twice', (it) => `#${it.replace(/\?.*/, twice)}`],
    ['encoded after the question mark', (it) => `#${it.replace(/(?<=\?).*/, once)}`],
    ['encoded with its site', (it) => twice(`${site}#${it}`)],
    ["encoded after a window's parameter", (it) => `${site}?mode=embed${once(`#${it}`)}`],
    ['encoded, with a tracker', (it) => `#${once(it)}?fbclid=a`],
    ['encoded, in a sentence', (it) => `See <${site}#${twice(it)}|this>, then go on.`],
    ['with an encoded number sign', (it) => `${site}%23${it}`],
    ['with two number signs', (it) => `${site}#/#${it}`],
    ['with an exclamation mark', (it) => `#!${it}`],
    ['forwarded', (it) => `https://safe.example/?url=${once(`${site}#${it}`)}&data=1`],
    ['forwarded twice', (it) => forward(forward(`${site}#${it}`))],
    ['with hyphens and dots encoded', (it) => `#${it.replace(/^[^?]*/, encodeMarks)}`],
    ['with a tracker after an ampersand', (it) => `#${it}&fbclid=a`],
    ['encoded from the first ampersand', (it) => `#${it.replace(/&.*/, once)}`],
    ['with an encoded line break', (it) => `#${it.slice(0, 5)}%0D%0A${it.slice(5)}%0A`],
    ['encoded, with a slash behind its path', (it) => `#${once(it.replace(/^[^?]*/, '$&/'))}`],
  ])('%s', async (_, mangle) => {
    expect(fragments).toContain('/levels');
    for (const fragment of fragments)
      expect(await parseLink(mangle(fragment)), fragment).toEqual(await parseLink(`#${fragment}`));
  });

  test('also if it is cut within an escape', async () => {
    expect(await parseLink('#%2Flab%2Fdrain%3Fseed%3D1%26a%3')).toMatchObject({
      link: { route: { kind: 'lab', id: 'drain' }, view: { seed: 1 } },
      problems: [{ kind: 'cutShort' }],
    });
  });
});
