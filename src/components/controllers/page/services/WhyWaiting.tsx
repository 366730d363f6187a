import '../course.css';
import { useAsked } from '../../../../ui/asking';
import { EntityLink } from '../../../../ui/card';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import { type ServiceTexts, texts } from './serviceTexts';

/** How the card of a Service or a namespace begins: one sentence, then those who know more. */
export default function WhyWaiting({ id }: { readonly id: string }) {
  const say = texts[useOrreryState(({ view }) => view.lang)];
  return id.startsWith('service/') ? (
    <OfService id={id} say={say} />
  ) : (
    <OfNamespace id={id} say={say} />
  );
}

interface Props {
  readonly id: string;
  readonly say: ServiceTexts;
}

function OfService({ id, say }: Props) {
  const view = useAsked('services', { id }, 'own')?.service;
  if (view?.id !== id) return null;
  const { balancer, rows, misses, ready, cause } = view;
  return (
    <>
      <section className="why-short" data-why={cause}>
        <h3>{ready === 0 || cause === 'noPort' ? say.whyNone : say.endpoints}</h3>
        <p className="verdict">{say.verdict(view)}</p>
        <ol>
          {rows.slice(0, 4).map(({ id: to, name, pod, endpoint }) => (
            <li key={to}>
              {name && <EntityLink id={to}>{name}</EntityLink>} {pod?.status}
              <code>
                {endpoint ? `${endpoint.address} ready: ${endpoint.ready}` : say.unlisted}
              </code>
            </li>
          ))}
          {(rows.length > 0 ? [] : misses).map(({ id: to, name, wanted, has }) => (
            <li key={to}>
              <EntityLink id={to}>{name}</EntityLink>
              <code>{has ? `${has} ≠ ${wanted}` : say.lacks(wanted)}</code>
            </li>
          ))}
        </ol>
        {view.total > 4 && <p>{say.more(view.total - 4)}</p>}
      </section>
      {balancer && (
        <section className="why-short">
          <h3>{balancer.address ? say.balancer : say.whyPending}</h3>
          <p className="verdict">{say.balancing[balancer.state]}</p>
          <code lang="en">{balancer.warning || balancer.hosts.join(', ')}</code>
        </section>
      )}
    </>
  );
}

function OfNamespace({ id, say }: Props) {
  const view = useAsked('namespace', { id }, 'own');
  const objects = useOrreryState(({ instant }) => instant.objects);
  if (view?.id !== id) return null;
  if (view.cause === 'active')
    return (
      <section className="why-short">
        <p className="verdict">{say.stay(view)}</p>
        <Delete object={id} words={say.removeNamespace} />
      </section>
    );
  return (
    <section className="why-short" data-why={view.cause}>
      <h3>{say.whyStays}</h3>
      <p className="verdict">{say.stay(view)}</p>
      <ol>
        {view.conditions.map(({ reason, message }) => (
          <li key={reason}>
            <b>{reason}</b>
            <code lang="en">{message}</code>
          </li>
        ))}
        {view.held.map(({ id: to, type, name, finalizers }) => (
          <li key={to}>
            {type} {objects.get(to) ? <EntityLink id={to}>{name}</EntityLink> : <b>{name}</b>}
            <code>{finalizers.join(', ') || 'Terminating'}</code>
          </li>
        ))}
        {view.silent.map(({ name, message, service }) => (
          <li key={name}>
            APIService <b>{name}</b>
            <code lang="en">{message}</code>
            <p>{service && <EntityLink id={service.id}>{service.name}</EntityLink>}</p>
            <Delete object={`apiservice/${name}`} words={say.removeApi} />
          </li>
        ))}
      </ol>
      {view.retryAt !== null && <p>{say.retry(Math.ceil((view.retryAt - view.now) / 1e6))}</p>}
    </section>
  );
}

export function Delete({
  object,
  namespace = 'default',
  words,
}: {
  object: string;
  namespace?: string;
  words: string;
}) {
  const { session } = useOrrery();
  const action = {
    do: 'delete',
    object,
    namespace,
    selector: '',
    first: null,
    gracePeriod: null,
  } as const;
  return (
    <button type="button" className="btn" onClick={() => void session.act([action])}>
      {words}
    </button>
  );
}
