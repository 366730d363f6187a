import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Lang } from '../../i18n/text';
import { formatCount } from '../../sim/base/text/plural';
import type { ClientView, OperationView, RunningView } from '../../sim/clients/etcdctl/types';
import { findClient } from '../../store/selectors';
import { formatRunTime } from '../../worker/lessons/narration';
import { useCardTranslate } from '../cards/cardLabels';
import { CardHead, RecentEvents } from '../cards/cardParts';
import { hideEarlierOperations } from './hideOperations';

/** Inspector card with a client's requests and responses. */
export default function ClientCard({ id }: { id: string }) {
  const t = useCardTranslate();
  const client = useOrreryState(({ instant }) => findClient(instant.objects, id));
  const start = useOrrery().labRules?.start;
  return client === null ? (
    <p className="hint">{t('inspector.gone')}</p>
  ) : (
    <ClientDetails client={hideEarlierOperations(client, start)} />
  );
}

function ClientDetails({ client }: { client: ClientView }) {
  const t = useCardTranslate();
  const { ok, failed, unknown } = client.counts;
  return (
    <article data-entity={client.id}>
      <CardHead
        glyph={null}
        name={client.id}
        sentence={t('inspector.counts', { ok, failed, unknown })}
      />
      {client.operations.length > 0 && (
        <section>
          <h3>{t('inspector.operations')}</h3>
          <ul className="times">
            {client.operations.toReversed().map((operation) => (
              <OperationItem key={operation.id} operation={operation} />
            ))}
          </ul>
        </section>
      )}
      {client.running.length > 0 && <RunningList running={client.running} />}
      <RecentEvents entity={client.id} />
    </article>
  );
}

const OUTCOME_SYMBOLS = { waiting: '…', ok: '✓', failed: '✕', unknown: '?' } as const;

function OperationItem({ operation }: { operation: OperationView }) {
  const isTable = operation.text.endsWith('-+');
  return (
    <li>
      <time>{formatRunTime(operation.sentAt)}</time>
      <span className="mono">
        <span className={operation.outcome === 'ok' ? 'yes' : 'no'}>
          {OUTCOME_SYMBOLS[operation.outcome]}
        </span>{' '}
        {operation.label} → {operation.member}
        {operation.text !== '' && (
          <span className={isTable ? 'answer table' : 'answer'} tabIndex={isTable ? 0 : undefined}>
            {operation.text}
          </span>
        )}
      </span>
    </li>
  );
}

/** Lists an etcdctl client's watches and lease keep-alives. */
function RunningList({ running }: { running: readonly RunningView[] }) {
  const texts = clientTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <section>
      <h3>{texts.running}</h3>
      <ul className="times">
        {running.map((activity) => (
          <li key={activity.id}>
            <span>{texts.state[activity.state]}</span>
            <span className="mono">
              {activity.label} → {activity.member}
              <span className="answer">
                {activity.error !== ''
                  ? activity.error
                  : activity.heard > 0
                    ? texts.eventsReceived(activity)
                    : ''}
              </span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

const en = {
  running: 'Running',
  state: { opening: 'connecting', open: 'open', ended: 'ended' },
  /** Summary of the events that a watch has received. */
  eventsReceived: ({ heard, revision }: Pick<RunningView, 'heard' | 'revision'>) =>
    `${formatCount(heard, 'change')}, up to revision ${revision}`,
};

const ko: typeof en = {
  running: '실행 중',
  state: { opening: '연결 중', open: '열림', ended: '끝남' },
  eventsReceived: ({ heard, revision }) => `변경 ${heard}개, 리비전 ${revision}까지`,
};

export const clientTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
