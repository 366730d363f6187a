import { useObject } from '../../../ui/asking';
import { Fields, ProcessCard } from '../../../ui/card';
import { printDuration } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';
import type { ControllerView } from '../types';
import { ManagerOptions, type OwnFlags } from './ManagerOptions';

/** The queues of a kube-controller-manager, and how old what it knows is. */
export default function ControllersCard({ id }: { id: string }) {
  return <ManagerCard id={id} kind="controllers" lease="kube-controller-manager" />;
}

/** The cloud-controller-manager is made of the same machinery. */
export function ManagerCard(props: {
  readonly id: string;
  readonly kind: 'controllers' | 'cloud';
  readonly lease: string;
  readonly flags?: OwnFlags;
}) {
  const { id, kind, flags } = props;
  const words = controllersTexts[useOrreryState(({ view }) => view.lang)];
  const now = useOrreryState(({ instant }) => instant.at);
  const lease = useObject(`lease/kube-system/${props.lease}`);
  const holder = lease?.facts.find(({ name }) => name === 'Holder')?.value ?? '';
  return (
    <ProcessCard
      id={id}
      kind={kind}
      sentence={({ isLeading }) => (isLeading ? words.leads : words.standsBy)}
    >
      {({ controllers, caches, ...manager }) => (
        <>
          {holder !== '' && (
            <section>
              <Fields isWide rows={[{ name: words.holder, value: holder }]} />
            </section>
          )}
          <ManagerOptions {...manager} flags={flags} />
          {controllers.length > 0 && (
            <section>
              <h3 id="queues">{words.queues}</h3>
              <table className="small" aria-labelledby="queues">
                <thead>
                  <tr>
                    <th scope="col">{words.controller}</th>
                    <th scope="col">{words.waiting}</th>
                    <th scope="col">{words.delayed}</th>
                  </tr>
                </thead>
                <tbody>
                  {controllers.map((one) => (
                    <tr key={one.name}>
                      <th scope="row">
                        {one.name}
                        <span className="answer mono">{keysIn(one)}</span>
                      </th>
                      <td>{one.waiting.length}</td>
                      <td>{one.delayed.length}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </section>
          )}
          {caches.length > 0 && (
            <section>
              <h3 id="caches">{words.caches}</h3>
              <table className="small" aria-labelledby="caches">
                <thead>
                  <tr>
                    <th scope="col">{words.cache}</th>
                    <th scope="col">{words.objects}</th>
                    <th scope="col">{words.heard}</th>
                  </tr>
                </thead>
                <tbody>
                  {caches.map(({ name, objects, heardAt }) => (
                    <tr key={name}>
                      <th scope="row">{name}</th>
                      <td>{objects}</td>
                      <td>{printDuration(now - heardAt)}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </section>
          )}
        </>
      )}
    </ProcessCard>
  );
}

/** What its workers look at now, and what comes next. */
function keysIn({ workers, waiting }: ControllerView): string {
  return [...workers.map(({ key }) => key), ...waiting].filter((key) => key !== '').join(', ');
}

export const controllersTexts = {
  en: {
    leads: 'Works: it makes true what objects ask for.',
    standsBy: 'Stands by: it does not hold the lease.',
    holder: 'lease holder',
    queues: 'Queues',
    controller: 'controller',
    waiting: 'waiting',
    delayed: 'later',
    caches: 'What it knows of the API server',
    cache: 'informer',
    objects: 'objects',
    heard: 'heard ago',
  },
  ko: {
    leads: '일하고 있어요. 오브젝트가 원하는 대로 맞춰요.',
    standsBy: '대기 중이에요. 리스를 쥐고 있지 않아요.',
    holder: '리스 보유자',
    queues: '큐',
    controller: '컨트롤러',
    waiting: '대기',
    delayed: '나중',
    caches: 'API 서버에 대해 아는 것',
    cache: '인포머',
    objects: '오브젝트',
    heard: '들은 지',
  },
};
