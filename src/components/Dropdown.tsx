/** A menu that keeps its own state, and the rows of its list. */

import '../styles/actions.css';
import { type ComponentProps, type MouseEvent, type ReactNode, useState } from 'react';
import { Menu } from './Menu';

interface DropdownProps {
  readonly label: ReactNode;
  readonly title: string;
  readonly className: string;
  readonly children: ReactNode;
}

/** A click on a `MenuButton` closes it. */
export function Dropdown({ children, ...props }: DropdownProps) {
  const [isOpen, setOpen] = useState(false);
  function onClick({ target, detail }: MouseEvent): void {
    if (!(target instanceof Element) || target.closest('[data-closes]') === null) return;
    // After a pointer's click, Space must play instead of opening the menu again.
    if (detail === 0) target.closest('details')?.querySelector('summary')?.focus();
    setOpen(false);
  }
  return (
    <Menu {...props} isOpen={isOpen} onOpen={setOpen}>
      {/* biome-ignore lint/a11y: it only observes the clicks of its buttons */}
      <div className="menu-groups" onClick={onClick}>
        {children}
      </div>
    </Menu>
  );
}

export function MenuButton(props: ComponentProps<'button'>) {
  return <button type="button" data-closes {...props} />;
}

export function MenuGroup({ title, children }: { title: string; children: ReactNode }) {
  return (
    <fieldset className="menu-list">
      <legend>{title}</legend>
      {children}
    </fieldset>
  );
}
