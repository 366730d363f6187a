import type { ButtonHTMLAttributes, ReactElement } from 'react';

export interface MainButtonProps {
  readonly label: string;
  readonly onPress: () => void;
  readonly isPrimary?: boolean | undefined;
  readonly isDisabled?: boolean | undefined;
  readonly attributes?: ButtonHTMLAttributes<HTMLButtonElement> &
    Readonly<Record<`data-${string}`, string | number | boolean | undefined>>;
}

/** The worded button that ends the bar, and leads on. */
export function MainButton(props: MainButtonProps): ReactElement {
  const { label, onPress, isPrimary, isDisabled, attributes } = props;
  return (
    <div className="bar-main">
      <button
        type="button"
        className={isPrimary ? 'btn primary' : 'btn'}
        data-frame="forward"
        disabled={isDisabled}
        onClick={() => onPress()}
        {...attributes}
      >
        {label}
      </button>
    </div>
  );
}
