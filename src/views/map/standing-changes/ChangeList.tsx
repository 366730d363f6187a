/**
 * A popover that lists all standing changes (changes to the cluster that are still in effect), each
 * as a button that reverses it. A count on the map, such as "+2", opens it.
 */

import { type ReactElement, useContext } from 'react';
import type { MarkedChange } from '../../../explain/standing-changes/standingChange';
import { TouchContext } from '../../../hooks/touchContext';
import { useOrreryState } from '../../../hooks/useOrrery';
import { createIcon } from '../../../viz/kit/icons';
import { MapList } from '../MapList';
import { changeTexts } from './changeTexts';
import { getChangeTone } from './placeChanges';

interface Props {
  readonly changes: readonly MarkedChange[];
  /** The key of the handle that was pressed. */
  readonly opener: string;
  readonly onClose: () => void;
}

const [ICON] = createIcon('reverse', { x: 7, y: 7 }, 5);

export function ChangeList({ changes, opener, onClose }: Props): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const touch = useContext(TouchContext);
  const texts = changeTexts[lang];
  return (
    <MapList
      title={texts.title}
      closeLabel={texts.close}
      opener={`[data-handle="${CSS.escape(opener)}"]`}
      onClose={onClose}
    >
      {(close) =>
        changes.map((change) => (
          <button
            key={change.id}
            type="button"
            className={`tone-${change.isBlocking ? 'fail' : getChangeTone(change)}`}
            aria-label={texts.reverse(change.text[lang], change.isBlocking)}
            disabled={!touch?.allows(change.reversal)}
            onClick={() => {
              close();
              void touch?.perform(change.reversal);
            }}
          >
            {change.text[lang]}
            <svg viewBox="0 0 14 14" aria-hidden="true">
              <path d={ICON?.path} />
            </svg>
          </button>
        ))
      }
    </MapList>
  );
}
