const TAB_SIZE = 4

/** Replaces each tab by spaces up to the next tab stop, so that code is aligned as on a lecture's screen. */
export const expandTabs = (code: string): string =>
  code.replace(/([^\t\n]*)\t/g, (_, before: string) => before + ' '.repeat(TAB_SIZE - (before.length % TAB_SIZE)))
