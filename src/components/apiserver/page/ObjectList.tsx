import { select } from '../../../store/store';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { readCluster } from './clusterMarks';
import { exploreTexts } from './objectTexts';

/** Rows of one kind; where there are more, those in trouble come first. */
const MOST = 24;

/** What lies in etcd, while nothing is selected. Each row leads to its object's card. */
export default function ObjectList() {
  const { store } = useOrrery();
  const said = exploreTexts[useOrreryState(({ view }) => view.lang)];
  const objects = useOrreryState(({ instant }) => instant.objects);
  const { workloads, pods, nodes } = readCluster(objects);
  const sets = workloads.map((one) => ({
    ...one,
    status: said.ready(one.ready, one.wanted),
    isReady: one.ready === one.wanted,
  }));
  const machines = nodes.map((one) => ({
    ...one,
    namespace: 'default',
    status: `${one.isReady ? 'Ready' : 'NotReady'}${one.isCordoned ? ',SchedulingDisabled' : ''}`,
  }));
  const listed = [...objects.values()]
    .filter((one) => one.kind === 'listed')
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map((one) => ({
      ...one,
      namespace: one.namespace || 'default',
      status: one.type === 'PodDisruptionBudget' ? said.allowed(one.gist) : one.gist,
      isReady: !one.isInTheWay,
    }));
  const groups = [
    { title: said.deployments, rows: sets.filter(({ type }) => type === 'Deployment') },
    { title: said.replicaSets, rows: sets.filter(({ type }) => type === 'ReplicaSet') },
    { title: said.pods, rows: pods.map((pod) => ({ ...pod, status: pod.printedStatus })) },
    { title: said.nodes, rows: machines },
    ...Object.entries(said.listed).map(([kind, title]) => ({
      title,
      rows: listed.filter(({ type }) => type === kind),
    })),
  ].filter(({ rows }) => rows.length > 0);
  return (
    <div className="object-list">
      <h2>{said.objects}</h2>
      {groups.map(({ title, rows }) => (
        <section key={title}>
          <h3>{title}</h3>
          {rows
            .toSorted((a, b) => (rows.length > MOST ? Number(a.isReady) - Number(b.isReady) : 0))
            .slice(0, MOST)
            .map(({ id, namespace, name, status, isReady }) => (
              <button
                key={id}
                type="button"
                className="row"
                onClick={() => select(store, { kind: 'entity', id })}
              >
                <span className="mono">
                  {namespace === 'default' ? name : `${namespace}/${name}`}
                </span>{' '}
                {isReady ? <span>{status}</span> : <b>{status}</b>}
              </button>
            ))}
          {rows.length > MOST && <p>{said.more(rows.length - MOST)}</p>}
        </section>
      ))}
    </div>
  );
}
