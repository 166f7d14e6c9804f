import { create } from 'zustand'

/**
 * Stores the DOM element into which the end-of-run summary is rendered. If there is no such element, the summary
 * appears in the sidebar.
 */
export const useSummaryContainerStore = create<{ readonly element: HTMLElement | null }>()(() => ({ element: null }))

const register = (element: HTMLElement | null): void => useSummaryContainerStore.setState({ element })

/** An empty container for the end-of-run summary. A lab renders it if there is space beside its figure. */
export function SummaryCardContainer({ className }: { className: string | undefined }) {
  return <div ref={register} className={className} />
}
