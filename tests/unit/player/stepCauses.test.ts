/** A step's actor, reason and ending are those of its own command. */

import { describe, expect, it } from 'vitest';
import { describeCommands } from '../../../src/api/describeCommands';
import { type Command, runCommands, SMALL_CLUSTER } from '../../support/stepRuns';

/** A command, the seconds until the next one, and what its steps say. */
type Case = readonly [...Command, lines?: RegExp];

function checkSteps(cluster: object, cases: readonly Case[]): void {
  const history = runCommands(
    cluster,
    cases.map(([action, seconds]) => [action, seconds]),
  );
  const commands = describeCommands(history, 'en');
  cases.forEach(([, , lines], i) => {
    if (lines === undefined) return;
    it(`${commands[i]?.command}`, () =>
      expect(commands[i]?.steps.map(({ text }) => text).join('; ')).toMatch(lines));
  });
}

const ssh = (command: string) => ({ do: 'kubectl', command: `ssh ${command}` });
const removeManifest = (node: string, name: string) =>
  ssh(`${node} sudo rm /etc/kubernetes/manifests/${name}.yaml`);

describe('workloads', () =>
  checkSteps({ ...SMALL_CLUSTER, etcd: { members: 3 } }, [
    ['create deployment web --image=nginx', 4],
    ['label pods -l app=web app=x --overwrite', 4, /released Pod web.*created web/],
    ['set image deployment/web nginx=nginx:1.27', 6, /the old ReplicaSet from 1 to 0/],
    ['create quota q --hard=pods=2', 2],
    ['scale deployment web --replicas=2', 6, /exceeded quota.*created web.*Ready$/],
    ['delete quota q', 8, /next retry.*created web.*Ready$/],
    ['autoscale deployment web --min=3 --max=4', 18, /below Spec.MinReplicas.*Ready$/],
    ['delete deployment web --cascade=orphan', 14, /owner reference from 2 ReplicaSets/],
    ['delete lease -n kube-system kube-scheduler', 3, /kube-scheduler created its Lease again/],
    ['create pdb p --selector=app=web --min-available=3', 2],
    ['drain node-a --pod-selector=app=web --timeout=1s', 3, /checked the PodDisruptionBudget/],
    [{ do: 'isolate', target: 'e1' }, 1],
    [{ do: 'crash', target: 'e2' }, 1, /no quorum.*network separates/],
  ]));

describe('a kubeadm cluster', () =>
  checkSteps({ controlPlane: { nodes: 3 }, nodes: 2 }, [
    [ssh('cp-1 sudo kubeadm certs check-expiration'), 2, /^kubeadm asked/],
    [ssh(`cp-1 'crictl stop $(crictl ps -q --name kube-controller)'`), 2, /^The command stopped/],
    ['delete clusterrolebinding system:kube-scheduler', 1],
    ['run z --image=nginx', 3, /could not bind z.*forbidden.*keeps trying$/],
    [removeManifest('cp-2', 'etcd'), 3, /^(?!.*no quorum).*2 of 3 members running/],
    [removeManifest('cp-1', 'etcd'), 13, /no quorum/],
    [{ do: 'crash', target: 'cp-2' }, 1],
    [{ do: 'crash', target: 'cp-3' }, 1],
    [removeManifest('cp-1', 'kube-apiserver'), 3],
    ['create configmap a', 12, /could not connect.*No kube-apiserver is running$/],
    [ssh('cp-1 sudo kubeadm certs renew all'), 12, /could not connect.*finished without/],
  ]));
