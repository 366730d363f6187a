import type { ComponentProps, ReactElement } from 'react';

/** Shows a link that can be copied by hand where there is no clipboard, as on plain HTTP. */
export function LinkField(props: ComponentProps<'input'>): ReactElement {
  return <input readOnly onFocus={({ target }) => target.select()} {...props} />;
}
