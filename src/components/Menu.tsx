/** A dropdown menu. */

import { type FocusEvent, type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';

const CONTROLS = '.menu-sheet :is(a[href], :is(input, select, textarea, button):enabled)';

interface MenuProps {
  readonly label: ReactNode;
  readonly title: string;
  readonly className?: string;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  readonly children: ReactNode;
}

/**
 * Built on <details>. It closes on Escape or when the focus leaves it. Opening focuses its first
 * control; Escape returns the focus to its button.
 */
export function Menu({ label, title, className = '', isOpen, onOpen, children }: MenuProps) {
  const ref = useRef<HTMLDetailsElement>(null);

  useEffect(() => {
    // The content may have focused one of its fields already.
    if (isOpen && !ref.current?.querySelector('.menu-sheet :focus'))
      listControls(ref.current, CONTROLS)[0]?.focus();
  }, [isOpen]);

  function onKeyDown(event: KeyboardEvent<HTMLDetailsElement>): void {
    if (!isOpen) return;
    if (event.key === 'Escape') {
      event.stopPropagation();
      ref.current?.querySelector('summary')?.focus();
      onOpen(false);
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      const next = findAdjacentControl(
        ref.current,
        event.target,
        event.key === 'ArrowDown' ? 1 : -1,
      );
      if (next === null) return;
      event.preventDefault();
      event.stopPropagation();
      next.focus();
    }
  }

  function onBlur(event: FocusEvent<HTMLDetailsElement>): void {
    // Switching to another window does not close the menu.
    if (!document.hasFocus() || event.currentTarget.contains(event.relatedTarget)) return;
    onOpen(false);
  }

  return (
    <details
      ref={ref}
      className={`menu ${className}`}
      aria-label={title}
      open={isOpen}
      onToggle={(event) => {
        if (event.currentTarget.open !== isOpen) onOpen(event.currentTarget.open);
      }}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      <summary title={title}>{label}</summary>
      {isOpen && (
        <div className="menu-sheet" tabIndex={-1}>
          {children}
        </div>
      )}
    </details>
  );
}

/** Returns null in fields, which handle the arrow keys themselves. */
function findAdjacentControl(
  menu: HTMLElement | null,
  from: EventTarget,
  step: 1 | -1,
): HTMLElement | null {
  if (menu === null || !(from instanceof HTMLElement)) return null;
  if (from.matches('select, textarea, input:not([type="checkbox"])')) return null;
  const controls = listControls(menu, `summary, ${CONTROLS}`);
  return controls[controls.indexOf(from) + step] ?? null;
}

function listControls(menu: HTMLElement | null, selector: string): HTMLElement[] {
  return [...(menu?.querySelectorAll<HTMLElement>(selector) ?? [])].filter(
    ({ offsetWidth }) => offsetWidth > 0,
  );
}
