import { type ReactElement, type ReactNode, useId } from 'react';
import { CloseButton } from './CloseButton';
import { Modal } from './Modal';

interface Props {
  readonly className: string;
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode | ((close: () => void) => ReactNode);
}

/** A modal dialog whose header has its title and a close button. */
export function TitledDialog({ className, title, onClose, children }: Props): ReactElement {
  const id = useId();
  return (
    <Modal className={className} labelledBy={id} onClose={onClose}>
      {(close) => (
        <>
          <header className="open-dialog-head">
            <h2 id={id}>{title}</h2>
            <CloseButton onClick={close} />
          </header>
          {typeof children === 'function' ? children(close) : children}
        </>
      )}
    </Modal>
  );
}
