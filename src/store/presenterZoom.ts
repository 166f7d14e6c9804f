import { useSyncExternalStore } from 'react'
import { isEmbedded } from './embedded.ts'
import { useIsPresenting } from './view.ts'

/**
 * The screen that presenter mode is designed for (an embed or a projector): its size in CSS pixels, and the zoom at
 * that size.
 */
const REFERENCE_SCREEN = isEmbedded
  ? { width: 800, height: 500, zoom: 0.92 }
  : { width: 1920, height: 1080, zoom: 1.45 }
/** At a lower zoom, text would be smaller than 13 px. */
const MIN_ZOOM = 0.72

const subscribe = (changed: () => void) => {
  window.addEventListener('resize', changed)
  return () => window.removeEventListener('resize', changed)
}

function presenterZoom(): number {
  const { innerWidth, innerHeight } = window
  const fits = Math.min(innerWidth / REFERENCE_SCREEN.width, innerHeight / REFERENCE_SCREEN.height)
  return Math.max(MIN_ZOOM, REFERENCE_SCREEN.zoom * fits)
}

/** Returns the scale of the page's content: 1 normally, or a factor that fits the window in presenter mode. */
export function usePresenterZoom(): number {
  const presenting = useIsPresenting()
  // The build draws thumbnails without a window.
  const zoom = useSyncExternalStore(subscribe, presenterZoom, () => 1)
  return presenting ? zoom : 1
}

/** The smallest text of a figure has 13 px. In presenter mode, it gets 1/40 of the screen's height: 18 px of 720 px. */
const FIGURE_ENLARGEMENT = 1.433

/** Returns the scale of a figure's text. It is the same whatever is beside the figure. */
export function useFigureTextScale(): number {
  return usePresenterZoom() * (useIsPresenting() ? FIGURE_ENLARGEMENT : 1)
}
