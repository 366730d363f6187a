import { useCallback, useEffect, useRef, useState } from 'react';
import type { Lang } from '../../i18n/text';
import { MarkTables } from '../../ui/MarkTables';
import { useOrreryState } from '../../ui/orrery';
import { useOutlines } from '../../ui/outlines';
import { SLIDE } from '../../ui/size';
import { useAsked, useScreen, useWatching } from './watching';

/** Milliseconds for which the stage has to stand still: options, verdict and figure come one after the other. */
const STILL = 500;
/** The sentence goes before them: browsers hand on what comes close together in any order. */
const SOON = 100;
/** More things than these are not told unasked; all of them are in the picture, by name. */
const MOST = 4;

/**
 * What a screen reader hears behind the sentence, once a scene is over: the verdict, what has changed in the picture,
 * and what can be answered. It is read off the stage, so it cannot differ from what is seen, whatever the figure.
 * The outlines of less motion and the table of `T` are read off it too, and are fetched with this.
 */
export default function Spoken() {
  const lang = useOrreryState(({ view }) => view.lang);
  const step = useScreen((screen) => screen.step);
  const isOver = useScreen(({ state }) => state === 'over');
  const { screen } = useWatching().screening;
  useOutlines(
    useCallback(
      (onStill) =>
        screen.subscribe(({ shot }, old) => {
          if (shot !== old.shot && old.shot !== null) onStill();
        }),
      [screen],
    ),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: where a lesson scrolls, each step begins at its sentence.
  useEffect(() => {
    document.querySelector('.lesson-page.overlong')?.scrollIntoView();
  }, [step]);
  const asking = useAsked()?.state;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a phone's browser takes height, and a question's last option or its verdict would lie under the buttons.
  useEffect(() => {
    const list = document.querySelector('.overlong .options');
    if (list === null || innerHeight < SLIDE) return;
    const growth = new ResizeObserver(() => list.scrollIntoView({ block: 'nearest' }));
    growth.observe(list);
    return () => growth.disconnect();
  }, [asking, step, isOver]);
  const [said, setSaid] = useState({ step, lang, lines: [] as readonly string[] });
  /** What the picture held when it was last told of. */
  const known = useRef<readonly string[]>([]);
  useEffect(() => {
    const stage = document.getElementById('stage');
    if (!isOver || stage === null) return;
    const before = new Set(known.current);
    let picture = '';
    function read(from: Element): void {
      const names = namesIn(from);
      known.current = names;
      // Once for a step: what one selects afterwards speaks in its card.
      picture ||= pictureOf(names, before, lang);
      const parts = [verdictOn(from, lang), picture, optionsOn(from, lang), endOn(from)];
      setSaid((old) => ({
        step,
        lang,
        lines: withNews(old.step === step && old.lang === lang ? old.lines : [], parts),
      }));
    }
    let timer = setTimeout(read, STILL, stage);
    const observer = new MutationObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(read, STILL, stage);
    });
    observer.observe(stage, { childList: true, subtree: true });
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, [step, isOver, lang]);
  return (
    <>
      <Echo />
      <div className="unseen" data-spoken>
        {said.step === step && said.lines.map((line) => line && <div key={line}>{line}</div>)}
        <MarkTables />
      </div>
    </>
  );
}

/** What is new becomes one line, in the place of its first part: lines that come together are heard in any order. */
function withNews(lines: readonly string[], parts: readonly string[]): readonly string[] {
  const news = parts.filter((part) => part !== '' && !lines.some((line) => line.includes(part)));
  return parts.map((part, i) => (part === news[0] ? news.join(' ') : (lines[i] ?? '')));
}

/** Milliseconds after which a screen reader has taken the echo; who reads the page then finds the sentence once. */
const ECHO = 10_000;

/**
 * The sentence, and later its question, as plain text. From the sentence itself a screen reader would take the words
 * that can be pressed apart: "A is one running copy. Pod."
 */
