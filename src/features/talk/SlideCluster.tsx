/**
 * A static diagram for a slide of the introductory talk. It shows the cluster that runs the talk's
 * example app, an online shop, in the same layout as the simulation's map.
 */

import type { CSSProperties } from 'react';
import type { SlideCluster as Cluster, Component } from './story/slides';
import { useTalkTexts } from './talkTexts';

const COMPONENTS: readonly {
  readonly id: Component;
  readonly name: string;
  readonly tone: string;
}[] = [
  { id: 'controllers', name: 'kube-controller-manager', tone: '--c-kcm' },
  { id: 'scheduler', name: 'kube-scheduler', tone: '--c-sched' },
  { id: 'apiserver', name: 'kube-apiserver', tone: '--c-api' },
  { id: 'cloud', name: 'cloud-controller-manager', tone: '--c-ccm' },
  { id: 'etcd', name: 'etcd', tone: '--c-etcd' },
];

interface Props {
  readonly cluster: Cluster;
  /** The component to highlight. */
  readonly stressed: Component | undefined;
}

export function SlideCluster({ cluster, stressed }: Props) {
  const texts = useTalkTexts();
  const { controlPlane, hasCloud, members = [], nodes, pending } = cluster;
  const isRunning = controlPlane === 'running';
  const cloudState = isRunning && !hasCloud ? 'stopped' : controlPlane;
  // A machine becomes a node once there is a control plane to register with.
  const machineName = isRunning ? texts.node : texts.machine;
  // The diagram is hidden from screen readers, because the slide's text has the same information.
  return (
    <div className="slide-cluster" aria-hidden="true">
      <div translate="no" className="slide-plane">
        {COMPONENTS.map(({ id, name, tone }) => (
          <div
            key={id}
            data-component={id}
            data-state={id === 'cloud' ? cloudState : controlPlane}
            data-stressed={id === stressed}
            style={{ '--tone': `var(${tone})` } as CSSProperties}
          >
            {controlPlane === 'unknown' ? '?' : name}
            {id === 'etcd' && members.length > 0 && (
              <span className="slide-members">
                {[...members.entries()].map(([side, count]) => (
                  <span key={side}>{'●'.repeat(count)}</span>
                ))}
              </span>
            )}
          </div>
        ))}
      </div>
      <div className="slide-nodes">
        {[...nodes.entries()].map(([i, pods]) => (
          <div key={i} data-silent={pods === null}>
            <small>{pods === null ? 'NotReady' : machineName}</small>
            <Pods names={pods ?? []} />
          </div>
        ))}
        {pending && (
          <div className="slide-pending">
            <small>{texts.waiting}</small>
            <Pods names={pending} />
          </div>
        )}
      </div>
    </div>
  );
}

/** Draws a box for each pod. An empty name is drawn as a missing pod. */
function Pods({ names }: { readonly names: readonly string[] }) {
  return [...names.entries()].map(([i, name]) => (
    <span translate="no" key={i} data-missing={name === ''}>
      {name || '✕'}
    </span>
  ));
}
