import { type PointerEvent, type ReactElement, useMemo } from 'react'
import type { LectureDocument, LectureStop, PdfPageReference } from '../../engine/lecture/lecture.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { PdfPageView } from '../pdf/PdfPageView.tsx'
import { usePdfPageText } from '../pdf/usePdfPageText.ts'
import { PresenterFooter } from '../presenter/PresenterFooter.tsx'
import styles from './PdfScreenPage.module.css'

interface Props {
  readonly lecture: LectureDocument
  readonly stop: LectureStop & { readonly kind: 'pdf' }
}

const FOOTER_VISIBLE_ms = 2_500

/** Lists the next two pages that the lecture shows, and the previous page. */
function listNeighbors({ sections }: LectureDocument, current: LectureStop): PdfPageReference[] {
  const stops = sections
    .flatMap(({ stops }) => stops)
    .filter((stop) => stop === current || (stop.pdf && !stop.optional))
  return [1, 2, -1].flatMap((offset) => stops[stops.indexOf(current) + offset]?.pdf ?? [])
}

/** The footer covers a part of the page, so it appears only for a while after the mouse has moved. */
function revealFooter({ currentTarget, buttons }: PointerEvent<HTMLElement>): void {
  if (buttons > 0) return
  const footer = currentTarget.querySelector('[data-presenter-footer]')
  if (footer === null) return
  for (const earlier of footer.getAnimations()) earlier.cancel()
  footer.animate({ opacity: [1, 1] }, FOOTER_VISIBLE_ms)
}

/** A page of the lecturer's own slides. In presenter mode, it fills the display. */
export function PdfScreenPage({ lecture, stop }: Props): ReactElement {
  const neighbors = useMemo(() => listNeighbors(lecture, stop), [lecture, stop])
  const lines = usePdfPageText(stop.pdf)
  const isStudying = useIsStudying()
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" onPointerMove={revealFooter}>
      <PdfPageView pdf={stop.pdf} neighbors={neighbors} />
      <div className="visually-hidden" aria-live="polite">
        <h1>{stop.title}</h1>
        {lines?.map((line, i) => line !== stop.title && <p key={i}>{line}</p>)}
        {lines?.length === 0 && <p>This page has no text.</p>}
      </div>
      {!isStudying && <PresenterFooter aria-label="Lecture navigation" data-keeps-focus />}
    </main>
  )
}
