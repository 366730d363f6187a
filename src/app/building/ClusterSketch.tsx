import { type KubeletSpec, ZONE } from '../../components/kubelet/types';
import { milliValueOf, unitsOf } from '../../kube/quantity';
import type { Scenario } from '../../scenario/types';
import { useBuilderWords } from './builderTexts';

const MOST_NODES = 24;

const cpuOf = ({ capacity }: KubeletSpec) => milliValueOf(capacity.cpu) / 1_000;
const short = (value: number) => `${+value.toFixed(2)}`;

/** The cluster as the reader of scenarios has understood it, defaults and all. As in Explore, a node's width is its CPU. */
export function ClusterSketch(props: {
  readonly scenario: Scenario | null;
  readonly isOld: boolean;
}) {
  const words = useBuilderWords();
  const { scenario, isOld } = props;
  return (
    <section className="bd-sketch" aria-label={words.preview} data-old={isOld}>
      <h2>{isOld && scenario !== null ? words.lastGood : words.preview}</h2>
      {scenario === null ? <p className="look">{words.nothingYet}</p> : <Parts {...scenario} />}
    </section>
  );
}

function Parts({ cluster: { etcd, kube, lab }, timeline }: Scenario) {
  const words = useBuilderWords();
  const { members } = etcd;
  const nodes = kube?.kubelets ?? [];
  const sum = (of: (node: KubeletSpec) => number) =>
    short(nodes.reduce((all, one) => all + of(one), 0));
  const largest = Math.max(...nodes.map(cpuOf), 0.001);
  const drawn = nodes.slice(0, MOST_NODES);
  const zones = [...new Set(drawn.map(({ labels }) => labels[ZONE]))];
  return (
    <dl>
      <dt>{lab === null ? 'etcd' : words.members}</dt>
      <dd>
        <Names names={members} look="etcd" />
        {lab === null && (
          <small>{words.quorum(members.length, Math.floor((members.length - 1) / 2))}</small>
        )}
      </dd>
      {kube !== null && (
        <>
          <dt>{words.controlPlane}</dt>
          <dd>
            <Names names={kube.apiserver.names} look="api" />
            <Names names={kube.scheduler.names} look="sched" />
            <Names names={kube.controllers.names} look="kcm" />
            <Names names={kube.cloud?.names ?? []} look="cloud" />
          </dd>
          <dt>{words.nodes}</dt>
          <dd>
            {zones.map((zone) => (
              <span key={zone ?? ''} className="bd-zone" data-zone={zone}>
                {zone !== undefined && <small>{zone}</small>}
                {drawn
                  .filter(({ labels }) => labels[ZONE] === zone)
                  .map((node) => (
                    <span key={node.name} className="bd-node" data-tainted={node.taints.length > 0}>
                      <code>{node.name}</code>
                      <i style={{ width: Math.max(4, (96 * cpuOf(node)) / largest) }} />
                      {node.taints.length > 0 && <span className="unseen">{words.tainted}</span>}
                    </span>
                  ))}
              </span>
            ))}
            {nodes.length > drawn.length && (
              <small>{words.moreNodes(nodes.length - drawn.length)}</small>
            )}
          </dd>
        </>
      )}
      <dt />
      <dd>
        <small>
          {kube !== null &&
            `${words.sum(
              nodes.length,
              sum(cpuOf),
              sum(({ capacity }) => unitsOf(capacity.memory) / 2 ** 30),
            )} · `}
          {words.beside(kube?.objects.length ?? 0, timeline.length)}
        </small>
      </dd>
    </dl>
  );
}

function Names({ names, look }: { readonly names: readonly string[]; readonly look: string }) {
  return names.map((name) => (
    <code key={name} className={`bd-part ${look}`}>
      {name}
    </code>
  ));
}
