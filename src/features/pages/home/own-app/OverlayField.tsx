/** Lets the user choose which kustomization of an app runs. */

import { useOrreryState } from '../../../../hooks/useOrrery';
import { getFolder } from '../../../../scenario/own-app/overlays';
import { type App, listOverlayChoices, PLAIN_FILES } from '../../../../scenario/own-app/readApp';
import { KUSTOMIZE_TEXTS } from './kustomizeTexts';

interface Props {
  readonly app: App;
  readonly onChange: (overlay: string) => void;
}

export function OverlayField({ app, onChange }: Props) {
  const texts = KUSTOMIZE_TEXTS[useOrreryState(({ view }) => view.lang)];
  if (app.kustomize === null || listOverlayChoices(app).length < 2) return null;
  const { overlay, overlays, hasPlainApp } = app.kustomize;
  const names = shortenFolders(overlays.map(({ file }) => getFolder(file)));
  return (
    <label className="own-app-overlay">
      {texts.overlay}
      <select value={overlay} onChange={({ target }) => onChange(target.value)}>
        {overlays.map(({ file, isBase }, i) => {
          const name = names[i] || '.';
          return (
            <option key={file} value={file}>
              {isBase && !/base/i.test(name) ? texts.base(name) : name}
            </option>
          );
        })}
        {hasPlainApp && <option value={PLAIN_FILES}>{texts.plainFiles}</option>}
      </select>
    </label>
  );
}

/** Keeps as many names at the end of each path as tell it from the others. */
function shortenFolders(folders: readonly string[]): string[] {
  return folders.map((folder) => {
    const parts = folder.split('/');
    const endings = parts.map((_, i) => parts.slice(-1 - i).join('/'));
    const isUnique = (ending: string) =>
      folders.every((other) => other === folder || !`/${other}`.endsWith(`/${ending}`));
    return endings.find(isUnique) ?? folder;
  });
}
