/** Generates sequences of etcdctl commands, valid and mistaken. */

import type { Random } from '../random';
import { type CtlCommandStep, type CtlStep, SMALL_QUOTA_BYTES } from './session';

// biome-ignore format: a list
const KEYS = ['a', 'a', 'a', 'b', 'b', 'c', 'ab', '/app/x', '/app/y', '/app/', '/apq', 'two words', '키', ''];
const VALUES = ['1', '2', '10', 'text', 'two words', '', '{"a":"b"}', '값', 'a\\b'];
const ROOT_LOGIN = '--user=root:pw';
const SEQUENCE_STEPS = 40;

type Generate = (commands: Commands) => CtlCommandStep;
type Weights = readonly (readonly [number, Generate])[];

const toStep = (...args: (string | readonly string[])[]): CtlCommandStep => ({
  do: 'run',
  args: args.flat(),
});
const parseLine = (line: string) => toStep(line.split(' '));

/** The parts of commands. It counts writes and leases, so that most revisions and IDs exist. */
class Commands {
  writes = 0;
  leases = 0;

  constructor(readonly random: Random) {}

  key = () => this.random.pick(KEYS);
  revision = () => this.random.integer(this.random.chance(0.1) ? -1 : 1, this.writes + 2);
  lease = () =>
    this.random.chance(0.85)
      ? `<lease${this.random.integer(1, Math.max(1, this.leases))}>`
      : this.random.word('0 7b 694d5765fc71500b ffffffffffffffff xyz 0x1');
  user = () => this.random.word('ann ann ann bob bob root eve');
  role = () => this.random.word('reader reader writer writer root ghost');

  /** Returns each flag with the given probability. */
  flags(probability: number, ...flags: string[]): string[] {
    return flags.filter(() => this.random.chance(probability));
  }

  range(): string[] {
    const ends = this.random.weighted<string[]>([
      [8, []],
      [5, ['--prefix']],
      [3, ['--from-key']],
      [3, [this.key()]],
      [0.5, ['--prefix', '--from-key']],
      [0.5, [this.key(), this.random.word('--prefix --from-key')]],
    ]);
    return [this.key(), ...ends];
  }

  put(): string[] {
    this.writes += 1;
    const value = this.random.chance(0.07) ? ['--ignore-value'] : [this.random.pick(VALUES)];
    const flags = this.flags(0.2, '--prev-kv', `--lease=${this.lease()}`);
    return [
      'put',
      this.key(),
      ...value,
      ...flags,
      ...this.flags(0.04, '--ignore-lease', '--ignore-value'),
    ];
  }

  get(): string[] {
    const { random } = this;
    const flags = this.flags(
      0.2,
      `--rev=${this.revision()}`,
      `--limit=${random.word('0 1 1 2 2 3 -1 0x2')}`,
      `--order=${random.word('ASCEND DESCEND descend DESCEND up')}`,
      `--sort-by=${random.word('KEY CREATE MODIFY VERSION VALUE modify MOD')}`,
    );
    const rare = this.flags(
      0.07,
      '--keys-only',
      '--print-value-only',
      `--consistency=${random.word('s s l x')}`,
    );
    return ['get', ...this.range(), ...flags, ...rare, ...this.flags(0.02, '--count-only')];
  }

  del(): string[] {
    return ['del', ...this.range(), ...this.flags(0.4, '--prev-kv')];
  }

  txn(): CtlCommandStep {
    const { random } = this;
    const quote = (word: string) => (/^[\w/=<>-]+$/.test(word) ? word : JSON.stringify(word));
    const compare = () => {
      const target = random.word('mod mod create version value value m c ver val lease MOD');
      const value = target.startsWith('val')
        ? random.pick(VALUES)
        : String(random.chance(0.05) ? '1x' : this.revision());
      const [key, operator] = [JSON.stringify(this.key()), random.word('= = = != != > > < < >=')];
      const space = random.chance(0.04) ? '' : ' ';
      return `${target}(${key})${space}${operator} ${random.chance(0.03) ? value : JSON.stringify(value)}`;
    };
    const operation = () =>
      random.weighted<() => string>([
        [10, () => this.put().map(quote).join(' ')],
        [5, () => this.get().map(quote).join(' ')],
        [6, () => this.del().map(quote).join(' ')],
        [
          0.5,
          () => random.pick(['get', 'put a', 'watch a', 'set a 1', 'get a -w json', 'put a -1']),
        ],
      ])();
    const part = (line: () => string, max: number) =>
      Array.from({ length: random.integer(0, max) }, () => `${line()}\n`).join('');
    const stdin = `${part(compare, 2)}\n${part(operation, 3)}\n${part(operation, 2)}\n`;
    return { ...toStep('txn', this.flags(0.03, '-i')), stdin };
  }

