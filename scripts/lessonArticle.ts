import { createHash } from 'node:crypto';
import { texts as lessonTexts } from '../src/app/lesson/lessonTexts';
import type { Lang } from '../src/i18n/text';
import type { QuestionAnswer } from '../src/player/types';
import type { Question, Scenario } from '../src/scenario/types';
import { escaped } from '../src/ui/escaped';
import { chooseFrom, type Facts, renderNarration } from '../src/ui/narration';
import type { LessonFacts } from './lessonFacts';

/** The page `s/ID/` of a shipped scenario: what chats show of its link, and what is read without JavaScript. */

export const CARD = { file: 'card.png', width: 1200, height: 630 } as const;

export interface Article {
  readonly scenario: Scenario;
  readonly facts: LessonFacts;
  /** Markup of its first picture. */
  readonly picture: Readonly<Record<Lang, string>>;
  /** Where the site is served, with its last slash; '' = not known. */
  readonly site: string;
  /** From the site's root. */
  readonly sheets: readonly string[];
}

/** The same on every page, with or without the last slash. Parameters of the window are moved back by `roleOf`. */
export const FORWARD = `var at = /^(.*\\/)s\\/([^/]+)(\\/|\\/index\\.html)?$/.exec(location.pathname);
var query = location.search;
if (location.hash === '#ko' && !/[?&]lang=/.test(query)) query += (query ? '&' : '?') + 'lang=ko';
if (at) location.replace(location.origin + at[1] + '#/s/' + at[2] + query);`;

const POLICY = [
  "default-src 'none'",
  `script-src 'sha256-${createHash('sha256').update(FORWARD).digest('base64')}'`,
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self'",
  "base-uri 'none'",
].join('; ');

const WORDS = {
  en: {
    answer: 'Show the answer',
    takeaway: 'To remember',
    minutes: (count: number) => `${count} min`,
    run: 'With JavaScript this page is a running model that you can stop, cut and rewind.',
    facts: 'Names and numbers in the text are those of its run.',
  },
  ko: {
    answer: '답 보기',
    takeaway: '기억할 것',
    minutes: (count: number) => `${count}분`,
    run: 'JavaScript를 켜면 멈추고, 끊고, 되감을 수 있는 모델이 이 자리에서 돌아가요.',
    facts: '글에 나오는 이름과 숫자는 그 실행에서 가져왔어요.',
  },
} as const;

/** Throws where a sentence names what its run does not have. */
function said(template: string, facts: Facts, lang: Lang): string {
  return renderNarration(template, facts, lang)
    .map((segment) => {
      if (segment.kind === 'missing') throw new Error(`no fact ${segment.name} for: ${template}`);
      const text = escaped(segment.text);
      return segment.kind === 'code' ? `<code>${text}</code>` : text;
    })
    .join('');
}

function rightOf(ask: Question, answer: QuestionAnswer, lang: Lang): string {
  if (answer.kind === 'entity') return answer.entity.slice(answer.entity.lastIndexOf('/') + 1);
  if (answer.kind === 'number') return `${answer.value} ${answer.unit}`;
  const picked = answer.kind === 'choice' ? [answer.option] : answer.order;
  return picked.map((i) => ('options' in ask ? ask.options[i]?.text[lang] : '')).join(' → ');
}

/** What a step tells after a question gives the answer away, so it is folded with it. */
function stepsOf({ scenario: { lesson }, facts }: Article, lang: Lang): string {
  const items: string[] = [];
  const sentenceOf = (i: number) => {
    const own = facts.steps[i] ?? {};
    return `<p>${said(chooseFrom(lesson[i]?.say ?? [], own)?.text[lang] ?? '', own, lang)}</p>`;
  };
  const isFolded = (i: number) => lesson[i]?.scene?.isAnswer === true && lesson[i - 1]?.ask != null;
  lesson.forEach(({ ask, scene }, i) => {
    const [own = {}, answer = null] = [facts.steps[i], facts.answers[i]];
    let html = isFolded(i) ? '' : sentenceOf(i);
    if (ask !== null && answer !== null) {
      const all = { ...own, ...answer.facts };
      const options = ('options' in ask ? ask.options : [])
        .map(({ text }) => `<li>${said(text[lang], own, lang)}</li>`)
        .join('');
      const why = chooseFrom(ask.explain, all)?.text[lang];
      html += `<div class="question"><p><b>${said(ask.question[lang], own, lang)}</b></p>
${options && `<ul>${options}</ul>`}
<details><summary>${WORDS[lang].answer}</summary><p class="right">${said(rightOf(ask, answer, lang), all, lang)}</p>
${isFolded(i + 1) ? sentenceOf(i + 1) : ''}${why === undefined ? '' : `<p>${said(why, all, lang)}</p>`}</details></div>`;
    }
    items.push(`${i > 0 && scene?.isAnswer === true ? items.pop() : ''}${html}`);
  });
  return items.length === 0 ? '' : `<ol>${items.map((one) => `<li>${one}</li>`).join('\n')}</ol>`;
}

function articleIn(article: Article, lang: Lang): string {
  const { scenario, facts, picture } = article;
  const { title, summary, minutes, closing, lesson } = scenario;
  const words = WORDS[lang];
  const other = lang === 'en' ? 'ko' : 'en';
  const last = (text: string) => said(text, facts.closing, lang);
  const end =
    closing &&
    `<h2>${words.takeaway}</h2><p class="takeaway">${last(closing.takeaway[lang])}</p>${closing.card ? `<p>${last(closing.card[lang])}</p>` : ''}`;
  return `<article id="${lang}" lang="${lang}">
<header><span>Orrery${lesson.length > 0 ? ` · ${words.minutes(minutes)}` : ''}</span><a href="#${other}" lang="${other}">${lessonTexts[lang].otherLang}</a></header>
<h1>${escaped(title[lang])}</h1>
<p class="lead">${said(summary[lang], {}, lang)}</p>
<figure role="img" aria-label="${escaped(title[lang])}">${picture[lang]}</figure>
${stepsOf(article, lang)}
${end ?? ''}
<footer>${words.run} ${lesson.length > 0 ? words.facts : ''}</footer>
</article>`;
}

export function pageOf(article: Article): string {
  const { scenario, site, sheets } = article;
  const title = escaped(scenario.title.en);
  const description = escaped(scenario.summary.en.replaceAll('`', ''));
  const here = site && escaped(`${site}s/${scenario.id}/`);
  const graph = {
    type: 'article',
    site_name: 'Orrery',
    title,
    description,
    ...(here && { url: here }),
    image: here + CARD.file,
    'image:type': 'image/png',
    'image:width': CARD.width,
    'image:height': CARD.height,
    'image:alt': title,
  };
  const twitter = { card: 'summary_large_image', title, description, image: graph.image };
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Orrery</title>
<meta name="description" content="${description}">
${[
  ...Object.entries(graph).map(([key, value]) => `<meta property="og:${key}" content="${value}">`),
  ...Object.entries(twitter).map(
    ([key, value]) => `<meta name="twitter:${key}" content="${value}">`,
  ),
  ...(here ? [`<link rel="canonical" href="${here}">`] : []),
].join('\n')}
<script>${FORWARD}</script>
<link rel="icon" href="../../icon.svg" type="image/svg+xml">
${sheets.map((sheet) => `<link rel="stylesheet" href="../../${sheet}">`).join('\n')}
</head>
<body>
<main class="reading">
${articleIn(article, 'en')}
${articleIn(article, 'ko')}
</main>
</body>
</html>
`;
}
