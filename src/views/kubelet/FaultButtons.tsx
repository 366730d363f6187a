import { faultTexts, fillTexts } from '../../actions/kubelet';
import type { Action } from '../../actions/registry';
import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { POD_FAULTS } from '../../sim/nodes/host/kubeletTypes';
import { getActionObstacle } from '../../store/actionSelectors';

/**
 * Buttons that inject faults into a host or one of its pods (`pod/default/web`). There are too many
 * of these actions for the toolbar.
 */
export function FaultButtons({ node, pod }: { node: string; pod?: string }) {
  const { session } = useOrrery();
  const allowsAction = useAllowsAction();
  const lang = useOrreryState(({ view }) => view.lang);
  const obstacle = useOrreryState(getActionObstacle);
  const kubelet = useOrreryState(({ instant }) => instant.objects.get(`kubelet/${node}`));
  if (kubelet?.kind !== 'kubelet' || kubelet.status !== 'running') return null;
  if (!allowsAction(pod === undefined ? 'fill' : 'afflict')) return null;
  const podView = kubelet.pods.find(
    ({ id, worker }) => id === pod && !worker?.startsWith('terminat'),
  );
  if (pod !== undefined && podView === undefined) return null;
  const [, namespace = '', name = ''] = pod?.split('/') ?? [];
  const renderButton = (key: string, label: string, action: Action) => (
    <li key={key}>
      <button
        type="button"
        className="btn"
        disabled={obstacle !== 'none'}
        onClick={() => void session.act([action])}
      >
        {label}
      </button>
    </li>
  );
  return (
    <section>
      <h3>{faultButtonTexts[lang][podView === undefined ? 'node' : 'pod']}</h3>
      <ul className="plain chips">
        {podView === undefined
          ? (['disk', 'memory'] as const).map((resource) => {
              const isFull = kubelet.filled?.includes(resource) === true;
              const leaves = isFull ? 'all' : '50Mi';
              const label = fillTexts[lang][isFull ? 'free' : 'fill'][resource];
              return renderButton(resource, label, {
                do: 'fill',
                target: node,
                what: resource,
                leaves,
              });
            })
          : POD_FAULTS.filter((to) => to !== 'recover' || podView.isAfflicted).map((to) =>
              renderButton(to, faultTexts[lang][to], { do: 'afflict', pod: name, namespace, to }),
            )}
      </ul>
    </section>
  );
}

export const faultButtonTexts = {
  en: { pod: 'Program faults', node: 'Machine faults' },
  ko: { pod: '프로그램 장애', node: '머신 장애' },
};
