/** Plays etcdctl steps on one side, with placeholders for the IDs that each side chooses itself. */

export interface ClusterShape {
  readonly members: number;
  readonly quota?: number;
}

export interface CtlCommandStep {
  readonly do: 'run';
  /** May contain `<lease1>` (the first lease granted), `<e1>` (a member's ID) and `<big>`. */
  readonly args: readonly string[];
  readonly stdin?: string;
}

export type CtlStep =
  | CtlCommandStep
  /** Without this first step, the cluster has one member. */
  | ({ readonly do: 'start' } & ClusterShape)
  | { readonly do: 'crash'; readonly member: number }
  | { readonly do: 'wait'; readonly seconds: number };

export interface CtlOutcome {
  /** `running` if the command had to be killed. */
  readonly status: 'ok' | 'failed' | 'running';
  /** Standard output and standard error. */
  readonly output: string;
}

/** The real etcd or Orrery. Members are e1, e2 and so on, with the ports 2379 and 2380. */
export interface EtcdSide {
  /** Resolves when e1 leads, and the members have been connected long enough to count as healthy. */
  start(shape: ClusterShape): Promise<void>;
  run(args: readonly string[], stdin: string | undefined): Promise<CtlOutcome>;
  /** Kills the member with this index. */
  crash(member: number): Promise<void>;
  wait(seconds: number): Promise<void>;
}

/** Longer than the server's request timeout of 7 s. */
export const COMMAND_LIMIT_SECONDS = 10;
/** One `<big>` value exceeds this quota, so both sides raise the alarm at the same step. */
export const SMALL_QUOTA_BYTES = 120_000;
const UNKNOWN_ID = 'abcdef0123';

export class Session {
  /** Hexadecimal IDs by placeholder. */
  private readonly ids = new Map<string, string>();
  private leaseCount = 0;
  private isStarted = false;

  constructor(private readonly side: EtcdSide) {}

  async play(step: CtlStep): Promise<CtlOutcome> {
    if (!this.isStarted) {
      this.isStarted = true;
      await this.side.start(step.do === 'start' ? step : { members: 1 });
      await this.learnMemberIds();
    }
    if (step.do === 'run') return this.run(step);
    if (step.do === 'crash') await this.side.crash(step.member);
    if (step.do === 'wait') await this.side.wait(step.seconds);
    return { status: 'ok', output: '' };
  }

  private async run({ args, stdin }: CtlCommandStep): Promise<CtlOutcome> {
    const expand = (text: string) =>
      text.replace(/<(big|lease\d+|e\d)>/g, (placeholder, name: string) =>
        name === 'big' ? 'x'.repeat(SMALL_QUOTA_BYTES) : (this.ids.get(placeholder) ?? UNKNOWN_ID),
      );
    const { status, output } = await this.side.run(args.map(expand), stdin && expand(stdin));
    // An unsupported output format fails a command after its request has succeeded.
    const line = args.join(' ');
    if (line.includes('member add') && !output.includes('etcdserver')) await this.learnMemberIds();
    if (line.includes('lease grant')) await this.learnLeaseId(output);
    return { status, output: this.replaceIds(output) };
  }

  private async learnLeaseId(output: string): Promise<void> {
    const [, granted] = /^lease (\w+) granted/.exec(output) ?? [];
    const listed = granted ?? (await this.side.run(['lease', 'list'], undefined)).output;
    const known = [...this.ids.values()];
    for (const id of listed.match(/[\da-f]{16}/g) ?? []) {
      const short = id.replace(/^0+/, '');
      if (known.includes(short)) continue;
      this.leaseCount += 1;
      this.ids.set(`<lease${this.leaseCount}>`, short);
    }
  }

  private async learnMemberIds(): Promise<void> {
    const { output } = await this.side.run(['member', 'list'], undefined);
    for (const [, id = '', name] of output.matchAll(/^(\w+),.*?(e\d):2380/gm))
      this.ids.set(`<${name}>`, id);
  }

  private replaceIds(output: string): string {
    let text = output;
    for (const [placeholder, id] of this.ids)
      text = text.replace(new RegExp(`\\b(0*${id}|${BigInt(`0x${id}`)})\\b`, 'g'), placeholder);
    return text;
  }
}

export function quoteArgs(args: readonly string[]): string {
  return args.map((arg) => (/^[\w/:,.=-]+$/.test(arg) ? arg : `'${arg}'`)).join(' ');
}

export function formatCtlStep(step: CtlStep): string {
  if (step.do !== 'run') return JSON.stringify(step);
  const input = step.stdin === undefined ? '' : ` <<< ${JSON.stringify(step.stdin)}`;
  return `etcdctl ${quoteArgs(step.args)}${input}`;
}
