import { type MouseEvent, type ReactNode, useMemo } from 'react';
import { formatLink } from '../../link/link';
import { RULES } from '../../scenario/schema';
import { linkOfShown, type Shown, storyOf, summarised } from '../../search/expedition';
import { changeView } from '../../store/store';
import type { Lang } from '../../store/view';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';
import { texts as acting } from '../acting/texts';
import { useUrl } from '../sharing/sharedLink';
import { settingName, texts } from './findTexts';
import { valuesText } from './wish';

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
  const link = useMemo(
    () => linkOfShown(summarised(shown, (said) => circumstances(shown, said))),
    [shown],
  );
  const url = useUrl(link);
  const [copying, copy] = useCopy();
  const { deeds } = shown;

  async function open(event: MouseEvent): Promise<void> {
    // A new tab is the browser's business.
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const hash = await formatLink(link);
    changeView(store, { findOpen: false });
    // An entry of its own, so that Back returns.
    if (window.location.hash !== hash) window.history.pushState(null, '', hash);
    // On a phone the way in here is at the foot of the page.
    window.scrollTo(0, 0);
    await address.open(hash, {});
  }

  return (
    <>
      {circumstances(shown, lang).map((line) => (
        <p key={line} className="find-means">
          {line}
        </p>
      ))}
      {deeds.length === 0 && shown.near === 1 && <p className="find-means">{words.noDeeds}</p>}
      <ol className="find-deeds">
        {storyOf(shown, lang).map(({ at, words, isGiven }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two deeds may be the same, and none ever moves
          <li key={i} data-given={isGiven || undefined}>
            <span className="mono">{printTime(at)}</span> {words}
          </li>
        ))}
        <li>
          <span className="mono">{printTime(shown.at)}</span>{' '}
          <b>{shown.says?.[lang] ?? words.nearestInstant}</b>
        </li>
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

/** What it has otherwise than the document that it was made of, as lines. */
function circumstances({ document, given, settings }: Shown, lang: Lang) {
  const words = texts[lang];
  const off = RULES.filter((rule) => settings[`cluster.etcd.rules.${rule}`] === false);
  const others = Object.entries(settings)
    .filter(([path]) => !off.some((rule) => path.endsWith(`.rules.${rule}`)))
    .map(([path, value]) => `${settingName(path, lang)}: ${valueWords(value, lang)}`);
  return [
    ...off.map((rule) => `${words.without} ${acting[lang].rule[rule]}`),
    [...others, words.seed(String(document.seed)), ...(given === null ? [words.besides] : [])].join(
      ' · ',
    ),
  ];
}

function valueWords(value: unknown, lang: Lang): string {
  if (typeof value === 'boolean') return value ? texts[lang].isOn : texts[lang].isOff;
  const { min, max } = Object(value);
  return min !== undefined && max !== undefined ? texts[lang].range(min, max) : valuesText([value]);
}
