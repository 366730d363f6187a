import { changeView } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';

/** Hands the question of a lesson's closing to the search. */
export function AskButton({ className }: { readonly className: string }) {
  const { store, box } = useOrrery();
  const label = useOrreryState(({ run, view }) =>
    view.role === 'embed' ? undefined : run?.input.scenario.closing?.find?.label[view.lang],
  );
  // A frame in somebody's page and the builder's preview have no dialogs.
  if (label === undefined || box !== undefined) return null;
  return (
    <button
      type="button"
      className={className}
      aria-haspopup="dialog"
      onClick={() => changeView(store, { findOpen: 'lesson' })}
    >
      {label}
    </button>
  );
}
