import { type CSSProperties, type ReactElement, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { type ElementSize, useMeasuredSize } from '../../ui/hooks/useElementSize.ts'
import { copyToCanvas, drawPdfPageOnce } from './drawnPages.ts'
import styles from './PdfPageView.module.css'

/** Safari refuses a canvas of more than 4,096 × 4,096 pixels. */
const MAX_SIDE_px = 4_096

/** A page on a touch screen gets more pixels than it shows, so that it stays sharp when the reader zooms in. */
function toPixels({ width, height }: ElementSize): ElementSize {
  const wanted = devicePixelRatio * (matchMedia('(pointer: coarse)').matches ? 2 : 1)
  const scale = Math.min(wanted, MAX_SIDE_px / Math.max(width, height))
  return { width: Math.round(width * scale), height: Math.round(height * scale) }
}

interface Props {
  readonly pdf: PdfPageReference
  /** The pages that the user will probably ask for next. */
  readonly neighbors?: readonly PdfPageReference[]
}

type Shown = PdfPageReference & { readonly aspectRatio?: number; readonly error?: string }

const NO_PAGES: readonly PdfPageReference[] = []

/** One page of a PDF, as large as it fits into the parent. The previous page stays until the new page is drawn. */
export function PdfPageView({ pdf: { file, page }, neighbors = NO_PAGES }: Props): ReactElement {
  const [box, size] = useMeasuredSize()
  const canvas = useRef<HTMLCanvasElement>(null)
  const [shown, setShown] = useState<Shown>()
  useEffect(() => {
    if (!size?.width || !size.height) return
    const pixels = toPixels(size)
    let isCurrent = true
    async function show() {
      const drawn = await drawPdfPageOnce({ file, page }, pixels)
      if (!isCurrent) return
      copyToCanvas(drawn, canvas.current)
      flushSync(() => setShown({ file, page, aspectRatio: drawn.width / drawn.height }))
      for (const next of neighbors) if (isCurrent) await drawPdfPageOnce(next, pixels).catch(() => undefined)
    }
    show().catch((error) => isCurrent && setShown({ file, page, error: thrownErrorMessage(error) }))
    return () => {
      isCurrent = false
    }
  }, [file, page, size, neighbors])
  return (
    <div ref={box} className={styles.box} aria-busy={shown?.file !== file || shown.page !== page}>
      <canvas
        ref={canvas}
        hidden={shown?.aspectRatio === undefined}
        style={{ '--aspect-ratio': shown?.aspectRatio } as CSSProperties}
        data-pdf-page={shown?.page}
      />
      {shown?.error && <p role="alert">{shown.error}</p>}
    </div>
  )
}
