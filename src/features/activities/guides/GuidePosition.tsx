/**
 * Shows which part (page) of a guide is open, with dropdowns to jump to other chapters and parts.
 */

import { Select } from '../../../components/Select';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { LabPart } from '../../../scenario/format/labTypes';
import { useGuideTexts } from './guideTexts';

interface Props {
  readonly parts: readonly LabPart[];
  /** The number of the open part, starting at 1. */
  readonly number: number;
  /** Shown after the position, such as how long the guide takes. */
  readonly note: string | null;
  readonly onMoveToPart: (part: number) => void;
}

interface Destination {
  readonly part: number;
  readonly label: string;
}

export function GuidePosition({ parts, number, note, onMoveToPart }: Props) {
  const texts = useGuideTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const chapters = parts.flatMap(({ chapter }, i) =>
    chapter ? { part: i + 1, label: chapter[lang] } : [],
  );
  const chapter = chapters.findLast(({ part }) => part <= number);
  // If the guide has chapters, parts are numbered from the start of their chapter.
  const first = chapter?.part ?? 1;
  const end = chapters.find(({ part }) => part > number)?.part ?? parts.length + 1;
  const siblings = parts
    .slice(first - 1, end - 1)
    .map(({ title }, i) => ({ part: first + i, label: `${i + 1}. ${title[lang]}` }));
  const position = number - first + 1;
  // In a talk, the page's header already counts the talk's parts, so the guide uses the short form
  // "2/5".
  const count = isInTalk
    ? `${position}/${siblings.length}`
    : texts.position(position, siblings.length);
  return (
    <div className="guide-positions">
      {chapter && (
        <DestinationList
          name={texts.goToChapter}
          text={chapter.label}
          destinations={chapters}
          current={first}
          onMoveToPart={onMoveToPart}
        />
      )}
      {siblings.length > 1 && (
        <DestinationList
          name={texts.goToPart}
          text={note === null ? count : `${count} · ${note}`}
          destinations={siblings}
          current={number}
          onMoveToPart={onMoveToPart}
        />
      )}
    </div>
  );
}

interface ListProps extends Pick<Props, 'onMoveToPart'> {
  readonly name: string;
  readonly text: string;
  readonly destinations: readonly Destination[];
  readonly current: number;
}

function DestinationList({ name, text, destinations, current, onMoveToPart }: ListProps) {
  return (
    <div className="guide-position">
      <span aria-hidden="true">{text}</span>
      <Select
        aria-label={name}
        value={current}
        options={destinations.map(({ part, label }) => [part, label])}
        onChange={onMoveToPart}
      />
    </div>
  );
}
