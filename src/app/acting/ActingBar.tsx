import { obstacleToActing } from '../../store/acting';
import '../../ui/styles/acting.css';
import type { FormEvent } from 'react';
import { useCallback, useId, useRef, useState } from 'react';
import { CLIENT_TIMEOUT } from '../../actions/definition';
import type { Action } from '../../actions/registry';
import { HAND } from '../../components/client/types';
import { addedMembers } from '../../components/etcd/names';
import type { Consistency, LampView, RuleName } from '../../components/etcd/types';
import { majorityOf, membersOf, nextName, votersOf } from '../../store/selectors';
import { sharePlace, stagedPanels } from '../../store/shownPanels';
import type { State } from '../../store/store';
import { changeView, select } from '../../store/store';
import { Menu } from '../../ui/Menu';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useToolbar } from '../../ui/useToolbar';
import { LastLine } from './LastLine';
import { PointerMenu } from './PointerMenu';
import { texts } from './texts';
import { useMember, useSubject, useTarget } from './useTarget';
import { AtMember, Field, KEY_MAX, keyProblem, Send, WriteForm } from './WriteForm';

type Sheet = 'member' | 'read' | 'members' | 'rules';

/** Everything that a viewer can do to the cluster, in one quiet row that belongs to the Raft panel. */
export default function ActingBar() {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const proposing = useOrreryState(({ view }) => view.proposing);
  const hasNodes = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  const isMemberSelected = useOrreryState(
    ({ selection }) => selection?.kind === 'entity' && selection.id.startsWith('etcd/'),
  );
  const isOfKube = useOrreryState((state) =>
    stagedPanels(state).every(({ name }) => name === 'network' || sharePlace(name, 'cluster')),
  );
  // Above workloads, the scheduler or the API server, etcd's "Write" and "Rules" would be taken for theirs.
  const hasEtcd =
    (useSubject() === undefined && !(hasNodes && isOfKube)) || isMemberSelected || proposing;
  const [open, setOpen] = useState<Sheet | null>(null);
  const { ref, handlers, leave } = useToolbar();
  const isByHand = useRef(false);

  const setProposing = useCallback(
    (isOpen: boolean) => changeView(store, { proposing: isOpen }),
    [store],
  );
  const sheet = (name: Sheet) => ({
    isOpen: open === name && !proposing,
    onOpen: (isOpen: boolean) => {
      setOpen((now) => (isOpen ? name : now === name ? null : now));
      if (isOpen) setProposing(false);
    },
  });
  /** By keyboard one goes on from the word that opened the sheet, by hand with the page's own keys. */
  const done = (close: (isOpen: false) => void) => () => {
    close(false);
    if (isByHand.current) leave();
    else ref.current?.querySelector<HTMLElement>('details[open] > summary')?.focus();
  };
  const [read, members] = [sheet('read'), sheet('members')];
  return (
    <div
      className="acting"
      data-acting
      onPointerDownCapture={() => {
        isByHand.current = true;
      }}
      onKeyDownCapture={() => {
        isByHand.current = false;
      }}
    >
      <div ref={ref} className="acting-tools" role="toolbar" aria-label={words.bar} {...handlers}>
        <EntityTools {...sheet('member')} />
        <span className="acting-gap" />
        {hasNodes &&
          (['apply', 'export'] as const).map((kind) => (
            <button
              key={kind}
              type="button"
              data-tool
              aria-haspopup="dialog"
              title={words[`${kind}Title`]}
              onClick={() => changeView(store, { manifests: { kind } })}
            >
              {words[kind]}
            </button>
          ))}
        {hasEtcd && (
          <>
            <Menu
              label={words.write}
              title={words.sendWrite}
              isOpen={proposing}
              onOpen={setProposing}
            >
              <WriteForm onDone={done(setProposing)} />
            </Menu>
            <Menu label={words.read} title={words.sendRead} {...read}>
              <ReadForm onDone={done(read.onOpen)} />
            </Menu>
            <Menu label={words.members} title={words.members} {...members}>
              <MembersSheet onDone={done(members.onOpen)} />
            </Menu>
            <Menu label={words.rules} title={words.rules} {...sheet('rules')}>
              <RulesSheet />
            </Menu>
          </>
        )}
      </div>
      <LastLine />
      <PointerMenu />
    </div>
  );
}

/** Several of one name may differ in this: a Deployment and its Service. */
const OBJECTS: readonly string[] = ['pod', 'workload', 'node', 'listed'];

/** Who is selected, and what can be done to it now. */
function EntityTools({ isOpen, onOpen }: { isOpen: boolean; onOpen: (isOpen: boolean) => void }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const { target, tools, all } = useTarget();
  const obstacle = useOrreryState(obstacleToActing);
  if (target === null) return null;
  const shown = new Set(tools.map(({ tool }) => tool.name));
  return (
    <>
      <Menu label={<b>{target.name}</b>} title={words.choose} isOpen={isOpen} onOpen={onOpen}>
        <ul className="menu-list" aria-label={words.choose}>
          {all.map(({ id, name, kind }) => (
            <li key={id}>
              <button
                type="button"
                aria-pressed={id === target.id}
                onClick={(event) => {
                  // By keyboard one goes on from the word that unfolded the list.
                  if (event.detail === 0)
                    event.currentTarget.closest('details')?.querySelector('summary')?.focus();
                  select(store, { kind: 'entity', id });
                  onOpen(false);
                }}
              >
                {name}
                {OBJECTS.includes(kind) && <small> {id.slice(0, id.indexOf('/'))}</small>}
              </button>
            </li>
          ))}
        </ul>
      </Menu>
      {tools.map(({ tool, action }) => {
        const { name, instead, because, does, label } = tool;
        const isOff = obstacle !== 'none' || because !== null;
        const why = obstacle !== 'none' ? words.obstacle[obstacle] : (because ?? does)[lang];
        // Whoever takes the place of another button keeps its focus.
        const isHeir = instead !== undefined && !shown.has(instead);
        return (
          <button
            key={isHeir ? instead : name}
            type="button"
            data-tool
            data-deed={name}
            title={why}
            aria-disabled={isOff}
            onClick={() => !isOff && void session.act([action])}
          >
            {label[lang]}
          </button>
        );
      })}
    </>
  );
}

