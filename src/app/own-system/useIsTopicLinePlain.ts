import { isEmbedded } from '../../store/embedded.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting } from '../../store/view.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'

/** Whether the topic line has no controls: on a projector, in a lecture, in an embed and in an exported picture. */
export function useIsTopicLinePlain(): boolean {
  const isInLecture = useCurrentLectureStopStore(({ topic }) => topic !== undefined)
  const isExporting = useImageCaptureStatus(({ isCapturing }) => isCapturing)
  return useIsPresenting() || isInLecture || isEmbedded || isExporting
}
