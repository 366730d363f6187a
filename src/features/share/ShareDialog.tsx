import './share.css';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { Modal } from '../../components/Modal';
import { saveFile } from '../../components/saveFile';
import { lazyComponent } from '../../hooks/lazyModule';
import { useCopy } from '../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatGroupedNumber, formatRunTime } from '../../player/narration';
import type { Link } from '../../protocols/link/link';
import { changeView } from '../../store/store';
import { escapeHtml } from '../../viz/escapeHtml';
import {
  buildSharedLink,
  fitToQrCode,
  getLinkReach,
  hasChanges,
  isLocalUrl,
  MAX_QR_CHARS,
  toPreviewUrl,
  useLinkUrl,
  useMomentLink,
} from '../links/sharedLink';
import { QrCode } from './QrCode';
import { exportRunAsYaml, forkIntoBuilder } from './runAsFile';
import { type ShareKind, shareTexts } from './texts';

const SHARE_KINDS: readonly ShareKind[] = ['moment', 'run', 'file', 'along'];

const OfflineStatus = lazyComponent(() => import('../offline/OfflineStatus'));

interface DialogProps {
  /** The list of what can be exported, such as pictures and handouts. */
  readonly exportList: ReactNode;
}

/** Shares the current run as a link to this moment, a link to the whole run, or a file. */
export default function ShareDialog({ exportList }: DialogProps) {
  const { store } = useOrrery();
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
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
            <h2 id="share-title">{labels.title}</h2>
            <button type="button" className="quiet" aria-label={labels.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {link === null && <p aria-busy="true">{labels.linkPending}</p>}
          {link === 'failed' && <p role="alert">{labels.linkFailed}</p>}
          {link !== null && link !== 'failed' && <ShareTabs link={link} exportList={exportList} />}
          <p className="share-foot">
            <button
              type="button"
              className="quiet"
              onClick={() => changeView(store, { shareOpen: false, offlineOpen: true })}
            >
              {labels.classroom}
            </button>
            <OfflineStatus />
          </p>
        </>
      )}
    </Modal>
  );
}

function ShareTabs({ link, exportList }: DialogProps & { readonly link: Link }) {
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
  const isLesson = useOrreryState(({ place }) => place.page === 'lesson');
  // A touched lesson is shared as a moment of its branch.
  const lessonLabels = isLesson && link.view.t === undefined ? labels.inLesson : null;
  const isForFiles = useOrreryState(({ view }) => typeof view.shareOpen === 'string');
  const input = useOrreryState(({ run }) => run?.input);
  const isCustom = link.route.kind !== 'scenario';
  const hasSecret = useMemo(
    () =>
      /kind\W{1,6}Secret\b|create secret/.test(
        JSON.stringify(isCustom ? input : input?.actions) ?? '',
      ),
    [input, isCustom],
  );
  const [kind, setKind] = useState<ShareKind>(isForFiles ? 'along' : 'moment');
  const ref = useRef<HTMLDivElement>(null);
  // Focus the Copy button, so that L followed by Enter copies the link.
  useEffect(() => ref.current?.querySelector<HTMLElement>('.buttons .primary')?.focus(), []);
  return (
    <div ref={ref}>
      <fieldset className="segments">
        <legend className="sr-only">{labels.kindLabel}</legend>
        {SHARE_KINDS.map((option) => (
          <label key={option} className={kind === option ? 'chosen' : ''}>
            <input
              type="radio"
              name="share-what"
              checked={kind === option}
              onChange={() => setKind(option)}
            />
            <span>{lessonLabels?.whats[option] ?? labels.whats[option]}</span>
          </label>
        ))}
      </fieldset>
      <p className="hint-text share-about">{lessonLabels?.about[kind] ?? labels.about[kind]}</p>
      {hasSecret && (
        <p role="note">
          <b>{labels.secretWarning}</b>
        </p>
      )}
      {kind === 'along' ? (
        exportList
      ) : kind === 'file' ? (
        <FileBody />
      ) : (
        <LinkBody link={link} scope={kind} onFile={() => setKind('file')} />
      )}
    </div>
  );
}

/** Offers the scenario as a file, with the current branch's actions. */
function FileBody() {
  const { store, library } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const actionCount = useOrreryState(({ run }) => run?.input.actions.length ?? 0);
  const labels = shareTexts[lang];
  const [changes, setChanges] = useState(true);
  const [status, setStatus] = useState('');
  const name = `${id}.yaml`;

  async function download(): Promise<void> {
    saveFile(name, await exportRunAsYaml(store, library, changes), 'application/yaml');
  }

  return (
    <>
      <p className="share-file">
        <code>{name}</code>
        <code className="hint-text">{labels.runCommand(name)}</code>
      </p>
      {actionCount > 0 && (
        <fieldset className="share-include">
          <legend className="label">{labels.include}</legend>
          <label>
            <input
              type="checkbox"
              checked={changes}
              onChange={(event) => setChanges(event.currentTarget.checked)}
            />
            {labels.changes} ({actionCount})
          </label>
        </fieldset>
      )}
      <p className="buttons">
        <button
          type="button"
          className="btn primary"
          onClick={() => {
            download().then(
              () => setStatus(labels.saved(name)),
              () => setStatus(labels.fileFailed),
            );
          }}
        >
          {labels.download}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() =>
            void forkIntoBuilder(store, library, changes).catch(() => setStatus(labels.fileFailed))
          }
        >
          {labels.fork}
        </button>
      </p>
      <p className="hint-text" role="status">
        {status}
      </p>
    </>
  );
}

