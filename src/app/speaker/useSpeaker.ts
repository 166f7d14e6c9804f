import { useEffect } from 'react'
import { followWindow } from './follow.ts'
import { tellSpeaker } from './tell.ts'

/**
 * Connects the page to the speaker view: as a mirror if the URL has `?follow`, and otherwise as a presentation window.
 * Call it once per page.
 */
export function useSpeaker(): void {
  useEffect(() => {
    const asked = new URLSearchParams(location.search)
    const followed = asked.get('follow')
    return followed === null ? tellSpeaker() : followWindow(followed, asked.has('ahead'))
  }, [])
}
