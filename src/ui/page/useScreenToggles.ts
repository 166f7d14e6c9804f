import { useMemo } from 'react'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useView } from '../../store/view.ts'
import type { PageToggleName } from './pageToggles.ts'

/** Whether the lecturer has opened the settings in presenter mode. */
export const useIsChangingSettings = (): boolean => useView((view) => view.isChangingSettings === true)

/**
 * Returns the parts of a page that the current screen asks to show or to hide, by the names in its `show`. A part that
 * the screen does not mention is undefined, so the page uses its own default. A task asks for the `controls`,
 * and so does a lecturer who opens the settings.
 */
export function useScreenToggles(): Readonly<Partial<Record<PageToggleName, boolean>>> {
  const show = useCurrentLectureStopStore(
    ({ page, fixedToggles }) => page?.keySteps[page.currentIndex]?.show ?? fixedToggles,
  )
  const hasTask = useCurrentLectureStopStore(({ task }) => task !== undefined)
  const isChangingSettings = useIsChangingSettings()
  return useMemo(
    () => ({ ...(hasTask && { controls: true }), ...show, ...(isChangingSettings && { controls: true }) }),
    [show, hasTask, isChangingSettings],
  )
}
