import { COMPONENT_PICTURES, type PicturedComponent } from '../../store/panelSelectors';
import type { ShippedStory } from './shippedStory';

/** The home page's tabs that show one component. */
const TAB_COMPONENTS: Partial<Record<ShippedStory['scenario'], PicturedComponent>> = {
  'try-election': 'etcd',
  'try-placement': 'scheduler',
};

/** Returns the component inside which a story plays, if there is one. */
export function findStoryComponent({
  scenario,
  panel,
}: ShippedStory): PicturedComponent | undefined {
  const components = Object.keys(COMPONENT_PICTURES) as PicturedComponent[];
  return components.find((it) => COMPONENT_PICTURES[it] === panel) ?? TAB_COMPONENTS[scenario];
}
