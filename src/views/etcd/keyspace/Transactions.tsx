/** Transaction pager of the etcd browser. */

import './store.css';
import { memo, useState } from 'react';
import type { TxnView } from '../../../sim/cluster/inspection/etcd/storeViews';
import { formatStoreTime, formatThousands } from './formatStore';
import type { StoreTexts } from './storeTexts';

interface TransactionsProps {
  readonly txns: readonly TxnView[];
  readonly onSelect: (id: string | null) => void;
  readonly texts: StoreTexts;
}

/** Shows the latest transactions one at a time: the comparisons, and which branch was executed. */
export const Transactions = memo(function Transactions(props: TransactionsProps) {
  const { txns, onSelect, texts } = props;
  const [selectedId, setSelectedId] = useState<string | null>(null);
  const selectedIndex = txns.findIndex(({ id }) => id === selectedId);
  const index = selectedIndex >= 0 ? selectedIndex : txns.length - 1;
  const txn = txns[index];
  if (txn === undefined) return null;
  const showTxnAt = (to: number) =>
    setSelectedId(to === txns.length - 1 ? null : (txns[to]?.id ?? null));
  return (
    <section
      className="etcd-section etcd-txn"
      data-txn={txn.id}
      data-took={txn.branch ?? 'neither'}
    >
      <h3>
        <span className="label">{texts.txn}</span>
        {txns.length > 1 && (
          <span className="etcd-pager">
            <button
              type="button"
              aria-label={texts.previous}
              disabled={index === 0}
              onClick={() => showTxnAt(index - 1)}
            >
              ◂
            </button>
            <span>
              {index + 1} / {txns.length}
            </span>
            <button
              type="button"
              aria-label={texts.next}
              disabled={index === txns.length - 1}
              onClick={() => showTxnAt(index + 1)}
            >
              ▸
            </button>
          </span>
        )}
        <span className="hint-text">{describeTxnOutcome(txn, texts)}</span>
        <button
          type="button"
          className="etcd-tool"
          onClick={() => onSelect(`event/${txn.event ?? txn.requestEvent}`)}
        >
          {texts.event(txn.event ?? txn.requestEvent)}
        </button>
      </h3>
      <div className="etcd-boxes">
        <CompareBox txn={txn} texts={texts} />
        {(['success', 'failure'] as const).map((branch) => (
          <div
            key={branch}
            className={`etcd-box${txn.branch === branch ? ' taken' : txn.branch === null ? '' : ' receded'}`}
            data-branch={branch}
            data-taken={txn.branch === branch}
          >
            <h4>
              {texts.boxes[branch]}
              {txn.branch === branch && <span> · {texts.taken}</span>}
            </h4>
            <ul>
              {txn[branch].length === 0 && (
                <li translate="no" className="none">
                  {texts.nothing}
                </li>
              )}
              {txn[branch].map((operation, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: operations have no id and are never reordered
                <li translate="no" key={i}>
                  {operation}
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
      {txn.error !== '' && (
        <p translate="no" className="etcd-error">
          {txn.error}
        </p>
      )}
    </section>
  );
});

function CompareBox({ txn, texts }: { txn: TxnView; texts: StoreTexts }) {
  return (
    <div className={`etcd-box${txn.branch === null ? '' : ' taken'}`} data-branch="compare">
      <h4>{texts.boxes.compare}</h4>
      <ul>
        {txn.compare.length === 0 && (
          <li translate="no" className="none">
            {texts.noCompare}
          </li>
        )}
        {txn.compare.map(({ text, holds }) => (
          <li translate="no" key={text} data-holds={String(holds)}>
            {holds !== null && (
              <>
                <span className={holds ? 'yes' : 'no'} aria-hidden="true">
                  {holds ? '✓' : '✕'}
                </span>
                <span className="sr-only">
                  {holds ? texts.comparePassed : texts.compareFailed}
                </span>{' '}
              </>
            )}
            {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

function describeTxnOutcome(txn: TxnView, texts: StoreTexts): string {
  const { client, at: appliedAt, member, requestedAt, revision, wrote, error } = txn;
  const requestText = texts.txnAt(
    client.slice('client/'.length),
    appliedAt ?? member,
    formatStoreTime(requestedAt),
  );
  if (revision === null) return error === '' ? `${requestText}, ${texts.txnOpen}` : requestText;
  const revisionText = formatThousands(revision);
  return `${requestText}, ${wrote ? texts.txnWrote(revisionText) : texts.txnRead(revisionText)}`;
}
