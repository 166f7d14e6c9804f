import { useLayoutEffect, useState } from 'react'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../ui/dom/cssZoom.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { measureLandmarks } from './landmarks.ts'
import type { Landmarks } from './strokeAnchors.ts'

export interface ScreenLayout {
  readonly window: Size
  readonly footer: PixelRect | undefined
  readonly landmarks: Landmarks
}

const findApp = (): Element => document.querySelector('[data-app]') ?? document.body

export function measureScreenLayout(needsLandmarks: boolean): ScreenLayout {
  const footer = document.querySelector('[data-presenter-footer]')
  // A hidden footer lies over a page of a PDF, and the lecturer must be able to mark that part of the page too.
  const isOverPdf =
    footer && getComputedStyle(footer).position === 'absolute' && document.querySelector('[data-pdf-page]')
  return {
    window: { width: innerWidth, height: innerHeight },
    footer: footer && !isOverPdf ? getElementRectInViewport(footer) : undefined,
    landmarks: needsLandmarks ? measureLandmarks(findApp()) : new Map(),
  }
}

const toJsonValue = (layout: ScreenLayout): unknown => ({ ...layout, landmarks: [...layout.landmarks] })

/** Measures the screen again whenever something on it may have moved, at most once a frame. */
export function useScreenLayout(needsLandmarks: boolean): ScreenLayout {
  const [layout, setLayout] = useState(() => measureScreenLayout(false))
  useLayoutEffect(() => {
    let frame: number | undefined
    const measure = () => {
      frame = undefined
      const measured = measureScreenLayout(needsLandmarks)
      setLayout((known) => (haveSameJsonText(toJsonValue(known), toJsonValue(measured)) ? known : measured))
    }
    const schedule = () => {
      frame ??= requestAnimationFrame(measure)
    }
    measure()
    const observer = new MutationObserver(schedule)
    observer.observe(findApp(), { subtree: true, childList: true, attributes: true, characterData: true })
    const listeners = { resize: schedule, scroll: schedule, transitionend: schedule, animationend: schedule }
    const stopListening = listenToWindow(listeners, { capture: true })
    document.fonts.addEventListener('loadingdone', schedule)
    return () => {
      observer.disconnect()
      stopListening()
      document.fonts.removeEventListener('loadingdone', schedule)
      if (frame !== undefined) cancelAnimationFrame(frame)
    }
  }, [needsLandmarks])
  return layout
}
