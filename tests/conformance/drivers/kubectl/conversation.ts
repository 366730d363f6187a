import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { LiveRun } from '../../../../src/cli/serve/liveRun';
import type { Pace } from '../../../../src/cli/serve/pace';
import { kubeconfigOf, openSession, type Session } from '../../../../src/cli/serve/session';
import { KINDS } from '../../../../src/components/apiserver/kinds';
import type { ApiServerState } from '../../../../src/components/apiserver/types';
import { isReady } from '../../../../src/components/controllers/sim/machinery/pods';
import type { KubectlState } from '../../../../src/components/kubectl/types';
import { pathOf } from '../../../../src/kube/api';
import type { Autoscaler } from '../../../../src/kube/autoscalers';
import { type BatchJob, type CronJob, holding } from '../../../../src/kube/jobs';
import type { KubeObject, Node, Pod, ReplicaSet, Status } from '../../../../src/kube/types';
import { readDocument } from '../../../../src/scenario/read';
import { partsFor } from '../../../support/parts';
import { NodeScript, storedIn } from './script';

const SECOND = 1_000_000;

/** A command of the recording. */
export interface Step {
  readonly run: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  readonly wait?: string;
  readonly stdout: string;
  readonly stderr: string;
  /** null = a watch, stopped when it fell silent. */
  readonly exit: number | null;
  readonly meanwhile?: readonly Step[];
}
export type Said = Pick<Step, 'stdout' | 'stderr' | 'exit'>;

/** The recorded server let everybody read these paths, as OpenShift's builds do; upstream's 1.34.3 does not. */
const WELL_KNOWN = [
  {
    kind: 'ClusterRole',
    rules: [{ verbs: ['get'], nonResourceURLs: ['/.well-known', '/.well-known/*'] }],
  },
  {
    kind: 'ClusterRoleBinding',
    roleRef: { kind: 'ClusterRole', name: 'well-known' },
    subjects: [{ kind: 'Group', name: 'system:authenticated' }],
  },
].map((one) => ({
  ...one,
  apiVersion: 'rbac.authorization.k8s.io/v1',
  metadata: { name: 'well-known' } as KubeObject['metadata'],
}));

/** A fresh simulated cluster, and somebody who says command after command to it. */
export abstract class Conversation {
  /** The one that was printed last: the recordings say `<token>` for it. */
  protected token = '';

  constructor(
    protected readonly live: LiveRun,
    protected readonly pace: PatientPace,
    private readonly cast: Cast,
  ) {
    const { setup, isScripted, rollsDaemons } = cast;
    if (isScripted) {
      pace.script = new NodeScript(live, rollsDaemons ? DAEMON_STOP : SECOND);
      for (const object of setup) if (object.kind === 'Node') this.create(object);
      // "Nodes are Ready": the node controller has had its round.
      pace.runTo(live.now + 5 * SECOND);
    }
    for (const object of [...WELL_KNOWN, ...setup]) if (object.kind !== 'Node') this.create(object);
  }

  async play(step: Step): Promise<Told> {
    if (step.wait !== undefined) this.passTime(step.wait);
    return this.say(step);
  }

  abstract close(): Promise<void>;
  protected abstract speak(step: Step, line: string): Promise<Told>;

  protected async say(step: Step): Promise<Told> {
    const isUnhurried = this.cast.rollsDaemons || 'requests' in step;
    this.pace.runTo(this.live.now + (isUnhurried ? NOTED_START : START));
    const told = await this.speak(step, step.run.replaceAll('<token>', this.token));
    const stdout = told.stdout.replace(/^eyJ[\w-]+\.[\w-]+\.[\w-]+/, (token) => {
      this.token = token;
      return '<token>';
    });
    return { ...told, stdout };
  }

  private create(object: KubeObject): void {
    const { apiVersion, kind, metadata } = object;
    const { resource = '', isNamespaced } = KINDS.find((one) => one.kind === kind) ?? {};
    const namespace = isNamespaced ? (metadata.namespace ?? 'default') : undefined;
    const path = pathOf({ apiVersion, resource }, { namespace });
    const { live } = this;
    const heard: { readonly code: number; readonly body: unknown }[] = [];
    const lose = () => heard.push({ code: 0, body: { message: 'no answer' } });
    live.request(
      { do: 'request', method: 'POST', path, body: object, headers: { 'user-agent': '' } },
      { hearAnswer: (answer) => heard.push(answer), hearStream: () => {}, lose },
    );
    while (heard.length === 0) live.advance(live.now + SECOND, () => heard.length > 0);
    if (heard[0]?.code !== 201)
      throw new Error(`${kind}: ${(heard[0]?.body as Status | undefined)?.message}`);
  }

