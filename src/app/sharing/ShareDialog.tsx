import './share.css';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Link } from '../../link/link';
import { changeView } from '../../store/store';
import { escaped } from '../../ui/escaped';
import { part } from '../../ui/later';
import { Modal } from '../../ui/Modal';
import { printNumber, printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { useCopy } from '../../ui/useCopy';
import { QrCode } from './QrCode';
import { fileOfRun, fork } from './runAsFile';
import {
  hasChanges,
  isLocal,
  QR_MAX,
  reachOf,
  sharedLink,
  useMomentLink,
  useUrl,
  withPreview,
} from './sharedLink';
import { texts, type What } from './texts';

const whats: readonly What[] = ['moment', 'run', 'file', 'along'];

const Readiness = part(() => import('../offline/Readiness'));
const TakeAlong = part(() => import('../exporting/TakeAlong'));

/** Passing on what is on the stage: as a link of this moment, of the whole run, or as a file. */
export default function ShareDialog() {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const link = useMomentLink();
  return (
    <Modal
      className="share"
      labelledBy="share-title"
      onClose={() => changeView(store, { shareOpen: false })}
    >
      {(close) => (
        <>
          <header className="share-head">
            <h2 id="share-title">{words.title}</h2>
            <button type="button" className="quiet" aria-label={words.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {link === null && <p aria-busy="true">{words.linkComing}</p>}
          {link === 'failed' && <p role="alert">{words.linkFailed}</p>}
          {link !== null && link !== 'failed' && <Forms link={link} />}
          <p className="share-foot">
            <button
              type="button"
              className="quiet"
              onClick={() => changeView(store, { shareOpen: false, offlineOpen: true })}
            >
              {words.classroom}
            </button>
            <Readiness />
          </p>
        </>
      )}
    </Modal>
  );
}

function Forms({ link }: { readonly link: Link }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const own = useOrreryState(({ place }) => place.page === 'lesson') ? words.inLesson : null;
  const isForFiles = useOrreryState(({ view }) => typeof view.shareOpen === 'string');
  const input = useOrreryState(({ run }) => run?.input);
  const isOwn = link.route.kind !== 'scenario';
  const hasSecret = useMemo(
    () =>
      /kind\W{1,6}Secret\b|create secret/.test(
        JSON.stringify(isOwn ? input : input?.actions) ?? '',
      ),
    [input, isOwn],
  );
  const [what, setWhat] = useState<What>(isForFiles ? 'along' : 'moment');
  const ref = useRef<HTMLDivElement>(null);
  // L and Enter copy the link.
  useEffect(() => ref.current?.querySelector<HTMLElement>('.buttons .primary')?.focus(), []);
  return (
    <div ref={ref}>
      <fieldset className="segments">
        <legend className="unseen">{words.what}</legend>
        {whats.map((each) => (
          <label key={each} className={what === each ? 'chosen' : ''}>
            <input
              type="radio"
              name="share-what"
              checked={what === each}
              onChange={() => setWhat(each)}
            />
            <span>{own?.whats[each] ?? words.whats[each]}</span>
          </label>
        ))}
      </fieldset>
      <p className="look share-about">{own?.about[what] ?? words.about[what]}</p>
      {hasSecret && (
        <p role="note">
          <b>{words.secret}</b>
        </p>
      )}
      {what === 'along' ? (
        <TakeAlong />
      ) : what === 'file' ? (
        <FileBody />
      ) : (
        <LinkBody link={link} what={what} onFile={() => setWhat('file')} />
      )}
    </div>
  );
}

/** The scenario as a document, with what was done in the branch on the stage. */
function FileBody() {
  const { store, library } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const count = useOrreryState(({ run }) => run?.input.actions.length ?? 0);
  const words = texts[lang];
  const [changes, setChanges] = useState(true);
  const [said, setSaid] = useState('');
  const name = `${id}.yaml`;

  async function download(): Promise<void> {
    save(name, await fileOfRun(store, library, changes), 'application/yaml');
  }

  return (
    <>
      <p className="share-file">
        <code>{name}</code>
        <code className="look">{words.run(name)}</code>
      </p>
      {count > 0 && (
        <fieldset className="share-include">
          <legend className="label">{words.include}</legend>
          <label>
            <input
              type="checkbox"
              checked={changes}
              onChange={(event) => setChanges(event.currentTarget.checked)}
            />
            {words.changes} ({count})
          </label>
        </fieldset>
      )}
      <p className="buttons">
        <button
          type="button"
          className="btn primary"
          onClick={() => {
            download().then(
              () => setSaid(words.saved(name)),
              () => setSaid(words.fileFailed),
            );
          }}
        >
          {words.download}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => void fork(store, library, changes).catch(() => setSaid(words.fileFailed))}
        >
          {words.fork}
        </button>
      </p>
      <p className="look" role="status">
        {said}
      </p>
    </>
  );
}

interface Props {
  readonly link: Link;
  readonly what: 'moment' | 'run';
  readonly onFile: () => void;
}

/** The link in full, how far it reaches, what it carries, and the forms in which it can be taken. */
function LinkBody({ link, what, onFile }: Props) {
  const { lang, theme } = useOrreryState(({ view }) => view);
  const explicit = useOrreryState(({ place }) => ('explicit' in place ? place.explicit : null));
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang] ?? '');
  const words = texts[lang];
  const [changes, setChanges] = useState(true);
  const [withLang, setWithLang] = useState(explicit?.lang ?? false);
  const [withTheme, setWithTheme] = useState(explicit?.theme ?? false);
  const shared = useMemo(
    () =>
      sharedLink(link, {
        what,
        changes,
        lang: withLang ? lang : null,
        theme: withTheme ? theme : null,
      }),
    [link, what, changes, withLang, withTheme, lang, theme],
  );
  const plain = useUrl(shared);
  // While developing no pages are built.
  const url = import.meta.env.DEV ? plain : withPreview(plain);
  const reach = reachOf(url.length);
  const { t } = link.view;
  const name = what === 'moment' && t !== undefined ? words.moment(title, printTime(t)) : title;
  return (
    <>
      <label className="share-url">
        <span className="label">{words.link}</span>
        <textarea
          readOnly
          rows={4}
          value={url}
          className="mono"
          onFocus={(event) => event.currentTarget.select()}
        />
      </label>
      <p className={`share-length ${reach}`} role="status">
        {words.length(printNumber(url.length))} · <b>{words.reach[reach]}</b>
      </p>
      {isLocal(url) && <p className="share-local">{words.local}</p>}
      <fieldset className="share-include">
        <legend className="label">{words.include}</legend>
        {hasChanges(link) && <Box text={words.changes} on={changes} onChange={setChanges} />}
        <Box text={words.lang} on={withLang} onChange={setWithLang} />
        <Box text={words.theme(words.themes[theme])} on={withTheme} onChange={setWithTheme} />
      </fieldset>
      {reach === 'fileOnly' ? (
        <p className="buttons">
          <button type="button" className="btn primary" onClick={onFile}>
            {words.fileInstead}
          </button>
        </p>
      ) : (
        <p className="buttons">
          {reach === 'fileFirst' && (
            <button type="button" className="btn primary" onClick={onFile}>
              {words.fileInstead}
            </button>
          )}
          <CopyButton text={url} label={words.copy} isMain={reach !== 'fileFirst'} />
          <CopyButton text={url && markdownOf(url, name)} label={words.markdown} />
          <CopyButton text={plain && iframeOf(plain, name)} label={words.iframe} />
        </p>
      )}
      <Code url={url} name={name} />
    </>
  );
}

