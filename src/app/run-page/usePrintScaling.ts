import { type RefObject, useEffect } from 'react'

/**
 * The space for the figure on both A4 and Letter paper, in pixels. The figure is below the narration, and beside or
 * above the state.
 */
const PRINT_AREA = {
  portrait: { width: 690, height: 470 },
  landscape: { width: 590, height: 500 },
} as const

/**
 * A figure is laid out for its size on screen, which does not apply on paper. Before printing, this hook sets CSS
 * variables with that size and with the scale that fits the figure on the sheet.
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
    addEventListener('beforeprint', measure)
    return () => removeEventListener('beforeprint', measure)
  }, [figure])
}
