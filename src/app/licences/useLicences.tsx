import { useState } from 'react';
import { part } from '../../ui/later';
import { useOrreryState } from '../../ui/orrery';

const Licences = part(() => import('./Licences'));

export const licenceTitles = { en: { title: 'Licences' }, ko: { title: '라이선스' } } as const;

/** The way to the licences, from home's menu and from the help: their name, what opens them, and their dialog. */
export function useLicences() {
  const { title } = licenceTitles[useOrreryState(({ view }) => view.lang)];
  const [isOpen, setOpen] = useState(false);
  const dialog = isOpen && <Licences title={title} onClose={() => setOpen(false)} />;
  return { title, open: () => setOpen(true), dialog };
}
