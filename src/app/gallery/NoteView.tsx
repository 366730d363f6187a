import type { CatalogueEntry } from '../../store/services/library';
import { useOrreryState } from '../../ui/orrery';
import { chapters as note } from './claims';
import type { ShownChapter } from './shownChapters';
import { useHomeSay } from './texts';

interface Props {
  readonly entries: readonly CatalogueEntry[];
  readonly chapters: readonly ShownChapter[];
}

/** The step at which a lesson comes to a claim. */
export function placeOf({ id, notes }: CatalogueEntry, code: string): string {
  const step = notes[code] ?? 1;
  return step > 1 ? `#/s/${id}?step=${step}` : `#/s/${id}`;
}

/** The study note's outline: each line that some lesson shows, and where. What stands in no chapter is here as well. */
export function NoteView({ entries, chapters }: Props) {
  const say = useHomeSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const onPath = new Set(chapters.flatMap(({ lessons }) => lessons.map(({ id }) => id)));
  const inOrder = chapters.flatMap(({ lessons }): readonly CatalogueEntry[] => lessons);
  const lines = note
    .flatMap(({ claims }) => claims)
    .map(({ code, topic }) => ({
      key: code,
      title: topic[lang],
      shownBy: inOrder.filter(({ notes }) => code in notes),
    }));
  const others = {
    key: 'others',
    title: say('note.others'),
    shownBy: entries.filter(({ id }) => !onPath.has(id)),
  };
  return (
    <>
      <div className="home-say">
        <p>{say('note.title')}</p>
        <p>
          <b>{say('note.question')}</b>
        </p>
      </div>
      <dl className="home-stage home-note">
        {[...lines, others]
          .filter(({ shownBy }) => shownBy.length > 0)
          .map(({ key, title, shownBy }) => (
            <div key={key}>
              <dt>{title}</dt>
              {shownBy.map((entry) => (
                <dd key={entry.id}>
                  <a href={placeOf(entry, key)}>{entry.title[lang]}</a>
                </dd>
              ))}
            </div>
          ))}
      </dl>
    </>
  );
}
