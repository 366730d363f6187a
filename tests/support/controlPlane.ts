/** A kubeadm cluster that a test changes and inspects through the terminal. */

import { expect } from 'vitest';
import { runConsoleCommand } from './console';
import { KubeCluster } from './kubeCluster';

export const getManifestPath = (component: string) => `/etc/kubernetes/manifests/${component}.yaml`;
const quoteWord = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

/** The terminal is logged in to cp-1. */
export class ControlPlane {
  readonly cluster: KubeCluster;

  constructor(settings: object = {}) {
    const cluster = { controlPlane: 1, nodes: 1, ...settings };
    this.cluster = new KubeCluster({ cluster, kubeVersion: '1.34.3', ready: 6 }).fork();
    this.run('ssh cp-1');
  }

  attempt(line: string) {
    return runConsoleCommand(this.cluster, line, undefined, 120);
  }

  /** Returns the output of a line that must succeed. */
  run(line: string): string {
    const { exit, stdout, stderr } = this.attempt(line);
    expect(exit, `${line}\n${stderr}`).toBe(0);
    return stdout;
  }

  write(path: string, text: string): void {
    this.run(`mkdir -p $(dirname ${path}) && printf %s ${quoteWord(text)} > ${path}`);
  }

  edit(path: string, change: (text: string) => string): void {
    this.write(path, change(this.run(`cat ${path}`)));
  }

  /** Edits a component's manifest. A null value is a flag without `=`. */
  configure(
    component: string,
    { set = {}, remove = [], append = [], files = {}, mounts = [] }: ManifestChange,
  ): void {
    for (const [path, text] of Object.entries(files)) this.write(path, text);
    const dropped = [...Object.keys(set), ...remove];
    const words = Object.entries(set).map(
      ([name, value]) => `--${name}${value === null ? '' : `=${value}`}`,
    );
    const paths = [...Object.keys(files), ...mounts];
    const list = (indent: string, items: readonly unknown[]) =>
      items.map((item) => `${indent}- ${JSON.stringify(item)}\n`).join('');
    this.edit(getManifestPath(component), (text) =>
      text
        .replace(/^ +- "?--([\w-]+).*\n/gm, (line, name) => (dropped.includes(name) ? '' : line))
        .replace(/^(?= {4}image:)/m, () => list('    ', [...words, ...append]))
        .replace(
          /(?<=volumeMounts:\n)/,
          list(
            '    ',
            paths.map((mountPath, i) => ({ name: `added${i}`, mountPath })),
          ),
        )
        .replace(
          /(?<=volumes:\n)/,
          list(
            '  ',
            paths.map((path, i) => ({ name: `added${i}`, hostPath: { path } })),
          ),
        ),
    );
  }

  /** Like `configure`, and waits until the new container is ready. */
  reconfigure(component: string, change: ManifestChange): void {
    const since = this.cluster.events.length;
    this.configure(component, change);
    this.waitForNote('containerReady', component, since);
  }

  restart(component: string): void {
    this.run(`crictl stop $(crictl ps -q --name ${component})`);
  }

  /** `since` is an index of the cluster's events. */
  waitForNote(reason: string, component: string, since: number, within = 60) {
    const find = ({ notes }: KubeCluster['events'][number]) =>
      notes.find((note) => note.reason === reason && note.data.container === component);
    const event =
      this.cluster.events.slice(since).find(find) ??
      this.cluster.runUntilEvent((candidate) => find(candidate) !== undefined, within, since);
    return { seconds: event.at / 1e6, data: find(event)?.data };
  }

  /** The log of the newest container that matches the options of `crictl ps`. */
  readLog(component: string, options = '-a'): string {
    return this.run(`crictl logs $(crictl ps ${options} -q --name ${component} | head -1) 2>&1`);
  }
}

export interface ManifestChange {
  readonly set?: Readonly<Record<string, string | null>>;
  readonly remove?: readonly string[];
  readonly append?: readonly string[];
  /** They are written on the node and mounted. */
  readonly files?: Readonly<Record<string, string>>;
  readonly mounts?: readonly string[];
}
