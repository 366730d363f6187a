import './qrCode.css';
import { type KeyboardEvent, type ReactNode, useMemo, useState } from 'react';
import { encode } from 'uqr';
import { anywhereCommandFor, lessonCommandFor } from '../../ui/keymap';
import { Modal } from '../../ui/Modal';
import { printNumber } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { isLocal, QR_MAX } from './sharedLink';
import { texts } from './texts';

interface QrScreenProps {
  /** '' = it is still being written. */
  readonly url: string;
  /** What the code leads to, in the viewer's language. */
  readonly line: string;
  readonly onClose: () => void;
  /** What else stands under it. */
  readonly children?: ReactNode;
}

/**
 * A code as large as the screen, for the last row. It says so when the link is too long to scan or opens on this
 * computer only. Escape, Q, a clicker's keys and its button close it.
 */
export function QrScreen({ url, line, onClose, children }: QrScreenProps) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  /** An address of the presenter's own, which leads to a link that is too long. */
  const [own, setOwn] = useState('');
  const isTooLong = url.length > QR_MAX;
  const coded = isTooLong ? own.trim() : url;
  function onKeyDown(event: KeyboardEvent<HTMLDialogElement>): void {
    if (event.target instanceof HTMLInputElement && !event.key.startsWith('Page')) return;
    const command = lessonCommandFor(event) ?? anywhereCommandFor(event);
    // These go on to the page, which hears keys again once the dialog is closed.
    const isOfPage = command === 'present' || command === 'speaker';
    if (!isOfPage && command !== 'qr' && command !== 'next' && command !== 'back') return;
    if (!isOfPage) event.preventDefault();
    event.currentTarget.close();
  }
  return (
    <Modal
      className="qr-screen whole-screen"
      labelledBy="qr-line"
      onClose={onClose}
      onKeyDown={onKeyDown}
    >
      {(close) => (
        <>
          {coded !== '' && <QrCode text={coded} label={words.qrLabel(coded)} />}
          {isTooLong && coded === '' && (
            <p role="alert">
              {words.qrTooLong(printNumber(url.length), QR_MAX)} {words.qrRemedy}
            </p>
          )}
          {isTooLong && (
            <input
              type="url"
              maxLength={QR_MAX}
              aria-label={words.qrOwn}
              placeholder={words.qrOwn}
              value={own}
              onChange={({ target }) => setOwn(target.value)}
            />
          )}
          <h2 id="qr-line" tabIndex={-1} data-first-focus="">
            {line}
          </h2>
          {children}
          {isLocal(coded || url) && <p>{words.local}</p>}
          <button type="button" className="quiet" aria-label={words.close} onClick={close}>
            <span aria-hidden="true">✕</span>
          </button>
        </>
      )}
    </Modal>
  );
}

/** Modules of quiet around the code that the standard asks for. */
const QUIET = 4;

/** One path: a code is a picture, not a thousand squares. */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { size, path } = useMemo(() => codeOf(text), [text]);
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

/** Its side in modules, and the dark ones. */
export function codeOf(text: string): { readonly size: number; readonly path: string } {
  const { data, size } = encode(text, { ecc: 'M', border: QUIET });
  const path = data.flatMap((row, y) =>
    row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])),
  );
  return { size, path: path.join('') };
}
