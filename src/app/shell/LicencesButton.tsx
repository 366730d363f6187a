import { useState } from 'react';
import { part } from '../../ui/later';
import { useOrreryState } from '../../ui/orrery';

const Licences = part(() => import('./Licences'));

export const licenceTitles = { en: { title: 'Licences' }, ko: { title: '라이선스' } } as const;

/** The way to the licences, on home and in the help. */
export function LicencesButton() {
  const { title } = licenceTitles[useOrreryState(({ view }) => view.lang)];
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="link" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {title}
      </button>
      {isOpen && <Licences title={title} onClose={() => setOpen(false)} />}
    </>
  );
}
