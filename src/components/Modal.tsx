/** The modal dialog used throughout the app. */

import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useRef } from 'react';

interface Props {
  readonly className: string;
  /** The id of the heading. Use `label` if no heading is shown. */
  readonly labelledBy?: string;
  readonly label?: string;
  readonly onClose: () => void;
  readonly onKeyDown?: (event: KeyboardEvent<HTMLDialogElement>) => void;
  /** `close` restores the previous focus. */
  readonly children: (close: () => void) => ReactNode;
}

/**
 * A native dialog, so the browser provides the focus trap, Escape and the backdrop. Clicking
 * outside closes it.
 */
export function Modal({ className, labelledBy, label, onClose, onKeyDown, children }: Props) {
  const ref = useRef<HTMLDialogElement>(null);
  // No attribute opens a dialog as modal. Without `data-first-focus`, the browser focuses the first
  // focusable element.
  useEffect(() => {
    ref.current?.showModal();
    ref.current?.querySelector<HTMLElement>('[data-first-focus]')?.focus();
  }, []);
  const close = () => ref.current?.close();

  function closeFromOutside(event: MouseEvent<HTMLDialogElement>): void {
    // The content covers the whole dialog, so only a backdrop click targets the dialog itself.
    if (event.target === event.currentTarget) close();
  }

  return (
    <dialog
      ref={ref}
      className={`framed ${className}`}
      aria-labelledby={labelledBy}
      aria-label={label}
      // React bubbles the close event from a nested dialog.
      onClose={({ target }) => target === ref.current && onClose()}
      onClick={closeFromOutside}
      onKeyDown={onKeyDown}
    >
      <div className="inside">{children(close)}</div>
    </dialog>
  );
}
