/** Import this file to make `orrery why` work in the terminal of every run. It loads on first use. */

import { provideExplainer } from '../sim/clients/kubectl/explainer';

provideExplainer(async () => (await import('./why/terminal')).answerQuestion);
