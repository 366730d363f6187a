import '../workloadHistory.css';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useAllowsAction, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { EntityLink } from '../../cards/cardParts';
import { type ServiceTexts, texts } from './serviceTexts';

/**
 * Top section of a Service's or namespace's card: a one-sentence diagnosis, then the objects
 * involved.
 */
export default function WhyWaiting({ id }: { readonly id: string }) {
  const labels = texts[useOrreryState(({ view }) => view.lang)];
  return id.startsWith('service/') ? (
    <ServiceExplanation id={id} labels={labels} />
  ) : (
    <NamespaceExplanation id={id} labels={labels} />
  );
}

interface Props {
  readonly id: string;
  readonly labels: ServiceTexts;
}

function ServiceExplanation({ id, labels }: Props) {
  const view = usePanelQuery('services', { id }, 'own')?.service;
  if (view?.id !== id) return null;
  const { balancer, rows, misses, ready, cause } = view;
  return (
    <>
      <section className="why-short" data-why={cause}>
        <h3>{ready === 0 || cause === 'noPort' ? labels.whyNone : labels.endpoints}</h3>
        <p className="verdict">{labels.conclusion(view)}</p>
        <ol>
          {rows.slice(0, 4).map(({ id: to, name, pod, endpoint }) => (
            <li key={to}>
              {name && <EntityLink id={to}>{name}</EntityLink>} {pod?.status}
              <code>
                {endpoint ? `${endpoint.address} ready: ${endpoint.ready}` : labels.unlisted}
              </code>
            </li>
          ))}
          {(rows.length > 0 ? [] : misses).map(({ id: to, name, wanted, has }) => (
            <li key={to}>
              <EntityLink id={to}>{name}</EntityLink>
              <code>{has ? `${has} ≠ ${wanted}` : labels.missingLabel(wanted)}</code>
            </li>
          ))}
        </ol>
        {view.total > 4 && <p>{labels.more(view.total - 4)}</p>}
      </section>
      {balancer && (
        <section className="why-short">
          <h3>{balancer.address ? labels.balancer : labels.whyPending}</h3>
          <p className="verdict">{labels.balancerStates[balancer.state]}</p>
          <code lang="en">{balancer.warning || balancer.hosts.join(', ')}</code>
        </section>
      )}
    </>
  );
}

function NamespaceExplanation({ id, labels }: Props) {
  const view = usePanelQuery('namespace', { id }, 'own');
  const objects = useOrreryState(({ instant }) => instant.objects);
  if (view?.id !== id) return null;
  if (view.cause === 'active')
    return (
      <section className="why-short">
        <p className="verdict">{labels.namespaceStatus(view)}</p>
        <DeleteButton object={id} label={labels.removeNamespace} />
      </section>
    );
  return (
    <section className="why-short" data-why={view.cause}>
      <h3>{labels.whyTerminating}</h3>
      <p className="verdict">{labels.namespaceStatus(view)}</p>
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
            <DeleteButton object={`apiservice/${name}`} label={labels.removeApi} />
          </li>
        ))}
      </ol>
      {view.retryAt !== null && <p>{labels.retry(Math.ceil((view.retryAt - view.now) / 1e6))}</p>}
    </section>
  );
}

export function DeleteButton({
  object,
  namespace = 'default',
  label,
}: {
  object: string;
  namespace?: string;
  label: string;
}) {
  const { session } = useOrrery();
  const allowsAction = useAllowsAction();
  if (!allowsAction('delete')) return null;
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
      {label}
    </button>
  );
}
