/** Shares the run: as a story or a moment in a link, and from there as a video, a frame or a file. */

import './share.css';
import { type ComponentType, type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { Link } from '../../../protocols/link/link';
import { changeView } from '../../../store/store';
import {
  fitToQrCode,
  getLinkReach,
  isLocalUrl,
  toPreviewUrl,
  useMomentLink,
} from '../../session/links/sharedLink';
import { hasStory, useWholeStory, type WholeStory } from '../story/useWholeStory';
import { CopyButton } from './CopyButton';
import { FreeControls } from './FreeControls';
import { LinkOptions } from './LinkOptions';
import { toEmbedUrl, toIframeTag } from './markup';
import { QrCodeOrAdvice } from './QrCode';
import { ScenarioFile } from './ScenarioFile';
import { StoryEditor } from './StoryEditor';
import { useShareTexts } from './texts';
import { type SharedLink, useSharedLink } from './useSharedLink';

const OfflineStatus = lazyComponent(() => import('../../session/offline/OfflineStatus'));

export interface StoryExportProps {
  readonly story: WholeStory;
  /** The link to the story, and its name. */
  readonly url: string;
  readonly name: string;
}

/** What features that come after this one add to the dialog. */
interface ShareParts {
  readonly ExportList: ComponentType<{ readonly isVideoOnly?: boolean }>;
  readonly StoryExport: ComponentType<StoryExportProps>;
  readonly AddToTalk: ComponentType<{ readonly className?: string }>;
}

type SharePage = 'video' | 'embed' | 'qr' | 'files';

export default function ShareDialog({ parts }: { readonly parts: ShareParts }): ReactElement {
  const { store } = useOrrery();
  const texts = useShareTexts();
  const link = useMomentLink();
  const isStory = useOrreryState(hasStory);
  const [page, setPage] = useState<SharePage | null>(() => {
    const { shareOpen } = store.getState().view;
    return typeof shareOpen !== 'string' ? null : shareOpen === 'film' ? 'video' : 'files';
  });
  const title = page ? texts.pages[page] : isStory ? texts.storyTitle : texts.title;
  return (
    <Modal
      className={page === null && isStory ? 'share with-story' : 'share'}
      labelledBy="share-title"
      onClose={() => changeView(store, { shareOpen: false })}
    >
      {(close) => (
        <>
          <header className="share-head">
            {page !== null && (
              <button
                type="button"
                className="quiet"
                aria-label={texts.back}
                onClick={() => setPage(null)}
              >
                <span aria-hidden="true">←</span>
              </button>
            )}
            <h2 id="share-title">{title}</h2>
            <CloseButton onClick={close} />
          </header>
          {link === null && <p aria-busy="true">{texts.linkPending}</p>}
          {link === 'failed' && <p role="alert">{texts.linkFailed}</p>}
          {link !== null && link !== 'failed' && (
            <ShareBody moment={link} {...{ parts, page, isStory }} onOpen={setPage} />
          )}
        </>
      )}
    </Modal>
  );
}

interface BodyProps {
  readonly moment: Link;
  readonly parts: ShareParts;
  readonly isStory: boolean;
  readonly page: SharePage | null;
  readonly onOpen: (page: SharePage) => void;
}

function ShareBody({ moment, parts, isStory, page, onOpen }: BodyProps): ReactElement {
  const { ExportList, StoryExport, AddToTalk } = parts;
  const texts = useShareTexts();
  const shared = useSharedLink(moment);
  const story = useWholeStory();
  const canAddToTalk = useOrreryState(
    ({ place, run }) =>
      place.page === 'lesson' || (place.page === 'stage' && run?.input.now === undefined),
  );
  const { url, shownUrl, name } = shared;
  const reach = getLinkReach(shownUrl.length);
  const body = useRef<HTMLDivElement>(null);
  // The main button has the focus, so that L followed by Enter copies the link.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page has its own main button
  useEffect(() => {
    const { current } = body;
    const main = current?.querySelector<HTMLElement>('.primary');
    (main ?? current?.parentElement?.querySelector('button'))?.focus({ preventScroll: true });
  }, [page]);
  const renderButton = (target: SharePage, text = texts.pages[target], className = 'btn') => (
    <button type="button" className={className} onClick={() => onOpen(target)}>
      {text}
    </button>
  );
  return (
    <div ref={body} className="share-body" data-page={page ?? 'link'}>
      {page === null && isStory && <StoryEditor story={story} />}
      <div>
        <SecretWarning moment={moment} />
        {page === null && (
          <>
            <div className="share-actions">
              {reach.startsWith('file') && renderButton('files', texts.fileInstead, 'btn primary')}
              {reach !== 'fileOnly' && (
                <CopyButton text={url} label={texts.copy} isMain={reach !== 'fileFirst'} />
              )}
              {renderButton('video')}
              {reach !== 'fileOnly' && renderButton('embed')}
              {canAddToTalk && <AddToTalk className="btn" />}
              {renderButton('qr')}
              {renderButton('files')}
            </div>
            <LinkOptions moment={moment} shared={shared} />
          </>
        )}
        {page === 'video' &&
          (isStory ? <StoryExport {...{ story, url, name }} /> : <ExportList isVideoOnly />)}
        {page === 'embed' && <EmbedPage shared={shared} />}
        {page === 'qr' && <QrPage shared={shared} />}
        {page === 'files' && (
          <>
            <ScenarioFile />
            <ExportList />
            <OfflineLink />
          </>
        )}
        {page !== 'files' && isLocalUrl(shownUrl) && (
          <p className="share-local">{texts.localLinkWarning}</p>
        )}
      </div>
    </div>
  );
}

function SecretWarning({ moment }: { readonly moment: Link }): ReactElement | false {
  const texts = useShareTexts();
  const input = useOrreryState(({ run }) => run?.input);
  const { route } = moment;
  // The Secrets of a stored own app have made-up values.
  const isCustom = route.kind !== 'scenario' && !('storedAs' in route);
  const hasSecret = useMemo(
    () =>
      /kind\W{1,6}Secret\b|create secret/.test(
        JSON.stringify(isCustom ? input : input?.actions) ?? '',
      ),
    [input, isCustom],
  );
  return (
    hasSecret && (
      <p role="note">
        <b>{texts.secretWarning}</b>
      </p>
    )
  );
}

function EmbedPage({ shared }: { readonly shared: SharedLink }): ReactElement {
  const { embedUrl, name } = shared;
  const texts = useShareTexts();
  const forms = [
    [texts.embedTag, embedUrl && toIframeTag(embedUrl, name), texts.iframe],
    [texts.embedAddress, embedUrl && toEmbedUrl(embedUrl), texts.copyAddress],
  ] as const;
  return (
    <>
      <FreeControls shared={shared} />
      {forms.map(([label, text, button], index) => (
        <div key={label} className="share-embed">
          <label className="share-url">
            <span className="label">{label}</span>
            <textarea
              readOnly
              rows={3}
              value={text}
              className="mono"
              onFocus={(event) => event.currentTarget.select()}
            />
          </label>
          <CopyButton text={text} label={button} isMain={index === 0} />
        </div>
      ))}
    </>
  );
}

function QrPage({ shared: { appUrl, name } }: { readonly shared: SharedLink }): ReactElement {
  // A scanned code shows no preview, so it takes the shorter address.
  const preview = import.meta.env.DEV ? appUrl : toPreviewUrl(appUrl);
  const url = fitToQrCode(preview.length < appUrl.length ? preview : appUrl);
  return <QrCodeOrAdvice url={url} name={name} />;
}

function OfflineLink(): ReactElement {
  const { store } = useOrrery();
  return (
    <p className="share-foot">
      <button
        type="button"
        className="quiet"
        onClick={() => changeView(store, { shareOpen: false, offlineOpen: true })}
      >
        {useShareTexts().classroom}
      </button>
      <OfflineStatus />
    </p>
  );
}
