import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS } from '../../labs/catalog.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import type { PageRoute } from '../../store/view.ts'

/** Returns the URL path of a page that is not a run. */
export function formatPagePath(page: PageRoute): string {
  if (page.kind === 'lab') return ['', page.lab, page.id, ...(page.rest === '' ? [] : [page.rest])].join('/')
  if (page.kind === 'section') return page.path
  if (page.kind === 'editor' || page.kind === 'teach') return `/${page.kind}`
  if (page.kind === 'topic') return `${formatTopicPath(page)}${page.isSummary ? '/summary' : ''}`
  if (page.kind === 'practice' || page.kind === 'grade') return `/${page.kind}${page.rest}`
  return page.kind === 'home' ? '/' : `/${page.id}`
}

/** Returns the page for a path that needs no lab and no lecture, except the home page. */
export function parseFixedPagePath(path: string): PageRoute | undefined {
  if (path === '/editor') return { kind: 'editor' }
  if (path === '/teach') return { kind: 'teach' }
  const [, kind, rest = ''] = /^\/(practice|grade)(\/.*|)$/.exec(path) ?? []
  if (kind === 'practice' || kind === 'grade') return { kind, rest }
  const [, id, summary] = /^\/topics\/([\w-]+)(\/summary)?$/.exec(path) ?? []
  const topic = findById(COURSE_TOPICS, id)
  return topic && { kind: 'topic', id: topic.id, isSummary: summary !== undefined && topic.chapter !== undefined }
}
