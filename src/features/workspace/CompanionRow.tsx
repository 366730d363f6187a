import './companionRow.css';
import {
  type KeyboardEvent,
  type PropsWithChildren,
  type ReactElement,
  useRef,
  useState,
} from 'react';
import { useWorkspaceTexts } from './texts';

interface CompanionRowProps extends PropsWithChildren {
  /** Otherwise the companion is a table. */
  readonly isStatechart: boolean;
}

/**
 * Holds the picture's companion where there is no room beside the picture: as one row below it,
 * which a press unfolds. The sentence and the controls stay usable meanwhile.
 */
export function CompanionRow({ isStatechart, children }: CompanionRowProps): ReactElement {
  const texts = useWorkspaceTexts();
  const [isUnfolded, setUnfolded] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const name = isStatechart ? texts.tabs.statechart : texts.table;
  function foldOnEscape(event: KeyboardEvent<HTMLElement>): void {
    if (event.key !== 'Escape' || !isUnfolded || event.currentTarget.querySelector('dialog'))
      return;
    event.stopPropagation();
    setUnfolded(false);
    button.current?.focus();
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only observes the keys of the controls inside
    <div className="companion-row" data-unfolded={isUnfolded || undefined} onKeyDown={foldOnEscape}>
      <button
        ref={button}
        type="button"
        aria-label={name}
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        <span>{name}</span>
        <svg className="line-icon" viewBox="0 0 16 16" aria-hidden="true">
          <path d={isUnfolded ? 'm3 5 5 6 5-6' : 'm3 11 5-6 5 6'} />
        </svg>
      </button>
      {children}
    </div>
  );
}