  /** What had happened before the command: so long, or until everything is as it will stay. */
  private passTime(wait: string): void {
    const { live } = this;
    const [, words = ''] = /^(?:at least )?(half a|one|two) seconds? later/.exec(wait) ?? [];
    if (words !== '') {
      const seconds = { 'half a': 0.5, one: 1, two: 2 }[words] ?? 1;
      this.pace.runTo(live.now + seconds * SECOND);
      return;
    }
    const end = live.now + LONGEST;
    const awaited = AWAITED.find(([words]) => words.test(wait));
    if (awaited !== undefined) {
      const [, place, isIt] = awaited;
      while (live.now < end && !storedIn<never>(live, place).some(isIt))
        this.pace.runTo(live.now + STRIDE);
      return;
    }
    let quietSince = live.now;
    let seen = objectsIn(live);
    if (wait === 'the autoscaler tried to read the metrics') {
      const hasTried = ({ status }: Autoscaler) => status.conditions !== undefined;
      while (
        live.now < end &&
        !storedIn<Autoscaler>(live, 'horizontalpodautoscalers').some(hasTried)
      )
        this.pace.runTo(live.now + SECOND);
    }
    const quiet = QUIET_OF[wait.split(' ')[0] ?? ''] ?? QUIET;
    while (live.now < end && live.now - quietSince < quiet) {
      this.pace.runTo(live.now + SECOND / 4);
      const now = objectsIn(live);
      if (now !== seen) quietSince = live.now;
      seen = now;
    }
  }
}

type Told = Said & { readonly meanwhile: readonly Said[] };

/** What a recording began with, and who played its nodes. */
export interface Cast {
  readonly setup: readonly KubeObject[];
  readonly isScripted: boolean;
  readonly rollsDaemons: boolean;
}

/** The console of the page, without a page. */
export async function withConsole(cast: Cast): Promise<Conversation> {
  const read = readDocument({ ...documentOf(cast), until: '24h' });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const { scenario } = read;
  const live = new LiveRun({ scenario, seed: 1, actions: [] }, partsFor(scenario.cluster));
  const pace = new PatientPace(live);
  pace.runTo(15 * SECOND);
  return new Typing(live, pace, cast);
}

/** What Orrery says in its own name no real cluster has said. */
const REMARKS = /^Warning: Orrery: .*\n/gm;

class Typing extends Conversation {
  async close(): Promise<void> {}

  protected async speak(
    { files, stdin, exit, meanwhile: others = [] }: Step,
    command: string,
  ): Promise<Told> {
    const { live, pace } = this;
    const all = () =>
      (live.present.entities.get('kubectl/kubectl')?.state as KubectlState | undefined)?.commands ??
      [];
    const position = all().length;
    const own = () => all()[position];
    // The recordings' kubeconfig is the user admin's, the console's is kubernetes-admin's.
    const signed = command.replace('kubectl auth whoami', '$& --token=tok-admin');
    live.do({ do: 'kubectl', command: signed, files, stdin });
    const until = (isEnough: (quiet: number) => boolean) => {
      for (
        let [since, seen] = [live.now, own()];
        own()?.exit === undefined && !isEnough(live.now - since);
      ) {
        pace.runTo(live.now + STRIDE / 4);
        if (own()?.said !== seen?.said) [since, seen] = [live.now, own()];
      }
    };
    const meanwhile: Said[] = [];
    if (others.length > 0) until((quiet) => quiet > SECOND / 2);
    for (const other of others) meanwhile.push(await this.say(other));
    until((quiet) => quiet > (exit === null ? SILENCE : LONGEST));
    const { said = [], exit: code = null } = own() ?? {};
    if (code === null) live.do({ do: 'interrupt' });
    const text = (isError: boolean) =>
      said.flatMap((one) => (one.isError === isError ? one.text : [])).join('');
    return {
      stdout: text(false),
      stderr: text(true).replace(REMARKS, ''),
      exit: exit === null ? null : code,
      meanwhile,
    };
  }
}

/** The real kubectl and helm, at these paths. */
export async function withClients(cast: Cast, clients: readonly string[]): Promise<Conversation> {
  let paced!: PatientPace;
  const session = await openSession({
    document: documentOf(cast),
    seed: 1,
    actions: [],
    site: null,
    port: 0,
    isStrict: false,
    isVerbatim: true,
    pace: (live) => {
      paced = new PatientPace(live).lead();
      return paced;
    },
    onSent: () => paced.hearSent(),
  });
  if ('taken' in session) throw new Error('any free port will do');
  return new Spawning(session, paced, cast, clients);
}

