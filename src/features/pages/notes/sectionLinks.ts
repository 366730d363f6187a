/**
 * Formats and parses the URLs of the Notes page: a section, and the control values (setting) of its
 * figure.
 */

import type { ExperimentSetting } from '../../../scenario/format/types';
import { NOTES_PAGE } from '../../../store/appLocation';
import type { NotesFigure, NotesSection } from './notesDocument';

export function getSectionLink(id: string): string {
  return `${NOTES_PAGE.link}/${id}`;
}

/** Formats the URL parameter `set`, in the same form as in a link to a lesson. */
export function formatSetting({ controls }: NotesFigure, setting: ExperimentSetting): string {
  return [...controls.map(({ choices }, i) => choices[setting[i] ?? 0]), 'run'].join(',');
}

/** Returns null unless `text` names one value of each control, and nothing else. */
export function parseSetting({ controls }: NotesFigure, text: string): ExperimentSetting | null {
  // The last item is a phase, such as `run`. A link that is cut short therefore lacks a value.
  const named = text.split(',').slice(0, -1);
  const setting = controls.map(({ choices }) => choices.findIndex((it) => named.includes(it)));
  return named.length === controls.length && !setting.includes(-1) ? setting : null;
}

/** Gives the section's commands that run on its figure's cluster the figure's `setting`. */
export function withFigureSetting(section: NotesSection, setting: ExperimentSetting): NotesSection {
  const { figure } = section;
  if (figure === null || figure.controls.length === 0) return section;
  const code = section.code.map((block) =>
    block.kind === 'commands' && block.lessonTitle === null
      ? { ...block, stepLink: `${block.stepLink}&set=${formatSetting(figure, setting)}` }
      : block,
  );
  return { ...section, code };
}

/** In the place of a section's id, it opens the index of terms instead of the article. */
export const TERMS_SECTION = 'terms';
