import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import type { Action } from '../../../actions/registry';
import { obstacleToActing } from '../../../store/acting';
import { useAnswer, useIsStill, useMoment } from '../../../ui/asking';
import { printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { TableHead } from '../../../ui/TableHead';
import {
  AUDIT_LEVELS,
  changed,
  FLAG_NAMES,
  type FlagChanges,
  type Flags,
  READ_POLICY,
  READ_TOKENS,
} from '../commandLine';
import type { ApiServerView } from '../types';
import { type Described, flagOf } from './flagTexts';
import './serverSettings.css';

/** What one can set on an API server's card. Each part is folded away, and costs nothing until it is opened. */

interface Props {
  readonly server: ApiServerView;
}

function useWords() {
  return settingsTexts[useOrreryState(({ view }) => view.lang)];
}

function Fold({
  name,
  children,
}: {
  name: 'options' | 'tokens' | 'seats' | 'audit';
  children: ReactNode;
}) {
  const words = useWords();
  const [isOpen, setOpen] = useState(false);
  const isAsked = useOrreryState(({ view }) => view.setting === name);
  const isOver = useOrreryState(obstacleToActing) !== 'none';
  return (
    <details
      className="raw"
      data-fold={name}
      open={isAsked}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{words[name]}</summary>
      {isOpen && children}
      {isOpen && isOver && <p>{words.over}</p>}
    </details>
  );
}

/** `action` null = there is nothing to do yet. */
function Deed(props: {
  action: Action | null;
  /** Of its button; absent = the children have one. */
  label?: string;
  onDone?: () => void;
  children?: ReactNode;
}) {
  const { action, label, onDone, children } = props;
  const { session } = useOrrery();
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (action !== null) void session.act([action]).then(onDone);
      }}
    >
      {children}
      {label !== undefined && <Submit label={label} isIdle={action === null} />}
    </form>
  );
}

function Submit({ label, isIdle = false }: { label: string; isIdle?: boolean }) {
  const obstacle = useOrreryState(obstacleToActing);
  return (
    <footer>
      <button type="submit" className="btn" disabled={isIdle || obstacle !== 'none'}>
        {label}
      </button>
    </footer>
  );
}

/** A program's command line, and the flags of it that are modelled. */
interface Program<N extends string> {
  readonly target: string;
  readonly line: Flags<string>;
  readonly names: readonly N[];
  readonly about: (name: N) => Described;
}

export function Options({ server: { name, machine } }: Props) {
  return <FlagOptions target={name} line={machine.flags} names={FLAG_NAMES} about={flagOf} />;
}

/** A flag that was asked for, in the picture or the palette, stands open above the others. */
export function FlagOptions<N extends string>({ names, ...program }: Program<N>) {
  const asked = useOrreryState(({ view }) => names.find((name) => name === view.setting));
  return (
    <>
      {asked !== undefined && <FlagForm key={asked} {...program} names={[asked]} />}
      <Fold name="options">
        <FlagForm {...program} names={names.filter((name) => name !== asked)} />
      </Fold>
    </>
  );
}

export function Failure({ why }: { why: string }) {
  const words = useWords();
  if (why === '') return null;
  return (
    <section className="server-failure">
      <h3>{words.failed}</h3>
      <pre lang="en">{why}</pre>
    </section>
  );
}

/** By then a restarted server serves, or has said why not; in microseconds. */
const RESTARTED = 3_000_000;

/** The list is long, so the button comes to each flag that is changed. */
function FlagForm<N extends string>({ target, line, names, about }: Program<N>) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = settingsTexts[lang];
  const id = useId();
  const [typed, setTyped] = useState<FlagChanges>({});
  const draft = changed(line, typed);
  const edited = names.filter((name) => draft[name] !== line[name]);
  const set = Object.fromEntries(edited.map((name) => [name, draft[name] ?? null]));
  const isAlone = names.length === 1;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.form?.scrollIntoView({ block: 'nearest' });
  }, []);
  async function onDone(): Promise<void> {
    if (isAlone) {
      // Whoever turns one switch wants to see what comes of it.
      await session.settled();
      session.step({ at: store.getState().instant.at + RESTARTED });
    }
    setTyped({});
  }
  return (
    <Deed action={edited.length === 0 ? null : { do: 'flags', target, set }} onDone={onDone}>
      {!isAlone && <p>{words.empty}</p>}
      {names.map((name) => {
        const { usual, does, ignored } = about(name);
        return (
          <div key={name} className={edited.includes(name) ? 'setting edited' : 'setting'}>
            <label className="mono" lang="en">
              --{name}
              <input
                ref={isAlone ? field : null}
                value={draft[name] ?? ''}
                placeholder={usual}
                maxLength={2_000}
                spellCheck={false}
                autoCapitalize="off"
                aria-describedby={id + name}
                onChange={(event) => setTyped({ ...typed, [name]: event.target.value || null })}
              />
            </label>
            <p id={id + name}>
              {does[lang]} {ignored?.is(draft) && <em>{ignored[lang]}</em>}
            </p>
            {isAlone ? (
              <Submit label={words.restartWithOne} isIdle={edited.length === 0} />
            ) : (
              edited.includes(name) && <Submit label={words.restartWith} />
            )}
          </div>
        );
      })}
    </Deed>
  );
}

