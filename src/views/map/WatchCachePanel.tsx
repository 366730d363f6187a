/** The API server's watch cache: how current it is, and who watches each resource. */

import './map.css';
import { TableHead } from '../../components/TableHead';
import { useOrreryState } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import type { ApiServerView } from '../../sim/control-plane/apiserver/types';
import { findWire } from './buildMessages';

export const watchCacheTexts = {
  en: {
    intro:
      'The API server watches etcd, keeps a copy in memory, and sends each change to the clients that watch it.',
    current: ({ name, revision, endpoint }: ApiServerView) =>
      `The cache of ${name} is at revision ${revision}, and is fed by etcd member ${endpoint}.`,
    unavailable: (name: string) => `${name} is not serving, so it has no watches.`,
    columns: ['Resource', 'Watched by'],
  },
  ko: {
    intro:
      'API 서버는 etcd를 지켜보며 메모리에 사본을 두고, 변경이 생기면 지켜보는 클라이언트에게 보내요.',
    current: ({ name, revision, endpoint }: ApiServerView) =>
      `${name}의 캐시 리비전: ${revision}. etcd 멤버 ${endpoint}에서 변경을 받아요.`,
    unavailable: (name: string) => `${name}: 요청을 받지 않는 상태라 감시가 없어요.`,
    columns: ['리소스', '지켜보는 클라이언트'],
  },
};

/** The number of watches by resource and client. All kubelets count as one client. */
function countWatches({ watches }: ApiServerView) {
  const resources = new Map<string, Map<string, number>>();
  for (const { resource, client } of watches) {
    const clients = resources.get(resource) ?? new Map<string, number>();
    const key = client.startsWith('kubelet/') ? 'kubelet/kubelet' : client;
    resources.set(resource, clients.set(key, (clients.get(key) ?? 0) + 1));
  }
  return [...resources].sort(([a, x], [b, y]) => y.size - x.size || (a < b ? -1 : 1));
}

function getTone(client: string): string {
  const wire = findWire(client) ?? 'kubectl';
  return wire === 'kubectl' ? 'ink' : wire.replace(/\/.*/, '');
}

export default function WatchCachePanel({ instant }: PanelProps) {
  const texts = watchCacheTexts[useOrreryState(({ view }) => view.lang)];
  const servers = [...instant.objects.values()].filter((view) => view.kind === 'apiserver');
  return (
    <div className="map-facts">
      <p>{texts.intro}</p>
      {servers.map((server) =>
        server.status === 'stopped' || !server.isReady ? (
          <p key={server.id}>{texts.unavailable(server.name)}</p>
        ) : (
          <section key={server.id}>
            <p>{texts.current(server)}</p>
            <table>
              <TableHead columns={texts.columns} />
              <tbody>
                {countWatches(server).map(([resource, clients]) => (
                  <tr key={resource}>
                    <th scope="row" className="mono">
                      {resource}
                    </th>
                    <td>
                      {[...clients].map(([client, count]) => (
                        <span key={client} className={`map-tag tone-${getTone(client)}`}>
                          {client.split('/').at(-1)}
                          {count > 1 && ` ×${count}`}
                        </span>
                      ))}
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        ),
      )}
    </div>
  );
}