interface Props {
  readonly link: Link;
  readonly scope: 'moment' | 'run';
  readonly onFile: () => void;
}

/** Shows the link, where its length works, what it includes, and the formats to copy it in. */
function LinkBody({ link, scope, onFile }: Props) {
  const { lang, theme } = useOrreryState(({ view }) => view);
  const explicit = useOrreryState(({ place }) => ('explicit' in place ? place.explicit : null));
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang] ?? '');
  const labels = shareTexts[lang];
  const [changes, setChanges] = useState(true);
  const [withLang, setWithLang] = useState(explicit?.lang ?? false);
  const [withTheme, setWithTheme] = useState(explicit?.theme ?? false);
  const sharedLink = useMemo(
    () =>
      buildSharedLink(link, {
        scope,
        includesChanges: changes,
        lang: withLang ? lang : null,
        theme: withTheme ? theme : null,
      }),
    [link, scope, changes, withLang, withTheme, lang, theme],
  );
  const appUrl = useLinkUrl(sharedLink);
  // Static preview pages are not built in development.
  const url = import.meta.env.DEV ? appUrl : toPreviewUrl(appUrl);
  const reach = getLinkReach(url.length);
  const { t } = link.view;
  const name =
    scope === 'moment' && t !== undefined ? labels.moment(title, formatRunTime(t)) : title;
  return (
    <>
      <label className="share-url">
        <span className="label">{labels.link}</span>
        <textarea
          readOnly
          rows={4}
          value={url}
          className="mono"
          onFocus={(event) => event.currentTarget.select()}
        />
      </label>
      <p className={`share-length ${reach}`} role="status">
        {labels.length(formatGroupedNumber(url.length))} · <b>{labels.lengthAdvice[reach]}</b>
      </p>
      {isLocalUrl(url) && <p className="share-local">{labels.localLinkWarning}</p>}
      <fieldset className="share-include">
        <legend className="label">{labels.include}</legend>
        {hasChanges(link) && <Checkbox text={labels.changes} on={changes} onChange={setChanges} />}
        <Checkbox text={labels.lang} on={withLang} onChange={setWithLang} />
        <Checkbox
          text={labels.theme(labels.themes[theme])}
          on={withTheme}
          onChange={setWithTheme}
        />
      </fieldset>
      {reach === 'fileOnly' ? (
        <p className="buttons">
          <button type="button" className="btn primary" onClick={onFile}>
            {labels.fileInstead}
          </button>
        </p>
      ) : (
        <p className="buttons">
          {reach === 'fileFirst' && (
            <button type="button" className="btn primary" onClick={onFile}>
              {labels.fileInstead}
            </button>
          )}
          <CopyButton text={url} label={labels.copy} isMain={reach !== 'fileFirst'} />
          <CopyButton text={url && toMarkdownLink(url, name)} label={labels.markdown} />
          <CopyButton text={appUrl && toIframeTag(appUrl, name)} label={labels.iframe} />
        </p>
      )}
      <QrSection url={fitToQrCode(url)} name={name} />
    </>
  );
}

function Checkbox(props: {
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
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
  const [copyStatus, copy] = useCopy();
  // The link is built shortly after the dialog opens; an earlier click copies it as soon as it is
  // ready.
  const [isCopyPending, setCopyPending] = useState(false);
  useEffect(() => {
    if (!isCopyPending || props.text === '') return;
    setCopyPending(false);
    copy(props.text);
  });
  return (
    <button
      type="button"
      className={props.isMain === true ? 'btn primary' : 'btn'}
      onClick={() => setCopyPending(true)}
    >
      {copyStatus === 'idle' ? props.label : labels[copyStatus]}
      <span className="sr-only" role="status">
        {copyStatus === 'idle' ? '' : labels[copyStatus]}
      </span>
    </button>
  );
}

/** Shows the QR code of a short link, or explains that the link is too long. */
function QrSection({ url, name }: { readonly url: string; readonly name: string }) {
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
  const [isShown, setShown] = useState(false);
  if (url.length > MAX_QR_CHARS)
    return (
      <p className="hint-text">{labels.qrTooLong(formatGroupedNumber(url.length), MAX_QR_CHARS)}</p>
    );
  return (
    <div className="share-code">
      <button
        type="button"
        className="btn"
        aria-expanded={isShown}
        onClick={() => setShown(!isShown)}
      >
        {isShown ? `◂ ${labels.link}` : labels.qr}
      </button>
      {isShown && <QrCode text={url} label={labels.qrLabel(name)} />}
    </div>
  );
}

/**
 * Returns `[Network partitions and split brain, t = 4.106 s](…)`. Brackets would end the title, and the
 * other escaped characters are special in Markdown or, like `<` and `&`, in the resulting HTML.
 */
export function toMarkdownLink(url: string, title: string): string {
  return `[${title.replace(/\s+/g, ' ').replace(/[\\`*_[\]<>&~|$]/g, '\\$&')}](${url})`;
}

export function toIframeTag(url: string, title: string): string {
  const src = url.replace('#', '?mode=embed#');
  return `<iframe src="${escapeHtml(src)}" title="${escapeHtml(title)}" width="960" height="640" loading="lazy" allowfullscreen></iframe>`;
}
