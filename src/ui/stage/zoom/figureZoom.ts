import { createContext, useContext, useMemo } from 'react'
import type { FigureArea, Size } from '../../../scene/graphics/figureSpace.ts'
import { usePresenterZoom } from '../../../store/presenterZoom.ts'
import { useIsPresenting } from '../../../store/view.ts'

/** The scale factor of a figure. If undefined, the figure uses the page's zoom. */
export const FigureZoomContext = createContext<number | undefined>(undefined)

/** For an audience, a figure may grow this much more than the page. On a full HD screen, 13 px then become 27 px. */
const AUDIENCE_ZOOM = 1.45

const UNMEASURED_BOX = { width: 900, height: 500 }

/** Returns a figure's box together with the text scale that the page asks for. */
export function useFigureArea(box: Size = UNMEASURED_BOX): FigureArea {
  const pageZoom = usePresenterZoom()
  const textScale = useContext(FigureZoomContext) ?? pageZoom
  const maxTextScale = useIsPresenting() ? AUDIENCE_ZOOM * pageZoom : 1
  return useMemo(() => ({ box, textScale, maxTextScale }), [box, textScale, maxTextScale])
}
