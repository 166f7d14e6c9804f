import { whenIdle } from '../../store/whenIdle.ts'

const BACKGROUND_FRAME_ms = 300

/** Skips to the end of all animations. Endless animations are left running, because finishing one throws an error. */
export function finishAnimations(): void {
  for (const animation of document.getAnimations()) {
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish()
  }
}

/**
 * Resolves when the next frame has been painted, and React has no work left. A background tab is never painted, so a
 * timeout is the fallback.
 */
export const whenPainted = (): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, BACKGROUND_FRAME_ms)
    requestAnimationFrame(() => {
      clearTimeout(timer)
      void whenIdle().then(resolve)
    })
  })

/** Returns the smallest rectangle that contains all `rects`, enlarged by `margin` on every side. */
export function unionOfRects(rects: readonly DOMRect[], margin = 0): DOMRect {
  const edges = (edge: 'left' | 'top' | 'right' | 'bottom') => rects.map((rect) => rect[edge])
  const [left, top] = [Math.min(...edges('left')) - margin, Math.min(...edges('top')) - margin]
  const [right, bottom] = [Math.max(...edges('right')) + margin, Math.max(...edges('bottom')) + margin]
  return new DOMRect(left, top, right - left, bottom - top)
}
