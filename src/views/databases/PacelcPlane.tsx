/** The PACELC plane of the consistency cluster. */

import { TableHead } from '../../components/TableHead';
import type { LaneView } from '../../sim/databases/laneView';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { area } from '../../viz/geometry';
import type { ConsistencyTexts, Lang } from './consistencyTexts';
import { formatPercent, formatRoundedLatency } from './laneSummary';
import { getAxisTitles, getMissingPointMessages, layoutPlane, type PlaneView } from './planeLayout';

export interface OverviewProps {
  readonly lanes: readonly LaneView[];
  readonly width: number;
  readonly scale: number;
  readonly lang: Lang;
  readonly texts: ConsistencyTexts;
  readonly onSelect: (id: string | null) => void;
}

/** Plots each store at its measured position, not at a claimed classification. */
export function PacelcPlane(props: OverviewProps & { readonly view: PlaneView }) {
  const { view, scale, lang, texts, onSelect } = props;
  // The lesson shows how a point moves; here its way would only hide the names.
  const lanes = props.lanes.map((lane) => ({ ...lane, point: { ...lane.point, trail: [] } }));
  const bounds = area(0, 0, props.width / scale, view === 'pacelc' ? 310 : 240);
  const marks = {
    ...bounds,
    marks: layoutPlane({
      lanes,
      view,
      bounds,
      fontSize: 12,
      lang,
      texts: texts.plane,
      showsNumbers: view === 'pacelc',
    }),
  };
  const titles = getAxisTitles(view, texts.plane);
  return (
    <>
      <Drawing
        className="cap-scatter"
        caption={`${titles.y}, ${titles.x}`}
        marks={marks}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
      />
      <ul className="cap-missing">
        {getMissingPointMessages(lanes, view, lang, texts.plane).map((message) => (
          <li key={message}>{message}</li>
        ))}
      </ul>
    </>
  );
}

/** Table view of the PACELC plane and both scatter plots. */
export function PlaneTable({ lanes, lang, texts, onSelect }: OverviewProps) {
  const formatOptionalShare = (value: number | null) =>
    value === null ? '–' : formatPercent(value);
  return (
    <table className="data-table" aria-label={texts.plane.title}>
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
