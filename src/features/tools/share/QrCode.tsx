/** QR codes, inline and full-screen. */

import './qrCode.css';
import { type KeyboardEvent, type ReactNode, useMemo, useState } from 'react';
import { encode } from 'uqr';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { findGlobalCommand, findLessonCommand } from '../../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { changeView } from '../../../store/store';
import { formatGroupedNumber } from '../../../worker/lessons/narration';
import { isLocalUrl, MAX_QR_CHARS, MAX_ROBUST_QR_CHARS } from '../../session/links/sharedLink';
import { CopyButton } from './CopyButton';
import { shareTexts } from './texts';

interface QrScreenProps {
  /** Empty while the link is being built. */
  readonly url: string;
  /** Describes the link's target, in the user's language. */
  readonly caption: string;
  /** False for the class's own link. */
  readonly offersClass?: boolean;
  readonly onClose: () => void;
  /** Extra content below the code. */
  readonly children?: ReactNode;
}

/**
 * A full-screen QR code, readable from the back row. It warns if the link is too long to scan or
 * works only on this computer. Escape, Q, a clicker's keys and the close button close it.
 */
export function QrScreen({ url, caption, offersClass = true, onClose, children }: QrScreenProps) {
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
  function onKeyDown(event: KeyboardEvent<HTMLDialogElement>): void {
    if (event.target instanceof HTMLInputElement && !event.key.startsWith('Page')) return;
    const command = findLessonCommand(event) ?? findGlobalCommand(event);
    // These keys pass through to the page, which handles keys again once the dialog is closed.
    const isPageCommand = command === 'present' || command === 'speaker';
    if (!isPageCommand && command !== 'qr' && command !== 'next' && command !== 'back') return;
    if (!isPageCommand) event.preventDefault();
    event.currentTarget.close();
  }
  return (
    <Modal
      className="qr-screen fullscreen"
      labelledBy="qr-line"
      onClose={onClose}
      onKeyDown={onKeyDown}
    >
      {(close) => (
        <>
          <QrCodeOrAdvice url={url} offersClass={offersClass} />
          <h2 id="qr-line" tabIndex={-1} data-first-focus="">
            {caption}
          </h2>
          {children}
          {isLocalUrl(url) && <p>{labels.localLinkWarning}</p>}
          <CloseButton onClick={close} />
        </>
      )}
    </Modal>
  );
}

interface AdviceProps {
  /** Empty while the link is being built. */
  readonly url: string;
  /** Names the link for screen readers. The default is the address. */
  readonly name?: string;
  readonly offersClass?: boolean;
}

/** The link's code or, if it would not scan, the other ways to get the link onto phones. */
export function QrCodeOrAdvice({ url, name = url, offersClass = true }: AdviceProps): ReactNode {
  const { store } = useOrrery();
  const labels = shareTexts[useOrreryState(({ view }) => view.lang)];
  const canLead = useOrreryState(({ view }) => view.role === 'own' || view.role === 'speaker');
  /** The address of the presenter's own page, which holds the long link. */
  const [typedUrl, setTypedUrl] = useState('');
  if (url.length <= MAX_QR_CHARS)
    return url !== '' && <QrCode text={url} label={labels.qrLabel(name)} />;
  const pageUrl = typedUrl.trim();
  const openClass = () =>
    changeView(store, { shareOpen: false, qrOpen: false, classroom: 'class' });
  return (
    <>
      {pageUrl !== '' && <QrCode text={pageUrl} label={labels.qrLabel(pageUrl)} />}
      <div className="qr-advice">
        {pageUrl === '' && (
          <p role="alert">
            {labels.qrTooLong(formatGroupedNumber(url.length), MAX_QR_CHARS)} {labels.qrFix}
          </p>
        )}
        <CopyButton text={url} label={labels.copy} />
        <input
          type="url"
          maxLength={MAX_QR_CHARS}
          aria-label={labels.qrCustomUrl}
          placeholder={labels.qrCustomUrl}
          value={typedUrl}
          onChange={({ target }) => setTypedUrl(target.value)}
        />
        {offersClass && canLead && pageUrl === '' && (
          <>
            <p>{labels.qrOrClass}</p>
            <button type="button" className="btn" onClick={openClass}>
              {labels.qrStartClass}
            </button>
          </>
        )}
      </div>
    </>
  );
}

/** The margin that the QR standard requires. */
const QUIET_ZONE_MODULES = 4;

/** Draws the code as one path rather than a thousand squares. */
function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { size, path } = useMemo(() => encodeQrPath(text), [text]);
  return (
    <svg
      className="qr"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} className="qr-paper" />
      <path d={path} className="qr-ink" />
    </svg>
  );
}

/** Returns the side length in modules and an SVG path of the dark modules. */
export function encodeQrPath(text: string): { readonly size: number; readonly path: string } {
  const ecc = text.length > MAX_ROBUST_QR_CHARS ? 'L' : 'M';
  const { data, size } = encode(text, { ecc, border: QUIET_ZONE_MODULES });
  const path = data.flatMap((row, y) =>
    row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])),
  );
  return { size, path: path.join('') };
}
