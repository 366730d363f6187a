/**
 * Marks the shell line that runs the setup script of a guide's part; `:` is the shell's no-op. The
 * terminal hides such a line, because the script may give away the fault that it plants.
 */
export const SETUP_PREFIX = ': setup; ';

export const isSetupLine = (line: string): boolean => line.startsWith(SETUP_PREFIX);
