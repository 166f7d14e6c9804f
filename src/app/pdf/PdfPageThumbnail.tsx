import { type ReactElement, useEffect, useRef } from 'react'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { copyToCanvas } from './drawnPages.ts'
import styles from './PdfPageView.module.css'
import { renderPdfPage } from './pdfPages.ts'

/** One thumbnail is drawn at a time, so that the large page never waits for many. */
let queue: Promise<unknown> = Promise.resolve()

/** A small picture of a page. A deck can have 500 pages, so it is drawn only when it is scrolled into view. */
export function PdfPageThumbnail({ pdf: { file, page } }: { pdf: PdfPageReference }): ReactElement {
  const ref = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const canvas = ref.current
    if (canvas === null) return
    let isWanted = false
    const draw = async () => {
      if (!isWanted) return
      const side = Math.ceil(canvas.clientWidth * Math.max(2, devicePixelRatio))
      observer.disconnect()
      isWanted = false
      copyToCanvas(await renderPdfPage({ file, page }, { width: side, height: side }), canvas)
    }
    const observer = new IntersectionObserver((entries) => {
      isWanted = entries.at(-1)?.isIntersecting === true
      // The reason for a missing picture is reported when the page is opened.
      queue = queue.then(draw).catch(() => undefined)
    })
    observer.observe(canvas)
    return () => {
      isWanted = false
      observer.disconnect()
    }
  }, [file, page])
  return <canvas ref={ref} className={styles.thumbnail} width={16} height={9} />
}
