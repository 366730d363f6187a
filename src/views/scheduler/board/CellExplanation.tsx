/** The explanation below the matrix, of the cell under its cursor. */

import { describeCell, describeRow, type RowProps } from './describeMatrix';
import { ScoreFormulas } from './Scores';

/** `index` is the index of the filter to explain, or null for the node as a whole. */
export function CellExplanation({
  matrix,
  row,
  index,
  lang,
}: RowProps & { readonly index: number | null }) {
  if (index !== null)
    return (
      <p>
        <b>
          {row.name}, {matrix.filters[index]?.plugin}:
        </b>{' '}
        {describeCell({ matrix, row, lang }, index)}
      </p>
    );
  return (
    <>
      <p>
        <b>{row.name}:</b> {describeRow({ matrix, row, lang })}
      </p>
      {row.score !== null && <ScoreFormulas score={row.score} lang={lang} />}
    </>
  );
}
