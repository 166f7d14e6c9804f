import type { PageRoute } from '../../store/view.ts'

/** Returns the URL path of a page that is not a run. */
export function formatPagePath(page: PageRoute): string {
  if (page.kind === 'lab') return ['', page.lab, page.id, ...(page.rest === '' ? [] : [page.rest])].join('/')
  // The id of a shared lecture contains the whole compressed lecture after a slash. Leave that part out, because it is
  // long.
  if (page.kind === 'section') {
    const { section, stop, keyStep } = page.screen
    return `/${page.id.split('/')[0]}/section-${section + 1}${stop === undefined ? '' : `.${stop + 1}.${keyStep + 1}`}`
  }
  if (page.kind === 'editor') return '/editor'
  if (page.kind === 'practice') return `/practice${page.rest}`
  return page.kind === 'home' ? '/' : `/${page.id}`
}
