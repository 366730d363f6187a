import type { ComponentProps, ReactElement } from 'react';

/** A value that is its own text, or a value and its text. */
type Option<T> = T | readonly [value: T, text: string];

interface Props<T> extends Omit<ComponentProps<'select'>, 'value' | 'onChange' | 'children'> {
  readonly value: T | undefined;
  readonly options: readonly Option<T>[];
  readonly onChange: (value: T) => void;
}

/** A native select that reports the chosen value with its type, and not as a string. */
export function Select<T extends string | number>(props: Props<T>): ReactElement {
  const { options, onChange, ...select } = props;
  const entries = options.map((option) =>
    typeof option === 'object' ? option : ([option, option] as const),
  );
  return (
    <select
      {...select}
      onChange={({ target }) => {
        const chosen = entries[target.selectedIndex];
        if (chosen !== undefined) onChange(chosen[0]);
      }}
    >
      {entries.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
