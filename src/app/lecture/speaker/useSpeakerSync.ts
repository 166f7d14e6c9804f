import { useEffect } from 'react'
import { mirrorPresentation } from './mirrorPresentation.ts'
import { publishPresentation } from './publishPresentation.ts'

/**
 * Connects the page to the speaker view: as a mirror if the URL has `?follow`, and otherwise as a presentation window.
 * Call it once per page.
 */
export function useSpeakerSync(): void {
  useEffect(() => {
    const searchParams = new URLSearchParams(location.search)
    const followed = searchParams.get('follow')
    return followed === null ? publishPresentation() : mirrorPresentation(followed, searchParams.has('ahead'))
  }, [])
}