/** Saving and restarting are two deeds, so that one can see that the first alone changes nothing. */
export function TokenFile({ server: { name: target, machine, tokenUsers, status } }: Props) {
  const words = useWords();
  const [file, setFile] = useState<string | null>(null);
  const set = machine.flags['token-auth-file'] ? {} : READ_TOKENS;
  return (
    <Fold name="tokens">
      <Deed
        action={file === null ? null : { do: 'tokens', target, file }}
        label={words.save}
        onDone={() => setFile(null)}
      >
        <textarea
          className="mono"
          aria-label={words.tokens}
          rows={3}
          maxLength={20_000}
          spellCheck={false}
          autoCapitalize="off"
          placeholder={'token,user,uid,"dev,ops"'}
          value={file ?? machine.tokens ?? ''}
          onChange={(event) => setFile(event.target.value)}
        />
      </Deed>
      <Deed
        action={machine.tokens === null ? null : { do: 'flags', target, set }}
        label={words.reread}
      >
        {status !== 'stopped' && <p>{words.knows(tokenUsers.join(', '))}</p>}
      </Deed>
    </Fold>
  );
}

/** More than the 98 seats of workload-high and the 6 × 50 places of one flow, and more than 400 plain reads. */
const FLOOD = { do: 'flood', callers: 450, rounds: 1, path: '/api/v1/pods' } as const;

export function Seats({ server: { levels } }: Props) {
  const words = useWords();
  return (
    <Fold name="seats">
      <table className="small">
        <TableHead columns={words.columns} />
        <tbody className="mono">
          {levels.map(({ name, seats, seated, waiting, rejected }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{seats === null ? seated : `${seated}/${seats}`}</td>
              <td>{waiting}</td>
              <td className={rejected > 0 ? 'no' : ''}>{rejected}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Deed action={FLOOD} label={words.flood(FLOOD.callers)}>
        <p>{words.flooding}</p>
      </Deed>
    </Fold>
  );
}

export function AuditLog({ server: { id, name: target, machine } }: Props) {
  const words = useWords();
  const [level, setLevel] = useState<(typeof AUDIT_LEVELS)[number]>('Metadata');
  const rules = [
    { level: 'None', resources: [{ group: 'coordination.k8s.io' }] },
    { level },
  ] as const;
  const audit = { omitStages: ['RequestReceived'], rules } as const;
  return (
    <Fold name="audit">
      {machine.audit === null ? <p>{words.unaudited}</p> : <AuditLines id={id} />}
      <Deed action={{ do: 'flags', target, set: READ_POLICY, audit }} label={words.restartAudited}>
        <label className="setting">
          {words.level}
          {/* It has no other options. */}
          <select value={level} onChange={(event) => setLevel(event.target.value as typeof level)}>
            {AUDIT_LEVELS.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </label>
      </Deed>
    </Fold>
  );
}

function AuditLines({ id }: { id: string }) {
  const words = useWords();
  const [word, setWord] = useState('');
  const isStill = useIsStill();
  const lines = useAnswer(
    'auditLog',
    isStill ? { id, word } : null,
    `${useMoment()} ${id} ${word}`,
  );
  if (!isStill) return <p>{words.pause}</p>;
  return (
    <>
      <input
        type="search"
        aria-label={words.find}
        placeholder={words.find}
        value={word}
        onChange={(event) => setWord(event.target.value)}
      />
      {lines?.length === 0 && <p>{words.noLines}</p>}
      {lines?.map(({ at, line }) => (
        <details key={line.auditID + line.stage} className="audit-line mono" lang="en">
          <summary>
            <span>
              <b>{line.responseStatus?.code}</b> {line.verb} {line.requestURI.split('?')[0]}
              <span className="answer">
                {printTime(at)} {line.user.username}
              </span>
            </span>
          </summary>
          <pre>{JSON.stringify(line, null, 1)}</pre>
        </details>
      ))}
    </>
  );
}

export const settingsTexts = {
  en: {
    failed: 'Why it does not start',
    options: 'Options',
    tokens: 'Token file',
    seats: 'Seats',
    audit: 'Audit log',
    over: 'The run ends here. Go back, then act.',
    empty: 'An empty field leaves its flag out: the grey default holds.',
    restartWith: 'Restart with these',
    restartWithOne: 'Restart with this',
    save: 'Save the file',
    reread: 'Restart and read it',
    knows: (users: string) => `Known since its start: ${users || 'nobody'}.`,
    columns: ['level', 'taken', 'wait', '429'],
    flood: (count: number) => `Send ${count} requests`,
    flooding: 'A controller gone wild lists all pods, many times at once. Who else has to wait?',
    unaudited: 'Without a policy nothing is recorded.',
    level: 'Record all but leases, at the level',
    restartAudited: 'Restart with this policy',
    pause: 'Pause to read the log.',
    find: 'Find in the log',
    noLines: 'No such line so far.',
  },
  ko: {
    failed: '시작하지 못하는 이유',
    options: '옵션',
    tokens: '토큰 파일',
    seats: '좌석',
    audit: '감사 로그',
    over: '실행이 여기서 끝나요. 뒤로 간 다음에 해 보세요.',
    empty: '칸을 비우면 그 플래그를 빼고 회색 기본값을 써요.',
    restartWith: '이 값들로 재시작',
    restartWithOne: '이 값으로 재시작',
    save: '파일 저장',
    reread: '재시작해서 읽기',
    knows: (users: string) => `시작할 때 읽은 사용자: ${users || '없음'}`,
    columns: ['레벨', '사용', '대기', '429'],
    flood: (count: number) => `요청 ${count}개 보내기`,
    flooding: '폭주한 컨트롤러가 파드 목록을 한꺼번에 여러 번 요청해요. 또 누가 기다리게 될까요?',
    unaudited: '정책이 없으면 아무것도 기록하지 않아요.',
    level: '리스를 뺀 모든 요청의 기록 수준',
    restartAudited: '이 정책으로 재시작',
    pause: '일시 정지하면 로그를 읽을 수 있어요.',
    find: '로그에서 찾기',
    noLines: '아직 그런 줄이 없어요.',
  },
};
