import { useEffect, useRef, useState } from 'react'
import { type LectureDocument, type LectureScreen, withScreenPart } from '../../engine/lecture/lecture.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { useMeasuredWidth } from '../../ui/hooks/useElementSize.ts'
import { PdfPageView } from '../pdf/PdfPageView.tsx'
import { formatAppUrl } from '../routing/appCopy.ts'
import { AppCopyFrame } from './AppCopyFrame.tsx'
import styles from './LectureScreenPreview.module.css'
import { findLectureStopOfScreen } from './lectureStore.ts'
import type { LecturePreviewMessage } from './listenForScreensToPreview.ts'

/** The screen is laid out at this width and then scaled down. */
const SCREEN_WIDTH_px = 1920

/** In WebKit, no target origin matches a file from the disk. The single file's iframe never loads another page. */
const TARGET_ORIGIN = import.meta.env.IS_SINGLE_FILE ? '*' : '/'

interface LectureScreenPreviewProps {
  readonly lecture: LectureDocument
  readonly screen: LectureScreen
  /** The accessible name of the preview. */
  readonly title?: string
}

/** One screen of a lecture as the audience sees it, as wide as its container. An iframe keeps its state separate. */
export function LectureScreenPreview({ lecture, screen, title = 'Preview of the screen' }: LectureScreenPreviewProps) {
  const pdf = findLectureStopOfScreen(lecture, screen)?.pdf
  // A page of a PDF needs no iframe, which would load the PDF again. The iframe stays loaded for the next run.
  const [framed, setFramed] = useState<Pick<LectureScreenPreviewProps, 'lecture' | 'screen'>>()
  if (pdf === undefined && (framed?.lecture !== lecture || !areEqualAsJson(framed.screen, screen)))
    setFramed({ lecture, screen })
  return (
    <div className={styles.preview}>
      {framed && <FramedScreen {...framed} title={title} isHidden={pdf !== undefined} />}
      {pdf && (
        <div className={styles.pdf} role="group" aria-label={title}>
          <PdfPageView pdf={pdf} />
        </div>
      )}
    </div>
  )
}

function FramedScreen({
  lecture,
  screen,
  title,
  isHidden,
}: Required<LectureScreenPreviewProps> & { isHidden: boolean }) {
  const [box, width] = useMeasuredWidth()
  const frame = useRef<HTMLIFrameElement>(null)
  const { section, stop, keyStep, part = 0 } = screen
  useEffect(() => {
    const shown = stop === undefined || keyStep === undefined ? { section } : { section, stop, keyStep }
    const message: LecturePreviewMessage = { kind: 'lecture-preview', lecture, screen: withScreenPart(shown, part) }
    const send = () => frame.current?.contentWindow?.postMessage(message, TARGET_ORIGIN)
    send()
    // The iframe sends a message when it is ready for its first screen.
    return listenToWindow({ message: ({ source }) => source === frame.current?.contentWindow && send() })
  }, [lecture, section, stop, keyStep, part])
  return (
    <div className={isHidden ? styles.hidden : undefined} ref={box}>
      <AppCopyFrame
        ref={frame}
        title={title}
        url={formatAppUrl('preview')}
        style={{ scale: String(width / SCREEN_WIDTH_px) }}
      />
    </div>
  )
}