function Echo() {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const echo = place.current;
    const say = echo?.parentElement?.querySelector('.say');
    if (echo == null || say == null) return;
    const told = new WeakSet<Node>();
    function read(): void {
      const first = say?.firstElementChild;
      if (first != null && !told.has(first)) echo?.replaceChildren();
      for (const sentence of say?.querySelectorAll<HTMLElement>(':scope > p') ?? []) {
        const clauses = told.has(sentence) ? [] : [...sentence.childNodes];
        const asks = sentence.querySelector('.asks:not(.later)');
        const parts = clauses.filter((one) => !(one instanceof Element && one.matches('.asks')));
        if (asks !== null && !told.has(asks)) parts.push(asks);
        told.add(sentence).add(asks ?? sentence);
        if (parts.length === 0) continue;
        const line = Object.assign(document.createElement('div'), {
          lang: sentence.lang,
          // Orca drops as a duplicate what equals, to the letter, the text that was added last.
          textContent: `${parts.map((one) => one.textContent).join('')}\u00a0`,
        });
        echo?.append(line);
        setTimeout(() => line.remove(), ECHO);
      }
    }
    // A region that comes with its words is not heard.
    let timer = setTimeout(read, SOON);
    const observer = new MutationObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(read, SOON);
    });
    observer.observe(say, { childList: true, subtree: true });
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, []);
  return <div ref={place} className="unseen" data-echo />;
}

const all = (inside: Element, selectors: string) => [...inside.querySelectorAll(selectors)];
const nameOf = (one: Element) =>
  (one.getAttribute('aria-label') ?? one.textContent).replace(/\s+/g, ' ').trim();
const sentences = (parts: readonly string[]) =>
  parts.map((part) => (/[.?!]$/.test(part) ? part : `${part}.`)).join(' ');

/** The drawings' captions first, then their things. */
function namesIn(stage: Element): readonly string[] {
  const named = ['.picture svg[aria-label]', '.picture svg [role="button"][aria-label]'];
  return [...new Set(named.flatMap((selectors) => all(stage, selectors).map(nameOf)))];
}

function pictureOf(names: readonly string[], before: ReadonlySet<string>, lang: Lang): string {
  const news = names.filter((name) => !before.has(name));
  if (news.length === 0) return '';
  const more = news.length > MOST ? [texts[lang].more(news.length - MOST)] : [];
  return `${texts[lang].picture} ${sentences([...news.slice(0, MOST), ...more])}`;
}

function optionsOn(stage: Element, lang: Lang): string {
  // Without the mark of one's own vote, which a second vote takes back.
  const options = all(stage, '[data-option]:enabled').map(
    (option, i) =>
      `${i + 1}: ${nameOf(option.querySelector(':scope > span') ?? option).replace(`, ${option.querySelector('em')?.textContent}`, '')}`,
  );
  return options.length === 0 ? '' : `${texts[lang].options} ${sentences(options)}`;
}

/** What is offered behind the last step. */
function endOn(stage: Element): string {
  return sentences(all(stage, '.end h2').map(nameOf));
}

function verdictOn(stage: Element, lang: Lang): string {
  const { right, wrong } = texts[lang];
  const earlier = stage.querySelector('.earlier-guess');
  if (earlier !== null) {
    const isRight = earlier.querySelector('[data-right="true"]') !== null;
    return sentences([isRight ? right : wrong, nameOf(earlier).replace(/^[✓✗] /, '')]);
  }
  const [it] = all(stage, '.option.was > span');
  if (it === undefined) return '';
  const [mine] = all(stage, '.option:has(em) > span');
  if (mine === undefined) return sentences([nameOf(it)]);
  return sentences(mine === it ? [right, nameOf(it)] : [wrong, nameOf(mine), nameOf(it)]);
}

export const texts = {
  en: {
    right: 'Right.',
    wrong: 'Wrong.',
    options: 'You can answer',
    picture: 'In the picture:',
    more: (count: number) => `And ${count} more`,
  },
  ko: {
    right: '맞았어요.',
    wrong: '틀렸어요.',
    options: '고를 수 있는 답',
    picture: '그림:',
    more: (count: number) => `그 밖에 ${count}개`,
  },
} as const;
