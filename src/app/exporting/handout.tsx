import { nextTask } from '../../player/nextTask';
import { escaped } from '../../ui/escaped';
import { chooseFrom } from '../../ui/narration';
import { texts as lessonTexts } from '../lesson/lessonTexts';
import { stillsOf } from '../lesson/screening';
import { placeOf } from '../lesson/segments';
import { codeOf } from '../sharing/QrCode';
import { isLocal, QR_MAX } from '../sharing/sharedLink';
import looks from './handout.css?inline';
import { type Asked, Drawn, type Script } from './lessonSlides';
import { tag } from './stillBoxes';
import { marksOf, typefaces } from './stillPicture';
import { type Job, openStudio } from './studio';
import { texts } from './texts';

/**
 * A lesson on paper: one still for each clause; clauses that become true together share theirs. A page ends with a
 * question and the next one opens with what the run answers; the reasons have the last page to themselves.
 * It is written as text, once for the printer and the file; whatever a document says goes through `escaped`.
 */
export interface Handout {
  readonly title: string;
  readonly lang: string;
  readonly markup: string;
  readonly styles: string;
  /** By list of typefaces. */
  readonly letters: Map<string, string>;
}

/** Two abreast, or one across the page: drawn as for a wall, letters of 18 px are then 6 or 8 pt high. */
const SIZES = { beside: { width: 700, height: 520 }, below: { width: 1024, height: 440 } } as const;
const EDGE = 24;

interface Panel {
  /** Of its step, as the viewer sees it. */
  readonly number: number;
  readonly picture: string;
  /** What was true before, and what is true now. */
  readonly before: string;
  readonly now: string;
}

/** `url` leads to the lesson. */
export async function handoutOf(script: Script, url: string, job: Job): Promise<Handout> {
  const { scenario, lang, steps, figure } = script;
  const words = texts[lang].paper;
  const { panels, styles, letters } = await drawAll(script, job);
  const questions = steps.flatMap(({ asked, film }) => (film && asked) ?? []);
  const nameOf = (asked: Asked) => words.question(questions.indexOf(asked) + 1);
  const all = panels.flat();
  /** The number on the wall; stills that share one are 4a, 4b. */
  function labelOf(panel: Panel): string {
    const same = all.filter(({ number }) => number === panel.number);
    return `${panel.number}${same.length > 1 ? String.fromCharCode(97 + same.indexOf(panel)) : ''}`;
  }

  const pages: string[][] = [[]];
  for (const { index, asked } of steps.filter(({ film }) => film !== null)) {
    const page = pages.at(-1) ?? [];
    page.push(...(panels[index] ?? []).map((one) => figureOf(labelOf(one), one)));
    if (asked === null) continue;
    // A question stays with the last row of stills: beside one, or under two.
    const row = page.splice(figure.asks === 'beside' && page.length % 2 === 0 ? -2 : -1);
    page.push(html('div.asking', ...row, questionOf(nameOf(asked), asked, script)));
    pages.push([]);
  }
  const title = scenario.title[lang];
  const sections = pages
    .filter((page) => page.length > 0)
    .map((page) => html('section', html(`div.stills ${figure.asks}`, ...page)));
  const key = questions.map((asked) => answerOf(nameOf(asked), asked, script));
  const markup = [
    html('header', text('h1', title), text('p', questions.length > 0 ? words.how : 'Orrery')),
    ...sections,
    key.length > 0
      ? html('section', text('h2', words.answers), ...key, endOf(script, url))
      : endOf(script, url),
  ].join('\n');
  const { fontFamily } = getComputedStyle(document.body);
  letters.set(fontFamily, (letters.get(fontFamily) ?? '') + markup.replace(/<[^>]*>/g, ''));
  return {
    title,
    lang,
    letters,
    markup: tag('main', { class: 'handout', lang }, markup),
    styles: `${looks}\n.handout{font-family:${fontFamily}}\n${styles}`,
  };
}

