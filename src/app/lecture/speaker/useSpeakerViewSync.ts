import { useEffect } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import { useView } from '../../../store/view.ts'
import { leaveLecture, useLecture } from '../lectureStore.ts'
import { syncPresentationToSpeakerView } from './publishPresentation.ts'
import { openSpeakerViewChannel } from './speakerChannel.ts'

/**
 * Connects the page to the speaker view. If the URL has `?follow`, this page is a preview inside the speaker view and
 * copies a presentation window. Otherwise this page is the presentation window. Call it once per page.
 */
export function useSpeakerViewSync(): void {
  useEffect(() => {
    const searchParams = new URLSearchParams(location.search)
    const followed = searchParams.get('follow')
    return followed === null ? syncPresentationToSpeakerView() : mirrorPresentation(followed, searchParams.has('ahead'))
  }, [])
}

/**
 * Makes this window show the same step as a presentation window. Returns a cleanup function.
 *
 * @param isAhead whether to show the next key step instead.
 */
function mirrorPresentation(windowId: string, isAhead: boolean): () => void {
  // This page is a preview iframe and must never take the focus. Otherwise the speaker view around it would stop
  // receiving key presses.
  document.body.inert = true
  let currentUrl: string | undefined
  const channel = openSpeakerViewChannel((message) => {
    if (message.kind !== 'shown' || message.from !== windowId) return
    const { shown, look } = message
    if (shown.lecture === undefined) leaveLecture()
    else useLecture.setState(shown.lecture)
    usePlayer.getState().setSteppingMode(shown.pace)
    useView.setState(look)
    const link = isAhead ? shown.ahead : shown.link
    if (link === undefined || link === currentUrl) return
    currentUrl = link
    // Do not add a history entry, because this iframe shares its browser history with the speaker view.
    location.replace(new URL(currentUrl).hash)
  })
  channel.send({ kind: 'show', to: windowId })
  return channel.close
}
