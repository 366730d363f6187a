import type { ComponentProps, ReactElement } from 'react';
import { useOrreryState } from '../hooks/useOrrery';

const LABEL = { en: 'Close', ko: '닫기' };

/** The cross that closes a dialog or a notice. */
export function CloseButton(props: ComponentProps<'button'>): ReactElement {
  const label = LABEL[useOrreryState(({ view }) => view.lang)];
  return (
    <button type="button" className="quiet" aria-label={label} {...props}>
      <span aria-hidden="true">✕</span>
    </button>
  );
}
