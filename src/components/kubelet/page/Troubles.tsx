import { faultTexts, fillTexts } from '../../../actions/kubelet';
import type { Action } from '../../../actions/registry';
import { obstacleToActing } from '../../../store/acting';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { FAULTS } from '../types';

/** What can go wrong on a machine, or with one of its pods (`pod/default/web`): too many deeds for the toolbar. */
export function Troubles({ node, pod }: { node: string; pod?: string }) {
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const obstacle = useOrreryState(obstacleToActing);
  const kubelet = useOrreryState(({ instant }) => instant.objects.get(`kubelet/${node}`));
  if (kubelet?.kind !== 'kubelet' || kubelet.status !== 'running') return null;
  const own = kubelet.pods.find(({ id, worker }) => id === pod && !worker?.startsWith('terminat'));
  if (pod !== undefined && own === undefined) return null;
  const [, namespace = '', name = ''] = pod?.split('/') ?? [];
  const button = (key: string, label: string, action: Action) => (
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
      <h3>{troubleTexts[lang][own === undefined ? 'node' : 'pod']}</h3>
      <ul className="plain chips">
        {own === undefined
          ? (['disk', 'memory'] as const).map((what) => {
              const isFull = kubelet.filled?.includes(what) === true;
              const leaves = isFull ? 'all' : '50Mi';
              const label = fillTexts[lang][isFull ? 'free' : 'fill'][what];
              return button(what, label, { do: 'fill', target: node, what, leaves });
            })
          : FAULTS.filter((to) => to !== 'recover' || own.isAfflicted).map((to) =>
              button(to, faultTexts[lang][to], { do: 'afflict', pod: name, namespace, to }),
            )}
      </ul>
    </section>
  );
}

export const troubleTexts = {
  en: { pod: 'Make its program', node: 'On its machine' },
  ko: { pod: '프로그램에 일으킬 일', node: '머신에 일으킬 일' },
};
