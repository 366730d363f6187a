/** Lists the problems or assumptions of a user's own app, each with its place in the files. */

import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';
import type { ReportItem } from './report';
import { useOwnAppTexts } from './texts';

const MAX_ITEMS = 100;

interface Props {
  readonly items: readonly ReportItem[];
  /** Shows a line in the editor. */
  readonly onPlace: (place: NonNullable<ReportItem['place']>) => void;
  /** Adds a file to the app, and runs it. */
  readonly onAdd?: ((file: ManifestFile) => void) | undefined;
}

export function ReportList({ items, onPlace, onAdd }: Props) {
  const texts = useOwnAppTexts();
  const addition = items.find((item) => item.addition)?.addition;
  return (
    <>
      <ul className="own-app-report">
        {items.slice(0, MAX_ITEMS).map(({ text, place, fix, command, cases }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: items have no state, and two may be equal
          <li key={i}>
            {place && (
              <button type="button" className="link" onClick={() => onPlace(place)}>
                {texts.place(place.file, place.line)}
              </button>
            )}{' '}
            {cases ? (
              <details>
                <summary>{text}</summary>
                <ReportList items={cases} onPlace={onPlace} />
              </details>
            ) : (
              text
            )}{' '}
            {fix && <b>{fix}</b>}
            {command && <code>{command}</code>}
          </li>
        ))}
        {items.length > MAX_ITEMS && <li>{texts.more(items.length - MAX_ITEMS)}</li>}
      </ul>
      {addition && onAdd && (
        <p className="own-app-addition">
          <b>{addition.advice}</b>
          <button type="button" className="btn" onClick={() => onAdd(addition.file)}>
            {addition.label}
          </button>
        </p>
      )}
    </>
  );
}
