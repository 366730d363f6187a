import { TableHead } from '../../components/TableHead';
import { formatPercent, formatRoundedLatency } from './laneSummary';
import type { PacelcPlaneProps } from './planeProps';

/** Table view of the PACELC plane and both scatter plots. */
export function PlaneTable({ lanes, lang, texts, onSelect }: PacelcPlaneProps) {
  const formatOptionalShare = (value: number | null) =>
    value === null ? '–' : formatPercent(value);
  return (
    <table className="cap-table" aria-label={texts.plane.title}>
      <TableHead columns={texts.plane.columns} />
      <tbody>
        {lanes.map(({ id, title, point }) => (
          <tr key={id} data-entity={id}>
            <th scope="row">
              <button type="button" onClick={() => onSelect(id)}>
                {title[lang]}
              </button>
            </th>
            <td>{point.latency === null ? '–' : formatRoundedLatency(point.latency)}</td>
            <td>{formatOptionalShare(point.answered)}</td>
            <td>{formatOptionalShare(point.stale)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
