/** Turns the run's story into the steps of a lesson, which the builder can edit. */

import type { Orrery } from '../../../hooks/useOrrery';
import { getWordingContext } from '../../../hooks/useWordingContext';
import type { Lang, LocalizedText } from '../../../i18n/text';
import type { StoryNote } from '../../../protocols/link/story';
import { serializeDuration } from '../../../sim/kube/config/valueSchemas';
import { describeMark } from '../story/describeMark';
import { findNoteMark } from '../story/storyNotes';
import { hasStory, loadStoryMarks } from '../story/useWholeStory';
import { getSentStory } from './storyLink';

export interface StoryLesson {
  readonly title: string;
  readonly steps: readonly object[];
}

interface Line extends LocalizedText {
  readonly at: number;
}

/** As many as a lesson may have. */
const MAX_STEPS = 20;

/** Returns undefined if there is no story, or the scenario is a lesson or lab already. */
export async function buildStoryLesson(
  services: Pick<Orrery, 'store' | 'session'>,
): Promise<StoryLesson | undefined> {
  const { store } = services;
  const scenario = store.getState().run?.input.scenario;
  if (!scenario || scenario.lesson.length > 0 || scenario.lab || !hasStory(store.getState()))
    return undefined;
  const marks = await loadStoryMarks(services, new AbortController().signal);
  const { title, notes } = getSentStory(store.getState());
  const rows = marks.flatMap((mark) => (mark.kind === 'step' ? mark.step.rows : []));
  const context = getWordingContext(store.getState(), rows);
  const lines = marks.map((mark, index): Line => {
    const words = notes.filter((note) => findNoteMark(marks, note, Infinity) === index);
    const getText = (lang: Lang) =>
      [describeMark(mark, { ...context, lang }, scenario), ...words.map(formatNote)].join(' ');
    return { at: mark.at, en: getText('en'), ko: getText('ko') };
  });
  return { title, steps: toLessonSteps(lines) };
}

/** A lesson's question needs a condition for its right answer, so this one stays a sentence. */
function formatNote({ text, options = [] }: StoryNote): string {
  return options.length > 0 ? `${text} (${options.join(' / ')})` : text;
}

/** The sentences of one moment share a step. Of too many steps, the shortest neighbors are joined. */
export function toLessonSteps(lines: readonly Line[]): object[] {
  const groups: Line[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last?.[0]?.at === line.at) last.push(line);
    else groups.push([line]);
  }
  while (groups.length > MAX_STEPS) {
    const sizes = groups.slice(1).map((group, i) => group.length + (groups[i]?.length ?? 0));
    const index = sizes.indexOf(Math.min(...sizes));
    groups.splice(index, 2, groups.slice(index, index + 2).flat());
  }
  return groups.map((group) => {
    const at = group.at(-1)?.at ?? 0;
    // A step's text has no way to quote the braces of its placeholders.
    const join = (lang: Lang) =>
      group.map((line) => line[lang].replaceAll('{', '｛').replaceAll('}', '｝')).join(' ');
    return { stop: serializeDuration(at), clauses: [{ en: join('en'), ko: join('ko') }] };
  });
}
