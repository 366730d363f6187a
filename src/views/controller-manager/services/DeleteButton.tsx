import type { ReactNode } from 'react';
import { useAllowsAction, useOrrery } from '../../../hooks/useOrrery';

/** Deletes `object`, given as KIND/NAME. The button is absent where the user may not delete. */
export function DeleteButton({
  object,
  namespace = 'default',
  label,
}: {
  object: string;
  namespace?: string;
  label: string;
}): ReactNode {
  const { session } = useOrrery();
  const allowsAction = useAllowsAction();
  if (!allowsAction('delete')) return null;
  const action = {
    do: 'delete',
    object,
    namespace,
    selector: '',
    first: null,
    gracePeriod: null,
  } as const;
  return (
    <button type="button" className="btn" onClick={() => void session.act([action])}>
      {label}
    </button>
  );
}
