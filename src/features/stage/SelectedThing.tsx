/** What the stage says about the pressed thing, and what can be done to it. */

import { useContext, useEffect } from 'react';
import { InvitedHandleContext, useSessionTouch } from '../../hooks/touchContext';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getStagePanel } from '../../store/panelSelectors';
import { formatSelection } from '../../store/selection';
import { changeView, type State, select } from '../../store/store';
import type { Thing, ThingChoice } from '../../views/cards/thing';
import { describeThing } from '../../views/things/describeThing';
import { ThingCard } from './ThingCard';

function describeSelection(state: State): Thing | null {
  const { selection, instant, run, view } = state;
  const id = formatSelection(selection);
  if (id === null || run === null) return null;
  const { cluster } = run.input.scenario;
  const panel = getStagePanel(state)?.name;
  return describeThing(id, { objects: instant.objects, cluster, lang: view.lang, panel });
}

export default function SelectedThing({ id }: { readonly id: string }) {
  const { store } = useOrrery();
  const touch = useSessionTouch();
  const invited = useContext(InvitedHandleContext);
  // As text, the card is drawn again only when it has something else to say.
  const thing: Thing | null = JSON.parse(
    useOrreryState((state) => JSON.stringify(describeSelection(state))),
  );
  function showDetails(): void {
    if (thing?.details) select(store, { kind: 'entity', id: thing.details });
    changeView(store, { dock: 'inspect', maximized: false });
  }
  useEffect(() => {
    // What has no plain description opens on its details.
    if (describeSelection(store.getState()) === null)
      changeView(store, { dock: 'inspect', maximized: false });
  }, [store]);
  if (thing === null) return null;

  function renderButton({ id: key, text, action }: ThingChoice['options'][number], isOn?: boolean) {
    return (
      <button
        key={key}
        type="button"
        className="btn"
        data-thing-handle={key}
        data-invited={key === invited || undefined}
        aria-pressed={isOn}
        onClick={() => {
          select(store, null);
          if (action !== undefined) void touch.perform(action);
        }}
      >
        {text}
      </button>
    );
  }

  return (
    <ThingCard
      id={id}
      name={thing.name}
      takesFocus
      onDetails={showDetails}
      onClose={() => select(store, null)}
    >
      <p>{thing.sentence}</p>
      {thing.choices?.map(({ label, options }) => (
        <fieldset key={label}>
          <legend>{label}</legend>
          {options.map((option) => renderButton(option, option.action === undefined))}
        </fieldset>
      ))}
      <div>{thing.handles?.map((handle) => renderButton(handle))}</div>
    </ThingCard>
  );
}
