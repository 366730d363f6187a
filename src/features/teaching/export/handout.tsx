/** Builds a printable handout from a lesson. */

import { nextTask } from '../../../player/nextTask';
import { renderTag } from '../../../viz/capture/boxToSvg';
import { captureSvgContent, embedFonts } from '../../../viz/capture/domToSvg';
import { escapeHtml } from '../../../viz/escapeHtml';
import { findMatchingVariant } from '../../../worker/lessons/narration';
import { lessonTexts } from '../../activities/lesson/lessonTexts';
import { getKeyframeTimes } from '../../activities/lesson/sceneStops';
import { type BlockLabel, formatTerms, summaryTexts } from '../../activities/lesson/summaryTexts';
import { isLocalUrl, MAX_QR_CHARS } from '../../session/links/sharedLink';
import { getStepPosition } from '../../session/playback/trackSegments';
import { encodeQrPath } from '../../tools/share/QrCode';
import looks from './handout.css?inline';
import { countPages, type Handout, PAGE_RULE } from './handoutPaper';
import { chooseSavings, keepMarkedLines, type Savings } from './handoutSavings';
import {
  type LessonScript,
  type ScriptQuestion,
  SlideFigure,
  withExperimentFilms,
} from './lessonSlides';
import { createOffscreenRenderer, type ExportJob } from './offscreen';
import { exportTexts } from './texts';

/**
 * Two pictures per row, or one beside its sentence. With the projector style, 18 px text prints at
 * 6 pt.
 */
const PICTURE_SIZES = {
  beside: { width: 700, height: 520 },
  below: { width: 1024, height: 440 },
} as const;
const PICTURE_PADDING = 24;

interface HandoutPanel {
  /** The step number shown to the user. */
  readonly number: number;
  readonly picture: string;
  /** The clauses that were already true, and those that this picture adds. */
  readonly earlierText: string;
  readonly currentText: string;
}

interface HandoutOptions {
  /** Keeps ids and classes apart in a file of several handouts. */
  readonly prefix?: string;
  /** Without it, the answers and the summary are left out. */
  readonly hasKey?: boolean;
}

/** `url` is the link to the lesson. */
export async function buildHandout(
  solved: LessonScript,
  url: string,
  job: ExportJob,
  { prefix = '', hasKey = true }: HandoutOptions = {},
): Promise<Handout> {
  const script = withExperimentFilms(solved, 'posed');
  const { scenario, lang } = script;
  const { panels, styles, charsByFont } = await renderPanels(script, job, prefix);
  function compose(savings: Savings, withKey: boolean): Handout {
    const markup = renderLesson(script, panels, { url, savings, hasKey: withKey });
    const title = scenario.title[lang];
    return finishHandout({ title, lang, markup, styles, charsByFont: new Map(charsByFont) });
  }
  // The key always counts, so that the students' copy has the same pictures as the instructor's.
  const savings = await chooseSavings((tried) => countPages(compose(tried, true)));
  return compose(savings, hasKey);
}

interface LessonOptions {
  readonly url: string;
  readonly savings: Savings;
  readonly hasKey: boolean;
}

