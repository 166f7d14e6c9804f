import type { Plugin } from 'vite'

/** The packages that Radix needs only for modal menus, each with the export that Radix imports. */
const MODAL_MENU_PACKAGES = new Map([
  ['react-remove-scroll', 'RemoveScroll'],
  ['aria-hidden', 'hideOthers'],
])
const PREFIX = '\0omitted:'

/**
 * A Vite plugin that leaves the code for modal menus out of the first load. No menu of the app is modal, because a modal
 * menu injects styles that the Content Security Policy forbids.
 */
export function omitModalMenusPlugin(): Plugin {
  return {
    name: 'omit-modal-menus',
    apply: 'build',
    enforce: 'pre',
    resolveId: (id) => (MODAL_MENU_PACKAGES.has(id) ? PREFIX + id : undefined),
    load(id) {
      if (!id.startsWith(PREFIX)) return undefined
      const name = MODAL_MENU_PACKAGES.get(id.slice(PREFIX.length))
      return `export function ${name}() { throw new Error('A Radix menu needs modal={false}.') }`
    },
  }
}
