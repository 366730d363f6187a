/** Gives the names in a lesson's sentences the colors that their pods have in its picture. */

import { createContext, type RefObject, useEffect, useState } from 'react';
import { splitPodName } from '../../explain/podNames';
import { useOrreryState } from '../../hooks/useOrrery';

/** The class of each pod's and workload's tone. It is '' for a name that has had several. */
type NameTones = ReadonlyMap<string, string>;

const NO_TONES: NameTones = new Map();

export const NameTonesContext = createContext(NO_TONES);

/** Reads the tones from what is drawn, because each figure chooses its own. They last for the lesson. */
export function useDrawnNameTones(pageRef: RefObject<HTMLElement | null>): NameTones {
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const [drawn, setDrawn] = useState({ scenario, tones: NO_TONES });
  useEffect(() => {
    const page = pageRef.current;
    if (page === null) return;
    let tones = NO_TONES;
    const observer = new window.MutationObserver(() => {
      const known = tones;
      tones = addDrawnTones(known, page);
      if (tones !== known) setDrawn({ scenario, tones });
    });
    observer.observe(page, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [pageRef, scenario]);
  return drawn.scenario === scenario ? drawn.tones : NO_TONES;
}

function addDrawnTones(known: NameTones, page: Element): NameTones {
  let tones = known;
  for (const mark of page.querySelectorAll('.picture [data-entity^="pod/"]')) {
    const [tone] = /tone-w\d/.exec(mark.getAttribute('class') ?? '') ?? [];
    if (tone === undefined) continue;
    const pod = mark.getAttribute('data-entity')?.split('/')[2] ?? '';
    for (const name of [pod, splitPodName(pod).workload]) {
      const shared = (tones.get(name) ?? tone) === tone ? tone : '';
      if (tones.get(name) !== shared) tones = new Map(tones).set(name, shared);
    }
  }
  return tones;
}

/** `app=web` and `web.yaml` are one word each, and so no names. */
const WORD = /\w+(?:[-=/.:]\w+)*/g;

/** Splits a text so that the pieces at odd indexes are the names that have a tone. */
export function splitAtNames(text: string, tones: NameTones): string[] {
  const pieces: string[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(WORD)) {
    // A single letter is a name only by itself, as in a code span. In a sentence it may be "a".
    if (!tones.get(word) || (word.length === 1 && word !== text)) continue;
    pieces.push(text.slice(end, index), word);
    end = index + word.length;
  }
  return [...pieces, text.slice(end)];
}
