/**
 * The settings on an API server's card. Each section is collapsed and renders nothing until it is
 * opened.
 */

import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import type { Action } from '../../actions/registry';
import { Select } from '../../components/Select';
import { TableHead } from '../../components/TableHead';
import { useIsPaused } from '../../hooks/queryHooks';
import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ApiServerView } from '../../sim/control-plane/apiserver/types';
import {
  AUDIT_FILE_FLAGS,
  AUDIT_LEVELS,
  applyFlagChanges,
  FLAG_NAMES,
  type FlagChanges,
  type Flags,
} from '../../sim/kube/config/commandLine';
import { TOKEN_FILE_FLAGS } from '../../sim/kube/config/flagNames';
import { getActionObstacle } from '../../store/actionSelectors';
import { formatRunTime } from '../../worker/lessons/narration';
import { type FlagDescription, getFlagDescription } from './flagTexts';
import './serverSettings.css';
import { useRunQuery } from '../../hooks/useRunQuery';

interface Props {
  readonly server: ApiServerView;
}

function useSettingsTexts() {
  return settingsTexts[useOrreryState(({ view }) => view.lang)];
}

function CollapsibleSection({
  name,
  children,
}: {
  name: 'options' | 'tokens' | 'seats' | 'audit';
  children: ReactNode;
}) {
  const texts = useSettingsTexts();
  const [isOpen, setOpen] = useState(false);
  const isRequested = useOrreryState(({ view }) => view.setting === name);
  const cannotAct = useOrreryState(getActionObstacle) !== 'none';
  return (
    <details
      className="card-fold"
      data-fold={name}
      open={isRequested}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{texts[name]}</summary>
      {isOpen && children}
      {isOpen && cannotAct && <p>{texts.runEnded}</p>}
    </details>
  );
}

/**
 * A form that performs an action on submit. `action` is null while there is nothing to submit. If a
 * lab does not allow the action, the form only shows its values.
 */
function ActionForm(props: {
  name: Action['do'];
  action: Action | null;
  /** Label of the submit button; absent = the children provide the button. */
  label?: string;
  onDone?: () => void;
  children?: ReactNode;
}) {
  const { action, label, onDone, children } = props;
  const { session } = useOrrery();
  const allowsAction = useAllowsAction();
  if (!allowsAction(props.name))
    return (
      <form>
        <fieldset className="read-only" disabled>
          {children}
        </fieldset>
      </form>
    );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (action !== null) void session.act([action]).then(onDone);
      }}
    >
      {children}
      {label !== undefined && <SubmitButton label={label} isDisabled={action === null} />}
    </form>
  );
}

function SubmitButton({ label, isDisabled = false }: { label: string; isDisabled?: boolean }) {
  const obstacle = useOrreryState(getActionObstacle);
  return (
    <footer>
      <button type="submit" className="btn" disabled={isDisabled || obstacle !== 'none'}>
        {label}
      </button>
    </footer>
  );
}

/** A program's command line and the flags of it that are modeled. */
interface FlagFormProps<N extends string> {
  readonly target: string;
  readonly commandLine: Flags<string>;
  readonly names: readonly N[];
  readonly describeFlag: (name: N) => FlagDescription;
}

export function ServerFlags({ server: { name, machine } }: Props) {
  return (
    <FlagSettings
      target={name}
      commandLine={machine.flags}
      names={FLAG_NAMES}
      describeFlag={getFlagDescription}
    />
  );
}

/** A flag that was picked in a figure or the command palette is shown expanded above the others. */
export function FlagSettings<N extends string>({ names, ...program }: FlagFormProps<N>) {
  const requestedFlag = useOrreryState(({ view }) => names.find((name) => name === view.setting));
  return (
    <>
      {requestedFlag !== undefined && (
        <FlagForm key={requestedFlag} {...program} names={[requestedFlag]} />
      )}
      <CollapsibleSection name="options">
        <FlagForm {...program} names={names.filter((name) => name !== requestedFlag)} />
      </CollapsibleSection>
    </>
  );
}

export function StartupFailure({ message }: { message: string }) {
  const texts = useSettingsTexts();
  if (message === '') return null;
  return (
    <section className="server-failure">
      <h3>{texts.startFailure}</h3>
      <pre lang="en">{message}</pre>
    </section>
  );
}

/** By this time a restarted server is serving or has reported why it cannot. */
const RESTART_WAIT_MICROS = 3_000_000;