class Spawning extends Conversation {
  private readonly folder = mkdtempSync(join(tmpdir(), 'orrery-kubectl-'));

  constructor(
    private readonly session: Session,
    pace: PatientPace,
    cast: Cast,
    clients: readonly string[],
  ) {
    super(session.live, pace, cast);
    mkdirSync(join(this.folder, 'home'));
    // Beside a kubectl that will do there may lie a helm that will not.
    for (const path of clients)
      symlinkSync(resolve(path), join(this.folder, 'home', basename(path)));
    writeFileSync(
      join(this.folder, 'home', 'config'),
      kubeconfigOf({ ...session, token: `${session.token}:tok-admin` }),
    );
  }

  async close(): Promise<void> {
    await this.session.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  protected async speak(step: Step, line: string): Promise<Told> {
    const { live } = this;
    for (const [name, text] of Object.entries(step.files ?? {})) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), text);
    }
    const home = join(this.folder, 'home');
    const child = spawn('bash', ['-c', line], {
      cwd: this.folder,
      env: {
        PATH: [home, process.env.PATH].join(delimiter),
        HOME: home,
        KUBECONFIG: join(home, 'config'),
        TZ: 'UTC',
        // At a --timeout kubectl's watch races with the word to stop it, and logs a failure if another thread lets it win.
        GOMAXPROCS: '1',
      },
      // Ends with all that it has started.
      detached: true,
    });
    const said = { stdout: '', stderr: '' };
    let heardAt = live.now;
    let isStarted = false;
    for (const name of ['stdout', 'stderr'] as const)
      child[name].on('data', (text: Buffer) => {
        said[name] += text.toString();
        heardAt = live.now;
        isStarted = true;
      });
    child.stdin.end(step.stdin ?? '');
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
    const stop = () => {
      try {
        process.kill(-(child.pid ?? 0), 'SIGKILL');
      } catch {
        // It has ended meanwhile.
      }
    };
    const limit = setTimeout(stop, MOST_MILLIS);
    this.pace.commands += 1;
    const meanwhile: Said[] = [];
    if (step.exit === null) {
      if ((step.meanwhile ?? []).length > 0) {
        // Some watches say nothing before something changes.
        const isReady = () => isStarted || live.now - heardAt > SECOND / 2;
        while (!isReady()) await moment();
        this.pace.runTo(live.now + SECOND / 2);
        for (const other of step.meanwhile ?? []) meanwhile.push(await this.say(other));
        heardAt = live.now;
      }
      while (live.now - heardAt < SILENCE) await moment();
      stop();
    }
    const exit = await ended;
    clearTimeout(limit);
    this.pace.commands -= 1;
    return { ...said, exit: step.exit === null ? null : exit, meanwhile };
  }
}

/** Waits that do not end when all is quiet: a Job's pod is soon over, and its back-off is long. */
const AWAITED: readonly (readonly [RegExp, string, (one: never) => unknown])[] = [
  [
    /^the ReplicaSet reported the refusal$/,
    'replicasets',
    ({ status }: ReplicaSet) => status?.conditions?.some(({ type }) => type === 'ReplicaFailure'),
  ],
  [
    /^a Pod of (Job \S+ is ready|the first run is running)$/,
    'pods',
    (pod: Pod) => pod.metadata.labels?.['job-name'] && isReady(pod),
  ],
  [/^Job \S+ is Failed$/, 'jobs', (job: BatchJob) => holding(job, 'Failed')],
  [/^the run is finished$/, 'cronjobs', ({ status }: CronJob) => status.lastSuccessfulTime],
  [
    /^Job now is Complete$/,
    'jobs',
    (job: BatchJob) => job.metadata.name === 'now' && holding(job, 'Complete'),
  ],
];

/** Nothing changes for so long: it will stay as it is. */
const QUIET = 4 * SECOND;
/** Their controllers let up to 8 s and 15 s pass between two looks. */
const QUIET_OF: Readonly<Record<string, number>> = {
  Namespace: 9 * SECOND,
  PersistentVolumeClaim: 16 * SECOND,
};
const LONGEST = 120 * SECOND;
/** kubectl needs so long to start. */
const START = SECOND / 5;
/**
 * Commands whose requests a proxy noted came further apart: by the ages in jobs-requests 28 took 26 s. That is time for a pod
 * to become ready between `rollout restart` and `rollout undo`.
 */
const NOTED_START = Math.round((26 * SECOND) / 28);
/**
 * In the events of jobs-daemonset a deleted pod is replaced after 0, 1, 1, 0 and 1 s, so its script did not take the README's
 * whole second, and its commands are as far apart as those above. It matters: if the first pod is still there when `rollout status`
 * begins, a real controller-manager (1.34.3) prints "0 out of 3" too, which the recording lacks.
 */
