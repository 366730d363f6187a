import type { Lang } from '../../../i18n/text';
import { askedOf, clientOf, membersOf } from '../../../store/selectors';
import { CardHead, Recent, Why } from '../../../ui/card';
import { useCardSay } from '../../../ui/cardWords';
import { printTime } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';
import type { ClientView, OperationView, RunningView } from '../types';

/** What one client asked and what it was told. */
export default function ClientCard({ id }: { id: string }) {
  const say = useCardSay();
  const client = useOrreryState(({ instant }) => clientOf(instant.objects, id));
  return client === null ? (
    <p className="hint">{say('inspector.gone')}</p>
  ) : (
    <Known client={client} />
  );
}

function Known({ client }: { client: ClientView }) {
  const say = useCardSay();
  const asked = useOrreryState(({ instant, run }) =>
    run === null ? null : askedOf(client, membersOf(instant.objects), run.timeline, instant.event),
  );
  const { ok, failed, unknown } = client.counts;
  return (
    <article data-entity={client.id}>
      <CardHead
        glyph={null}
        name={client.id}
        sentence={say('inspector.counts', { ok, failed, unknown })}
      />
      {client.operations.length > 0 && (
        <section>
          <h3>{say('inspector.operations')}</h3>
          <ul className="times">
            {client.operations.toReversed().map((operation) => (
              <Operation key={operation.id} operation={operation} />
            ))}
          </ul>
        </section>
      )}
      {client.running.length > 0 && <Running running={client.running} />}
      {asked !== null && <Why selection={asked} />}
      <Recent entity={client.id} />
    </article>
  );
}

const marks = { waiting: '…', ok: '✓', failed: '✕', unknown: '?' } as const;

function Operation({ operation }: { operation: OperationView }) {
  const isTable = operation.text.endsWith('-+');
  return (
    <li>
      <time>{printTime(operation.sentAt)}</time>
      <span className="mono">
        <span className={operation.outcome === 'ok' ? 'yes' : 'no'}>
          {marks[operation.outcome]}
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

/** What a client of etcdctl has running: its watches, and the leases that it keeps alive. */
function Running({ running }: { running: readonly RunningView[] }) {
  const words = clientTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <section>
      <h3>{words.running}</h3>
      <ul className="times">
        {running.map((one) => (
          <li key={one.id}>
            <span>{words.state[one.state]}</span>
            <span className="mono">
              {one.label} → {one.member}
              <span className="answer">
                {one.error !== '' ? one.error : one.heard > 0 ? words.heard(one) : ''}
              </span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface ClientTexts {
  readonly running: string;
  readonly state: Readonly<Record<RunningView['state'], string>>;
  /** What a watch has heard so far. */
  readonly heard: (watch: Pick<RunningView, 'heard' | 'revision'>) => string;
}

const en: ClientTexts = {
  running: 'Running',
  state: { opening: 'connecting', open: 'open', ended: 'ended' },
  heard: ({ heard, revision }) =>
    `${heard} ${heard === 1 ? 'change' : 'changes'}, up to revision ${revision}`,
};

const ko: ClientTexts = {
  running: '실행 중',
  state: { opening: '연결 중', open: '열림', ended: '끝남' },
  heard: ({ heard, revision }) => `변경 ${heard}개, 리비전 ${revision}까지`,
};

export const clientTexts: Readonly<Record<Lang, ClientTexts>> = { en, ko };
