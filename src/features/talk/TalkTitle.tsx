import type { PropsWithChildren, ReactNode } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { FIRST_HOUR } from './firstHour';

/** The first hour is one story, so its title replaces that of each activity, which is `children`. */
export default function TalkTitle({ children }: PropsWithChildren): ReactNode {
  const { talk, lang } = useOrreryState(({ view }) => view);
  const titles: readonly string[] = Object.values(FIRST_HOUR.title);
  return talk !== null && titles.includes(talk.title) ? FIRST_HOUR.title[lang] : children;
}
