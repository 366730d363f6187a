import { useMemo } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { hasConsole } from '../../../store/actionSelectors';
import { logError } from '../../../store/logError';
import { listEntityChoices } from '../../tools/actions/choices';
import { useLessonContext } from './lessonContext';
import { lessonTexts } from './lessonTexts';

/** The workspace has the rest. */
const MAX_CHOICES = 4;
const FIRST_CHOICES = ['restart', 'resume', 'reconnect', 'stop', 'delete', 'isolate'];

/** What can be done to the thing that a lesson's card is about. `except` names a choice to omit. */
export default function WhatIfChoices({
  id,
  except,
}: {
  readonly id: string;
  readonly except: string;
}) {
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const canType = useOrreryState(hasConsole);
  const all = useMemo(
    () => listEntityChoices(objects, id).filter(({ name }) => name !== except),
    [objects, id, except],
  );
  const first = FIRST_CHOICES.flatMap((main) => all.filter(({ name }) => name === main));
  const choices = [...new Set([...first, ...all])].slice(0, MAX_CHOICES);
  const hasManyTargets = new Set(choices.map(({ label }) => label.en)).size < choices.length;
  const labels = lessonTexts[lang];
  if (choices.length === 0 && !canType) return null;
  return (
    <fieldset>
      <legend>{labels.whatIfChoices}</legend>
      {choices.map((choice) => (
        <button
          key={choice.id}
          type="button"
          className="btn"
          title={choice.tooltip[lang]}
          onClick={() => lessonNavigation.tryOut(choice.actions).catch(logError)}
        >
          {(hasManyTargets ? choice.fullLabel : choice.label)[lang]}
        </button>
      ))}
      {canType && (
        <button
          type="button"
          className="btn"
          onClick={() => lessonNavigation.tryOut([]).catch(logError)}
        >
          {labels.typeCommand}
        </button>
      )}
    </fieldset>
  );
}