  grant(): CtlCommandStep {
    this.leases += 1;
    return toStep('lease', 'grant', this.random.word('600 600 900 3600 3600 9000000001 10s'));
  }
}

// biome-ignore format: a table
const KEY_COMMANDS: Weights = [
  [10, (c) => toStep(c.put())],
  [8, (c) => toStep(c.get())],
  [2, (c) => toStep(c.del())],
  [6, (c) => c.txn()],
  [1, (c) => toStep(c.random.word('compact compaction'), c.flags(0.3, '--physical'), '--', String(c.revision()))],
  [2, (c) => toStep('watch', c.range(), `--rev=${c.revision()}`, c.flags(0.4, '--prev-kv'))],
  [1.5, (c) => c.grant()],
  [0.7, (c) => toStep('lease', 'revoke', c.lease())],
  [1.2, (c) => toStep('lease', 'timetolive', c.lease(), c.flags(0.6, '--keys'))],
  [1, (c) => toStep('lease', 'keep-alive', '--once', c.lease())],
  [0.6, () => parseLine('lease list')],
  [1, (c) => parseLine(c.random.pick(['alarm list', 'alarm disarm', 'defrag', 'member list', 'endpoint status', 'endpoint health', 'version']))],
];

// biome-ignore format: a table
const AUTH_COMMANDS: Weights = [
  [2, (c) => toStep('user', 'add', c.random.chance(0.8) ? `${c.user()}:pw` : c.random.pick([[':pw'], [c.user(), '--new-user-password=pw']]))],
  [2, (c) => toStep('role', 'add', c.role())],
  [3, (c) => toStep('user', 'grant-role', c.user(), c.role())],
  [5, (c) => toStep('role', 'grant-permission', c.role(), c.random.word('read write readwrite readwrite READ all'), c.range())],
  [1, (c) => toStep('user', 'revoke-role', c.user(), c.role())],
  [1.5, (c) => toStep('role', 'revoke-permission', c.role(), c.range())],
  [2, (c) => toStep('user', c.random.word('get get get delete'), c.user())],
  [3, (c) => toStep('role', c.random.word('get get get get delete'), c.role())],
  [1, (c) => toStep(c.random.word('user role'), 'list')],
  [1, (c) => toStep('auth', c.random.word('enable enable disable'))],
];

/** e1 stays, because the commands go to it. A voter is added only where the quorum survives it. */
// biome-ignore format: a table
const MEMBER_COMMANDS: Weights = [
  [5, ({ random }) => {
    const name = random.word('e4 e4 e5 e2');
    const urls = random.weighted([[10, [`--peer-urls=http://${name}:2380`]], [1, []], [0.5, [`--peer-urls=${name}`]]]);
    return toStep('member', 'add', name, urls, random.chance(0.6) ? ['--learner'] : []);
  }],
  [3, ({ random }) => toStep('member', 'remove', random.word('<e4> <e4> <e5> 12 e2 member2'))],
  [2, ({ random }) => toStep('member', 'promote', random.word('<e4> <e5> <e2> 12 xyz'))],
  [1, ({ random }) => toStep('move-leader', random.word('<e1> 12 xyz'))],
  [3, () => parseLine('member list')],
  [3, (c) => toStep('endpoint', c.random.word('status health'), c.flags(0.5, c.random.word('--cluster --endpoints=e2:2379,e1:2379')))],
];

/** Commands for a member without a quorum. Most wait for a timeout, so a sequence has only a few. */
// biome-ignore format: a list
const ISOLATED_LINES = [
  'endpoint status', 'endpoint status -w json', 'endpoint status -w table', 'endpoint status --cluster',
  'endpoint status --endpoints=e2:2379', 'endpoint health', 'endpoint health -w json', 'member list',
  'get a', 'get a --consistency=s -w json', 'put a 2', 'watch a', 'alarm list', 'defrag', 'user list',
  'lease list', 'lease grant 600', 'lease revoke <lease1>', 'lease timetolive <lease1>',
  'lease keep-alive --once <lease1>', 'member add e4 --peer-urls=http://e4:2380', 'move-leader <e2>',
];

// biome-ignore format: a list
const MISTAKES = [
  '--bogus', '--bogus=1', '-x', '-1', '--limit', '--rev=x', '--prefix=maybe', '--prefix=0', '--keys',
  '--command-timeout=soon', '--command-timeout=5', '--write-out=yaml', 'extra',
];

