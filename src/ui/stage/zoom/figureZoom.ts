import { createContext, useContext } from 'react'
import { usePresenterZoom } from '../../../store/presenterZoom.ts'

/** The scale factor of a figure. If undefined, the figure uses the page's zoom. */
export const FigureZoomContext = createContext<number | undefined>(undefined)

export function useFigureZoom(): number {
  const pageZoom = usePresenterZoom()
  return useContext(FigureZoomContext) ?? pageZoom
}
