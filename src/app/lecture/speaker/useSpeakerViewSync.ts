import { useEffect } from 'react'
import { isAppCopyIframe, isLectureExportIframe, isMirrorAhead, mirroredWindowId } from '../../../store/embedded.ts'
import { listenToSpeakerView } from './listenToSpeakerView.ts'

/**
 * Connects the page to other windows. With `?follow` in its URL, the page is an iframe in the speaker view and copies a
 * presentation window. With `?preview`, it shows the lecture screens that its parent window sends. Otherwise the
 * page is the presentation window. Call it once per page.
 */
export function useSpeakerViewSync(): void {
  useEffect(() => {
    const followed = mirroredWindowId
    if (!isAppCopyIframe) return listenToSpeakerView()
    // An iframe must never take the focus. Otherwise its parent window would stop receiving key presses.
    document.body.inert = true
    if (isLectureExportIframe)
      return void import('../../export/exposeScreenCaptureToParent.ts').then((loaded) =>
        loaded.exposeScreenCaptureToParent(),
      )
    const started =
      followed === null
        ? import('../listenForScreensToPreview.ts').then((loaded) => loaded.listenForScreensToPreview())
        : import('./mirrorPresentation.ts').then((loaded) => loaded.mirrorPresentation(followed, isMirrorAhead))
    return () => void started.then((stop) => stop())
  }, [])
}
