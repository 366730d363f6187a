import './cloud.css';
import { cloudVerbs } from '../../../actions/cloud';
import type { Action } from '../../../actions/registry';
import { obstacleToActing } from '../../../store/acting';
import { sceneOf } from '../../../store/selectors';
import { select } from '../../../store/store';
import { CardHead, Fields } from '../../../ui/card';
import { printDuration, printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { WARES } from '../types';
import { texts } from './cloudTexts';

const MOST_CALLS = 8;

/** The provider as no cluster sees it: its terms under the names that documents use, and its own log. */
export default function ProviderCard({ id }: { id: string }) {
  const { store } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const provider = useOrreryState(({ instant }) => instant.objects.get(id));
  if (provider?.kind !== 'provider') return null;
  const { terms, region, calls } = provider;
  const has = { ...provider, machines: provider.machines.filter((one) => one.state !== 'deleted') };
  const wares = WARES.map((name) => {
    const quota = name === 'machines' ? null : terms.quota[name];
    const count = has[name].length + (typeof quota === 'number' ? ` / ${quota}` : '');
    return { name, value: `${count}, ${terms.rights[name] ?? 'granted'}` };
  });
  const rows = [
    { name: 'region', value: region },
    { name: 'latency', value: printDuration(terms.latency) },
    { name: 'provisioning', value: printDuration(terms.provisioning) },
    ...wares,
  ];
  return (
    <article data-entity={id}>
      <CardHead glyph={null} name={id} sentence={terms.outage ? say.outageWhy : say.card.is} />
      <section>
        <h3>{say.card.terms}</h3>
        <Fields isWide rows={rows} />
      </section>
      <section>
        <h3>{say.card.deeds}</h3>
        <div className="provider-deeds">
          <Deeds />
        </div>
      </section>
      {calls.length > 0 && (
        <section>
          <h3>{say.card.calls}</h3>
          <ul className="times">
            {calls.slice(-MOST_CALLS).map(({ event, at, call, about, answer }) => (
              <li key={event}>
                <time>{printTime(at)}</time>
                <button
                  type="button"
                  className="row mono"
                  onClick={() => select(store, { kind: 'event', id: event })}
                >
                  {`${call} ${about}`.trim()}: {answer?.said ?? '…'}
                </button>
              </li>
            ))}
          </ul>
        </section>
      )}
    </article>
  );
}

/** What the palette offers for one machine, or else for the provider; a quota is felt only by who orders more. */
export function Deeds({ machine }: { machine?: string | undefined }) {
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const say = texts[lang];
  const canAct = useOrreryState(obstacleToActing) === 'none';
  const objects = useOrreryState(({ instant }) => instant.objects);
  const scene = sceneOf(objects);
  const deeds = cloudVerbs
    .flatMap((verb) => verb.offers(scene))
    // A verb offers only its own actions.
    .map(({ id, line, action }) => ({
      label: say.deeds[id.replace('cloud/', '')] ?? line[lang],
      title: line[lang],
      action: action as Action,
    }))
    .filter(({ action }) => (action.do === 'machine' ? action.target : undefined) === machine);
  let n = 1;
  while (objects.get(`service/default/lb-${n}`)) n += 1;
  if (!machine)
    deeds.push({ label: say.order, title: `Service lb-${n}`, action: ordering(`lb-${n}`) });
  return deeds.map(({ label, title, action }, place) => (
    <button
      // biome-ignore lint/suspicious/noArrayIndexKey: a deed gives its place to its undoing, and the focus stays
      key={place}
      type="button"
      className="btn"
      title={title}
      disabled={!canAct}
      onClick={() => void session.act([action])}
    >
      {label}
    </button>
  ));
}

function ordering(name: string): Action {
  const spec = { type: 'LoadBalancer', selector: { app: name }, ports: [{ port: 80 }] };
  return {
    do: 'apply',
    objects: [{ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }],
  };
}