/** Who belongs to the cluster; adding, promoting and removing, one change at a time, as Raft wants it. */
function MembersSheet({ onDone }: { onDone: () => void }) {
  const isStrict = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.etcd.strictReconfigCheck,
  );
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const obstacle = useOrreryState(obstacleToActing);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const run = useOrreryState((state) => state.run);
  const all = membersOf(objects);
  const members = all.filter(({ membership }) => membership !== 'none');
  const voters = votersOf(members).length;
  const scripted = run?.input.scenario.timeline.map(({ action }) => action) ?? [];
  const name = nextName([...all.map((one) => one.name), ...addedMembers(scripted)]);
  const isOff = obstacle !== 'none';
  const tool = (label: string, spoken: string, action: Action) => (
    <button
      type="button"
      className="btn"
      aria-label={spoken}
      disabled={isOff}
      onClick={() => {
        void session.act([action]);
        onDone();
      }}
    >
      {label}
    </button>
  );
  return (
    <div className="members-sheet">
      <p className="look">
        {isOff ? words.obstacle[obstacle] : words.voters(voters, majorityOf(voters))}
      </p>
      <ul className="member-rows">
        {members.map((member) => (
          <li key={member.id}>
            <b>{member.name}</b>
            <span>{words.membership[member.membership]}</span>
            {member.membership === 'learner' &&
              tool(words.promote, words.whichMember(words.promote, member.name), {
                do: 'promote',
                member: member.name,
              })}
            {tool(words.remove, words.whichMember(words.remove, member.name), {
              do: 'removeMember',
              member: member.name,
            })}
          </li>
        ))}
      </ul>
      {isStrict && <p className="look">{words.strict}</p>}
      <div className="sheet-foot">
        {tool(words.addVoter(name), words.addVoter(name), {
          do: 'addMember',
          member: name,
          learner: false,
        })}
        {tool(words.addLearner(name), words.addLearner(name), {
          do: 'addMember',
          member: name,
          learner: true,
        })}
      </div>
    </div>
  );
}

const RULES: readonly RuleName[] = [
  'ownTermCommit',
  'oneVotePerTerm',
  'persistBeforeAnswer',
  'preVote',
  'checkQuorum',
];

/** The rules that make Raft safe and quiet: five switches, each with what it does. */
function RulesSheet() {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const obstacle = useOrreryState(obstacleToActing);
  const lamp = useOrreryState(lampOf);
  if (lamp === null) return null;
  return (
    <fieldset className="rules-sheet">
      <legend className="look">
        {obstacle === 'none' ? words.rulesLook : words.obstacle[obstacle]}
      </legend>
      {RULES.map((rule) => (
        <label key={rule} data-rule={rule}>
          <input
            type="checkbox"
            checked={lamp.rules[rule]}
            disabled={obstacle !== 'none'}
            onChange={({ target }) =>
              void session.act([{ do: 'set', rule, to: target.checked, target: null }])
            }
          />
          <span>
            <code>{rule}</code>
            {words.rule[rule]}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function lampOf({ instant }: State): LampView | null {
  const lamp = instant.objects.get('lamp');
  return lamp?.kind === 'lamp' ? lamp : null;
}

const KINDS: readonly Consistency[] = ['linearizable', 'serializable', 'leader-local'];

/** A read of one of the three kinds, with what each of them promises. */
function ReadForm({ onDone }: { onDone: () => void }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const byLease = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.etcd.readOnly === 'lease',
  );
  const { session } = useOrrery();
  const obstacle = useOrreryState(obstacleToActing);
  const member = useMember();
  const id = useId();
  const [key, setKey] = useState('x');
  const [kind, setKind] = useState<Consistency>('linearizable');
  const [at, setAt] = useState(member?.name ?? 'leader');
  const wrong = keyProblem(key, words);

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    if (wrong !== null || obstacle !== 'none') return;
    void session.act([
      { do: 'get', client: HAND, member: at, key, consistency: kind, timeout: CLIENT_TIMEOUT },
    ]);
    onDone();
  }

  return (
    <form className="acting-form" onSubmit={onSubmit} data-form="read">
      <Field label={words.key} value={key} max={KEY_MAX + 1} onChange={setKey} wrong={wrong} />
      <div className="acting-field">
        <label htmlFor={id}>{words.kind}</label>
        <select
          id={id}
          className="mono"
          value={kind}
          aria-describedby={`${id}-means`}
          onChange={(event) => setKind(KINDS.find((one) => one === event.target.value) ?? kind)}
        >
          {KINDS.map((one) => (
            <option key={one} value={one}>
              {one}
            </option>
          ))}
        </select>
      </div>
      <p id={`${id}-means`} className="means">
        {kind === 'linearizable' && byLease ? words.lease : words.kinds[kind]}
      </p>
      <AtMember value={at} onChange={setAt} />
      <Send label={words.sendRead} isOff={wrong !== null} />
    </form>
  );
}
