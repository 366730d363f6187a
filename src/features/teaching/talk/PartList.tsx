import { useRef } from 'react';
import { Select } from '../../../components/Select';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { MAX_PART_MINUTES, type Talk, type TalkPart } from '../../../protocols/talk';
import { listStepIds } from '../../../scenario/format/stepIds';
import { getStepRange } from '../../activities/lesson/stepRange';
import { loadEdition } from '../../session/catalog/loadEdition';
import { LEVEL_ENTRIES } from '../../session/catalog/shippedLabs';
import { buildTrack, findSegmentIndex } from '../../session/playback/trackSegments';
import { findPartEdition } from './partEditions';
import { listChapters } from './talkChapters';
import { createLessonPart, sumMinutes, useCatalog } from './talkDraft';
import { useTalkTexts } from './talkTexts';

interface Props {
  readonly parts: Talk['parts'];
  /** Null for a talk from a link, which is only shown. */
  readonly onChange: ((parts: Talk['parts']) => void) | null;
  readonly onOpen: (index: number) => void;
}

/** The talk's parts in order, each with the time at which it starts. */
export function PartList({ parts, onChange, onOpen }: Props) {
  const texts = useTalkTexts();
  const { lessons, getTitle } = useCatalog();
  const lang = useOrreryState(({ view }) => view.lang);
  const chapters = listChapters({ parts });
  const list = useRef<HTMLOListElement>(null);
  return (
    <ol ref={list} className="talk-parts">
      {[...parts.entries()].map(([index, part]) => {
        const start = sumMinutes(parts.slice(0, index));
        const chapterIndex = chapters.findIndex((chapter) => chapter.start === index);
        const chapterTitle = onChange === null && chapters[chapterIndex]?.title?.[lang];
        const isLevel = part.kind === 'lab' && LEVEL_ENTRIES.some(({ id }) => id === part.target);
        const edition = part.kind === 'lesson' ? findPartEdition(part) : undefined;
        const isEarlier = edition !== undefined && !edition.isCurrent;
        const current = isEarlier ? lessons.find(({ id }) => id === part.target) : undefined;
        const change = (changes: Partial<TalkPart>) =>
          onChange?.(parts.with(index, { ...part, ...changes }));
        const renderMove = (name: 'up' | 'down', to: number) => (
          <button
            type="button"
            name={name}
            className="quiet"
            aria-label={texts[name]}
            disabled={parts[to] === undefined}
            onClick={() => {
              onChange?.(parts.toSpliced(index, 1).toSpliced(to, 0, part));
              list.current?.children[to]?.querySelector<HTMLElement>(`[name=${name}]`)?.focus();
            }}
          >
            {name === 'up' ? '↑' : '↓'}
          </button>
        );
        return (
          <li key={index}>
            {chapterTitle && <h3>{`${chapterIndex + 1}. ${chapterTitle}`}</h3>}
            <small>{`${Math.floor(start / 60)}:${String(start % 60).padStart(2, '0')}`}</small>
            <button type="button" className="talk-part-title" onClick={() => onOpen(index)}>
              {getTitle(part)}{' '}
              <small>{texts[isLevel ? 'level' : isEarlier ? 'earlierLesson' : part.kind]}</small>
            </button>
            {onChange === null ? (
              <small>{texts.minutes(part.minutes)}</small>
            ) : (
              <>
                <div className="talk-part-tools">
                  <input
                    inputMode="numeric"
                    aria-label={texts.duration}
                    value={part.minutes}
                    onChange={({ target }) =>
                      change({
                        minutes: Math.min(
                          MAX_PART_MINUTES,
                          Number(target.value.replace(/\D/g, '')),
                        ),
                      })
                    }
                  />
                  <small>{texts.unit}</small>
                  {renderMove('up', index - 1)}
                  {renderMove('down', index + 1)}
                  <button
                    type="button"
                    className="quiet"
                    aria-label={texts.remove}
                    onClick={() => onChange(parts.toSpliced(index, 1))}
                  >
                    ✕
                  </button>
                </div>
                <div className="talk-part-details">
                  {part.kind === 'lesson' && (
                    <StepRange key={part.target} part={part} onChange={change} />
                  )}
                  {part.kind === 'moment' && (
                    <input
                      aria-label={texts.momentName}
                      maxLength={100}
                      value={part.title === undefined ? '' : getTitle(part)}
                      onChange={({ target }) => change({ title: target.value, titles: undefined })}
                    />
                  )}
                </div>
                {current && (
                  <button
                    type="button"
                    className="link talk-part-edition"
                    onClick={() => onChange(parts.with(index, createLessonPart(current)))}
                  >
                    {texts.useCurrentEdition}
                  </button>
                )}
              </>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** Picks a lesson's first and last step. A question always keeps its answer. */
function StepRange({
  part,
  onChange,
}: {
  readonly part: TalkPart;
  readonly onChange: (part: TalkPart) => void;
}) {
  const { library } = useOrrery();
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const edition = findPartEdition(part);
  // A lesson that cannot be fetched keeps its range.
  const { data: scenario = null } = useAsync(
    async () => (edition ? loadEdition(library, part.target, edition) : library.find(part.target)),
    [library, part.target, edition],
  );
  if (scenario === null) return null;
  const [track, ids] = [buildTrack(scenario), listStepIds(scenario)];
  const [first = 0, last = 0] = getStepRange(scenario, part).map((step) =>
    findSegmentIndex(track, step),
  );
  const setRange = (from: number, to: number) =>
    onChange({
      ...createLessonPart(scenario, (to - from + 1) / track.length),
      from: ids[track[from]?.step ?? 0],
      to: ids[(track[to + 1]?.step ?? ids.length) - 1],
    });
  const options = track.map(({ step }, i) => {
    const { ask, say } = scenario.lesson[step] ?? {};
    const sentence = (ask?.question ?? say?.[0]?.text)?.[lang] ?? texts.summary;
    // Only a run can fill in the sentence's facts.
    const plain = sentence.replace(/\{[^}]*\}/g, '…').replace(/[`*]/g, '');
    return [i, `${i + 1}. ${plain}`] as const;
  });
  return (
    <>
      <Select
        aria-label={texts.from}
        value={first}
        options={options}
        onChange={(index) => setRange(index, Math.max(index, last))}
      />
      <span aria-hidden="true">→</span>
      <Select
        aria-label={texts.to}
        value={last}
        options={options}
        onChange={(index) => setRange(Math.min(first, index), index)}
      />
    </>
  );
}
