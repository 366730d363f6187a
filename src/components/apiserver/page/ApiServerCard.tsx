import { select } from '../../../store/store';
import { useAnswer, useIsStill, useMoment } from '../../../ui/asking';
import { EntityLink, Fields, ProcessCard } from '../../../ui/card';
import { printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { short } from '../../explanation';
import type { ApiServerView } from '../types';
import { AuditLog, Failure, Options, Seats, TokenFile } from './ServerSettings';

/** A flood brings hundreds. */
const LISTED = 8;

/** What a kube-apiserver is asked now, and who watches what. Its newest answers follow with their codes. */
export default function ApiServerCard({ id }: { id: string }) {
  const words = apiServerTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <ProcessCard
      id={id}
      kind="apiserver"
      sentence={({ isReady, barred }) => words[barred ?? (isReady ? 'ready' : 'filling')]}
    >
      {(server) => (
        <>
          <Failure why={server.failure} />
          <section>
            <Fields
              isWide
              rows={[
                { name: 'etcd', value: server.endpoint, to: `etcd/${server.endpoint}` },
                { name: words.revision, value: String(server.revision) },
              ]}
            />
          </section>
          <div key={id} className="server-settings">
            <Options server={server} />
            <TokenFile server={server} />
            <Seats server={server} />
            <AuditLog server={server} />
          </div>
          {server.requests.length > 0 && (
            <section>
              <h3>{words.requests}</h3>
              <ul className="times">
                {server.requests
                  .slice(0, LISTED)
                  .map(({ id: request, since, label, from, stage }) => (
                    <li key={request}>
                      <time>{printTime(since)}</time>
                      <span className="mono">
                        {label}
                        <span className="answer">
                          <EntityLink id={from}>{short(from)}</EntityLink>, {stage}
                        </span>
                      </span>
                    </li>
                  ))}
              </ul>
              {server.requests.length > LISTED && (
                <p>{words.more(server.requests.length - LISTED)}</p>
              )}
            </section>
          )}
          <Answers id={id} />
          {server.watches.length > 0 && (
            <section>
              <h3>{words.watches}</h3>
              <Fields isWide rows={watchersOf(server)} />
            </section>
          )}
        </>
      )}
    </ProcessCard>
  );
}

/** Its last answers with their codes; each leads to its event. */
function Answers({ id }: { id: string }) {
  const { store } = useOrrery();
  const words = apiServerTexts[useOrreryState(({ view }) => view.lang)];
  const isStill = useIsStill();
  const answers = useAnswer('apiAnswers', isStill ? { id } : null, `${useMoment()} ${id}`) ?? [];
  if (answers.length === 0) return null;
  return (
    <section>
      <h3>{words.answers}</h3>
      <ul className="times">
        {answers.map(({ event, at, client, label, code }) => (
          <li key={`${event} ${label}`}>
            <time>{printTime(at)}</time>
            <button
              type="button"
              className="row mono"
              onClick={() => select(store, { kind: 'event', id: event })}
            >
              <b className={code >= 400 ? 'no' : 'yes'}>{code}</b> {label}
              <span className="answer">{short(client)}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** By what they watch. */
function watchersOf({ watches }: ApiServerView): { name: string; value: string }[] {
  const resources = [...new Set(watches.map(({ resource }) => resource))].sort();
  return resources.map((name) => ({
    name,
    value: [
      ...new Set(watches.flatMap((one) => (one.resource === name ? short(one.client) : []))),
    ].join(', '),
  }));
}

export const apiServerTexts = {
  en: {
    ready: 'Answers. Everybody talks to each other through it.',
    filling: 'Runs, and cannot answer yet: it reads everything from etcd first.',
    loopback: 'Runs, and nobody reaches it: it listens on its own machine alone.',
    'self-signed': 'Runs, and no client trusts it: it has signed its certificate itself.',
    more: (count: number) => `and ${count} more`,
    revision: 'revision',
    requests: 'Requests that it works on',
    answers: 'Last answers',
    watches: 'Who watches what',
  },
  ko: {
    ready: '응답하고 있어요. 모두가 이곳을 거쳐 이야기해요.',
    filling: '돌고 있지만 아직 답하지 못해요. etcd에서 모두 읽는 중이에요.',
    loopback: '돌고 있지만 아무도 닿지 못해요. 자기 머신 안에서만 연결을 받아요.',
    'self-signed': '돌고 있지만 클라이언트가 믿지 않아요. 인증서에 스스로 서명했어요.',
    more: (count: number) => `외 ${count}개`,
    revision: '리비전',
    requests: '처리 중인 요청',
    answers: '마지막 응답',
    watches: '누가 무엇을 워치하나',
  },
};
