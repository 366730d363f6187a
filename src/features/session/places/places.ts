/** The site's four places and the instructors' page, and to which of them each page belongs. */

import { FIRST_HOUR } from '../../../content/first-hour/firstHour';
import {
  CLUSTER_PAGE,
  COURSE_PAGE,
  INSTRUCTORS_PAGE,
  NOTES_PAGE,
  PRACTICE_PAGE,
} from '../../../store/appLocation';
import type { State } from '../../../store/store';

/** In the header's order. */
export const PLACES = [
  CLUSTER_PAGE,
  NOTES_PAGE,
  COURSE_PAGE,
  PRACTICE_PAGE,
  INSTRUCTORS_PAGE,
] as const;

type Place = (typeof PLACES)[number];

export function getCurrentPlace({ place, run }: State): Place {
  switch (place.page) {
    case 'opening':
    case 'home':
    case 'own-app':
    case 'stories':
    case 'pending':
      return CLUSTER_PAGE;
    case 'stage':
      if (place.whatIf?.notesSection !== undefined) return NOTES_PAGE;
      return place.whatIf || run?.input.scenario.lesson.length ? COURSE_PAGE : CLUSTER_PAGE;
    case 'notes':
      return NOTES_PAGE;
    case 'course':
    case 'lesson':
    case 'review':
    case 'self-test':
      return COURSE_PAGE;
    case 'talk':
      return isFirstHour(place.payload) ? COURSE_PAGE : INSTRUCTORS_PAGE;
    case 'levels':
    case 'labs':
    case 'lab':
    case 'exam':
    case 'hard-way':
      return PRACTICE_PAGE;
    case 'assignment':
      return place.address.kind === 'assignment' ? PRACTICE_PAGE : INSTRUCTORS_PAGE;
    case 'instructors':
    case 'build':
      return INSTRUCTORS_PAGE;
  }
}

/** Every slide is a part of the first hour. */
function isFirstHour(payload: string): boolean {
  const [name] = payload.split('/');
  return name === 'slide' || `#/talk/${name}` === FIRST_HOUR.link;
}
