/** This is a function so that tests can run the code for Windows on any system. */
export const isWindows = (): boolean => process.platform === 'win32'

/**
 * Writes a path with forward slashes, which Windows also accepts. Use it for paths in results and in commands for a
 * cluster. On other systems, a backslash is an ordinary character of a file name, so the path stays unchanged.
 */
export const withForwardSlashes = (path: string): string => (isWindows() ? path.replaceAll('\\', '/') : path)