function renderLesson(
  script: LessonScript,
  clausePanels: readonly (readonly HandoutPanel[])[],
  { url, savings, hasKey }: LessonOptions,
): string {
  const { scenario, lang, steps, figure } = script;
  const labels = exportTexts[lang].handoutPage;
  const lastAsked = steps.findLastIndex(({ scriptQuestion, film }) => film && scriptQuestion);
  const panels = clausePanels.map((stepPanels, index) => {
    if (savings.has('closingPictures') && lastAsked >= 0 && index > lastAsked + 1)
      return keepLastPanel(stepPanels).map((panel) => ({ ...panel, picture: '' }));
    return savings.has('clausePictures') ? keepLastPanel(stepPanels) : stepPanels;
  });
  const questions = steps.flatMap(({ scriptQuestion, film }) => (film && scriptQuestion) ?? []);
  const getQuestionTitle = (question: ScriptQuestion) =>
    labels.question(questions.indexOf(question) + 1);
  const allPanels = panels.flat();
  /** The step number, with a letter if several pictures share it: 4a, 4b. */
  function getPanelLabel(panel: HandoutPanel): string {
    const sameStep = allPanels.filter(({ number }) => number === panel.number);
    return `${panel.number}${sameStep.length > 1 ? String.fromCharCode(97 + sameStep.indexOf(panel)) : ''}`;
  }

  const pages: string[][] = [[]];
  /** Where the pictures after the page's latest question begin. */
  let rowsStart = 0;
  for (const { index, scriptQuestion, experiment } of steps.filter(({ film }) => film !== null)) {
    const page = pages.at(-1) ?? [];
    page.push(
      ...(panels[index] ?? []).map((stepPanel) => renderPanel(getPanelLabel(stepPanel), stepPanel)),
    );
    const asked = experiment
      ? html(
          'div.question',
          text('h3', labels.experiment),
          ...experiment.tasks.map((line) => text('p', line)),
        )
      : scriptQuestion && renderQuestion(getQuestionTitle(scriptQuestion), scriptQuestion, script);
    if (asked === null) continue;
    // Keep a question with the last row of pictures: beside one, or below two.
    const pictureCount = page.length - rowsStart;
    const row = page.splice(
      figure.choicesPlacement === 'beside' && pictureCount % 2 === 0 ? -2 : -1,
    );
    page.push(html('div.asking', ...row, asked));
    if (!experiment || !savings.has('experimentPages')) pages.push([]);
    rowsStart = pages.at(-1)?.length ?? 0;
  }
  const sections = pages
    .filter((page) => page.length > 0)
    .map((page) => html('section', html(`div.stills ${figure.choicesPlacement}`, ...page)));
  const answerKey = questions.map((question) =>
    renderAnswer(getQuestionTitle(question), question, script),
  );
  for (const { experiment, clauses } of steps) {
    if (experiment === undefined) continue;
    const heading = text('h3', [labels.experiment, ...clauses].join(' · '));
    answerKey.push(
      html(
        'div.answer',
        heading,
        html('ol', html('li.right', text('b', '✓'), text('p', experiment.answers.join(' ')))),
      ),
    );
  }
  const ending = renderReview(script, savings) + renderFooter(script, url);
  // The answers never share a page with a question.
  const follows = savings.has('answersPage') && rowsStart === 0 && pages.at(-1)?.length !== 0;
  const closing =
    answerKey.length > 0
      ? html(
          follows ? 'section.follows' : 'section',
          text('h2', labels.answers),
          ...answerKey,
          ending,
        )
      : ending;
  return [
    html(
      'header',
      text('h1', scenario.title[lang]),
      text('p', hasKey && questions.length > 0 ? labels.instructions : 'Orrery'),
    ),
    ...sections,
    hasKey ? closing : renderFooter({ takeaway: '', lang }, url),
  ].join('\n');
}

/** The picture at a step's end, with all of the step's clauses. */
function keepLastPanel(panels: readonly HandoutPanel[]): HandoutPanel[] {
  const currentText = panels.map((panel) => panel.currentText).join(' ');
  return panels.slice(-1).map((panel) => ({ ...panel, earlierText: '', currentText }));
}

