import { type RefObject, useEffect } from 'react'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'

/**
 * The size in pixels that the figure may use when printed. It fits both A4 and Letter paper, and leaves space for the
 * narration and the node state.
 */
const PRINT_AREA = { portrait: { width: 690, height: 470 }, landscape: { width: 590, height: 500 } } as const

/**
 * Scales the figure to fit the paper when the user prints. The figure keeps its on-screen layout. Just before printing,
 * this hook writes the on-screen size and the scale factors to CSS variables.
 */
export function usePrintScaling(figure: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const measure = () => {
      const box = figure.current
      if (box === null) return
      const { clientWidth: width, clientHeight: height } = box
      box.style.setProperty('--screen-width', `${width}px`)
      box.style.setProperty('--screen-height', `${height}px`)
      for (const [orientation, area] of Object.entries(PRINT_AREA))
        box.style.setProperty(`--${orientation}`, String(Math.min(1, area.width / width, area.height / height)))
    }
    return listenToWindow({ beforeprint: measure })
  }, [figure])
}
