import type { RefCallback } from 'react'

/**
 * Returns a ref for an element that an audience cannot scroll. While its content overflows, the element gets one more
 * of the `steps` in its `data-fit` attribute, and its style sheet then shrinks or leaves out something.
 */
export function createFitContentRef(steps: readonly string[]): RefCallback<HTMLElement> {
  return (element) => {
    if (element === null) return
    const refit = () => {
      for (let count = 0; count <= steps.length; count++) {
        element.dataset.fit = steps.slice(0, count).join(' ')
        if (element.scrollHeight <= element.clientHeight + 1 && element.scrollWidth <= element.clientWidth + 1) return
      }
    }
    const content = new MutationObserver(refit)
    content.observe(element, { childList: true, characterData: true, subtree: true })
    // A step may resize the element, which is an error inside the observer's callback.
    const size = new ResizeObserver(() => requestAnimationFrame(refit))
    size.observe(element)
    document.fonts.addEventListener('loadingdone', refit)
    refit()
    return () => {
      content.disconnect()
      size.disconnect()
      document.fonts.removeEventListener('loadingdone', refit)
    }
  }
}