/** Adds an output format, or a mistake: a wrong flag, a word too many or too few, or a typo. */
function decorate(step: CtlCommandStep, random: Random): CtlCommandStep {
  const { args } = step;
  // Without its subcommand a command prints its help, and without a password it prompts for one.
  const nameLength = /^(lease|alarm|member|endpoint|auth|user|role)$/.test(args[0] ?? '') ? 2 : 1;
  const firstFlag = args.findIndex((arg) => arg.startsWith('-'));
  const last = Math.max(nameLength, (firstFlag < 0 ? args.length : firstFlag) - 1);
  const decorated = random.weighted<() => readonly string[]>([
    [60, () => args],
    [14, () => ['-w', 'json', ...args]],
    [8, () => ['--write-out=fields', ...args]],
    [2, () => ['-w', 'table', ...args]],
    [2, () => ['--hex', ...args]],
    [1, () => ['--command-timeout=0m2.5s', ...args]],
    [7, () => [...args, random.pick(MISTAKES)]],
    [2, () => (args[last]?.startsWith('-') ? args : args.toSpliced(last, 1))],
    [0.5, () => args.with(0, `${args[0]}x`)],
  ])();
  return { ...step, args: decorated };
}

export function generateCommands(random: Random): CtlStep[] {
  const commands = new Commands(random);
  const generate = (count: number, weights: Weights) =>
    Array.from({ length: count }, () => decorate(random.weighted(weights)(commands), random));
  const steps = random.weighted<() => CtlStep[]>([
    [9, () => generate(SEQUENCE_STEPS, KEY_COMMANDS)],
    [
      6,
      () => {
        const setup = [
          'user add root:pw',
          'user add ann:pw',
          'role add reader',
          'role add writer',
          'user grant-role ann reader',
          'user grant-role ann writer',
        ];
        const logins = [
          [ROOT_LOGIN],
          [ROOT_LOGIN],
          ['--user=ann:pw'],
          ['--user=ann:pw'],
          ['--user=ann', '--password=pw'],
          ['--user=bob:pw'],
          ['--user=ann:wrong'],
          [],
        ];
        return [
          ...setup.map(parseLine),
          ...generate(6, KEY_COMMANDS),
          ...generate(10, AUTH_COMMANDS),
          parseLine('auth enable'),
          ...generate(SEQUENCE_STEPS, [...KEY_COMMANDS, ...AUTH_COMMANDS]).map((step) => ({
            ...step,
            args: [...random.pick(logins), ...step.args],
          })),
        ];
      },
    ],
    [
      2,
      () => [
        { do: 'start', members: 1, quota: SMALL_QUOTA_BYTES },
        ...generate(10, KEY_COMMANDS),
        parseLine('put big <big>'),
        ...generate(15, [
          ...KEY_COMMANDS,
          [
            15,
            (c) =>
              parseLine(
                c.random.pick([
                  'alarm list',
                  'alarm list',
                  'endpoint status',
                  'endpoint health',
                  'alarm disarm',
                ]),
              ),
          ],
        ]),
      ],
    ],
    [
      1,
      () => {
        commands.leases += 1;
        return [
          parseLine(`lease grant ${random.word('0 1 2')}`),
          parseLine('put a 1 --lease=<lease1>'),
          { do: 'wait', seconds: 3.5 },
          parseLine('lease keep-alive <lease1>'),
          ...generate(20, KEY_COMMANDS),
        ];
      },
    ],
    [
      2,
      () => [
        { do: 'start', members: 3 },
        ...(random.chance(0.3)
          ? ([
              { do: 'crash', member: 2 },
              { do: 'wait', seconds: 1 },
            ] as const)
          : []),
        ...generate(25, MEMBER_COMMANDS).map(withShortTimeout),
      ],
    ],
    [
      1,
      () => [
        { do: 'start', members: 3 },
        ...['put a 1', 'lease grant 600'].map(parseLine),
        { do: 'crash', member: 1 },
        { do: 'crash', member: 2 },
        { do: 'wait', seconds: 5 },
        ...Array.from({ length: 8 }, () =>
          withShortTimeout(parseLine(random.pick(ISOLATED_LINES))),
        ),
      ],
    ],
  ])();
  // The last step compares all keys with their revisions.
  return [
    ...steps,
    toStep('get', '', '--prefix', '--consistency=s', '-w', 'json', getRootLogin(steps)),
  ];
}

function getRootLogin(steps: readonly CtlStep[]): string[] {
  return steps.some((step) => step.do === 'run' && step.args[0] === 'auth') ? [ROOT_LOGIN] : [];
}

function withShortTimeout(step: CtlCommandStep): CtlCommandStep {
  const isSet = step.args.some((arg) => arg.startsWith('--command-timeout'));
  return isSet ? step : { ...step, args: ['--command-timeout=1s', ...step.args] };
}