const DAEMON_STOP = (3 * SECOND) / 5;
/** A watch that says nothing for so long has said everything. */
const SILENCE = 8 * SECOND;
/** No command of the recordings takes longer by the clock. */
const MOST_MILLIS = 30_000;

function moment(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 10));
}

/** Newest version of any object that says how the cluster is; leases and events go on for ever. */
function objectsIn(live: LiveRun): number {
  let newest = 0;
  for (const [id, { state }] of live.present.entities) {
    if (!id.startsWith('apiserver/')) continue;
    for (const [key, object] of (state as ApiServerState).cache.objects)
      if (!key.startsWith('/registry/leases/') && !key.startsWith('/registry/events/'))
        newest = Math.max(newest, Number(object.metadata.resourceVersion));
  }
  return newest;
}

/**
 * Model time stands still while kubectl thinks, and runs as fast as it can while kubectl waits for an answer. What a
 * watch says is read before more is said.
 */
class PatientPace implements Pace {
  /** Commands that have not ended. */
  commands = 0;
  /** null = kubelets run the nodes. */
  script: NodeScript | null = null;
  private timer: NodeJS.Timeout | undefined;
  private sentAt = 0;
  /** Model time when kubectl last waited for the cluster. */
  private awakeAt = 0;

  constructor(private live: LiveRun | null) {}

  /** From now on it goes by the clock. */
  lead(): PatientPace {
    this.tick();
    return this;
  }

  runTo(at: number): void {
    const { live } = this;
    while (live !== null && live.now < at) {
      this.script?.act();
      live.advance(Math.min(at, live.now + STRIDE));
    }
  }

  hearSent(): void {
    this.sentAt = performance.now();
  }

  catchUp(): void {}

  stir(): void {
    this.sentAt = performance.now();
  }

  close(): void {
    clearTimeout(this.timer);
    this.live = null;
  }

  private readonly tick = (): void => {
    const { live } = this;
    if (live === null) return;
    this.script?.act();
    if (live.unanswered + live.streams > 0 || this.commands === 0) this.awakeAt = live.now;
    if (live.unanswered > 0) live.advance(live.now + SECOND, () => live.unanswered === 0);
    else if (this.commands > 0 && performance.now() - this.sentAt > this.patience(live)) {
      // It waits for something to happen, or sleeps between two looks.
      const heard = live.told;
      if (live.now < this.awakeAt + SLEEP_MOST)
        live.advance(live.now + STRIDE, () => live.told !== heard);
    }
    this.timer = setTimeout(this.tick, 1);
  };

  private patience(live: LiveRun): number {
    return live.streams > 0 ? READING_MILLIS : SLEEPING_MILLIS;
  }
}

/** By the clock: kubectl has read what was sent … */
const READING_MILLIS = 40;
/** … and whoever asks nothing for so long, without a watch, sleeps. */
const SLEEPING_MILLIS = 700;
/** A drain that sleeps for 5 s must not find its nodes minutes older. */
const SLEEP_MOST = 12 * SECOND;
/** So far time goes at once: kubectl's own limits are short, and count by the clock. */
const STRIDE = SECOND / 25;

/** The nodes of the recording as machines of a scenario; the run begins some minutes ago, so that no age is negative. */
function documentOf({ setup, isScripted }: Cast): object {
  const nodes = (isScripted ? [] : setup)
    .filter((object): object is Node => object.kind === 'Node')
    .map(({ metadata, spec, status }) => {
      const { cpu, memory, pods } = status.capacity ?? {};
      return {
        name: metadata.name,
        ...(cpu !== undefined && { cpu }),
        ...(memory !== undefined && { memory }),
        ...(pods !== undefined && { pods }),
        labels: metadata.labels ?? {},
        taints: spec?.taints ?? [],
      };
    });
  const start = new Date(Date.now() - 240_000).toISOString();
  return {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'conversation', title: 'A conversation' },
    // At a full minute, or a CronJob would start at another step each time.
    start: `${start.slice(0, 16)}:00Z`,
    cluster: {
      nodes: nodes.length > 0 ? nodes : 0,
      // The recorded control plane ran on one machine.
      etcd: { members: 1 },
      network: { latency: '200us', clientLatency: '200us' },
      apiserver: {
        // The recorded server has published no address of its own.
        flags: { 'endpoint-reconciler-type': 'none' },
        tokens: 'tok-admin,admin,uid-admin,system:masters',
      },
    },
  };
}
