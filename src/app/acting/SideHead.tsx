import type { EventView } from '../../components/contract';
import type { Beside } from '../../store/beside';
import type { Branch } from '../../store/branches';
import { horizonOf } from '../../store/store';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { goTo } from '../inspector/walking';
import { buttonsOf, byLetter, texts, titleOf, wordsOf } from './branchTexts';
import { differences } from './differences';

interface SideHeadProps {
  readonly branch: Branch;
  readonly list: readonly Branch[];
  readonly side: 'own' | 'other';
  /** The time that is shown: while the run plays, the other side may be a moment behind. */
  readonly at: number;
  /** Only one side has room: its head is what brings it up. */
  readonly isTab: boolean;
  readonly isShown: boolean;
  readonly onShow: () => void;
  readonly onChoose?: (name: string) => void;
}

/** Which branch a side shows; of the other side one may choose it. */
export function SideHead(props: SideHeadProps) {
  const buttons = useOrreryState(buttonsOf);
  const { branch, list, side, at, isTab, isShown, onShow, onChoose } = props;
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const name = (
    <>
      <b>{branch.name}</b> <span>{wordsOf(branch, list, lang, buttons)}</span>
    </>
  );
  const others = byLetter(list).filter((one) => one.name !== store.getState().branches.current);
  return (
    <div className="side-head" data-side-head={side}>
      {isTab ? (
        <button type="button" className="side-name" aria-pressed={isShown} onClick={onShow}>
          {name}
        </button>
      ) : (
        <h2 className="side-name">{name}</h2>
      )}
      <time className="look">{printTime(at)}</time>
      {onChoose !== undefined && others.length > 1 && (
        <select
          aria-label={words.beside}
          value={branch.name}
          onChange={(event) => onChoose(event.target.value)}
        >
          {others.map((one) => (
            <option key={one.name} value={one.name}>
              {titleOf(one, list, lang, buttons)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

/** Where two branches part: the first event that each has for itself, and what differs at this moment. */
export function WhatChanged({
  beside: { name, divergence, objects },
  unlike,
}: {
  beside: Beside;
  unlike: ReadonlySet<string>;
}) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const current = useOrreryState(({ branches }) => branches.current);
  const horizon = useOrreryState(horizonOf);
  const words = texts[lang];
  const parting = Math.min(
    divergence?.here?.at ?? Number.POSITIVE_INFINITY,
    divergence?.there?.at ?? Number.POSITIVE_INFINITY,
  );
  const names = [...unlike].flatMap((id) =>
    id.includes('/') ? [id.slice(id.indexOf('/') + 1)] : [],
  );
  // In Kubernetes this says more than the first events that differ, which are mostly about leases.
  const gist = useOrreryState(({ instant, run }) => {
    if (run?.input.scenario.cluster.kube == null) return '';
    const all = differences(instant.objects, objects, lang);
    const told = all
      .slice(0, 2)
      .map(({ what, here, there }) => `${what}: ${here} (${current}), ${there} (${name}).`);
    return (
      [...told, ...(all.length > 2 ? [words.more(all.length - 2)] : [])].join(' ') || words.alike
    );
  });
  // What an open question hides stays hidden here too.
  const isHidden = divergence !== null && horizon !== null && parting > horizon;

  async function goThere(id: number): Promise<void> {
    await session.switchBranch(name);
    goTo(store, session, id);
  }

  return (
    <div className="what-changed" data-changed={divergence === null ? 'nothing' : 'something'}>
      <p>
        <b>{words.changed}</b>{' '}
        {divergence === null
          ? words.same
          : isHidden
            ? words.hidden
            : gist !== ''
              ? `${gist} ${words.partAt(printTime(parting))}`
              : `${words.partAt(printTime(parting))} ${names.length === 0 ? words.agree : words.differs(names.join(', '))}`}
      </p>
      {divergence !== null && !isHidden && gist === '' && (
        <ul>
          <First
            branch={current}
            event={divergence.here}
            onGo={(id) => goTo(store, session, id)}
            none={words.nothingMore}
          />
          <First
            branch={name}
            event={divergence.there}
            onGo={(id) => void goThere(id)}
            none={words.nothingMore}
          />
        </ul>
      )}
    </div>
  );
}

function First({
  branch,
  event,
  onGo,
  none,
}: {
  branch: string;
  event: EventView | null;
  onGo: (id: number) => void;
  none: string;
}) {
  return (
    <li>
      <b>{branch}</b>
      {event === null ? (
        <span>{none}</span>
      ) : (
        <button
          type="button"
          data-first={branch}
          data-event={event.id}
          onClick={() => onGo(event.id)}
        >
          <time>{printTime(event.at)}</time> <span lang="en">{event.label}</span>
        </button>
      )}
    </li>
  );
}
