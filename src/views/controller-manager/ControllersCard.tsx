import { TableHead } from '../../components/TableHead';
import { useKubeObject } from '../../hooks/queryHooks';
import { useOrreryState } from '../../hooks/useOrrery';
import type { ControllerView } from '../../sim/kube/controller-runtime/types';
import { formatFactDuration } from '../../worker/lessons/narration';
import { Fields, ProcessCard } from '../cards/cardParts';
import { type CustomManagerFlags, ManagerOptions } from './ManagerOptions';

/** Inspector card of kube-controller-manager: its work queues and the staleness of its caches. */
export default function ControllersCard({ id }: { id: string }) {
  return <ManagerCard id={id} kind="controllers" lease="kube-controller-manager" />;
}

/**
 * Card shared by kube-controller-manager and cloud-controller-manager, which use the same
 * machinery.
 */
export function ManagerCard(props: {
  readonly id: string;
  readonly kind: 'controllers' | 'cloud';
  readonly lease: string;
  readonly flags?: CustomManagerFlags;
}) {
  const { id, kind, flags } = props;
  const labels = controllersTexts[useOrreryState(({ view }) => view.lang)];
  const now = useOrreryState(({ instant }) => instant.at);
  const lease = useKubeObject(`lease/kube-system/${props.lease}`);
  const holder = lease?.facts.find(({ name }) => name === 'Holder')?.value ?? '';
  return (
    <ProcessCard
      id={id}
      kind={kind}
      sentence={({ isLeading }) => (isLeading ? labels.leading : labels.standby)}
    >
      {({ controllers, caches, ...manager }) => (
        <>
          {holder !== '' && (
            <section>
              <Fields isWide rows={[{ name: labels.holder, value: holder }]} />
            </section>
          )}
          <ManagerOptions {...manager} flags={flags} />
          {controllers.length > 0 && (
            <section>
              <h3 id="queues">{labels.queues}</h3>
              <table className="small" aria-labelledby="queues">
                <TableHead columns={[labels.controller, labels.waiting, labels.delayed]} />
                <tbody>
                  {controllers.map((controller) => (
                    <tr key={controller.name}>
                      <th scope="row">
                        {controller.name}
                        <span className="answer mono">{formatQueuedKeys(controller)}</span>
                      </th>
                      <td>{controller.waiting.length}</td>
                      <td>{controller.delayed.length}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </section>
          )}
          {caches.length > 0 && (
            <section>
              <h3 id="caches">{labels.caches}</h3>
              <table className="small" aria-labelledby="caches">
                <TableHead columns={[labels.cache, labels.objects, labels.lastUpdate]} />
                <tbody>
                  {caches.map(({ name, objects, heardAt }) => (
                    <tr key={name}>
                      <th scope="row">{name}</th>
                      <td>{objects}</td>
                      <td>{formatFactDuration(now - heardAt)}</td>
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

/** Lists the keys being synced, followed by the waiting keys. */
function formatQueuedKeys({ workers, waiting }: ControllerView): string {
  return [...workers.map(({ key }) => key), ...waiting].filter((key) => key !== '').join(', ');
}

export const controllersTexts = {
  en: {
    leading: 'Active: its controllers reconcile objects with their desired state.',
    standby: 'Standby: this instance does not hold the lease.',
    holder: 'lease holder',
    queues: 'Queues',
    controller: 'controller',
    waiting: 'waiting',
    delayed: 'later',
    caches: 'Informer caches',
    cache: 'informer',
    objects: 'objects',
    lastUpdate: 'last update',
  },
  ko: {
    leading: '동작 중이에요. 컨트롤러가 오브젝트를 의도한 상태로 조정해요.',
    standby: '대기 중이에요. 이 인스턴스에는 리스가 없어요.',
    holder: '리스 보유자',
    queues: '큐',
    controller: '컨트롤러',
    waiting: '대기',
    delayed: '나중',
    caches: '인포머 캐시',
    cache: '인포머',
    objects: '오브젝트',
    lastUpdate: '마지막 수신',
  },
};
