/**
 * Storage belongs to an origin. So only a site at the root of its origin has a storage of its own. A site in a folder
 * shares it with every page of the host, and Chromium gives all HTML files on the disk the same storage.
 */
export const isStorageSharedAt = ({ protocol, pathname }: Pick<URL, 'protocol' | 'pathname'>): boolean =>
  !(protocol.startsWith('http') && ['/', '/index.html'].includes(pathname))

/** Whether other pages can read what this page stores. Private work is then stored only in encrypted form. */
export const isStorageShared = globalThis.location !== undefined && isStorageSharedAt(location)
