/** Begins the line that runs a guide part's setup. The terminal hides it, since it shows the fault. */
export const SETUP_PREFIX = ': setup; ';

export const isSetupLine = (line: string): boolean => line.startsWith(SETUP_PREFIX);
