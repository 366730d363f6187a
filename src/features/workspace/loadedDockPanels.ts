import Terminal from '../console/Terminal';
import { Inspector } from '../inspector/Inspector';
import type { DockPanels } from './Dock';

/** For a page that starts with its dock open, whose prompt must not wait for another request. */
export const LOADED_DOCK_PANELS: DockPanels = { Terminal, Inspector };
