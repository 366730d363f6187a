import type { FigureControl } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { Experiment, ExperimentSetting } from '../../../scenario/types';

export function toFigureControls(
  { controls }: Experiment,
  setting: ExperimentSetting,
  lang: Lang,
): FigureControl[] {
  return controls.map(({ name, label, on = null, values }, i) => ({
    name,
    label: label[lang],
    on,
    options: values.map((value) => value.label[lang]),
    index: setting[i] ?? 0,
  }));
}

export function describeSetting(
  experiment: Experiment,
  setting: ExperimentSetting,
  lang: Lang,
): string {
  return toFigureControls(experiment, setting, lang).map(describeChoice).join(' · ');
}

/** Names only the controls that differ from the try before. */
export function describeChange(
  experiment: Experiment,
  setting: ExperimentSetting,
  before: ExperimentSetting | undefined,
  lang: Lang,
): string {
  const changed = toFigureControls(experiment, setting, lang).filter(
    ({ index }, i) => index !== before?.[i],
  );
  // Among several, only a number keeps its label, because it says nothing by itself.
  const describe = (control: FigureControl) => {
    const value = control.options[control.index] ?? '';
    return changed.length === 1 || /^\d\S*$/.test(value) ? describeChoice(control) : value;
  };
  return changed.map(describe).join(' · ');
}

function describeChoice({ label, options, index }: FigureControl): string {
  return `${label}:\u00a0${options[index]}`;
}
