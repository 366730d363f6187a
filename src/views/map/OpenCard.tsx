/** The frame of a part that has only details and no small map: a node, or a component in a lab. */

import { createContext, type ReactElement, useEffect, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { showMainPanel } from '../../store/panelSelectors';
import { mapTexts } from './mapTexts';
import { getPartName, PartDetails, type PartDetailsProps } from './PartDetails';

/** The ID of the open node's kubelet. */
export const OpenNodeContext = createContext<string | undefined>(undefined);

export function OpenCard(props: PartDetailsProps): ReactElement {
  const { part, node } = props;
  const { store } = useOrrery();
  const texts = mapTexts[useOrreryState(({ view }) => view.lang)];
  const name = getPartName(props, texts);
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    // The mark that had the focus is gone. A card that a link opens leaves the focus alone.
    if (document.activeElement === document.body && navigator.userActivation?.isActive)
      ref.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={ref}
      className={`map-part tone-${part === 'node' ? 'kubelet' : part}`}
      aria-label={name}
      tabIndex={-1}
    >
      <header className="map-title-bar">
        <h2 translate="no">{name}</h2>
        <p>{part === 'node' ? texts.nodeJob : texts.jobs[part]}</p>
        <button
          type="button"
          className="opened-link"
          aria-label={texts.closeCard(name)}
          onClick={() => showMainPanel(store, 'cluster')}
        >
          {texts.close} ✕
        </button>
      </header>
      <OpenNodeContext value={node?.id}>
        <PartDetails {...props} />
      </OpenNodeContext>
    </section>
  );
}
