import { useMemo } from 'react'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'

/**
 * Returns the parts of a page that the current screen asks to show or to hide, by the names in its `show`. A part that
 * the screen does not mention is undefined, so the page uses its own default. A task asks for the `controls`.
 */
export function useScreenToggles(): Readonly<Record<string, boolean | undefined>> {
  const show = useCurrentLectureStopStore(
    ({ page, fixedToggles }) => page?.keySteps[page.currentIndex]?.show ?? fixedToggles,
  )
  const hasTask = useCurrentLectureStopStore(({ task }) => task !== undefined)
  return useMemo(() => ({ ...(hasTask && { controls: true }), ...show }), [show, hasTask])
}