/** For each step its stills. Their own styles become classes: the page's policy allows none in markup. */
async function drawAll(script: Script, job: Job) {
  const draw = openStudio(job.signal, script.lang, true);
  const size = SIZES[script.figure.asks];
  const room = { x: EDGE, y: 0, width: size.width - 2 * EDGE, height: size.height };
  const all = script.steps.flatMap(({ film }) => (film === null ? [] : stillsOf(film))).length;
  // Printers draw a hairline where grounds end together.
  const viewBox = `2 2 ${size.width - 4} ${size.height - 4}`;
  const letters = new Map<string, string>();
  const classes = new Map<string, string>();
  const classOf = (_: string, style: string) =>
    ` class="${classes.get(style) ?? classes.set(style, `s${classes.size}`).get(style)}"`;
  const panels = script.steps.map((): Panel[] => []);
  let done = 0;
  for (const { index, film, clauses } of script.steps) {
    let told = 0;
    for (const shot of film === null ? [] : stillsOf(film).map((millis) => film.shot(millis))) {
      done += 1;
      job.tell(done, all);
      if (shot.told === told && !shot.isOver) continue;
      await nextTask();
      const drawn = await marksOf(
        draw(
          <div className="slide">
            <Drawn
              script={script}
              index={index}
              shot={shot}
              size={size}
              room={room}
              variant="projector"
              still={true}
            />
          </div>,
        ),
      );
      for (const [family, own] of drawn.letters)
        letters.set(family, (letters.get(family) ?? '') + own);
      const marks = drawn.marks.replace(/<[^>]*>/g, (one) =>
        one.replace(/( id="|url\(#)d/g, `$1p${done}d`).replace(/ style="([^"]*)"/, classOf),
      );
      const now = clauses.slice(told, shot.told).join(' ');
      const head = { viewBox, role: 'img', 'aria-label': now };
      panels[index]?.push({
        number: placeOf(script.scenario, index).number,
        picture: tag('svg', head, marks),
        before: clauses.slice(0, told).join(' '),
        now,
      });
      ({ told } = shot);
    }
  }
  const styles = [...classes].map(([style, name]) => `.${name}{${style}}`).join('\n');
  return { panels, styles, letters };
}

function figureOf(label: string, { picture, before, now }: Panel): string {
  const sentence = html('p', text('span.before', before), ' ', escaped(now));
  return html('figure', html('figcaption', text('b', label), sentence), picture);
}

function questionOf(name: string, { question, options }: Asked, { lang }: Script): string {
  const offered = options.map((option, i) =>
    html('li', text('b', String(i + 1)), text('span', option)),
  );
  return html(
    'div.question',
    text('h3', name),
    text('p', question),
    options.length > 0 ? html('ol', ...offered) : text('p.blank', texts[lang].paper.mark),
  );
}

/** What is right and why, and why the others are not. */
function answerOf(
  name: string,
  { ask, question, options, answer, say }: Asked,
  { lang }: Script,
): string {
  const line = (kind: string, mark: string, what: string, why = '') =>
    html(`li.${kind}`, text('b', mark), html('p', text('span', what), ' ', escaped(say(why))));
  const explained = chooseFrom(ask.explain, answer?.facts ?? {})?.text[lang];
  const lines: string[] = [];
  if (ask.kind === 'choice' && answer?.kind === 'choice')
    ask.options.forEach(({ because }, i) => {
      const what = options[i] ?? '';
      if (i === answer.option) lines.unshift(line('right', `✓ ${i + 1}`, what, explained));
      else lines.push(line('wrong', `✗ ${i + 1}`, what, (because ?? ask.because)?.[lang]));
    });
  else if (ask.kind === 'entity' && answer?.kind === 'entity') {
    const right = answer.entity.slice(answer.entity.lastIndexOf('/') + 1);
    const called = (one: string) =>
      ask.among === 'zone' ? `${lessonTexts[lang].zone} ${one}` : one;
    lines.push(line('right', '✓', called(right), explained));
    for (const [other, because] of Object.entries(ask.others))
      if (other !== right) lines.push(line('wrong', '✗', called(other), because[lang]));
    if (ask.because !== null)
      lines.push(line('wrong', '✗', texts[lang].paper.others, ask.because[lang]));
  } else lines.push(line('wrong', '–', texts[lang].paper.noAnswer));
  return html('div.answer', text('h3', `${name} · ${question}`), html('ol', ...lines));
}

/** A link that is too long for a code is too long to be typed, too: it is only there to be clicked. */
function endOf({ takeaway, lang }: Script, url: string): string {
  const words = texts[lang].paper;
  const isShort = url.length <= QR_MAX;
  const { size, path } = codeOf(isShort ? url : '');
  const head = { class: 'code', viewBox: `0 0 ${size} ${size}`, role: 'img', 'aria-label': 'QR' };
  return html(
    'footer',
    html(
      'div',
      text('p.takeaway', takeaway),
      text('p', isShort ? words.watch : words.tooLong),
      tag('a', { href: url }, escaped(isShort ? url : `${url.slice(0, 60)}…`)),
      isLocal(url) ? text('p', words.local) : '',
    ),
    isShort ? tag('svg', head, tag('path', { d: path })) : '',
  );
}

/** `name.class`; what is inside is markup. */
function html(what: string, ...inside: readonly string[]): string {
  const [name = '', own] = what.split('.');
  // HTML has no short form for an empty element.
  return tag(name, { class: own }, inside.join('') || ' ');
}

function text(what: string, said: string): string {
  return html(what, escaped(said));
}

/** Neither paper is named: the margins suit A4 and Letter. */
const PAGE = '@page{margin:14mm 15mm}';

/** One file with its typefaces inside, which fetches nothing and runs nothing. */
export async function fileOf({ title, lang, markup, styles, letters }: Handout): Promise<string> {
  const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src data:";
  const head = [
    tag('meta', { charset: 'utf-8' }),
    tag('meta', { 'http-equiv': 'Content-Security-Policy', content: policy }),
    tag('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
    text('title', title),
    html('style', PAGE, 'body{margin:0}', styles, await typefaces(letters)),
  ];
  return `<!doctype html>\n${tag('html', { lang }, html('head', ...head) + html('body', markup))}\n`;
}

/** Opens the browser's dialog. Until `signal` is aborted this is what the page prints: not every browser waits for it. */
export async function print(
  { markup, styles, letters }: Handout,
  signal: AbortSignal,
): Promise<void> {
  // Nothing that is hidden asks for its typefaces.
  await Promise.all([...letters].map(([family, own]) => document.fonts.load(`1em ${family}`, own)));
  signal.throwIfAborted();
  const sheetOf = (rules: string) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    return sheet;
  };
  const place = Object.assign(document.createElement('div'), { id: 'handout' });
  const inside = place.attachShadow({ mode: 'open' });
  inside.adoptedStyleSheets = [sheetOf(styles)];
  inside.innerHTML = markup;
  const alone = sheetOf(
    `${PAGE}@media screen{#handout{display:none}}@media print{:root,:root body{zoom:1;background:none;color-scheme:light}body>:not(#handout){display:none}}`,
  );
  document.adoptedStyleSheets.push(alone);
  document.body.append(place);
  signal.addEventListener('abort', () => {
    place.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== alone);
  });
  window.print();
}
