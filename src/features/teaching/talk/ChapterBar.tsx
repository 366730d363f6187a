import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { RunningTalk } from '../../../protocols/talk';
import { MarkRow } from '../../tools/bar/MarkRow';
import { findChapterIndex, isEnding, listChapters } from './talkChapters';
import { openPart } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

/** A mark for each of the talk's chapters, and the current chapter's title. */
export default function ChapterBar({ talk }: { readonly talk: RunningTalk }): ReactElement {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const marks = listChapters(talk).map((chapter) => ({ ...chapter, actor: 'ink' as const }));
  const isOver = talk.index >= 0 && talk.parts.slice(talk.index).every(isEnding);
  const current = isOver ? marks.length : findChapterIndex(talk);
  return (
    <>
      <MarkRow
        marks={marks}
        current={current}
        label={texts.contents}
        getKey={({ start }) => start}
        getText={(mark) =>
          mark.title?.[lang] ?? texts.position(marks.indexOf(mark) + 1, marks.length)
        }
        onChoose={({ start }) => openPart(orrery, talk, start)}
      />
      <span className="track-caption chapter-title">{marks[current]?.title?.[lang]}</span>
    </>
  );
}
