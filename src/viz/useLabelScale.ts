import { useContext } from 'react';
import { OpenedFontSizeContext } from '../hooks/viewProps';
import type { LayoutVariant, Size } from '../scenario/panel';
import { BASE_FONT_SIZE } from './kit/kitMark';
import { getMinLabelSize } from './labelSize';

/**
 * The scale that gives a panel's smallest label its size. Inside an opened component, the frame
 * has chosen that size for the whole stage.
 */
export function useLabelScale(size: Size, variant: LayoutVariant): number {
  return (useContext(OpenedFontSizeContext) ?? getMinLabelSize(size, variant)) / BASE_FONT_SIZE;
}
