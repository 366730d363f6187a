/** The row above the failure table, which chooses a group of columns and a page of it. */

import type { ReactElement } from 'react';
import type { ColumnGroup } from '../../../diagnosis/failures/types';
import type { FailureTexts } from './texts';
import type { ShownColumns } from './useShownColumns';

interface Props {
  readonly texts: FailureTexts;
  readonly shown: ShownColumns;
  readonly onGroup: (group: ColumnGroup) => void;
  readonly onPage: (page: number) => void;
}

export function ColumnChoice({ texts: { app }, shown, onGroup, onPage }: Props): ReactElement {
  const { page, pageCount } = shown;
  const turn = (step: number) => () => onPage((page + step + pageCount) % pageCount);
  return (
    <div className="failures-columns">
      <fieldset aria-label={app.groupChoice}>
        {shown.groups.map((group) => (
          <button
            key={group}
            type="button"
            aria-pressed={group === shown.group}
            onClick={() => onGroup(group)}
          >
            {app.groups[group]}
          </button>
        ))}
      </fieldset>
      {pageCount > 1 && (
        <fieldset aria-label={app.page(page + 1, pageCount)}>
          <button type="button" aria-label={app.previousColumns} onClick={turn(-1)}>
            ‹
          </button>
          {page + 1} / {pageCount}
          <button type="button" aria-label={app.nextColumns} onClick={turn(1)}>
            ›
          </button>
        </fieldset>
      )}
    </div>
  );
}
