import { useEffect, useRef, useState } from 'react';
import type { Guess } from '../../store/guesses';
import { membersOf } from '../../store/selectors';
import { useOrreryState } from '../../ui/orrery';
import { texts } from './questions';

/** A thing, picked on the stage or from the list; picking is not yet answering. */
export default function EntityField({
  among,
  onGuess,
}: {
  among: string;
  onGuess(guess: Guess): void;
}) {
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const selection = useOrreryState((state) => state.selection);
  const [picked, setPicked] = useState<string | null>(null);
  const first = useRef(selection);
  const words = texts[lang];
  const prefix = among === 'member' ? 'etcd/' : `${among}/`;
  // What was selected before the question is no answer to it.
  useEffect(() => {
    if (selection === first.current) return;
    if (selection?.kind === 'entity' && selection.id.startsWith(prefix)) setPicked(selection.id);
  }, [selection, prefix]);
  const nameOf = (id: string) => id.slice(id.lastIndexOf('/') + 1);
  // A zone is no object: it is where machines stand.
  const ids = [...objects].map(([id, one]) =>
    one.kind === 'kubelet' && one.zone !== '' ? `zone/${one.zone}` : id,
  );
  const things = [...new Set(ids)]
    .filter((id) => id.startsWith(prefix))
    .map((id) => ({ id, name: nameOf(id) }));
  const members = [...(among === 'member' ? membersOf(objects) : things)].sort(
    (a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1),
  );
  return (
    <div className="pick">
      <p>{picked === null ? words.pick : words.picked(nameOf(picked))}</p>
      <div className="pick-members">
        {members.map(({ id, name }) => (
          <button
            key={id}
            type="button"
            className="btn mono"
            aria-pressed={picked === id}
            onClick={() => setPicked(id)}
          >
            {name}
          </button>
        ))}
      </div>
      <button
        type="button"
        className="btn primary"
        disabled={picked === null}
        onClick={() => picked !== null && onGuess({ kind: 'entity', entity: picked })}
      >
        {words.submit}
      </button>
    </div>
  );
}
