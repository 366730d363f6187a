/** When an experiment is shared, lets the sender choose which controls the recipient may change. */

import type { ReactElement } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useShareTexts } from './texts';
import type { SharedLink } from './useSharedLink';

export function FreeControls({ shared }: { readonly shared: SharedLink }): ReactElement | null {
  const { choices, choose } = shared;
  const texts = useShareTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const controls = useOrreryState(({ place, run }) =>
    place.page === 'lesson' ? run?.input.scenario.lesson[place.step]?.experiment?.controls : null,
  );
  if (!controls || choices.scope !== 'moment') return null;
  const names = controls.map(({ name }) => name);
  const toggle = (toggled: string) =>
    choose({ free: names.filter((name) => choices.free.includes(name) !== (name === toggled)) });
  return (
    <fieldset className="share-include share-controls">
      <legend className="label">{texts.freeControls}</legend>
      {controls.map(({ name, label }) => (
        <Checkbox key={name} checked={choices.free.includes(name)} onChange={() => toggle(name)}>
          {label[lang]}
        </Checkbox>
      ))}
      <p className="hint-text">
        {choices.free.length > 0 ? texts.aboutFreeControls : texts.aboutWholeExperiment}
      </p>
    </fieldset>
  );
}
