import { type MouseEvent, type ReactNode, useMemo } from 'react';
import { tellAction } from '../../components/list';
import { formatLink } from '../../link/link';
import { RULES } from '../../scenario/schema';
import { linkOfShown, type Shown, summarised } from '../../search/expedition';
import type { Written } from '../../search/goals';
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
  /** The document that it was made of. */
  readonly ground: Written;
  /** Further buttons. */
  readonly children: ReactNode;
}

/** A run that the search hands back, in words, and the ways into it. */
export function FoundRun({ shown, ground, children }: Props) {
  const { store, address } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const link = useMemo(
    () => linkOfShown(summarised(shown, (said) => circumstances(shown, ground, said))),
    [shown, ground],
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
      {circumstances(shown, ground, lang).map((line) => (
        <p key={line} className="find-means">
          {line}
        </p>
      ))}
      {deeds.length === 0 && shown.near === 1 && <p className="find-means">{words.noDeeds}</p>}
      <ol className="find-deeds">
        {deeds.map(({ at, action }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two deeds may be the same, and none ever moves
          <li key={i}>
            <span className="mono">{printTime(at)}</span> {tellAction(action, lang)}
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
function circumstances({ document, deeds, settings }: Shown, ground: Written, lang: Lang) {
  const words = texts[lang];
  const off = RULES.filter((rule) => settings[`cluster.etcd.rules.${rule}`] === false);
  const others = Object.entries(settings)
    .filter(([path]) => !off.some((rule) => path.endsWith(`.rules.${rule}`)))
    .map(([path, value]) => `${settingName(path, lang)}: ${valueWords(value, lang)}`);
  const hasOwn = deeds.length > 0 && Array.isArray(ground.timeline) && ground.timeline.length > 0;
  return [
    ...off.map((rule) => `${words.without} ${acting[lang].rule[rule]}`),
    [...others, words.seed(String(document.seed)), ...(hasOwn ? [words.besides] : [])].join(' · '),
  ];
}

function valueWords(value: unknown, lang: Lang): string {
  if (typeof value === 'boolean') return value ? texts[lang].isOn : texts[lang].isOff;
  const { min, max } = Object(value);
  return min !== undefined && max !== undefined ? texts[lang].range(min, max) : valuesText([value]);
}
