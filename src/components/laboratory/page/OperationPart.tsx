import './card.css';
import { select } from '../../../store/store';
import { useAnswer, useIsStill, useMoment } from '../../../ui/asking';
import { Fields } from '../../../ui/card';
import { useCardSay } from '../../../ui/cardWords';
import { printDuration, printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import type { ActorLink, OperationAnswer } from '../inquiries';
import { texts } from './inspectorTexts';

/** The operation that an event of a client began or ended: from call to answer, and who deals with it now. */
export default function OperationPart({ event }: { event: number }) {
  const isStill = useIsStill();
  const moment = useMoment();
  const answer = useAnswer('operation', isStill ? { event } : null, `${moment} ${event}`);
  return answer == null ? null : <Told operation={answer} event={event} />;
}

function Told({ operation, event }: { operation: OperationAnswer; event: number }) {
  const say = useCardSay();
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { client, request, op, key, value, call, ret, outcome, error, charts } = operation;
  const none = say('inspector.none');
  const rows = [
    { name: 'client', value: request.slice(request.lastIndexOf('/') + 1) },
    { name: op, value: op === 'get' ? key : `${key}=${value ?? ''}` },
    ...(op === 'get' ? [{ name: 'value', value: outcome === 'ok' ? (value ?? '∅') : none }] : []),
    { name: 'call', value: printTime(call) },
    {
      name: 'return',
      value: ret === null ? none : `${printTime(ret)}, ${printDuration(ret - call)}`,
    },
    { name: 'outcome', value: words.outcome[outcome] },
    ...(error === '' ? [] : [{ name: 'error', value: error }]),
  ];
  const other = operation.called === event ? operation.ended : operation.called;
  return (
    <section data-operation={request}>
      <h3>{words.operation}</h3>
      <Fields isWide rows={rows} />
      <ActorLinks links={[{ id: client, value: null }, ...charts]} />
      {charts.length === 0 && <p>{words.noChart}</p>}
      {other !== null && (
        <button
          type="button"
          className="row"
          onClick={() => select(store, { kind: 'event', id: other })}
        >
          {operation.called === event ? words.toAnswer : words.toCall}
        </button>
      )}
    </section>
  );
}

/** Charts by their names, each with its state and a way to its own card. */
export function ActorLinks({ links }: { links: readonly ActorLink[] }) {
  const { store } = useOrrery();
  return (
    <ul className="verdicts actors">
      {links.map(({ id, value }) => (
        <li key={id}>
          <button
            type="button"
            className="row mono"
            data-actor={id}
            onClick={() => select(store, { kind: 'entity', id })}
          >
            {id.split('/').slice(2).join('/')}
          </button>
          {value !== null && <span className="mono">{value}</span>}
        </li>
      ))}
    </ul>
  );
}

/** Name of the workload's first key, which the nodes' values belong to. */
export function useRegister(): string {
  return useOrreryState(({ run }) => run?.input.scenario.cluster.lab?.workload.keys[0] ?? 'x');
}