/** A table that is never split across pages. */
export interface GridEntry {
  readonly caption: string;
  /** The first row and each row's first cell are headings. A short row's last cell takes the rest. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly ListEntry[];
}

/** A plain line, a grid, a statement with the words that lead to it, or a question. */
export type ListEntry =
  | string
  | GridEntry
  | { readonly lead: string; readonly statement: string }
  | { readonly name: string; readonly question: string; readonly options: readonly string[] };

/** A heading, some entries and a link, for what has no pictures. */
export function buildListHandout(
  title: string,
  entries: readonly ListEntry[],
  url: string,
  lang: LessonScript['lang'],
): Handout {
  const markup = html(
    'div.list',
    html('header', text('h1', title)),
    ...entries.map((entry) => renderEntry(entry, lang)),
    renderFooter({ takeaway: '', lang }, url),
  );
  return finishHandout({ title, lang, markup, styles: '', charsByFont: new Map() });
}

/** A page of its own, which an instructor can leave out. */
export function buildAnswerKey(entries: readonly ListEntry[], lang: LessonScript['lang']): Handout {
  const title = exportTexts[lang].handoutPage.answers;
  const markup = html(
    'section',
    text('h2', title),
    ...entries.map((entry) => renderEntry(entry, lang)),
  );
  return finishHandout({ title, lang, markup, styles: '', charsByFont: new Map() });
}

function renderEntry(entry: ListEntry, lang: LessonScript['lang']): string {
  if (typeof entry === 'string') return text('p', entry);
  if ('question' in entry) return renderQuestion(entry.name, entry, { lang });
  if ('rows' in entry) return renderGrid(entry, lang);
  return html('div.entry', text('p.before', entry.lead), text('p', entry.statement));
}

function renderGrid({ caption, rows, notes }: GridEntry, lang: LessonScript['lang']): string {
  const [head = [], ...body] = rows;
  function renderRow([heading = '', ...cells]: readonly string[]): string {
    const lastSpan = head.length - cells.length;
    const renderCell = (cell: string, index: number) =>
      renderTag(
        'td',
        { colspan: index === cells.length - 1 ? lastSpan : 1 },
        escapeHtml(cell) || ' ',
      );
    return html('tr', text('th', heading), ...cells.map(renderCell));
  }
  const table = html(
    'table',
    html('thead', html('tr', ...head.map((heading) => text('th', heading)))),
    html('tbody', ...body.map(renderRow)),
  );
  return html(
    'div.grid',
    text('p', caption),
    table,
    ...notes.map((note) => renderEntry(note, lang)),
  );
}

function finishHandout({ title, lang, markup, styles, charsByFont }: Handout): Handout {
  const { fontFamily } = getComputedStyle(document.body);
  charsByFont.set(fontFamily, (charsByFont.get(fontFamily) ?? '') + markup.replace(/<[^>]*>/g, ''));
  return {
    title,
    lang,
    charsByFont,
    markup: renderTag('main', { class: 'handout', lang }, markup),
    styles: `${looks}\n.handout{font-family:${fontFamily}}\n${styles}`,
  };
}

/**
 * Renders each step's pictures. Inline styles become classes, because the page's CSP forbids them
 * in markup.
 */
async function renderPanels(script: LessonScript, job: ExportJob, prefix: string) {
  const draw = createOffscreenRenderer(job.signal, script.lang, true);
  const size = PICTURE_SIZES[script.figure.choicesPlacement];
  const bounds = {
    x: PICTURE_PADDING,
    y: 0,
    width: size.width - 2 * PICTURE_PADDING,
    height: size.height,
  };
  const total = script.steps.flatMap(({ film }) =>
    film === null ? [] : getKeyframeTimes(film),
  ).length;
  // Crop the padding in part, and every edge, because printers draw a hairline where backgrounds share an edge.
  const viewBox = `12 2 ${size.width - 24} ${size.height - 4}`;
  const charsByFont = new Map<string, string>();
  const classes = new Map<string, string>();
  const styleToClass = (_: string, style: string) =>
    ` class="${classes.get(style) ?? classes.set(style, `${prefix}s${classes.size}`).get(style)}"`;
  const panels = script.steps.map((): HandoutPanel[] => []);
  let doneCount = 0;
  for (const { index, film, clauses } of script.steps) {
    let clauseCount = 0;
    for (const frame of film === null
      ? []
      : getKeyframeTimes(film).map((millis) => film.getFrame(millis))) {
      doneCount += 1;
      job.reportProgress(doneCount, total);
      if (frame.shownClauses === clauseCount && !frame.isOver) continue;
      await nextTask();
      const capture = await captureSvgContent(
        draw(
          <div className="slide">
            <SlideFigure
              script={script}
              index={index}
              sceneFrame={frame}
              size={size}
              bounds={bounds}
              variant="projector"
              reducedMotion={true}
            />
          </div>,
        ),
      );
      // A figure may begin empty. The clause then goes with the next picture.
      if (!frame.isOver && !capture.marks.includes('<text')) continue;
      for (const [family, chars] of capture.charsByFont)
        charsByFont.set(family, (charsByFont.get(family) ?? '') + chars);
      const marks = capture.marks.replace(/<[^>]*>/g, (startTag) =>
        startTag
          .replace(/( id="|url\(#)d/g, `$1${prefix}p${doneCount}d`)
          .replace(/ style="([^"]*)"/, styleToClass),
      );
      const clauseText = clauses.slice(clauseCount, frame.shownClauses).join(' ');
      const svgAttributes = { viewBox, role: 'img', 'aria-label': clauseText };
      panels[index]?.push({
        number: getStepPosition(script.scenario, index).number,
        picture: renderTag('svg', svgAttributes, marks),
        earlierText: clauses.slice(0, clauseCount).join(' '),
        currentText: clauseText,
      });
      ({ shownClauses: clauseCount } = frame);
    }
  }
  const styles = [...classes].map(([style, name]) => `.${name}{${style}}`).join('\n');
  return { panels, styles, charsByFont };
}

function renderPanel(label: string, { picture, earlierText, currentText }: HandoutPanel): string {
  const sentence = html('p', text('span.before', earlierText), ' ', escapeHtml(currentText));
  return html('figure', html('figcaption', text('b', label), sentence), picture);
}

function renderQuestion(
  name: string,
  { question, options }: Pick<ScriptQuestion, 'question' | 'options'>,
  { lang }: Pick<LessonScript, 'lang'>,
): string {
  const items = options.map((option, i) =>
    html('li', text('b', String(i + 1)), text('span', option)),
  );
  return html(
    'div.question',
    text('h3', name),
    text('p', question),
    options.length > 0
      ? html('ol', ...items)
      : text('p.blank', exportTexts[lang].handoutPage.circleAnswer),
  );
}

/** Lists the correct answer and explains each option. */
function renderAnswer(
  name: string,
  { figureQuestion, question, options, answer, formatText }: ScriptQuestion,
  { lang }: LessonScript,
): string {
  const renderLine = (kind: string, mark: string, optionText: string, reason = '') =>
    html(
      `li.${kind}`,
      text('b', mark),
      html('p', text('span', optionText), ' ', escapeHtml(formatText(reason))),
    );
  const explanation = findMatchingVariant(figureQuestion.explain, answer?.facts ?? {})?.text[lang];
  const lines: string[] = [];
  if (figureQuestion.kind === 'choice' && answer?.kind === 'choice')
    figureQuestion.options.forEach(({ because }, i) => {
      const optionText = options[i] ?? '';
      if (i === answer.option)
        lines.unshift(renderLine('right', `✓ ${i + 1}`, optionText, explanation));
      else
        lines.push(
          renderLine(
            'wrong',
            `✗ ${i + 1}`,
            optionText,
            (because ?? figureQuestion.because)?.[lang],
          ),
        );
    });
  else if (figureQuestion.kind === 'entity' && answer?.kind === 'entity') {
    const correctName = answer.entity.slice(answer.entity.lastIndexOf('/') + 1);
    const formatEntity = (entityName: string) =>
      figureQuestion.among === 'zone' ? `${lessonTexts[lang].zone} ${entityName}` : entityName;
    lines.push(renderLine('right', '✓', formatEntity(correctName), explanation));
    for (const [other, because] of Object.entries(figureQuestion.others))
      if (other !== correctName)
        lines.push(renderLine('wrong', '✗', formatEntity(other), because[lang]));
    if (figureQuestion.because !== null)
      lines.push(
        renderLine(
          'wrong',
          '✗',
          exportTexts[lang].handoutPage.otherOptions,
          figureQuestion.because[lang],
        ),
      );
  } else lines.push(renderLine('wrong', '–', exportTexts[lang].handoutPage.noAnswer));
  return html('div.answer', text('h3', `${name} · ${question}`), html('ol', ...lines));
}

/** "In a real cluster" and the summary. They follow the answers, which they would give away. */
function renderReview(
  { scenario, steps, lang, formatSummaryText }: LessonScript,
  savings: Savings,
): string {
  const labels = summaryTexts[lang];
  const { terms = [], references = [], misconception } = scenario.summary ?? {};
  const renderPart = (heading: string, items: readonly string[]) =>
    items.length === 0 ? '' : html('div.review', text('h3', heading), ...items);
  const renderBlocks = (label: BlockLabel) =>
    steps.flatMap(({ index, real }) =>
      real
        .filter((block) => block.label === label && !savings.has('commands'))
        .map(({ heading, title, command, lines }) => {
          const shown = savings.has('outputs') && command ? [] : lines;
          const rows = (savings.has('unmarkedLines') ? keepMarkedLines(shown) : shown).map(
            (line) => (line.isMarked ? text('b', line.text) : escapeHtml(line.text)),
          );
          const caption = [heading, title].filter(Boolean).join(' · ');
          return html(
            'div.real',
            text('b', String(getStepPosition(scenario, index).number)),
            caption && text('p', caption),
            html('pre', [...(command ? [text('b', `$ ${command}`)] : []), ...rows].join('\n')),
          );
        }),
    );
  const [claim, correction] = [misconception?.claim, misconception?.correction].map(
    (part) => part && formatSummaryText(part[lang]),
  );
  return [
    renderPart(labels.realCluster, renderBlocks('realCluster')),
    renderPart(labels.inSimulation, renderBlocks('inSimulation')),
    renderPart(labels.terms, terms.length > 0 ? [text('p', formatTerms(terms, lang))] : []),
    renderPart(
      labels.references,
      references.map(({ title, url }) =>
        html('p', escapeHtml(`${title[lang]}: `), renderTag('a', { href: url }, escapeHtml(url))),
      ),
    ),
    renderPart(
      labels.misconception,
      claim ? [text('p', `“${claim}” ${labels.inFact} ${correction}`)] : [],
    ),
  ].join('');
}

/** A link too long for a QR code is also too long to type, so it is only clickable. */
function renderFooter(
  { takeaway, lang }: Pick<LessonScript, 'takeaway' | 'lang'>,
  url: string,
): string {
  const labels = exportTexts[lang].handoutPage;
  const isShort = url.length <= MAX_QR_CHARS;
  const { size, path } = encodeQrPath(isShort ? url : '');
  const svgAttributes = {
    class: 'code',
    viewBox: `0 0 ${size} ${size}`,
    role: 'img',
    'aria-label': 'QR',
  };
  return html(
    'footer',
    html(
      'div',
      text('p.takeaway', takeaway),
      text('p', isShort ? labels.linkCaption : labels.tooLong),
      renderTag('a', { href: url }, escapeHtml(isShort ? url : `${url.slice(0, 60)}…`)),
      isLocalUrl(url) ? text('p', labels.localLinkWarning) : '',
    ),
    isShort ? renderTag('svg', svgAttributes, renderTag('path', { d: path })) : '',
  );
}

/** `selector` has the form `name.class`. The children are markup and are not escaped. */
function html(selector: string, ...children: readonly string[]): string {
  const [name = '', className] = selector.split('.');
  // HTML has no self-closing form for these elements.
  return renderTag(name, { class: className }, children.join('') || ' ');
}

function text(selector: string, content: string): string {
  return html(selector, escapeHtml(content));
}

/** Returns a single HTML file with embedded fonts, which fetches nothing and runs no scripts. */
export async function toStandaloneHtml({
  title,
  lang,
  markup,
  styles,
  charsByFont,
}: Handout): Promise<string> {
  const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src data:";
  const head = [
    renderTag('meta', { charset: 'utf-8' }),
    renderTag('meta', { 'http-equiv': 'Content-Security-Policy', content: policy }),
    renderTag('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
    text('title', title),
    html('style', PAGE_RULE, 'body{margin:0}', styles, await embedFonts(charsByFont)),
  ];
  return `<!doctype html>\n${renderTag('html', { lang }, html('head', ...head) + html('body', markup))}\n`;
}
