import type { Parts } from '../components/contract';
import { writtenDuration } from '../components/values';
import type { Lang } from '../i18n/text';
import { runUntil } from '../kernel/run';
import { addToDigest, EMPTY_DIGEST, formatFingerprint } from '../kernel/traceDigest';
import type { Micros } from '../kernel/types';
import { compile } from '../scenario/compile';
import { lookUp } from '../scenario/outcome';
import type { Bilingual } from '../scenario/types';
import { circumstancesOf, FEW, type Shown, secondsOf, storyOf, texts } from './finds';
import type { Ready, Written } from './goals';
import { documentOf, type Search, scenarioOf } from './question';
import type { Trial } from './trials';

/** Turns a trial into the document, link position and lesson that show it. */

/** Writes a trial down, and plays it once more from that document as anybody will who opens it. */
export function shownOf({ plan, done, peak }: Trial, search: Search, parts: Parts): Shown {
  const { at, step, about, near } = peak;
  const plain = documentOf(search, plan);
  const own = Array.isArray(plain.timeline) ? plain.timeline : [];
  const added = done.filter((one) => one.at <= at).map(({ entry }) => entry);
  // Long enough to see what comes of it.
  const until = writtenDuration(Math.max(Math.ceil(at / 1e6) * 1e6 + 3e6, search.scenario.until));
  const document = { ...plain, until, timeline: [...own, ...added] };
  const scenario = scenarioOf(document);
  const { system, world } = compile({ scenario, seed: plan.seed, actions: [] }, parts);
  let digest = EMPTY_DIGEST;
  const there = runUntil(system, world, { step }, (event) => {
    digest = addToDigest(digest, event);
  });
  if (there.at !== at) throw new Error('a run that was found plays otherwise from its document');
  const timed = scenario.timeline.map(({ at, action }) => ({ at: at ?? 0, action }));
  const before = timed.slice(0, own.length).filter((one) => one.at <= at);
  const isTold = before.length <= FEW && scenario.timeline.every((one) => one.at !== null);
  const changed = Object.entries(plan.settings).filter(
    ([path, value]) => value !== lookUp(search.document, path),
  );
  const said = both((lang) => {
    const { nearest, tooShort } = texts[lang];
    const parts = peak.says.map((one) => one[lang]);
    if (near === 1) return parts.join('; ') || search.sentence;
    // Of what has to last, half the way is that it holds at all.
    if (search.goal.lasts > 0 && near >= 0.5) parts.push(tooShort);
    return parts.length === 0 ? nearest : `${nearest}: ${parts.join('; ')}`;
  });
  const shown: Shown = {
    ...{ document, at, step, about, near },
    says: said,
    setup: search.staged?.setup ?? null,
    fingerprint: formatFingerprint(digest),
    deeds: timed.slice(own.length),
    given: isTold ? before : null,
    settings: Object.fromEntries(changed),
  };
  return {
    ...shown,
    document: { ...document, ...tellingOf(shown, scenario.title, search.staged?.figure) },
  };
}

const both = (say: (lang: Lang) => string): Bilingual => ({ en: say('en'), ko: say('ko') });

/** Microseconds after a deed at which its step stops: at its own instant there is nothing to see yet. */
const SEEN = 100_000;
/** As many steps as a lesson may have, and as many letters as a text. */
const MOST = { steps: 20, letters: 2_000 };

/** Whoever opens its link reads the whole story at once, and can go through it with a clicker, a step for each instant. */
function tellingOf(shown: Shown, title: Bilingual, figure: Ready['figure']): Written {
  const linesOf = (lang: Lang) => [
    ...circumstancesOf(shown, lang).map((words) => ({ at: 0, words })),
    ...storyOf(shown, lang).map(({ at, words }) => ({ at, words: `${secondsOf(at)}: ${words}` })),
  ];
  const told = (between: string, at?: Micros) =>
    both((lang) =>
      linesOf(lang)
        .flatMap((line) => (at === undefined || line.at === at ? line.words : []))
        .join(between)
        // In a step, braces would name a fact.
        .replace(/[{}]/g, (brace) => (brace === '{' ? '(' : ')'))
        .slice(0, MOST.letters),
    );
  const stops = [...new Set(linesOf('en').map(({ at }) => at))].slice(-MOST.steps);
  const named = both((lang) => (shown.near < 1 ? texts[lang].notFound : '') + title[lang]);
  return {
    metadata: { name: 'found', title: named, summary: told('\n') },
    ...(figure && { figure: figure.name }),
    lesson: stops.map((at, i) => {
      const halfway = Math.floor(((stops[i + 1] ?? at) - at) / 2);
      // The first step shows the cluster as it is before anything is done.
      const stop = writtenDuration(at + (at === 0 ? halfway : Math.min(SEEN, halfway)));
      return {
        stop,
        say: told(' · ', at),
        ...(figure && (i === 0 ? { from: stop, show: figure.show } : { fly: figure.fly ?? [] })),
      };
    }),
  };
}
