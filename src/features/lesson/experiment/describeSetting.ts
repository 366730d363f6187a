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

/** In short, only a number keeps its control's label, because it says nothing by itself. */
export function describeSetting(
  experiment: Experiment,
  setting: ExperimentSetting,
  lang: Lang,
  isShort = false,
): string {
  return toFigureControls(experiment, setting, lang)
    .map(({ label, options, index }) => {
      const value = options[index] ?? '';
      return isShort && !/^\d\S*$/.test(value) ? value : `${label}:\u00a0${value}`;
    })
    .join(' · ');
}