/** The list is long, so each edited flag gets its own submit button. */
function FlagForm<N extends string>({
  target,
  commandLine,
  names,
  describeFlag,
}: FlagFormProps<N>) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = settingsTexts[lang];
  const id = useId();
  const [edits, setEdits] = useState<FlagChanges>({});
  const draft = applyFlagChanges(commandLine, edits);
  const edited = names.filter((name) => draft[name] !== commandLine[name]);
  const set = Object.fromEntries(edited.map((name) => [name, draft[name] ?? null]));
  const isSingleFlag = names.length === 1;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.form?.scrollIntoView({ block: 'nearest' });
  }, []);
  function onDone(): void {
    // After a single flag changes, advance time so that the user sees the effect.
    if (isSingleFlag)
      void session.enqueue((turn) =>
        turn.pauseAndSeek({ at: store.getState().instant.at + RESTART_WAIT_MICROS }),
      );
    setEdits({});
  }
  return (
    <ActionForm
      name="flags"
      action={edited.length === 0 ? null : { do: 'flags', target, set }}
      onDone={onDone}
    >
      {!isSingleFlag && <p>{texts.emptyFieldHint}</p>}
      {names.map((name) => {
        const { defaultValue, description, ignored } = describeFlag(name);
        return (
          <div key={name} className={edited.includes(name) ? 'setting edited' : 'setting'}>
            <label className="mono" lang="en">
              --{name}
              <input
                ref={isSingleFlag ? field : null}
                value={draft[name] ?? ''}
                placeholder={defaultValue}
                maxLength={2_000}
                spellCheck={false}
                autoCapitalize="off"
                aria-describedby={id + name}
                onChange={(event) => setEdits({ ...edits, [name]: event.target.value || null })}
              />
            </label>
            <p id={id + name}>
              {description[lang]} {ignored?.appliesTo(draft) && <em>{ignored[lang]}</em>}
            </p>
            {isSingleFlag ? (
              <SubmitButton label={texts.restartWithOne} isDisabled={edited.length === 0} />
            ) : (
              edited.includes(name) && <SubmitButton label={texts.restartWith} />
            )}
          </div>
        );
      })}
    </ActionForm>
  );
}

/** Saving and restarting are separate actions, to show that saving alone changes nothing. */
export function TokenFile({ server: { name: target, machine, tokenUsers, status } }: Props) {
  const texts = useSettingsTexts();
  const [file, setFile] = useState<string | null>(null);
  const set = machine.flags['token-auth-file'] ? {} : TOKEN_FILE_FLAGS;
  return (
    <CollapsibleSection name="tokens">
      <ActionForm
        name="tokens"
        action={file === null ? null : { do: 'tokens', target, file }}
        label={texts.save}
        onDone={() => setFile(null)}
      >
        <textarea
          className="mono"
          aria-label={texts.tokens}
          rows={3}
          maxLength={20_000}
          spellCheck={false}
          autoCapitalize="off"
          placeholder={'token,user,uid,"dev,ops"'}
          value={file ?? machine.tokens ?? ''}
          onChange={(event) => setFile(event.target.value)}
        />
      </ActionForm>
      <ActionForm
        name="flags"
        action={machine.tokens === null ? null : { do: 'flags', target, set }}
        label={texts.restartAndReload}
      >
        {status !== 'stopped' && <p>{texts.knownUsers(tokenUsers.join(', '))}</p>}
      </ActionForm>
    </CollapsibleSection>
  );
}

/**
 * Exceeds the 114 seats of an idle workload-high plus the 6 × 50 queue slots of one flow, and also the limit
 * of 400 reads.
 */
const FLOOD_ACTION = { do: 'flood', callers: 450, rounds: 1, path: '/api/v1/pods' } as const;

/** Enough lists to keep four cores busy for about a minute. */
const OVERLOAD_ACTION = { ...FLOOD_ACTION, callers: 4, weight: 1_000, rounds: 20 } as const;

