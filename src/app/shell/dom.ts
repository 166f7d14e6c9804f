/** Skips to the end of all animations. Endless animations are left running, because finishing one throws an error. */
export function finishAnimations(): void {
  for (const animation of document.getAnimations()) {
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish()
  }
}

/** Returns the smallest rectangle that contains all `rects`, enlarged by `margin` on every side. */
export function unionOfRects(rects: readonly DOMRect[], margin = 0): DOMRect {
  const edges = (edge: 'left' | 'top' | 'right' | 'bottom') => rects.map((rect) => rect[edge])
  const [left, top] = [Math.min(...edges('left')) - margin, Math.min(...edges('top')) - margin]
  const [right, bottom] = [Math.max(...edges('right')) + margin, Math.max(...edges('bottom')) + margin]
  return new DOMRect(left, top, right - left, bottom - top)
}
