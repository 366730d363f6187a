import type { ReactElement } from 'react';

interface Props {
  readonly label: string;
  readonly className?: string;
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly isFolder?: boolean;
  readonly onChosen: (files: [File, ...File[]]) => void;
}

/** A button that opens the browser's file picker. */
export function FileButton(props: Props): ReactElement {
  const { label, className = 'btn', isFolder, onChosen, ...input } = props;
  return (
    <label className={`${className} file-button`}>
      {label}
      <input
        type="file"
        {...input}
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ currentTarget }) => {
          const [first, ...others] = currentTarget.files ?? [];
          if (first !== undefined) onChosen([first, ...others]);
          // Reset the input so that the same file can be chosen again.
          currentTarget.value = '';
        }}
      />
    </label>
  );
}
