/** Starts the line of a part's setup. The terminal leaves it out, because it shows the fault. */
export const SETUP_PREFIX = ': setup; ';

export const isSetupLine = (line: string): boolean => line.startsWith(SETUP_PREFIX);
