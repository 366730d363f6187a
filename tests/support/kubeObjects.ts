/** Builds objects as the API server stores them, for tests that call rules directly. */

import { applyMergePatch } from '../../src/sim/base/kernel/json';
import { KINDS } from '../../src/sim/control-plane/apiserver/kinds';
import type { Release } from '../../src/sim/kube/api/release';
import { formatTimestamp, parseTime } from '../../src/sim/kube/api/time';
import type { KubeObject, Node, Pod } from '../../src/sim/kube/api/types';
import { newControllerRef } from '../../src/sim/kube/controller-runtime/controllerRef';

export const EPOCH = parseTime('2026-01-01T12:00:00Z');
export const RELEASE: Release = { minor: 34, patch: 9, featureGates: {} };

/** A timestamp this many seconds before `EPOCH`. */
export function ago(seconds: number): string {
  return formatTimestamp(EPOCH, -seconds * 1e6);
}

/** Applies JSON merge patches in order. */
export function patched<O>(object: O, ...patches: object[]): O {
  return patches.reduce<unknown>(applyMergePatch, object) as O;
}

/** An object with its defaults, created an hour ago. Its UID is `uid-NAME`. */
export function stored<O extends KubeObject>(kind: string, name: string, ...patches: object[]): O {
  const served = KINDS.find((candidate) => candidate.kind === kind);
  if (served === undefined) throw new Error(`the API server serves no ${kind}`);
  const metadata = {
    name,
    ...(served.isNamespaced && { namespace: 'default' }),
    uid: `uid-${name}`,
    resourceVersion: '1',
    generation: 1,
    creationTimestamp: ago(3_600),
  };
  const object = { apiVersion: served.apiVersion, kind, metadata, status: {} };
  return served.applyDefaults(patched(object, ...patches)) as O;
}

/** The labels of the app `web`. */
export const WEB = { app: 'web' };
/** The pod template of `web`. */
export const TEMPLATE = {
  metadata: { labels: WEB },
  spec: { containers: [{ name: 'app', image: 'web:1' }] },
};
/** A patch that makes a Deployment, a Job or another workload select and create pods of `web`. */
export const WORKLOAD = { spec: { selector: { matchLabels: WEB }, template: TEMPLATE } };

/** A ready pod of `web` on the node `n1`. */
export function pod(name: string, ...patches: object[]): Pod {
  const running = { spec: { nodeName: 'n1' }, status: { phase: 'Running', podIP: '10.1.0.1' } };
  return stored('Pod', name, TEMPLATE, running, ready('True'), ...patches);
}

/** A ready Node. */
export function node(name: string, ...patches: object[]): Node {
  return stored('Node', name, { spec: {} }, ready('True'), ...patches);
}

// The rest are merge patches for the builders above: `pod('a', onNode('n2'), UNREADY)`.

/** Sets the Ready condition to `True`, `False` or `Unknown`, and removes all others. */
export function ready(status: string, secondsAgo = 600) {
  return {
    status: { conditions: [{ type: 'Ready', status, lastTransitionTime: ago(secondsAgo) }] },
  };
}

export const spec = (fields: object) => ({ spec: fields });
export const status = (fields: object) => ({ status: fields });
export const meta = (fields: object) => ({ metadata: fields });
export const labeled = (labels: object) => meta({ labels });
export const annotated = (annotations: object) => meta({ annotations });
export const phase = (name: string) => status({ phase: name });
export const onNode = (nodeName: string | null) => spec({ nodeName });
export const createdAgo = (seconds: number) => meta({ creationTimestamp: ago(seconds) });
export const tainted = (key: string, effect: string) => spec({ taints: [{ key, effect }] });
export const ownedBy = (...owners: KubeObject[]) =>
  meta({ ownerReferences: owners.map(newControllerRef) });

export const DELETING = meta({ deletionTimestamp: ago(0) });
export const UNREADY = ready('False');
