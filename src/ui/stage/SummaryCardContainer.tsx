import { create } from 'zustand'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** The element in which the summary of the run is drawn. Without one, the summary goes into the sidebar. */
export const useSummaryContainerStore = create<{ readonly element: HTMLElement | null }>()(() => ({ element: null }))

const register = (element: HTMLElement | null): void => useSummaryContainerStore.setState({ element })

/** A stage renders this where it has space for the summary beside its figure. It is empty until the run ends. */
export function SummaryCardContainer({ className }: { className: string | undefined }) {
  return <div ref={register} className={className} />
}

/** Whether the cursor is at the last step of a complete run. */
export const isAtEndOfRun = ({ recording, cursor }: LoadedRun): boolean =>
  recording.complete && cursor > 0 && cursor === recording.length
