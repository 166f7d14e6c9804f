import { useEffect, useRef } from 'react'
import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { useMeasuredWidth } from '../../ui/hooks/useElementSize.ts'
import { formatAppUrl } from '../routing/appCopy.ts'
import { AppCopyFrame } from './AppCopyFrame.tsx'
import styles from './LectureScreenPreview.module.css'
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
  const [box, width] = useMeasuredWidth()
  const frame = useRef<HTMLIFrameElement>(null)
  const { section, stop, keyStep } = screen
  useEffect(() => {
    const shown = stop === undefined || keyStep === undefined ? { section } : { section, stop, keyStep }
    const message: LecturePreviewMessage = { kind: 'lecture-preview', lecture, screen: shown }
    const send = () => frame.current?.contentWindow?.postMessage(message, TARGET_ORIGIN)
    send()
    // The iframe sends a message when it is ready for its first screen.
    return listenToWindow({ message: ({ source }) => source === frame.current?.contentWindow && send() })
  }, [lecture, section, stop, keyStep])
  return (
    <div className={styles.preview} ref={box}>
      <AppCopyFrame
        ref={frame}
        title={title}
        url={formatAppUrl('preview')}
        style={{ scale: String(width / SCREEN_WIDTH_px) }}
      />
    </div>
  )
}
