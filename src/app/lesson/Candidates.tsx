import { type RefObject, useLayoutEffect, useMemo, useState } from 'react';
import type { Size } from '../../scenario/panel';
import { membersOf } from '../../store/selectors';
import { useOrreryState } from '../../ui/orrery';
import type { Rect } from './hanging';
import { texts } from './lessonTexts';
import { thingAt } from './Options';
import { useAsked, useScreen, useWatching } from './watching';

interface Props {
  readonly stage: RefObject<HTMLElement | null>;
  readonly size: Size;
}

/** Where the answer is a thing in the picture: whatever may be it can be pressed, and nothing else. */
export function Candidates(props: Props) {
  const asked = useAsked();
  if (asked?.state !== 'open' || asked.ask.kind !== 'entity') return null;
  return <Offered index={asked.index} among={asked.ask.among} {...props} />;
}

function Offered({ index, among, stage, size }: Props & { index: number; among: string }) {
  const { moves } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = useScreen(({ shot }) => shot?.objects);
  const guess = useOrreryState(({ guesses }) => guesses[index]);
  const picked =
    guess?.state === 'guessed' && guess.guess.kind === 'entity' ? guess.guess.entity : null;
  const members = useMemo(
    () =>
      [...membersOf(objects ?? new Map())].sort(
        (a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1),
      ),
    [objects],
  );
  const places = usePlaces(stage, among === 'member' ? members.map(({ id }) => id) : among, size);
  return (
    <ol
      className={among === 'member' ? 'candidates' : 'candidates square'}
      aria-label={texts[lang].options}
    >
      {[...places].map(([id, place], i) => (
        <li key={id}>
          <button
            type="button"
            aria-label={id.slice(id.lastIndexOf('/') + 1)}
            aria-pressed={picked === id}
            data-option={i + 1}
            data-candidate={id}
            style={{ left: place.x, top: place.y, width: place.width, height: place.height }}
            onClick={() => moves.answer({ kind: 'entity', entity: id })}
          >
            {i < KEYS && <kbd>{i + 1}</kbd>}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Keys from 1 to 9. */
const KEYS = 9;

/** Where things lie on the stage, once the figure stands: those with these ids, or all of a kind. */
function usePlaces(
  stage: RefObject<HTMLElement | null>,
  meant: readonly string[] | string,
  size: Size,
): ReadonlyMap<string, Rect> {
  const [places, setPlaces] = useState<ReadonlyMap<string, Rect>>(new Map());
  const key = `${meant} ${size.width} ${size.height}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for everything that is measured.
  useLayoutEffect(() => {
    let frame = 0;
    function look(): void {
      const ids = typeof meant === 'string' ? drawn(stage.current, meant) : meant;
      const found = ids.flatMap((id) => {
        const thing = thingAt(stage.current, id);
        return thing === null ? [] : [[id, thing] as const];
      });
      // The figure's code may still be on its way.
      if (found.length === 0) frame = requestAnimationFrame(look);
      // Numbered as one reads.
      if (typeof meant === 'string') found.sort(([, a], [, b]) => a.y - b.y || a.x - b.x);
      setPlaces(new Map(found));
    }
    look();
    return () => cancelAnimationFrame(frame);
  }, [stage, key]);
  return places;
}

/** Things of a kind stand in the layer that is named for them. */
function drawn(stage: HTMLElement | null, kind: string): string[] {
  const things = stage?.querySelectorAll(`[data-layer="${kind}s"][data-entity^="${kind}/"]`) ?? [];
  return [...things].flatMap((thing) => thing.getAttribute('data-entity') ?? []);
}
