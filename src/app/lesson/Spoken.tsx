import { useCallback, useEffect, useRef, useState } from 'react';
import type { Lang } from '../../store/view';
import { useOrreryState } from '../../ui/orrery';
import { MarkTables } from '../shell/MarkTables';
import { useOutlines } from '../shell/outlines';
import { useScreen, useWatching } from './watching';

/** Milliseconds for which the stage has to stand still: options, verdict and figure come one after the other. */
const STILL = 200;
/** More things than these are not told unasked; all of them are in the picture, by name. */
const MOST = 4;

/**
 * What a screen reader hears behind the sentence, once a scene is over: the verdict, what can be answered, and what
 * has changed in the picture. It is read off the stage, so it cannot differ from what is seen, whatever the figure.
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
  const [said, setSaid] = useState({ step, lines: [] as readonly string[] });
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
      const lines = [verdictOn(from, lang), optionsOn(from, lang), picture];
      setSaid({ step, lines: lines.filter((line) => line !== '') });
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
    <div className="unseen" data-spoken>
      {said.step === step && said.lines.map((line) => <div key={line}>{line}</div>)}
      <MarkTables />
    </div>
  );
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
  const options = all(stage, '[data-option]:enabled').map(
    (option, i) => `${i + 1}: ${nameOf(option.querySelector(':scope > span') ?? option)}`,
  );
  return options.length === 0 ? '' : `${texts[lang].options} ${sentences(options)}`;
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
