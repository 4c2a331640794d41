/** The file that `init` writes, and that `run` and `gate` use by default. */
export const PROJECT_FILE = 'blackstart.yaml';