function Box(props: {
  readonly text: string;
  readonly on: boolean;
  readonly onChange: (on: boolean) => void;
}) {
  return (
    <label>
      <input
        type="checkbox"
        checked={props.on}
        onChange={(event) => props.onChange(event.currentTarget.checked)}
      />
      {props.text}
    </label>
  );
}

function CopyButton(props: {
  readonly text: string;
  readonly label: string;
  readonly isMain?: boolean;
}) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [state, copy] = useCopy();
  // The link is written a moment after the dialog: who is quicker gets it as soon as it stands.
  const [isAsked, setAsked] = useState(false);
  useEffect(() => {
    if (!isAsked || props.text === '') return;
    setAsked(false);
    copy(props.text);
  });
  return (
    <button
      type="button"
      className={props.isMain === true ? 'btn primary' : 'btn'}
      onClick={() => setAsked(true)}
    >
      {state === 'idle' ? props.label : words[state]}
      <span className="unseen" role="status">
        {state === 'idle' ? '' : words[state]}
      </span>
    </button>
  );
}

/** The code of a short link; of a long one, why there is none. */
function Code({ url, name }: { readonly url: string; readonly name: string }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [isShown, setShown] = useState(false);
  if (url.length > QR_MAX)
    return <p className="look">{words.qrTooLong(printNumber(url.length), QR_MAX)}</p>;
  return (
    <div className="share-code">
      <button
        type="button"
        className="btn"
        aria-expanded={isShown}
        onClick={() => setShown(!isShown)}
      >
        {isShown ? `◂ ${words.link}` : words.qr}
      </button>
      {isShown && <QrCode text={url} label={words.qrLabel(name)} />}
    </div>
  );
}

/** A link in the forms in which others want it. */

/**
 * `[A leader without a majority, t = 4.106 s](…)`. Brackets in a title would end it, and the other signs mean
 * something to Markdown or, as `<` and `&`, to the HTML that it becomes.
 */
export function markdownOf(url: string, title: string): string {
  return `[${title.replace(/\s+/g, ' ').replace(/[\\`*_[\]<>&~|$]/g, '\\$&')}](${url})`;
}

export function iframeOf(url: string, title: string): string {
  const src = url.replace('#', '?mode=embed#');
  return `<iframe src="${escaped(src)}" title="${escaped(title)}" width="960" height="640" loading="lazy" allowfullscreen></iframe>`;
}
