import { useEffect, useRef } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS } from '../../labs/catalog.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { useSession } from '../../store/session/session.ts'
import { type PageRoute, useView } from '../../store/view.ts'
import { useLabTitle } from '../header/useCurrentTopic.ts'

/**
 * Sets the document title, so that history entries can be told apart. When the page changes and the focused element was
 * unmounted, moves the focus to the new page.
 */
export function usePageTitle(shown: PageRoute | undefined, lab: LabWithContents | undefined): void {
  const scenario = useSession((session) => session.opened?.scenario.title)
  const page = shown === undefined ? lab?.id : shown.kind === 'lab' ? `${shown.lab}/${shown.id}` : shown.kind
  const layer = useView((view) => view.lens?.title)
  const labTitle = useLabTitle(lab)
  const title = formatDocumentTitle(shown, lab, labTitle, layer === undefined ? scenario : `${layer} · ${scenario}`)
  const before = useRef(page)
  useEffect(() => {
    if (title !== undefined) document.title = title
  }, [title])
  useEffect(() => {
    let frame = 0
    const focusPage = () => {
      // A preview in a frame must not take the focus from the editor around it.
      if (document.activeElement !== document.body || !document.hasFocus()) return
      const main = document.querySelector<HTMLElement>('main[tabindex]')
      // The page's code may still be loading.
      if (main) main.focus({ preventScroll: true })
      else frame = requestAnimationFrame(focusPage)
    }
    if (page && before.current && before.current !== page) focusPage()
    before.current = page ?? before.current
    return () => cancelAnimationFrame(frame)
  }, [page])
}

function formatDocumentTitle(
  shown: PageRoute | undefined,
  lab: LabWithContents | undefined,
  labTitle: string | undefined,
  scenario: string | undefined,
): string | undefined {
  if (shown?.kind === 'editor') return 'Lecture editor · Clusterscope'
  if (shown?.kind === 'teach') return 'Teach · Clusterscope'
  if (shown?.kind === 'grade') return 'Grade hand-ins · Clusterscope'
  if (shown?.kind === 'topic')
    return `${shown.isSummary ? 'Summary · ' : ''}${findById(COURSE_TOPICS, shown.id)?.title} · Clusterscope`
  // The Practice page sets its own title, because the problem types are loaded with that page.
  if (shown?.kind === 'practice') return undefined
  if (shown?.kind === 'lecture') return `${shown.lecture.title} · Clusterscope`
  if (shown?.kind === 'section') {
    return `${shown.lecture.sections[shown.screen.section]?.title} · ${shown.lecture.title} · Clusterscope`
  }
  const page = shown?.kind === 'lab' ? findById(lab?.pages, shown.id)?.title : scenario
  const names = shown?.kind === 'home' || lab === undefined ? [] : [page, labTitle]
  return [...names.filter(Boolean), 'Clusterscope'].join(' · ')
}
