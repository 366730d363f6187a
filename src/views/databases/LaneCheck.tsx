/** The checker's verdict on one store, with the latest operations of its clients. */

import { TableHead } from '../../components/TableHead';
import type { LaneView } from '../../sim/databases/laneView';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { formatRunTime } from '../../worker/lessons/narration';
import { getSharedSpan, layoutClients } from './clientsLayout';
import { formatCheckCounts, formatRoundedLatency, summarizeCheck } from './laneSummary';
import type { OverviewProps } from './PacelcPlane';

interface LaneCheckProps extends OverviewProps {
  readonly lane: LaneView;
  readonly tableView: boolean;
}

export function LaneCheck(props: LaneCheckProps) {
  const { lane, lang, texts, width, scale, onSelect } = props;
  const { tone, sign, verdict, reason } = summarizeCheck(lane, texts);
  const span = getSharedSpan(props.lanes);
  return (
    <section data-lane={lane.name}>
      <h3>{lane.title[lang]}</h3>
      <p className={`cap-check ${tone}`}>
        <b>
          {sign} {verdict}
        </b>{' '}
        {reason}
      </p>
      {props.tableView || span === null ? (
        <OperationTable {...props} />
      ) : (
        <Drawing
          className="cap-clients"
          caption={texts.clients.caption(lane.title[lang])}
          marks={layoutClients({ lane, span, width: width / scale, texts })}
          draw={drawMarks}
          scale={scale}
          onSelect={onSelect}
        />
      )}
      <p>{formatCheckCounts(lane, texts)}</p>
    </section>
  );
}

function OperationTable({ lane, texts, onSelect }: LaneCheckProps) {
  const { clients, f } = texts;
  return (
    <table className="data-table" aria-label={clients.caption(lane.name)}>
      <TableHead columns={clients.columns} />
      <tbody>
        {lane.recent.clients.flatMap(({ operations }) =>
          operations.map((operation) => {
            const { id, client, value, call, ret, outcome, mark, event } = operation;
            return (
              <tr key={id} data-event={event}>
                <th scope="row">{client}</th>
                <td>
                  <button type="button" onClick={() => onSelect(`event/${event}`)}>
                    {f[operation.f]}
                  </button>
                </td>
                <td>{value ?? '–'}</td>
                <td>{formatRunTime(call)}</td>
                <td>{ret === null ? '–' : formatRoundedLatency(ret - call)}</td>
                <td>
                  {clients.outcome[outcome]}
                  {mark !== null && <b className="suspect"> ? {clients.mark[mark]}</b>}
                </td>
              </tr>
            );
          }),
        )}
      </tbody>
    </table>
  );
}
