import { TableHead } from '../../../components/TableHead';
import type { EtcdView } from '../../../sim/cluster/inspection/etcd/storeViews';
import { describeWatchProgress } from './axisLayout';
import { formatThousands } from './formatStore';
import type { StoreTexts } from './storeTexts';

interface AxisTableProps {
  readonly view: Pick<EtcdView, 'watches' | 'writes' | 'revision'>;
  readonly onRevision: (revision: number) => void;
  readonly onSelect: (id: string | null) => void;
  readonly texts: StoreTexts;
}

/** Table view of the revision axis: the watches and the latest revisions. */
export default function AxisTable({ view, onRevision, onSelect, texts }: AxisTableProps) {
  const { watches, writes, revision } = view;
  const { watch: watchColumns, write: writeColumns } = texts.columns;
  return (
    <>
      {watches.length > 0 && (
        <table className="data-table etcd-table" data-twin="watches">
          <TableHead columns={watchColumns} />
          <tbody>
            {watches.map((watch) => (
              <tr key={watch.id}>
                <th scope="row">
                  <button type="button" onClick={() => onSelect(`watch/${watch.id}`)}>
                    {watch.client.slice('client/'.length)}
                  </button>
                </th>
                <td className="mono">{watch.command}</td>
                <td>{watch.member}</td>
                <td>{watch.startRevision === null ? '–' : formatThousands(watch.startRevision)}</td>
                <td>{watch.delivered === 0 ? '–' : formatThousands(watch.delivered)}</td>
                <td>{formatThousands(watch.count)}</td>
                <td>
                  {watch.state === 'open' ? texts.open : describeWatchProgress(watch, texts)}
                  {watch.error !== '' && (
                    <p translate="no" className="etcd-error">
                      {watch.error}
                    </p>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div className="etcd-scroll">
        <table className="data-table etcd-table" data-twin="revisions">
          <TableHead columns={writeColumns} />
          <tbody>
            {writes
              .slice(-MAX_REVISION_ROWS)
              .reverse()
              .map((write) => (
                <tr
                  key={write.revision}
                  aria-current={write.revision === revision ? 'true' : undefined}
                >
                  <th scope="row">
                    <button type="button" onClick={() => onRevision(write.revision)}>
                      {formatThousands(write.revision)}
                    </button>
                  </th>
                  <td className="mono">{write.puts.join(' ') || '–'}</td>
                  <td className="mono">{write.deletes.join(' ') || '–'}</td>
                </tr>
              ))}
          </tbody>
        </table>
      </div>
    </>
  );
}

const MAX_REVISION_ROWS = 50;
