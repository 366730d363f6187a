import { type MouseEvent, type ReactNode, useMemo } from 'react';
import { formatLink } from '../../link/link';
import { circumstancesOf, linkOfShown, type Shown, storyOf } from '../../search/finds';
import { changeView } from '../../store/store';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';
import { useUrl } from '../sharing/sharedLink';
import { texts } from './findTexts';

interface Props {
  readonly shown: Shown;
  /** Further buttons. */
  readonly children: ReactNode;
}

/** A run that the search hands back, in words, and the ways into it. */
export function FoundRun({ shown, children }: Props) {
  const { store, address } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const link = useMemo(() => linkOfShown(shown), [shown]);
  const url = useUrl(link);
  const [copying, copy] = useCopy();
  const { deeds } = shown;

  async function open(event: MouseEvent): Promise<void> {
    // A new tab is the browser's business.
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const { view, run } = store.getState();
    const { figure, lesson } = shown.document;
    // Who comes from a lesson stays in its picture, where the find has one; Explore is one key away.
    // A hall hears the story from its beginning.
    const isTold = view.findOpen === 'lesson' && figure !== undefined && Array.isArray(lesson);
    const hash = await formatLink(
      isTold ? { ...link, view: { step: view.presenting ? 1 : lesson.length } } : link,
    );
    // From one find to the next, the way back stays the one to where the first was asked for.
    const from = run?.input.scenario.id === 'found' ? {} : { found: window.location.hash || '#/' };
    changeView(store, { findOpen: false, ledFrom: { ...view.ledFrom, ...from } });
    // An entry of its own, so that Back returns.
    if (window.location.hash !== hash) window.history.pushState(null, '', hash);
    // On a phone the way in here is at the foot of the page.
    window.scrollTo(0, 0);
    await address.open(hash, {});
  }

  return (
    <>
      {circumstancesOf(shown, lang).map((line) => (
        <p key={line} className="find-means">
          {line}
        </p>
      ))}
      {deeds.length === 0 && shown.near === 1 && <p className="find-means">{words.noDeeds}</p>}
      <ol className="find-deeds">
        {storyOf(shown, lang).map(({ at, kind, words }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two deeds may be the same, and none ever moves
          <li key={i} data-kind={kind}>
            <span className="mono">{printTime(at)}</span> <span>{words}</span>
          </li>
        ))}
      </ol>
      <p className="find-buttons">
        <a className="btn primary" href={url} data-next="" onClick={(event) => void open(event)}>
          {words.open}
        </a>
        <button type="button" className="btn" disabled={url === ''} onClick={() => copy(url)}>
          <span aria-live="polite">{words.copy[copying]}</span>
        </button>
        {children}
      </p>
    </>
  );
}
