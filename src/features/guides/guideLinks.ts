/** Follows the links from one place in a guide to another. */

import { createContext, type RefObject, useEffect, useMemo, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { createLinkResolver, type LinkTarget } from '../../scenario/guides/linkTargets';
import type { OpenedLab } from '../labs/openLab';
import { scrollToText } from './newText';

/** Returns the function that follows a link of the open part, or null if it leads nowhere. */
type FindLinkAction = (address: string) => (() => void) | null;

export const GuideLinks = createContext<FindLinkAction>(() => null);

/** `root` holds the text of the open `part`. Returns the value for `GuideLinks`. */
export function useGuideLinks(
  root: RefObject<HTMLElement | null>,
  { lab, scenario }: OpenedLab,
  part: number,
  turnTo: (part: number) => void,
): FindLinkAction {
  const lang = useOrreryState(({ view }) => view.lang);
  const resolve = useMemo(
    () => createLinkResolver(lab.parts ?? [], scenario.title[lang], lang),
    [lab, scenario, lang],
  );
  // The target is shown once its part has been drawn.
  const [pending, setPending] = useState<LinkTarget | null>(null);
  useEffect(() => {
    if (pending?.part !== part || root.current === null) return;
    showTarget(root.current, pending);
    setPending(null);
  }, [root, pending, part]);
  return (address) => {
    const target = resolve(address, part);
    if (target === null) return null;
    return () => {
      if (target.part !== part) turnTo(target.part);
      setPending(target);
    };
  };
}

/** The focus moves too, because the link that had it may be gone. */
function showTarget(root: HTMLElement, { element }: LinkTarget): void {
  const candidates = [...root.querySelectorAll<HTMLElement>('[data-anchor]')].filter(
    ({ dataset }) => dataset.anchor === element?.anchor,
  );
  const target = candidates[element?.occurrence ?? 0] ?? root.querySelector('header');
  if (target === null) return;
  for (const fold of root.querySelectorAll('details')) fold.open ||= fold.contains(target);
  scrollToText(target);
  target.tabIndex = -1;
  target.focus({ preventScroll: true });
}
