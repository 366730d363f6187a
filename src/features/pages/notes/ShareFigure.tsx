/** The "Share this figure" button in the margin of the Notes page. */

import { type ReactElement, useState } from 'react';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { notesTexts } from './notesTexts';

interface Props {
  readonly section: string;
  /** The value of the link parameter `set`. */
  readonly setting: string;
  readonly lang: Lang;
}

/**
 * Copies a link that plays the figure with its current control values. If copying fails, it shows
 * the link.
 */
export function ShareFigure({ section, setting, lang }: Props): ReactElement {
  const { address } = useOrrery();
  const labels = notesTexts[lang];
  const [state, copy, hasFailed] = useCopy();
  const [shared, setShared] = useState({ setting: '', url: '' });

  async function makeUrl(): Promise<string> {
    const view = { trial: setting, lang };
    const url = await address.toUrl({ route: { kind: 'notes', section }, view });
    setShared({ setting, url });
    return url;
  }
  return (
    <>
      <button type="button" className="link" aria-live="polite" onClick={() => copy(makeUrl())}>
        {state === 'copied' ? labels.copied : labels.share}
      </button>
      {hasFailed && shared.setting === setting && (
        <p role="status">
          {labels.copyByHand} <code>{shared.url}</code>
        </p>
      )}
    </>
  );
}