export function PriorityLevels({ server: { levels } }: Props) {
  const texts = useSettingsTexts();
  return (
    <CollapsibleSection name="seats">
      <table className="small">
        <TableHead columns={texts.columns} />
        <tbody className="mono">
          {levels.map(({ name, seats, nominalSeats, seated, waiting, rejected }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{seats === null ? seated : `${seated}/${seats}`}</td>
              <td>{seats === null ? '' : nominalSeats}</td>
              <td>{waiting}</td>
              <td className={rejected > 0 ? 'no' : ''}>{rejected}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <ActionForm name="flood" action={FLOOD_ACTION} label={texts.flood(FLOOD_ACTION.callers)}>
        <p>{texts.floodHint}</p>
      </ActionForm>
      <ActionForm name="flood" action={OVERLOAD_ACTION} label={texts.overload}>
        <p>{texts.overloadHint}</p>
      </ActionForm>
    </CollapsibleSection>
  );
}

export function AuditLog({ server: { id, name: target, machine } }: Props) {
  const texts = useSettingsTexts();
  const [level, setLevel] = useState<(typeof AUDIT_LEVELS)[number]>('Metadata');
  const rules = [
    { level: 'None', resources: [{ group: 'coordination.k8s.io' }] },
    { level },
  ] as const;
  const audit = { omitStages: ['RequestReceived'], rules } as const;
  return (
    <CollapsibleSection name="audit">
      {machine.audit === null ? <p>{texts.noAuditPolicy}</p> : <AuditLines id={id} />}
      <ActionForm
        name="flags"
        action={{ do: 'flags', target, set: AUDIT_FILE_FLAGS, audit }}
        label={texts.restartWithPolicy}
      >
        <label className="setting">
          {texts.level}
          <Select value={level} options={AUDIT_LEVELS} onChange={setLevel} />
        </label>
      </ActionForm>
    </CollapsibleSection>
  );
}

function AuditLines({ id }: { id: string }) {
  const texts = useSettingsTexts();
  const [word, setWord] = useState('');
  const isPaused = useIsPaused();
  const lines = useRunQuery('auditLog', isPaused ? { id, word } : null).data;
  if (!isPaused) return <p>{texts.pauseToRead}</p>;
  return (
    <>
      <input
        type="search"
        aria-label={texts.find}
        placeholder={texts.find}
        value={word}
        onChange={(event) => setWord(event.target.value)}
      />
      {lines?.length === 0 && <p>{texts.noLines}</p>}
      {lines?.map(({ at, line }) => (
        <details key={line.auditID + line.stage} className="audit-line mono" lang="en">
          <summary>
            <span>
              <b>{line.responseStatus?.code}</b> {line.verb} {line.requestURI.split('?')[0]}
              <span className="answer">
                {formatRunTime(at)} {line.user.username}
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
    startFailure: 'Why it does not start',
    options: 'Options',
    tokens: 'Token file',
    seats: 'Seats',
    audit: 'Audit log',
    runEnded: 'The run ends here. Go back, then act.',
    emptyFieldHint: 'An empty field omits its flag, so the gray default applies.',
    restartWith: 'Restart with these',
    restartWithOne: 'Restart with this',
    save: 'Save the file',
    restartAndReload: 'Restart and read it',
    knownUsers: (users: string) => `Users loaded at startup: ${users || 'none'}.`,
    columns: ['level', 'taken', 'nominal', 'wait', '429'],
    overload: 'Overload the server',
    overloadHint:
      '4,000 clients list all pods, 20 times each. From now on, every request takes CPU, memory and seats.',
    flood: (count: number) => `Send ${count} requests`,
    floodHint:
      'A misbehaving controller lists all pods many times concurrently. Which other clients have to wait?',
    noAuditPolicy: 'Without a policy nothing is recorded.',
    level: 'Record all but leases, at the level',
    restartWithPolicy: 'Restart with this policy',
    pauseToRead: 'Pause to read the log.',
    find: 'Find in the log',
    noLines: 'No such line so far.',
  },
  ko: {
    startFailure: '시작하지 못하는 이유',
    options: '옵션',
    tokens: '토큰 파일',
    seats: '좌석',
    audit: '감사 로그',
    runEnded: '실행이 여기서 끝나요. 뒤로 간 다음에 해 보세요.',
    emptyFieldHint: '칸을 비우면 그 플래그를 빼고 회색 기본값을 써요.',
    restartWith: '이 값들로 재시작',
    restartWithOne: '이 값으로 재시작',
    save: '파일 저장',
    restartAndReload: '재시작해서 읽기',
    knownUsers: (users: string) => `시작할 때 읽은 사용자: ${users || '없음'}`,
    columns: ['레벨', '사용', '기본', '대기', '429'],
    overload: '서버에 과부하 걸기',
    overloadHint:
      '클라이언트 4,000개가 전체 파드 목록을 20번씩 요청해요. 이때부터 모든 요청이 CPU와 메모리, 좌석을 차지해요.',
    flood: (count: number) => `요청 ${count}개 보내기`,
    floodHint: '폭주한 컨트롤러가 파드 목록을 한꺼번에 여러 번 요청해요. 또 누가 기다리게 될까요?',
    noAuditPolicy: '정책이 없으면 아무것도 기록하지 않아요.',
    level: '리스를 뺀 모든 요청의 기록 수준',
    restartWithPolicy: '이 정책으로 재시작',
    pauseToRead: '일시 정지하면 로그를 읽을 수 있어요.',
    find: '로그에서 찾기',
    noLines: '아직 그런 줄이 없어요.',
  },
};
