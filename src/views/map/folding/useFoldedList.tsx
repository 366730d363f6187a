/** Opens the list of what a group of pods or a count on the map stands for. */

import { type ReactElement, useCallback, useContext, useState } from 'react';
import { TouchContext } from '../../../hooks/touchContext';
import { useOrreryState } from '../../../hooks/useOrrery';
import { createIcon } from '../../../viz/kit/icons';
import type { Mark } from '../../../viz/marks';
import { MapList } from '../MapList';
import type { MapModel } from '../mapModel';
import { mapTexts } from '../mapTexts';
import { listFoldedRows } from './foldedRows';
import { FOLD_PREFIX } from './foldMark';

type SelectListener = (id: string | null) => void;

/** Returns the listener for the drawing of `marks`, and the list to render beside that drawing. */
export function useFoldedList(
  model: MapModel,
  marks: readonly Mark[],
  onSelect: SelectListener,
): [SelectListener, ReactElement | null] {
  const lang = useOrreryState(({ view }) => view.lang);
  const touch = useContext(TouchContext);
  const [opened, setOpened] = useState<string | null>(null);
  const selectOrOpen = useCallback<SelectListener>(
    (id) => (id?.startsWith(FOLD_PREFIX) ? setOpened(id) : onSelect(id)),
    [onSelect],
  );
  if (opened === null) return [selectOrOpen, null];
  const { standsFor, target } = marks.find(({ key }) => key === opened) ?? {};
  if (standsFor === undefined || target === undefined) {
    setOpened(null);
    return [selectOrOpen, null];
  }
  const list = (
    <MapList
      title={target.label}
      closeLabel={mapTexts[lang].close}
      opener={`[data-entity="${CSS.escape(opened)}"]`}
      onClose={() => setOpened(null)}
    >
      {(close) =>
        listFoldedRows(model, standsFor, lang).map(
          ({ id, entity = id, text, tone, isNested, button }) => (
            <div key={id} className={`tone-${tone}${isNested ? ' nested' : ''}`}>
              <button
                type="button"
                onClick={() => {
                  close();
                  onSelect(entity || null);
                }}
              >
                {text}
              </button>
              {button && touch?.allows(button.action) && (
                <button
                  type="button"
                  aria-label={button.label}
                  title={button.label}
                  onClick={() => {
                    close();
                    void touch.perform(button.action);
                  }}
                >
                  <svg viewBox="0 0 14 14" aria-hidden="true">
                    {createIcon(button.icon, { x: 7, y: 7 }, 5).map(({ path }) => (
                      <path key={path} d={path} />
                    ))}
                  </svg>
                </button>
              )}
            </div>
          ),
        )
      }
    </MapList>
  );
  return [selectOrOpen, list];
}
